package receive_test

import (
	"encoding/base64"
	"fmt"
	"os"
	"strings"
	"testing"

	"parley/integration/mail/receive"
)

func parseCase(t *testing.T, name string) *receive.Mail {
	t.Helper()
	raw, err := os.ReadFile("testdata/cases/" + name + ".eml")
	if err != nil {
		t.Fatal(err)
	}
	return parse(t, string(raw))
}

func parse(t *testing.T, raw string) *receive.Mail {
	t.Helper()
	m, err := receive.Parse([]byte(raw))
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func listed(files []receive.File) string {
	var all []string
	for _, f := range files {
		all = append(all, fmt.Sprintf("%s %d", f.Name, len(f.Data)))
	}
	return strings.Join(all, ", ")
}

func TestWhatAPersonHasWrittenIsShown(t *testing.T) {
	for _, tt := range []struct{ name, text, files string }{
		{"layout-font-size-0", "New message\nMy lamp came without its cable.", ""},
		{"customer-passes-on-a-bounce", "My e-mail to your returns address came back, see below. Where do I send the chair?", "details.txt 117"},
		{"x-loop", "Do you ship to Malta?", ""},
		{"person-postmaster", "Hello, I run the mail server here. Could you call me?", ""},
		{"picture-in-the-html", "This is the crack:", "file.png 104"},
		{"picture-by-link", "This is the crack:\n\n[Photo of the crack](https://pictures.example/u/crack.png)", ""},
		{"attached-csv-is-changed", "The file is attached.", "a.csv 24"},
		{"attached-xml-is-changed", "The file is attached.", "invoice.xml 83"},
		{"attachment-without-type", "The photo is attached.", "crack.png 104"},
		{"signed-in-one-piece", "Please end my contract on 31 January.", ""},
		{"first-line-of-a-mailbox-file", "Where is my chair?", ""},

		{"sentence-like-phone-footer", "Hello,\n\nGetting error 41 in the Android app since Monday.\nSent the broken iPhone back on Friday, where is my refund?\n\nNora", ""},
		{"from-to-date-lines", "Hello, please change my booking to this:\n\nFrom: Leipzig\nTo: Vienna\nDate: 4 January\n\nI travel with a wheelchair and need help at the station.", ""},
		{"text-in-signature-box", "Hello,\nplease cancel order 55121.\nI have moved house.", ""},
		{"two-dashes-between-topics", "First, thanks for the quick delivery.\n\n--\n\nSecond, you have charged me twice. Please pay 89 EUR back.", ""},
		{"error-quoted-at-the-end", "I cannot pay.\n\nAt 14:05 the page said:\n> Card refused, code 51", ""},

		{"raised-and-struck-text", "The shop said 19⁹⁹ EUR for 2 m².\n\nSend ~~3~~ 2 rugs for ~~$60~~ $40.", ""},
		{"table-with-empty-cells", "**Item** | **Ordered** | **Returned**\nChair 2 | 4 | –\nLamp 10 | – | 1", ""},
		{"table-from-outlook", "Item | Count | Price\nChair | 4 | 59\nLamp | 1 | 20", ""},
		{"list-that-starts-at-3", "My answers to your last two questions:\n\n3. Yes\n4. No", ""},
		{"euro-in-latin1", "Please refund 20 € for the “Oslo” chair – thanks.", ""},
		{"charset-only-in-html", "Proszę o zwrot pieniędzy za krzesło.", ""},
		{"japanese-without-charset", "注文した椅子がまだ届きません。", ""},
		{"utf8-as-ascii", "Schöne Grüße aus Köln", ""},

		{"quotation-without-marks", "Tak, poproszę.", ""},
		{"quotation-indented-headers", "Oui, merci.", ""},
		{"footer-after-quotation", "Yes, please.\n\nThis e-mail is confidential. If it is not for you, delete it.", ""},
		{"quotation-line-broken", "Yes, please.", ""},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if m := parseCase(t, tt.name); m.Kind != receive.Person || m.Text != tt.text || listed(m.Files) != tt.files {
				t.Errorf("kind %d, text %q, files %q", m.Kind, m.Text, listed(m.Files))
			}
		})
	}
	if m := parseCase(t, "polish-raw-subject"); m.Subject != "Zwrot krzesła, proszę" {
		t.Errorf("a subject in the character set of the text: %q", m.Subject)
	}
	if m := parseCase(t, "forward-with-tag"); m.Quoted != "" || !strings.HasSuffix(m.Text, "Reference ZX4471.") {
		t.Errorf("a forwarded message: %q, quoted %q", m.Text, m.Quoted)
	}
	if m := parseCase(t, "picture-below-first-mail"); listed(m.QuotedFiles) != "crack.png 104" {
		t.Errorf("a picture in the quoted part: %q", listed(m.QuotedFiles))
	}
}

