package receive_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"parley/integration/mail/receive"
	"parley/internal/testlevel"
)

// Messages made to keep a server busy are read in part, and soon.
func TestHugeMessagesAreReadInPart(t *testing.T) {
	testlevel.CI(t)
	var unclosed strings.Builder
	for i := range 400 {
		fmt.Fprintf(&unclosed, "<b id=%d>", i) // the parser keeps only three that are equal
	}
	deep := strings.Builder{}
	for i := range 2000 {
		fmt.Fprintf(&deep, "Content-Type: multipart/mixed; boundary=b%d\n\n--b%d\n", i, i)
	}
	deep.WriteString("\ninnermost\n")
	forwards := "Content-Type: text/plain\n\ninnermost\n"
	for range 50 {
		forwards = "Content-Type: message/rfc822\n\n" + head + forwards
	}
	for _, c := range []struct{ name, body, text string }{
		{"60 MB", "Content-Type: multipart/mixed; boundary=b\n\n--b\n\nHello\n--b\nContent-Type: application/pdf\n\n" + strings.Repeat(strings.Repeat("x", 75)+"\n", 60<<20/76) + "--b--\n", "Hello"},
		{"a million parts", "Content-Type: multipart/mixed; boundary=b\n\n--b\n\nHello\n" + strings.Repeat("--b\nContent-Type: image/png\n\nx\n", 1_000_000), "Hello"},
		{"2,000 levels", deep.String(), ""},
		{"50 messages within each other", forwards, "> <a@example.org>"},
		{"100,000 elements within each other", "Content-Type: text/html\n\nHello" + strings.Repeat("<div>", 100_000), "Hello"},
		{"3 MB in one line", "Content-Type: text/html\n\nHello" + strings.Repeat(" world", 500_000), "Hello"},
		{"empty lines above quotations", strings.Repeat("\n", 1<<16) + strings.Repeat(">\n", 1<<15) + "Hello\n", "Hello"},
		{"signatures below each other", "Content-Type: text/html\n\nHello" + strings.Repeat("<br>--", 300_000), "Hello"},
		{"a text in 500,000 pieces", "Content-Type: text/html\n\nHello" + strings.Repeat("<!>a", 500_000), "Helloa"},
		{"quotations within each other", "Content-Type: text/html\n\n" + strings.Repeat("<blockquote>", 400) + strings.Repeat("Hello<br>", 200_000), "Hello"},
		{"a long link around many lines", "Content-Type: text/html\n\n<a href=https://a.example/" + strings.Repeat("x", 1900) + ">" + strings.Repeat("Hello<br>", 50_000), "Hello\nHello"},
		{"a long style that is never closed", "Content-Type: text/html\n\n<p><b style=" + strings.Repeat(";", 1<<19) + ">" + strings.Repeat("Hello<p>", 50_000), "Hello\nHello"},
		{"many elements that are never closed", "Content-Type: text/html\n\n<p>" + unclosed.String() + strings.Repeat("Hello<p>", 200_000), "Hello\nHello"},
		{"a long line of quotation marks", "\nHello\n" + strings.Repeat(">", 1<<20) + "\n", "Hello"},
	} {
		if testlevel.Race && len(c.body) > 300_000 {
			continue
		}
		t.Run(c.name, func(t *testing.T) {
			begin := time.Now()
			m, err := receive.Parse([]byte(head + c.body))
			if err != nil {
				t.Fatal(err)
			}
			if !strings.Contains(m.Text, c.text) {
				t.Errorf("the text is %.100q, want %q in it", m.Text, c.text)
			}
			if took := time.Since(begin); took > 20*time.Second {
				t.Errorf("took %s", took)
			} else {
				t.Log(took, m.Cut, len(m.Files))
			}
		})
	}
}
