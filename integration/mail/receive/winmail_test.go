package receive_test

import (
	"encoding/base64"
	"encoding/binary"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"parley/integration/mail/receive"
)

func le32(n int) []byte { return binary.LittleEndian.AppendUint32(nil, uint32(n)) }

// tnef returns a winmail.dat with some attributes.
func tnef(attributes ...[]byte) []byte {
	return slices.Concat(le32(0x223e9f78), []byte{1, 0}, slices.Concat(attributes...))
}

func attribute(id int, value []byte) []byte {
	return slices.Concat([]byte{1}, le32(id), le32(len(value)), value, []byte{0, 0})
}

func propertyList(id int, all ...[]byte) []byte {
	return attribute(id, slices.Concat(le32(len(all)), slices.Concat(all...)))
}

func ofMessage(all ...[]byte) []byte { return propertyList(0x00069003, all...) }

func attachment(all ...[]byte) []byte {
	return slices.Concat(attribute(0x00069002, make([]byte, 14)), propertyList(0x00069005, all...))
}

// property has a tag of its id and its type, as MS-OXPROPS writes them.
func property(tag int, value string) []byte {
	return slices.Concat(le32(tag), le32(1), le32(len(value)), []byte(value), make([]byte, -len(value)&3))
}

func unicodeProperty(id int, text string) []byte {
	value, _ := binary.Append(nil, binary.LittleEndian, utf16.Encode([]rune(text+"\x00")))
	return property(id<<16|0x1f, string(value))
}

func embedded(title string, object []byte) []byte {
	return attachment(unicodeProperty(0x3001, title), property(0x3701000d, string(make([]byte, 16))+string(object)))
}

// parseWinmail parses an e-mail that has a text beside a winmail.dat.
func parseWinmail(t *testing.T, text string, data []byte) *receive.Mail {
	t.Helper()
	return parse(t, head+"Content-Type: multipart/mixed; boundary=b\n\n--b\n\n"+text+"\n--b\n"+
		"Content-Type: application/ms-tnef; name=winmail.dat\nContent-Transfer-Encoding: base64\n\n"+
		base64.StdEncoding.EncodeToString(data)+"\n--b--\n")
}

func TestTheHTMLOfAWinmailHasItsOwnCharacterSet(t *testing.T) {
	if m := parseCase(t, "winmail-utf8"); m.Text != "Bitte Größe 42 für 19 € schicken." {
		t.Errorf("got %q", m.Text)
	}
	html := func(text string) []byte { return property(0x10130102, text) }
	page := func(n int) []byte { return slices.Concat(le32(0x3fde0003), le32(n)) }
	for _, tt := range []struct {
		name  string
		oem   int
		props [][]byte
		want  string
	}{
		{"UTF-8 by the property", 1251, [][]byte{html("Größe"), page(65001)}, "Größe"},
		{"ISO-8859-2", 1252, [][]byte{page(28592), html("Prosz\xea o ksi\xb1\xbfk\xea")}, "Proszę o książkę"},
		{"ISO-8859-15", 1252, [][]byte{page(28605), html("19 \xa4")}, "19 €"},
		{"KOI8-R", 1251, [][]byte{page(20866), html("\xf0\xd2\xc9\xd7\xc5\xd4")}, "Привет"},
		{"ISO-2022-JP", 932, [][]byte{page(50220), html("\x1b$BCmJ8\x1b(B")}, "注文"},
		{"only a meta tag", 1252, [][]byte{html("<meta charset=windows-1250>krzes\xb3o")}, "krzesło"},
		{"the property wins", 1252, [][]byte{page(65001), html("<meta charset=windows-1250>krzesło")}, "krzesło"},
		{"neither", 1251, [][]byte{html("\xcf\xf0\xe8\xe2\xe5\xf2")}, "Привет"},
		{"a narrow text", 1252, [][]byte{page(65001), property(0x1013001e, "Größe\x00")}, "Größe"},
		{"a Unicode text", 1252, [][]byte{page(28592), unicodeProperty(0x1013, "<p>Größe")}, "Größe"},
		{"an unknown code page", 1252, [][]byte{page(7), html("Größe")}, "Größe"},
	} {
		data := tnef(attribute(0x00069007, le32(tt.oem)), ofMessage(tt.props...))
		if m := parseWinmail(t, "", data); m.Text != tt.want {
			t.Errorf("%s: got %q, want %q", tt.name, m.Text, tt.want)
		}
	}
}

func TestNoAttachmentOfAWinmailIsLost(t *testing.T) {
	const want = "The carrier wrote this.\n\n> Parcel damaged\n>\n> The box was crushed in our depot."
	if m := parseCase(t, "winmail-attached-mail"); m.Text != want || len(m.Files) > 0 || m.Cut {
		t.Errorf("got %q with the files %q", m.Text, listed(m.Files))
	}
	file := func(name, data string) []byte {
		return attachment(unicodeProperty(0x3707, name), property(0x37010102, data))
	}
	carrier := tnef(
		ofMessage(
			unicodeProperty(0x0037, "Päckchen"), unicodeProperty(0x0c1a, "Holt, Ben"),
			unicodeProperty(0x5d01, "Ben@carrier.example"), unicodeProperty(0x1000, "Crushed."),
		),
		file("box.jpg", "JFIF"),
	)
	nested := tnef()
	for range 4 {
		nested = tnef(embedded("Fw", nested))
	}
	for _, tt := range []struct {
		name        string
		data        []byte
		text, files string
		cut         bool
	}{
		{"a message with a file", tnef(embedded("Title", carrier)),
			"Look\n\n> Päckchen\n> Ben Holt <ben@carrier.example>\n>\n> Crushed.", "box.jpg 4", false},
		{"a message as a file", tnef(file("a.eml", "From: ben@carrier.example\nSubject: Box\n\nCrushed.")),
			"Look\n\n> Box\n> <ben@carrier.example>\n>\n> Crushed.", "", false},
		{"another object", tnef(embedded("Drawing", []byte("OLE"))), "Look", "Drawing 3", false},
		{"a damaged message", tnef(embedded("Title", carrier[:20])), "Look", "Title 20", false},
		{"a link to a file", tnef(attachment(unicodeProperty(0x3707, "plan.pdf"))), "Look", "", true},
	} {
		m := parseWinmail(t, "Look", tt.data)
		if m.Text != tt.text || listed(m.Files) != tt.files || m.Cut != tt.cut {
			t.Errorf("%s: text %q, files %q, cut %t", tt.name, m.Text, listed(m.Files), m.Cut)
		}
	}
	if m := parseWinmail(t, "Look", nested); strings.Count(m.Text, "Fw") != 3 || listed(m.Files) != "Fw 6" {
		t.Errorf("four messages within each other: text %q, files %q", m.Text, listed(m.Files))
	}
	if m := parseWinmail(t, "Look", tnef(slices.Repeat(file("a.txt", "a"), 101))); !m.Cut {
		t.Errorf("%d of 101 files are there, and nothing says so", len(m.Files))
	}
}
