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
	messageText    = 0x0002800c
	messageProps   = 0x00069003
	oemCodepage    = 0x00069007
	propBody       = 0x1000
	propRTF        = 0x1009
	propHTML       = 0x1013
	propData       = 0x3701
	propLongName   = 0x3707
	propMediaType  = 0x370e
	propContentID  = 0x3712
	maxTNEFEntries = 10_000
)

var errTNEF = errors.New("damaged winmail.dat")

// unpackTNEF returns the files of a winmail.dat, and its text or HTML; of a damaged one, what comes before the damage.
func unpackTNEF(data []byte) (files []File, text string, isHTML bool, err error) {
	r := bytesReader{data}
	if r.uint32() != tnefSignature {
		return nil, "", false, errTNEF
	}
	r.take(2)
	codepage := "windows-1252"
	var file *File
	for n := 0; len(r.rest) > 0; n++ {
		r.take(1) // whether it belongs to the message or to a file
		id, value := r.uint32(), r.take(int(r.uint32()))
		r.take(2) // checksum
		if r.failed() || n == maxTNEFEntries {
			err = errTNEF
			break
		}
		if id == attachBegins {
			if len(files) == maxFiles {
				break
			}
			files = append(files, File{})
			file = &files[len(files)-1]
		}
		switch {
		case id == oemCodepage && len(value) >= 4:
			codepage = codepageName(int(binary.LittleEndian.Uint32(value)))
		case id == messageText:
			text = narrow(value, codepage)
		case id == messageProps:
			p := properties(value, codepage)
			switch {
			case len(p[propBody]) > 0:
				text = string(p[propBody])
			case text != "":
			case len(p[propHTML]) > 0:
				text, isHTML = narrow(p[propHTML], codepage), true
			default:
				text, isHTML = textOfRTF(inflateRTF(p[propRTF]))
			}
		case file == nil:
		case id == attachTitle && file.Name == "":
			file.Name = narrow(value, codepage)
		case id == attachContent:
			file.Data = value
		case id == attachProps:
			p := properties(value, codepage)
			if name := p[propLongName]; len(name) > 0 {
				file.Name = string(name)
			}
			if file.Data == nil {
				file.Data = p[propData]
			}
			file.Type, file.id = string(p[propMediaType]), string(p[propContentID])
		}
	}
	for i := range files {
		files[i].Name = fileName(files[i].Name, files[i].Type)
	}
	return files, clean(strings.ReplaceAll(text, "\r\n", "\n")), isHTML, err
}

// properties reads the texts and bytes of a list of MAPI properties by their ids. Texts are returned in UTF-8. A damaged
// list ends where the damage begins.
func properties(data []byte, codepage string) map[uint16][]byte {
	found := map[uint16][]byte{}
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
		size := map[uint16]int{2: 4, 3: 4, 4: 4, 5: 8, 6: 8, 7: 8, 0xa: 4, 0xb: 4, 0x14: 8, 0x40: 8, 0x48: 16}[kind&^0x1000]
		if kind&0x1000 != 0 || size == 0 {
			count = int(r.uint32())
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
			switch kind {
			case 0x1e:
				found[id] = []byte(narrow(value, codepage))
			case 0x1f:
				found[id] = []byte(wide(value))
			case 0x102:
				found[id] = value
			}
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
