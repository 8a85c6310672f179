package receive_test

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"testing"

	"parley/integration/mail/receive"
)

// winmail writes a winmail.dat as Outlook does: title in the code page of the sender, and the long name as a property.
func winmail(name string, data []byte) []byte {
	b := binary.LittleEndian.AppendUint32(nil, 0x223e9f78)
	b = append(b, 1, 0)
	entry := func(id uint32, value []byte) {
		b = append(b, 2)
		b = binary.LittleEndian.AppendUint32(b, id)
		b = binary.LittleEndian.AppendUint32(b, uint32(len(value)))
		b = append(append(b, value...), 0, 0)
	}
	long := []byte{1, 0, 0, 0, 0x1f, 0, 0x07, 0x37, 1, 0, 0, 0}
	long = binary.LittleEndian.AppendUint32(long, uint32(2*len(name)+2))
	for _, c := range name + "\x00" {
		long = append(long, byte(c), byte(c>>8))
	}
	entry(0x00069002, make([]byte, 14))
	entry(0x00018010, []byte("REPORT~1.PDF\x00"))
	entry(0x0006800f, data)
	entry(0x00069005, append(long, make([]byte, -len(long)&3)...))
	return b
}

func TestWinmail(t *testing.T) {
	whole := winmail("report.pdf", []byte("%PDF"))
	for _, c := range []struct {
		name string
		data []byte
		want []string
	}{
		{"whole", whole, []string{"report.pdf"}},
		{"damaged after the file", whole[:len(whole)-20], []string{"REPORT~1.PDF", "winmail.dat"}},
		{"something else", []byte("hello"), []string{"winmail.dat"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			m, err := receive.Parse([]byte("From: a@example.org\nContent-Type: multipart/mixed; boundary=b\n\n--b\n\nHello\n--b\n" +
				"Content-Type: application/ms-tnef; name=winmail.dat\nContent-Transfer-Encoding: base64\n\n" + base64.StdEncoding.EncodeToString(c.data) + "\n--b--\n"))
			if err != nil {
				t.Fatal(err)
			}
			if len(m.Files) != len(c.want) || m.Text != "Hello" {
				t.Fatalf("%d files, text %q", len(m.Files), m.Text)
			}
			for i, f := range m.Files {
				if f.Name != c.want[i] {
					t.Errorf("file %q, want %q", f.Name, c.want[i])
				}
			}
			if c.want[0] == "report.pdf" && !bytes.Equal(m.Files[0].Data, []byte("%PDF")) {
				t.Errorf("%q", m.Files[0].Data)
			}
		})
	}
}

// Outlook can send the text in RTF only.
func TestTheTextOfAWinmail(t *testing.T) {
	rtf := "\x2d\x00\x00\x00\x2b\x00\x00\x00LZFu\xf1\xc5\xc7\xa7\x03\x00\x0a\x00rcpg125B2\x0a\xf3 hel\x09\x00 bw\x05\xb0ld}\x0a\x80\x0f\xa0"
	props := append([]byte{1, 0, 0, 0, 0x02, 0x01, 0x09, 0x10, 1, 0, 0, 0, byte(len(rtf)), 0, 0, 0}, rtf...)
	props = append(props, make([]byte, -len(rtf)&3)...)
	data := append([]byte{0x78, 0x9f, 0x3e, 0x22, 1, 0, 1, 0x03, 0x90, 0x06, 0, byte(len(props)), 0, 0, 0}, props...)
	part := "Content-Type: application/ms-tnef; name=winmail.dat\nContent-Transfer-Encoding: base64\n\n" + base64.StdEncoding.EncodeToString(append(data, 0, 0)) + "\n"
	for name, c := range map[string]struct{ body, want string }{
		"alone":               {part, "hello world"},
		"beside an empty one": {"Content-Type: multipart/mixed; boundary=b\n\n--b\n\n \n--b\n" + part + "--b--\n", "hello world"},
		"beside a text":       {"Content-Type: multipart/mixed; boundary=b\n\n--b\n\nHello\n--b\n" + part + "--b--\n", "Hello"},
	} {
		m, err := receive.Parse([]byte("From: a@example.org\n" + c.body))
		if err != nil || m.Text != c.want || len(m.Files) != 0 {
			t.Errorf("%s: %+v %v", name, m, err)
		}
	}
}
