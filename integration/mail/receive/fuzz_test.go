package receive_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"parley/integration/mail/receive"
	"parley/internal/fuzztest"
)

var mailLimit = fuzztest.Limit{Fixed: 4 << 20, PerByte: 10_000}

const (
	htmlHead    = head + "Content-Type: text/html\n\n"
	winmailHead = head + "Content-Type: application/ms-tnef\nContent-Transfer-Encoding: binary\n\n"
)

func FuzzParse(f *testing.F) {
	seeds := []string{
		htmlHead + `<p><b a b>c<p><a href=https://a.example><pre>d` + "\n" + `e</pre></a><s>f</s><sup>1`,
		htmlHead + `<blockquote><ol><li>a</ol></blockquote><table border=1><td colspan=2>b<td>c</table>`,
		htmlHead + `<p style="color:red;display:none">a</p><img src="data:image/gif;base64,R0lGODlh">`,
	}
	all := messages(f)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		seeds = append(seeds, string(all[name]))
	}
	fuzztest.Run(f, mailLimit, seeds, func(t *testing.T, raw string) {
		checkParsed(t, raw)
		receive.Display([]byte(raw))
	})
}

func FuzzTNEF(f *testing.F) {
	page := tnef(ofMessage(property(0x10130102, "<p>Hello"), unicodeProperty(0x0037, "Subject")))
	seeds := []string{
		string(winmail("report.pdf", []byte("%PDF"))), string(page), string(tnef(embedded("Fwd", page))),
	}
	fuzztest.Run(f, mailLimit, seeds, func(t *testing.T, data string) {
		checkParsed(t, winmailHead+data)
	})
}

func FuzzRTF(f *testing.F) {
	const plain = "\x00\x00\x00\x00\xff\xff\xff\x00MELA\x00\x00\x00\x00"
	seeds := []string{
		"\x2d\x00\x00\x00\x2b\x00\x00\x00LZFu\xf1\xc5\xc7\xa7\x03\x00\x0a\x00rcpg125B2\x0a\xf3 hel\x09\x00 bw",
		plain + `{\rtf1\ansicpg932{\fonttbl{\f1\fcharset204 A;}}\uc1 a\'fc\par{\f1\'cf}\u8364?}`,
		plain + `{\rtf1\fromhtml1{\*\htmltag64 <p><b>}\htmlrtf {\htmlrtf0 a{\*\htmltag72 </p>}}}`,
	}
	fuzztest.Run(f, mailLimit, seeds, func(t *testing.T, rtf string) {
		checkParsed(t, winmailHead+string(tnef(ofMessage(property(0x10090102, rtf)))))
	})
}

// checkParsed fails if a message has a text or a file name that a conversation cannot take.
func checkParsed(t *testing.T, raw string) {
	m, err := receive.Parse([]byte(raw))
	if err != nil {
		return
	}
	texts := []string{m.Text, m.Quoted, m.Subject, m.From.Name}
	if original, comment := m.Forwarded(); original != nil {
		texts = append(texts, comment.Text, original.Text, original.Subject, original.From.Name)
	}
	for _, text := range texts {
		if strings.ContainsAny(text, "\x00\x01\r") || strings.ToValidUTF8(text, "") != text {
			t.Errorf("%.300q", text)
		}
	}
	for _, file := range m.Files {
		if file.Name == "" || strings.ContainsAny(file.Name, "/\\\n") {
			t.Errorf("file name %q", file.Name)
		}
	}
}
