package receive_test

import (
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"parley/integration/mail/receive"
	"parley/internal/fuzztest"
	"parley/internal/testlevel"
)

const head = "From: a@example.org\nTo: help@example.com\n"

func TestHeadersStayInTheirPlace(t *testing.T) {
	m, err := receive.Parse([]byte("From: =?utf-8?Q?a=0D=0ABcc:_b@example.org?= <a@example.org>\nSubject: =?utf-8?Q?x=0D=0ABcc:_b@example.org?=\nTo: help@example.com\n" +
		"Content-Type: application/pdf; name=\"=?utf-8?Q?a=0D=0Ab.pdf?=\"\n\nx"))
	if err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{m.Subject, m.From.Name, m.Files[0].Name} {
		if strings.ContainsAny(text, "\r\n") {
			t.Errorf("%q", text)
		}
	}
}

// The key recognises a message that arrives twice, on another way and with other headers of servers.
func TestKeyOfAMessage(t *testing.T) {
	key := func(text string) [32]byte {
		m, err := receive.Parse([]byte(text))
		if err != nil {
			t.Fatal(err)
		}
		return m.Key
	}
	withID, without := "Message-ID: <1@example.org>\n"+head+"\nx", head+"\nx"
	if key(withID) != key("Received: by b\n"+withID) || key(without) != key("Received: by b\n"+without) {
		t.Error("the key of a message depends on its way")
	}
	if key(withID) == key(strings.Replace(withID, "1@", "2@", 1)) || key(without) == key(without+"y") ||
		key(withID) == key(strings.Replace(withID, "From: a", "From: b", 1)) {
		t.Error("other messages have the same key")
	}
}

func TestCostlyHTMLArrivesAsPlainText(t *testing.T) {
	var attributes strings.Builder
	for i := range 5000 {
		fmt.Fprintf(&attributes, " a%d", i)
	}
	const start = "<STYLE>p>a{}</Style><script>a<b</script>Q<!-- > -->&amp;A"
	for name, page := range map[string]string{
		"an open element": start + "<p><b" + attributes.String() + ">" + strings.Repeat("x<p>", 15_000),
		// Searching to the end for each comment would take an hour.
		"open comments": start + "<p>x<p>x" + strings.Repeat("<div>", 600) + strings.Repeat("<!--<style></style>", 50_000),
		"a link around many lines": start + "<p><a href=https://a.example/" + strings.Repeat("a", 1900) +
			">x<p>x<pre>" + strings.Repeat("\nx", 5000),
	} {
		t.Run(name, func(t *testing.T) {
			fuzztest.Limit{Fixed: 1 << 20, PerByte: 500}.Check(t, len(page), func() {
				if m := parse(t, htmlHead+page); !strings.HasPrefix(m.Text, "Q&A\nx\nx") {
					t.Errorf("the text is %.100q", m.Text)
				}
			})
		})
	}
	d := receive.Display([]byte(htmlHead + "<p><b" + attributes.String() + ">" + strings.Repeat("x<p>", 500)))
	if !strings.HasPrefix(d.Text+d.HTML, "x\nx") {
		t.Errorf("the original is shown as %.100q and %.100q", d.Text, d.HTML)
	}
}

// Each part alone is converted. Together they are too costly, so the last one is plain text.
func TestThePartsOfAMessageShareTheWorkForHTML(t *testing.T) {
	for name, costly := range map[string]string{
		"depth": strings.Repeat("<span>", 500) + strings.Repeat("</x>", 4000),
		"links": "<a href=https://a.example/" + strings.Repeat("a", 1900) + "><pre>" +
			strings.Repeat("An ordinary line of a long letter, which repeats the target of its link.\n", 1200),
	} {
		part := "--b\nContent-Type: text/html\n\n<p><b>Hello</b></p>" + costly + "\n"
		m := parse(t, head+"Content-Type: multipart/mixed; boundary=b\n\n"+strings.Repeat(part, 7)+"--b--\n")
		all, bold := strings.Count(m.Text, "Hello"), strings.Count(m.Text, "**Hello**")
		if all != 7 || bold == 0 || bold == all {
			t.Errorf("%s: %d parts, of which %d are converted", name, all, bold)
		}
	}
}

func TestADigestWithLongLinksIsConverted(t *testing.T) {
	link := `<a href="https://news.example/c?` + strings.Repeat("t", 1200) + `" style="color:#000">`
	card := link + strings.Repeat("\n  <div>\n    <div>\n    </div>\n  </div>", 20) +
		"<div><h3>Title</h3><p>Summary</p></div></a>\n"
	m := parse(t, htmlHead+"<p><b>Hello</b></p>"+strings.Repeat(card, 100))
	if !strings.HasPrefix(m.Text, "**Hello**") || strings.Count(m.Text, "[Title](https:") != 100 {
		t.Errorf("the text is %.100q", m.Text)
	}
}

func TestTheTextsOfAMessageShareTheLimitOfLines(t *testing.T) {
	part := "--b\n\nx" + strings.Repeat("\n", 60_000) + "y\n"
	m := parse(t, head+"Content-Type: multipart/mixed; boundary=b\n\n"+part+part+"--b--\n")
	if !m.Cut || m.Text != "x\n\ny\n\nx" {
		t.Errorf("the text is %.100q, cut: %v", m.Text, m.Cut)
	}
}

func TestDeepListsCostNoMoreThanQuotations(t *testing.T) {
	page := strings.Repeat("<ul><li>", 250) + strings.Repeat("x<br>", 5000)
	fuzztest.Limit{PerByte: 1000}.Check(t, len(page), func() {
		if m := parse(t, htmlHead+page); strings.Count(m.Text, "x") != 5000 {
			t.Errorf("the text is %.100q", m.Text)
		}
	})
}

func TestAttachedMessagesShareTheLimitOfParts(t *testing.T) {
	dashes := base64.StdEncoding.EncodeToString([]byte(head + "\nx" + strings.Repeat("\n--x", 6000)))
	part := "--b\nContent-Type: message/rfc822\nContent-Transfer-Encoding: base64\n\n" + dashes + "\n"
	for n, want := range map[int]bool{1: false, 2: true} {
		m := parse(t, head+"Content-Type: multipart/mixed; boundary=b\n\n"+strings.Repeat(part, n)+"--b--\n")
		if m.Cut != want {
			t.Errorf("%d messages: cut is %v", n, m.Cut)
		}
	}
}

func TestTheTextsOfAMessageShareOneLimit(t *testing.T) {
	testlevel.CI(t)
	part := "--b\nContent-Type: message/rfc822\n\n" + head + "\n" + strings.Repeat("x", 1<<20) + "\n"
	m := parse(t, head+"Content-Type: multipart/mixed; boundary=b\n\n"+strings.Repeat(part, 6)+"--b--\n")
	if size := len(m.Text + m.Quoted); !m.Cut || size>>20 != 4 {
		t.Errorf("%d bytes, cut: %v", size, m.Cut)
	}
}
