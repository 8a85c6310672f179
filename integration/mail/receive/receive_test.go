package receive_test

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"parley/integration/mail/receive"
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
	const (
		forms   = "Content-Type: multipart/alternative; boundary=a\n\n--a\n"
		pdf     = "Content-Type: application/pdf; name=a.pdf\n\n%PDF\n"
		withPDF = "Content-Type: multipart/mixed; boundary=b\n\n--b\n\nHello\n--b\n" + pdf + "--b--\n"
		logo    = "Content-Type: multipart/related; boundary=r\n\n--r\nContent-Type: text/html\n\n<img src=cid:l>\n--r\nContent-Type: image/png\nContent-Id: <l>\n\nPNG\n--r--\n"
		page    = "Content-Type: text/html; charset=utf-8\n\n"
	)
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
		{"Base64 in pieces", "Content-Transfer-Encoding: base64\n\nSGVsbG8=\nIHRoZQ==\ncmU", "Hello there", ""},
		{"a transfer encoding in quotation marks", "Content-Transfer-Encoding: \"Quoted-Printable\";\n\nGr=C3=BC=\n=C3=9Fe =", "Grüße =", ""},
		{"a type without subtype", "Content-Type: text\n\nHello", "Hello", ""},
		{"a boundary that never comes", "Content-Type: multipart/mixed; boundary=b\n\nHello", "Hello", ""},
		{"a file in the plain form only", forms + withPDF + "--a\n" + page + "Hi\n--a--", "Hi", "a.pdf"},
		{"a file in both forms", forms + withPDF + "--a\n" + strings.NewReplacer("=b", "=c", "--b", "--c").Replace(withPDF) + "--a--", "Hello", "a.pdf"},
		{"HTML with only a picture", forms + "\nHello\n--a\n" + logo + "--a--", "Hello", "file.png"},
		{"a picture in both forms", forms + "\n[cid:l]\n--a\n" + logo + "--a--", "", "file.png"},
		{"a file name of raw bytes", file + "filename=\"\xdcbersicht f\xfcr.jpg\"\n\nAAAA\n--b--", "Hello", "Übersicht für.jpg"},
		{"a file without a name", "Content-Type: text/csv\nContent-Disposition: attachment\n\na,b", "", "file.csv"},
		{"the signature of a document", "Content-Type: multipart/mixed; boundary=b\n\n--b\n\nHello\n--b\nContent-Type: application/pkcs7-signature; name=a.pdf.p7s\n\nx\n--b--", "Hello", "a.pdf.p7s"},
		{"the signature of the message", "Content-Type: multipart/signed; boundary=b\n\n--b\n\nHello\n--b\nContent-Type: application/pkcs7-signature; name=smime.p7s\n\nx\n--b--", "Hello", ""},
		{"empty elements of XHTML", page + `<head><title/><style type="text/css" /></head>Hello`, "Hello", ""},
		{"an address that is not escaped", page + "Write to <ann@example.org> please", "Write to <ann@example.org> please", ""},
		{"symbol fonts", page + `Thanks <font face=Wingdings>J</font> <b>10 <span style='font-family:"Symbol"'>m</span>m</b> <font face=Wingdings>Jo</font>`, "Thanks 🙂 **10 μm** Jo", ""},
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

func TestHeadersThatBreakTheRules(t *testing.T) {
	const ann = "From: ann@example.org\n"
	for _, tt := range []struct{ headers, want string }{ // sender, Reply-To, subject, references
		{"From: ann@old.example <ann@example.org>", "{ann@old.example ann@example.org}|||[]"},
		{"From: Falk, Ann (ann@old.example) <ann@example.org>", "{Ann Falk (ann@old.example) ann@example.org}|||[]"},
		{"From: ann@example.org, Ben <ben@example.org>", "{ ann@example.org}|||[]"},
		{"From: Ann <'ann@example.org'>", "{Ann ann@example.org}|||[]"},
		{"From: =?shift_jis?B?jlKT?= =?shift_jis?B?Yw==?= <ann@example.org>", "{山田 ann@example.org}|||[]"},
		{"From: =?iso-8859-1?Q?M=FCller,_J=F6rg?= <ann@example.org>", "{Jörg Müller ann@example.org}|||[]"},
		{"From: help@example.com\nReply-To: help@example.com\nList-Id: <help.example.com>\nX-Original-From: ann@example.org", "{ help@example.com}|ann@example.org||[]"},
		{ann + "Subject: =?gb2312?Q?=B6=A9=B5?=\n =?GB2312?Q?=A5?=", "{ ann@example.org}||订单|[]"},
		{ann + "Subject: =?iso-2022-jp?B?GyRCQ20bKEI=?= =?iso-2022-jp?B?GyRCSjgbKEI=?=", "{ ann@example.org}||注文|[]"},
		{ann + "Subject: Re: =?utf-8?B?R3LDvMOfZQ?= =?iso-8859-1*de?q?_K=F6ln?= 1", "{ ann@example.org}||Re: Grüße Köln 1|[]"},
		{ann + "In-Reply-To: 2@example.org\nReferences: 0@example.org 1@example.org", "{ ann@example.org}|||[2@example.org 1@example.org 0@example.org]"},
	} {
		m, err := receive.Parse([]byte(tt.headers + "\n\nHello"))
		if err != nil {
			t.Fatal(tt.headers, err)
		}
		if got := fmt.Sprintf("%v|%s|%s|%v", m.From, m.ReplyTo.Address, m.Subject, m.References); got != tt.want {
			t.Errorf("%q: got %s, want %s", tt.headers, got, tt.want)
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
