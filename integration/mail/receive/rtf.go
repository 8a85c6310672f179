package receive

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf16"
)

// rtfDictionary is what the dictionary of compressed RTF contains at first (MS-OXRTFCP 2.1.2.1).
const rtfDictionary = `{\rtf1\ansi\mac\deff0\deftab720{\fonttbl;}{\f0\fnil \froman \fswiss \fmodern \fscript \fdecor MS Sans SerifSymbolArialTimes New RomanCourier` +
	`{\colortbl\red0\green0\blue0` + "\r\n" + `\par \pard\plain\f0\fs20\b\i\u\tab\tx`

const (
	rtfCompressed   = 0x75465a4c // LZFu
	rtfUncompressed = 0x414c454d // MELA
	rtfWindow       = 4096
)

// inflateRTF returns the text of a compressed RTF property; of a damaged one, what comes before the damage.
func inflateRTF(data []byte) []byte {
	if len(data) < 16 {
		return nil
	}
	size, kind, rest := binary.LittleEndian.Uint32(data[4:]), binary.LittleEndian.Uint32(data[8:]), data[16:]
	if kind == rtfUncompressed {
		return rest[:min(int(size), len(rest))]
	}
	if kind != rtfCompressed {
		return nil
	}
	var window [rtfWindow]byte
	at := copy(window[:], rtfDictionary)
	var out []byte
	put := func(b byte) {
		window[at] = b
		at = (at + 1) % rtfWindow
		out = append(out, b)
	}
	for len(rest) > 0 && len(out) < maxBody {
		control := rest[0]
		rest = rest[1:]
		for bit := 0; bit < 8 && len(rest) > 0; bit++ {
			if control>>bit&1 == 0 {
				put(rest[0])
				rest = rest[1:]
				continue
			}
			if len(rest) < 2 {
				return out
			}
			reference := int(binary.BigEndian.Uint16(rest))
			rest = rest[2:]
			from := reference >> 4
			if from == at {
				return out // the end
			}
			for i := range reference&15 + 2 {
				put(window[(from+i)%rtfWindow])
			}
		}
	}
	return out
}

// rtfSkipped are groups whose text is not part of the message. Others begin with \* and are skipped for that.
var rtfSkipped = map[string]bool{"fonttbl": true, "colortbl": true, "stylesheet": true, "info": true, "pict": true, "header": true, "footer": true, "object": true}

// rtfSigns are the control words that stand for characters.
var rtfSigns = map[string]string{
	"par": "\n", "line": "\n", "tab": "\t", "cell": "\t", "row": "\n", "emdash": "—", "endash": "–", "bullet": "•", "lquote": "‘", "rquote": "’",
	"ldblquote": "“", "rdblquote": "”", "~": "\u00a0", "_": "-", "{": "{", "}": "}", "\\": "\\", "\n": "\n", "\r": "\n",
}

// rtfCharsets are the code pages of fonts by their fcharset.
var rtfCharsets = map[int]int{0: 1252, 128: 932, 129: 949, 134: 936, 136: 950, 161: 1253, 162: 1254, 163: 1258, 177: 1255, 178: 1256, 186: 1257, 204: 1251, 222: 874, 238: 1250}

// codepages are those whose charset is not called windows- and the number.
var codepages = map[int]string{
	866: "ibm866", 932: "shift_jis", 936: "gbk", 949: "euc-kr", 950: "big5", 1200: "utf-16le",
	10000: "macintosh", 20127: "us-ascii", 20866: "koi8-r", 20932: "euc-jp", 21866: "koi8-u",
	38598: "iso-8859-8-i", 50220: "iso-2022-jp", 50221: "iso-2022-jp", 50222: "iso-2022-jp",
	51932: "euc-jp", 51949: "euc-kr", 54936: "gb18030", 65000: "utf-7", 65001: "utf-8",
}

func codepageName(n int) string {
	if name := codepages[n]; name != "" {
		return name
	}
	if part := n - 28590; part >= 1 && part <= 16 {
		return fmt.Sprintf("iso-8859-%d", part)
	}
	return fmt.Sprintf("windows-%d", n)
}

// rtfGroup is what applies until the next closing brace.
type rtfGroup struct {
	skipped  bool // its text is not part of the message
	tag      bool // its text is HTML as it was
	rendered bool // its text stands for HTML that is in another group
	fonts    bool // the table of fonts
	font     int
	after    int // characters after a \u that repeat it for older programs
}