func TestOnlyRepetitionsAreCollapsed(t *testing.T) {
	const (
		first   = "Subject: Chair\n\n"
		reply   = "Subject: Re: Chair\n\n"
		page    = "Subject: Re: Chair\nContent-Type: text/html\n\n"
		headers = "From: Bank <info@bank.example>\nSent: 20 December 2026\nSubject: Payment\n\nIt was returned."
	)
	for _, tt := range []struct{ name, message, quoted string }{
		{"a pasted e-mail", first + "Look:\n\n" + headers, ""},
		{"a forward in Portuguese", "Subject: ENC: Chair\nIn-Reply-To: <1@a>\n\nLook:\n\n" + headers, ""},
		{"a forward in a reply", reply + "Look:\n\n----- Forwarded Message -----\n" + headers, ""},
		{"a forward in the earlier message", reply + "Yes\n\n> Begin forwarded message:\n> Hello", ""},
		{"a trip in a reply", reply + "This one:\nFrom: Leipzig\nTo: Vienna\nDate: 4 January 2027\nThanks", ""},
		{"an error in a reply", reply + "No.\n\nOn 20 Dec 2026 at 14:05 the page said:\n> Card refused", ""},
		{"a quotation in a first e-mail", first + "Your terms say otherwise.\n\n> Returns are free", ""},
		{"a quotation at the end of a reply", reply + "Yes.\n\n> Shall we?", "> Shall we?"},
		{"a sentence above the attribution", reply + "I ordered in 2025.\nShop <help@shop.example> wrote:\n> When?", "Shop <help@shop.example> wrote:\n> When?"},
		{"a sentence that begins like a footer", first + "Hello\nSent from my iPhone twice and got no answer", ""},
		{"a request for a phone", first + "Hello\nGet me an iPhone", ""},
		{"the footer of Outlook", page + "Yes<br>Get <a href=https://aka.example/o>Outlook for iOS</a>", "Get [Outlook for iOS](https://aka.example/o)"},
		{"a German footer", first + "Ja\n\nVon meinem iPhone gesendet", "Von meinem iPhone gesendet"},
		{"a signature", first + "Yes\n-- \nAnn Vogel\nHead of Sales, Acme Ltd.", "--\nAnn Vogel\nHead of Sales, Acme Ltd."},
		{"a question below the signature", first + "Yes\n-- \nAnn\nPS: Blue too?", ""},
		{"a request in Gmail's signature", page + "Hello<div class=gmail_signature>Bitte Bestellung stornieren.<br>Ann</div>", ""},
	} {
		if m := parse(t, head+tt.message); m.Quoted != tt.quoted {
			t.Errorf("%s: %q is collapsed, want %q", tt.name, m.Quoted, tt.quoted)
		}
	}
}

func TestHTMLKeepsItsMeaning(t *testing.T) {
	for _, tt := range []struct{ name, html, text string }{
		{"struck within a word", "<b>EUR<del>60</del>40</b>", "EUR ~~60~~ **40**"},
		{"struck signs", "a <s>+</s> b", "a +\u0336 b"},
		{"raised and lowered", "1<sup>st</sup>, H<sub>2</sub>O, 2<sup>n+1</sup>", "1st, H₂O, 2^(n+1)"},
		{"letters and values in a list", "<ol type=a><li>x<li value=5>y</ol>", "a. x\ne. y"},
		{"lists within each other", "<ol><li>a<ol><li>x</ol><li>b</ol>", "1. a\n   1. x\n2. b"},
		{"cells that span", "<table><tr><td rowspan=2>A<td>1<td>2<tr><td>3<td>4<tr><td colspan=2>Sum<td>6</table>", "A | 1 | 2\n– | 3 | 4\nSum | – | 6"},
		{"a form", "<table><tr><td>Name:<td>&nbsp;<td>Ann<tr><td>Size:<td><td>43</table>", "Name: Ann\nSize: 43"},
		{"a table that arranges a page", "<table><tr><td><p>a<p>b<p>c<p>d<td>e</table>", "a\n\nb\n\nc\n\nd\n\ne"},
		{"hidden from Outlook only", `<p style="mso-hide:all">a</p><p style="display: none !important">b</p>`, "a"},
		{"a tracker and an icon", `a<img src="https://t.example/1" width=1 height=1 alt=x><img src="https://t.example/2" style="width:16px">`, "a"},
		{"a picture without a description", `a<img src="https://p.example/1.png">`, "a https://p.example/1.png"},
		{"a control character in addresses", `<img src="cid:%&#1;"><a href="https://a.example/&#1;">a</a>`, "[a](https://a.example/)"},
		{"a control character", "a&#1;b&#1;c", "abc"},
	} {
		if m := parse(t, head+"Content-Type: text/html\n\n"+tt.html); m.Text != tt.text {
			t.Errorf("%s: %q, want %q", tt.name, m.Text, tt.text)
		}
	}
	photo := base64.StdEncoding.EncodeToString(make([]byte, 3<<20))
	if m := parse(t, head+"Content-Type: text/html\n\n<img src='data:image/jpeg;base64,"+photo+"'>Below"); m.Text != "Below" || m.Cut || listed(m.Files) != "file.jpg 3145728" {
		t.Errorf("a large picture: %.100q with %s", m.Text, listed(m.Files))
	}
}

