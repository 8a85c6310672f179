package markup_test

import (
	"encoding/json"
	"html"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"parley/engine/markup"
)

var messageHTML = markup.Renderer{HTML: true}.Render

// The chat and e-mails show a message in the same way, so both are tested with the same examples.
func TestFormattingIsThatOfTheChat(t *testing.T) {
	data, err := os.ReadFile("../../web/kit/markup.examples.json")
	if err != nil {
		t.Fatal(err)
	}
	var examples struct {
		Formatted [][2]string
		Typed     []string
	}
	if err := json.Unmarshal(data, &examples); err != nil || len(examples.Formatted) == 0 || len(examples.Typed) == 0 {
		t.Fatalf("%v: %+v", err, examples)
	}
	for _, in := range examples.Typed {
		examples.Formatted = append(examples.Formatted, [2]string{in, strings.NewReplacer("&", "&amp;", "<", "&lt;").Replace(in)})
	}
	for _, x := range examples.Formatted {
		if got := brief(messageHTML(x[0])); got != brief(x[1]) {
			t.Errorf("%q is\n%s, want\n%s", x[0], got, brief(x[1]))
		}
	}
	in := "**Hi**, see [our shop](https://shop.example) or https://a.example\n\n1. `a`\n2. _b_\n\n```\n*c*\n```\n2*3*4"
	if got := markup.Plain(in); got != "Hi, see our shop (https://shop.example) or https://a.example\n1. a\n2. b\n*c*\n2*3*4" {
		t.Errorf("plain: %q", got)
	}
}

var (
	values = regexp.MustCompile(`<(a|ol) (?:href|start)="([^"]*)">`)
	around = regexp.MustCompile(`\n?(</?(?:ul|ol|li|blockquote|pre)[^>]*>)\n?`)
)

// brief returns HTML as the examples have it: without the names of attributes, and with line breaks as characters.
func brief(page string) string {
	page = around.ReplaceAllString(strings.ReplaceAll(values.ReplaceAllString(page, "<$1 $2>"), "<br>", ""), "$1")
	return html.UnescapeString(page)
}

// The time for each address must not grow with their number.
func BenchmarkManyAddresses(b *testing.B) {
	for _, count := range []int{100, 10_000} {
		b.Run(strconv.Itoa(count), func(b *testing.B) {
			text := strings.Repeat("a@b.example ", count)
			for b.Loop() {
				if n := strings.Count(messageHTML(text), "<a "); n != count {
					b.Fatalf("%d links", n)
				}
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*count), "ns/address")
		})
	}
}

// Whatever somebody writes, the only elements are those of marks, and links lead to the web, a mailbox or a telephone.
func TestScriptsStayText(t *testing.T) {
	allowed := regexp.MustCompile(`</?(strong|em|del|code|pre|ul|li|blockquote|br|a)>|<ol start="\d+">|</ol>|<a href="(?i:https?://|mailto:|tel:)[^"<>]*">`)
	for _, file := range []string{"scripts.txt", "naughty.txt"} {
		data, err := os.ReadFile("../../web/e2e/" + file)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.SplitSeq(string(data), "\n") {
			for _, in := range []string{line, "[x](" + line + ")", "**" + line + "**\n- " + line + "\n- " + line + "\n> " + line} {
				if rest := allowed.ReplaceAllString(messageHTML(in), ""); strings.ContainsAny(rest, "<>") {
					t.Errorf("%q leaves %q", in, rest)
				}
			}
		}
	}
}

func TestWhatsApp(t *testing.T) {
	for in, want := range map[string]string{
		"### Returns\n\nSteps:\n\n1. Print [label.pdf](https://shop.example/l.pdf)\n2. Post the box\n\nThank you": "*Returns*\n\nSteps:\n\n1. Print label.pdf (https://shop.example/l.pdf)\n2. Post the box\n\nThank you",
		"## **Your** order ":              "*Your order*",
		"# 4711\n#sale\n```\n# code\n```": "# 4711\n#sale\n```# code```",
		"[https://a.example](https://a.example), [https://bank.example](https://b.example)": "https://a.example, https://bank.example (https://b.example)",
	} {
		if got := markup.WhatsApp(in); got != want {
			t.Errorf("%q became %q, want %q", in, got, want)
		}
	}
}

func TestFromWhatsApp(t *testing.T) {
	for in, want := range map[string]string{
		"My *parcel* is _late_, ~not~ lost.": "My **parcel** is _late_, ~~not~~ lost.",
		"*_both_*\n\n* ~*one*~\n* two":       "**_both_**\n\n* ~~**one**~~\n* two",
		"*see https://shop.test/a_b_c*":      "**see https://shop.test/a_b_c**",
		"```a\n*b*\nc```\n*d*":               "```a\n*b*\nc```\n**d**",
	} {
		if got := markup.FromWhatsApp(in); got != want {
			t.Errorf("%q became %q, want %q", in, got, want)
		}
	}
	for _, in := range []string{
		"2*3*4", "2 * 3 * 4", "~5 to ~10 kg", "snake_case_name", "*one\ntwo*", "**bold** ~~gone~~", "`*a*` ```~b~```", "> quote\n\n\n1. a\n2. b\n",
		"https://shop.test/_a_/~b~/*c*/d www.shop.test/_a_ _mia_@shop.test", "[form](https://shop.test/*a*)",
	} {
		if got := markup.FromWhatsApp(in); got != in {
			t.Errorf("%q became %q", in, got)
		}
	}
}