// rtfReader collects the text of a message in RTF.
type rtfReader struct {
	rtfGroup
	outer    []rtfGroup
	out      strings.Builder
	bytes    []byte   // in the code page of the font
	units    []uint16 // of \u
	pages    map[int]int
	page     int
	fromHTML bool
	repeated int // characters that are still to be skipped
}

// textOfRTF returns the text of a message in RTF. Outlook puts the HTML of a message into RTF (MS-OXRTFEX); then the HTML is returned.
func textOfRTF(rtf []byte) (text string, isHTML bool) {
	r := &rtfReader{after: 1, pages: map[int]int{}, page: 1252}
	for len(rtf) > 0 {
		c := rtf[0]
		rtf = rtf[1:]
		switch c {
		case '{':
			r.flush()
			if len(r.outer) > 1000 {
				return r.out.String(), r.fromHTML
			}
			r.outer = append(r.outer, r.rtfGroup)
		case '}':
			r.flush()
			if len(r.outer) > 0 {
				r.rtfGroup, r.outer = r.outer[len(r.outer)-1], r.outer[:len(r.outer)-1]
			}
		case '\r', '\n':
		case '\\':
			rtf = r.control(rtf)
		default:
			r.byte(c)
		}
	}
	r.flush()
	return r.out.String(), r.fromHTML
}

// control reads a control word or sign, and returns what follows it.
func (r *rtfReader) control(rtf []byte) []byte {
	n := 0
	for n < len(rtf) && (rtf[n]|0x20) >= 'a' && (rtf[n]|0x20) <= 'z' {
		n++
	}
	if n == 0 {
		if len(rtf) == 0 {
			return nil
		}
		if rtf[0] == '\'' && len(rtf) > 2 {
			b, _ := strconv.ParseUint(string(rtf[1:3]), 16, 8)
			r.byte(byte(b))
			return rtf[3:]
		}
		if rtf[0] == '*' {
			r.skipped = r.skipped || !bytes.HasPrefix(rtf[1:], []byte(`\htmltag`))
		}
		r.sign(string(rtf[:1]))
		return rtf[1:]
	}
	word, rest := string(rtf[:n]), rtf[n:]
	n = 0
	for n < len(rest) && (rest[n] >= '0' && rest[n] <= '9' || n == 0 && rest[n] == '-') {
		n++
	}
	value, err := strconv.Atoi(string(rest[:n]))
	r.word(word, value, err == nil)
	return bytes.TrimPrefix(rest[n:], []byte(" "))
}

func (r *rtfReader) word(word string, value int, given bool) {
	switch word {
	case "u":
		r.flushBytes()
		if r.shown() {
			r.units = append(r.units, uint16(value))
		}
		r.repeated = r.after
		return
	case "uc":
		r.after = value
	case "ansicpg":
		r.page = value
	case "fromhtml":
		r.fromHTML = true
	case "htmltag":
		r.tag = true
	case "htmlrtf":
		r.flush()
		r.rendered = !given || value != 0
	case "fcharset":
		if r.fonts {
			r.pages[r.font] = rtfCharsets[value]
		}
	case "f":
		r.flush()
		r.font = value
	default:
		r.fonts = r.fonts || word == "fonttbl"
		r.skipped = r.skipped || rtfSkipped[word]
	}
	r.sign(word)
}

func (r *rtfReader) shown() bool { return !r.skipped && (r.tag || !r.rendered) }

func (r *rtfReader) sign(name string) {
	if text := rtfSigns[name]; text != "" && r.shown() {
		r.flush()
		r.out.WriteString(text)
	}
}

func (r *rtfReader) byte(b byte) {
	if r.repeated > 0 {
		r.repeated--
		return
	}
	if r.shown() {
		r.flushUnits()
		r.bytes = append(r.bytes, b)
	}
}

func (r *rtfReader) flush() {
	r.flushBytes()
	r.flushUnits()
	r.repeated = 0
}

func (r *rtfReader) flushBytes() {
	if len(r.bytes) > 0 {
		page := r.pages[r.font]
		if page == 0 || r.tag {
			page = r.page
		}
		r.out.WriteString(narrow(r.bytes, codepageName(page)))
		r.bytes = r.bytes[:0]
	}
}

func (r *rtfReader) flushUnits() {
	if len(r.units) > 0 {
		r.out.WriteString(string(utf16.Decode(r.units)))
		r.units = r.units[:0]
	}
}
