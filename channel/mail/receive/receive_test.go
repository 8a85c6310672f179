package receive_test

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"parley/channel/mail/receive"
)

var update = flag.Bool("update", false, "write what Parse makes of the messages in testdata; review the diff")

// Messages as common mail programs and servers write them.
func TestMessagesReadAsInAMailProgram(t *testing.T) {
	for name, raw := range messages(t) {
		t.Run(filepath.Base(name), func(t *testing.T) {
			m, err := receive.Parse(raw)
			if err != nil {
				t.Fatal(err)
			}
			golden := name + ".txt"
			got := describe(m)
			if *update {
				if err := os.WriteFile(golden, []byte(got), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			want, err := os.ReadFile(golden)
			if err != nil {
				t.Fatal(err)
			}
			if got != string(want) {
				t.Errorf("got:\n%s\nwant:\n%s", got, want)
			}
		})
	}
}

// Forms of messages that other help desks have shown as empty, cut or without their files.
func TestNothingOfAMessageIsMissing(t *testing.T) {
	const file = "Content-Type: multipart/mixed; boundary=b\n\n--b\n\nHello\n--b\nContent-Type: image/jpeg\nContent-Transfer-Encoding: base64\nContent-Disposition: attachment;\n "
	for _, tt := range []struct{ name, message, text, file string }{
		{"HTML without html", "Content-Type: text/html\n\n<meta charset=utf-8><body><p>Hello</p></body>", "Hello", ""},
		{"text after the end of HTML", "Content-Type: text/html\n\n<html><body></body></html><p>Hello</p>", "Hello", ""},
		{"an empty plain part", "Content-Type: multipart/alternative; boundary=b\n\n--b\nContent-Type: text/plain\n\n\n--b\nContent-Type: text/html\n\nHello\n--b--", "Hello", ""},
		{"an empty HTML part", "Content-Type: multipart/alternative; boundary=b\n\n--b\nContent-Type: text/plain\n\nHello\n--b\nContent-Type: text/html\n\n<p></p>\n--b--", "Hello", ""},
		{"an unknown character set", "Content-Type: text/plain; charset=x-unknown\n\nHello", "Hello", ""},
		{"an extended file name", file + "filename*=UTF-8''F%C3%BChrerschein%20R%C3%BCckseite.jpg\n\nAAAA\n--b--", "Hello", "Führerschein Rückseite.jpg"},
		{"a file name in parts", file + "filename*0*=UTF-8''F%C3%BChrer;\n filename*1*=schein.jpg\n\nAAAA\n--b--", "Hello", "Führerschein.jpg"},
		{"a file name in Latin-1", file + "filename*=iso-8859-1''F%FChrerschein.jpg\n\nAAAA\n--b--", "Hello", "Führerschein.jpg"},
		{"damaged Base64", file + "filename=a.jpg\n\nAAAA\nAA!A=\nA\n--b--", "Hello", "a.jpg"},
		{"answers between quotations", "\n> Size?\n43\n> Colour?\nRed", "> Size?\n43\n> Colour?\nRed", ""},
	} {
		m, err := receive.Parse([]byte("From: ann@example.org\n" + tt.message))
		if err != nil {
			t.Errorf("%s: %v", tt.name, err)
			continue
		}
		file := ""
		for _, f := range m.Files {
			file += f.Name
		}
		if m.Text != tt.text || file != tt.file {
			t.Errorf("%s: %q with the file %q", tt.name, m.Text, file)
		}
	}
}

func describe(m *receive.Mail) string {
	var b strings.Builder
	kind := []string{"person", "program", "bulk", "automatic reply", "bounce", "complaint"}[m.Kind]
	fmt.Fprintf(&b, "%s: %s <%s>\nsubject: %s\nanswers: %v\n", kind, m.From.Name, m.From.Address, m.Subject, m.References)
	if m.Kind == receive.Bounce || m.Kind == receive.Complaint {
		fmt.Fprintf(&b, "report: %+v\n", m.Report)
	}
	for _, f := range m.Files {
		fmt.Fprintf(&b, "file: %s, %s, %d bytes\n", f.Name, f.Type, len(f.Data))
	}
	fmt.Fprintf(&b, "---- text\n%s\n---- quoted\n%s\n", m.Text, m.Quoted)
	return b.String()
}

// messages reads the messages in testdata by name.
func messages(t testing.TB) map[string][]byte {
	t.Helper()
	files, err := filepath.Glob("testdata/*.eml")
	if err != nil || len(files) < 15 {
		t.Fatal(len(files), err)
	}
	all := map[string][]byte{}
	for _, name := range files {
		if all[strings.TrimSuffix(name, ".eml")], err = os.ReadFile(name); err != nil {
			t.Fatal(err)
		}
	}
	return all
}