func TestCharacterSets(t *testing.T) {
	for _, tt := range []struct{ name, message, want string }{
		{"ISO-8859-1 in a subject", "Subject: =?iso-8859-1?Q?20_=80?=\n\n", "20 €"},
		{"UTF-8 as ASCII in a subject", "Subject: =?us-ascii?Q?K=C3=B6ln?=\n\n", "Köln"},
		{"UTF-8 as ISO-8859-1", "Content-Type: text/plain; charset=iso-8859-1\n\nKöln", "Köln"},
		{"Windows-1252 as UTF-8", "Content-Type: text/plain; charset=utf-8\n\nK\xf6ln", "Köln"},
		{"one damaged character", "Content-Type: text/plain; charset=utf-8\n\nПривет\xd0", "Привет\ufffd"},
		{"UTF-7", "Content-Type: text/plain; charset=utf-7\n\nK+APY-ln", "Köln"},
		{"a byte order mark", "Content-Transfer-Encoding: base64\n\n//5LAPYAbABuAA==", "Köln"},
		{"the header before the tag", "Content-Type: text/html; charset=utf-8\n\n<meta charset=windows-1250>Köln", "Köln"},
	} {
		if m := parse(t, head+tt.message); m.Subject+m.Text != tt.want {
			t.Errorf("%s: %q, want %q", tt.name, m.Subject+m.Text, tt.want)
		}
	}
}

// Outlook and Thunderbird write the content in pieces, and state no lengths.
func TestASignedMessageOfIndefiniteLength(t *testing.T) {
	const oid = "\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x07"
	for kind, want := range map[string]string{"\x02": "Hello", "\x03": "smime.p7m 51"} { // signed, encrypted
		ber := "\x30\x80" + oid + kind + "\xa0\x80\x30\x80\x02\x01\x01\x31\x00\x30\x80" + oid + "\x01\xa0\x80\x24\x80\x04\x03\nHe\x04\x03llo\x00\x00"
		m := parse(t, head+"Content-Type: application/pkcs7-mime; name=smime.p7m\nContent-Transfer-Encoding: base64\n\n"+base64.StdEncoding.EncodeToString([]byte(ber)))
		if got := m.Text + listed(m.Files); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestEachVerdictHasAReason(t *testing.T) {
	for _, tt := range []struct {
		mail   *receive.Mail
		kind   receive.Kind
		reason string
	}{
		{parseCase(t, "away-notice"), receive.AutoReply, "Its subject"},
		{parseCase(t, "away-notice-of-icloud"), receive.AutoReply, "Its headers"},
		{parseCase(t, "form-marked-bulk"), receive.Bulk, "Precedence: bulk"},
		{parse(t, head+"Subject: Automatic reply: Chair\n\nI am away."), receive.AutoReply, "Its subject"},
		{parse(t, head+"Subject: Automated Response: Re: Chair\n\nNobody reads this mailbox."), receive.AutoReply, "Its subject"},
		{parse(t, head+"Subject: Out of office: please deliver on Monday\n\nHello"), receive.Person, ""},
		{parse(t, head+"Subject: Re: Chair\nIn-Reply-To: <1@a>\nAuto-Submitted: auto-generated\n\nAnn has commented."), receive.Program, "by a program"},
		{parse(t, head+"List-Id: <a.example>\n\nHello"), receive.Bulk, "mailing list"},
		{parse(t, "From: postmaster@firm.example\nSubject: Delivery of my chair\n\nI paid 450 EUR."), receive.Person, ""},
		{parse(t, "From: postmaster@firm.example\nSubject: Undeliverable: Chair\n\n550 5.1.1 unknown"), receive.Bounce, "could not be delivered"},
	} {
		if m := tt.mail; m.Kind != tt.kind || !strings.Contains(m.Reason, tt.reason) || (m.Reason == "") != (tt.reason == "") {
			t.Errorf("%q: kind %d because %q", m.Subject, m.Kind, m.Reason)
		}
	}
}

func TestTheGivenNameComesFirst(t *testing.T) {
	for from, want := range map[string]string{
		`"Falk, Nora" <n@a.example>`:                      "Nora Falk",
		`Falk, Nora <n@a.example>`:                        "Nora Falk",
		`"van der Berg, Jan Peter (Sales)" <j@a.example>`: "Jan Peter van der Berg (Sales)",
		`"García López, María" <maria.g@a.example>`:       "María García López",
		`"Nora Falk, Acme" <nora@acme.example>`:           "Nora Falk, Acme",
		`"Acme, Inc" <info@acme.example>`:                 "Acme, Inc",
		`"Falk, Holm, Rask" <law@a.example>`:              "Falk, Holm, Rask",
	} {
		if got := parse(t, "From: "+from+"\n\nHello").From.Name; got != want {
			t.Errorf("%s: got %q, want %q", from, got, want)
		}
	}
}
