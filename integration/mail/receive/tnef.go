package receive

import (
	"encoding/binary"
	"errors"
	"strings"
	"unicode/utf16"

	"golang.org/x/text/encoding/htmlindex"
)

// Attributes of a winmail.dat (MS-OXTNEF 2.1.3.3) and properties in them (MS-OXPROPS). The decoders that others have
// written for Go are not maintained.
const (
	tnefSignature = 0x223e9f78

	attachBegins   = 0x00069002 // attAttachRendData
	attachTitle    = 0x00018010
	attachContent  = 0x0006800f
	attachProps    = 0x00069005
	messageSubject = 0x00018004
	messageText    = 0x0002800c
	messageProps   = 0x00069003
	oemCodepage    = 0x00069007

	propSubject       = 0x0037
	propSenderName    = 0x0c1a
	propSenderAddress = 0x0c1f // within Exchange it is the name of a directory entry
	propBody          = 0x1000
	propRTF           = 0x1009
	propHTML          = 0x1013
	propDisplayName   = 0x3001
	propData          = 0x3701
	propLongName      = 0x3707
	propMediaType     = 0x370e
	propContentID     = 0x3712
	propHTMLCodepage  = 0x3fde // PidTagInternetCodepage
	propSenderSMTP    = 0x5d01

	typeInteger = 0x03
	typeObject  = 0x0d // begins with the id of an interface
	typeNarrow  = 0x1e
	typeWide    = 0x1f

	interfaceIDBytes = 16
	maxTNEFEntries   = 10_000
)

var errTNEF = errors.New("damaged winmail.dat")

// tnefMessage is the content of a winmail.dat.
type tnefMessage struct {
	codepage      string // of the texts that are not in Unicode, except the HTML
	subject, text string // of the attributes; the properties may have them too
	props         properties
	attachments   []tnefAttachment
}

// tnefAttachment is a file, or an object such as another message.
type tnefAttachment struct {
	title string
	data  []byte // nil if the attribute is missing
	props properties
}

// unpackTNEF reads a winmail.dat; of a damaged one, what comes before the damage.
func unpackTNEF(data []byte) (*tnefMessage, error) {
	m := &tnefMessage{codepage: "windows-1252"}
	r := bytesReader{data}
	if r.uint32() != tnefSignature {
		return m, errTNEF
	}
	r.take(2)
	var attachment *tnefAttachment
	for n := 0; len(r.rest) > 0; n++ {
		r.take(1) // whether it belongs to the message or to a file
		id, value := r.uint32(), r.take(int(r.uint32()))
		r.take(2) // checksum
		if r.failed() || n == maxTNEFEntries {
			return m, errTNEF
		}
		switch {
		case id == oemCodepage && len(value) >= 4:
			m.codepage = codepageName(int(binary.LittleEndian.Uint32(value)))
		case id == messageSubject:
			m.subject = narrow(value, m.codepage)
		case id == messageText:
			m.text = narrow(value, m.codepage)
		case id == messageProps:
			m.props = readProperties(value)
		case id == attachBegins && len(m.attachments) == maxFiles:
			return m, errTNEF
		case id == attachBegins:
			m.attachments = append(m.attachments, tnefAttachment{})
			attachment = &m.attachments[len(m.attachments)-1]
		case attachment == nil:
		case id == attachTitle:
			attachment.title = narrow(value, m.codepage)
		case id == attachContent:
			attachment.data = value
		case id == attachProps:
			attachment.props = readProperties(value)
		}
	}
	return m, nil
}

// mapiValue is the value of a MAPI property, or the last of its values.
type mapiValue struct {
	kind  uint16
	value []byte
}

// properties are MAPI properties by their ids.
type properties map[uint16]mapiValue

// text returns a property in UTF-8, or "" if it is no text.
func (p mapiValue) text(codepage string) string {
	switch p.kind {
	case typeNarrow:
		return narrow(p.value, codepage)
	case typeWide:
		return wide(p.value)
	}
	return ""
}

// fixedSizes are the bytes of a value by its type. Values of other types begin with their length.
var fixedSizes = map[uint16]int{2: 4, 3: 4, 4: 4, 5: 8, 6: 8, 7: 8, 0xa: 4, 0xb: 4, 0x14: 8, 0x40: 8, 0x48: 16}

// readProperties reads a list of properties. A damaged list ends where the damage begins.
func readProperties(data []byte) properties {
	found := properties{}
	r := bytesReader{data}
	for range min(r.uint32(), maxTNEFEntries) {
		kind, id := r.uint16(), r.uint16()
		if id >= 0x8000 { // has a name
			r.take(16)
			if r.uint32() == 0 {
				r.take(4)
			} else {
				r.padded(int(r.uint32()))
			}
		}
		count := 1
		size := fixedSizes[kind&^0x1000]
		if kind&0x1000 != 0 || size == 0 {
			count = int(r.uint32())
		}
		if r.failed() {
			return found
		}
		for range count {
			n := size
			if size == 0 {
				n = int(r.uint32())
			}
			value := r.padded(n)
			if r.failed() {
				return found
			}
			found[id] = mapiValue{kind, value}
		}
	}
	return found
}

func narrow(value []byte, codepage string) string {
	text := strings.TrimRight(string(value), "\x00")
	if e, err := htmlindex.Get(codepage); err == nil {
		if decoded, err := e.NewDecoder().String(text); err == nil {
			return decoded
		}
	}
	return text
}

func wide(value []byte) string {
	units := make([]uint16, len(value)/2)
	for i := range units {
		units[i] = binary.LittleEndian.Uint16(value[2*i:])
	}
	return strings.TrimRight(string(utf16.Decode(units)), "\x00")
}

// bytesReader reads little-endian numbers. After the end of the data, it returns zeros and has failed.
type bytesReader struct{ rest []byte }

func (r *bytesReader) failed() bool { return r.rest == nil }

func (r *bytesReader) take(n int) []byte {
	if n < 0 || n > len(r.rest) || r.rest == nil {
		r.rest = nil
		return nil
	}
	value := r.rest[:n:n]
	r.rest = r.rest[n:]
	return value
}

// padded takes n bytes, and those that fill up the last group of four.
func (r *bytesReader) padded(n int) []byte {
	value := r.take(n)
	r.take(min(-n&3, len(r.rest)))
	return value
}

func (r *bytesReader) uint16() uint16 {
	if b := r.take(2); b != nil {
		return binary.LittleEndian.Uint16(b)
	}
	return 0
}

func (r *bytesReader) uint32() uint32 {
	if b := r.take(4); b != nil {
		return binary.LittleEndian.Uint32(b)
	}
	return 0
}
