package document_test

import (
	"encoding/json"
	"html"
	"os"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"

	"parley/engine/markup"
	"parley/internal/fuzztest"
	"parley/service/document"
)

var messageHTML = markup.Renderer{HTML: true}.Render

func render(text string) string {
	stored := func(name string) string { return map[string]string{"a.png": "/p/a.png"}[name] }
	return document.HTML(text, document.Options{Picture: stored})
}

func TestHTML(t *testing.T) {
	const table = `<div class="table" tabindex="0"><table><thead><tr><th>a</th><th>b</th></tr></thead>` +
		`<tbody><tr><td><em>1</em></td><td>x|y</td></tr></tbody></table></div>`
	for _, c := range []struct{ name, text, want string }{
		{"headings", "# Größe?\n## Größe\n[up](#größe)",
			`<h2 id="h-größe">Größe?</h2><h3 id="h-größe-1">Größe</h3><p><a href="#h-größe">up</a></p>`},
		{"nested list", "1. a\n   - b\n2. c", "<ol><li>a<ul><li>b</li></ul></li><li>c</li></ol>"},
		{"nested by two spaces", "1. a\n  - b\n2. c", "<ol><li>a<ul><li>b</li></ul></li><li>c</li></ol>"},
		{"dates", "1. Mai\n3. Oktober", `<ol><li>Mai</li><li value="3">Oktober</li></ol>`},
		{"one step", "2.  a\n\nb\n\n-   c", `<ol start="2"><li>a</li></ol><p>b</p><ul><li>c</li></ul>`},
		{"no list", "-  5 °C\n\nb\n\n*   c", "<p>-  5 °C</p><p>b</p><p>*   c</p>"},
		{"labels", "- a) b\n- (iv) c", `<ul class="labelled"><li><span class="item-label">a) </span>b` +
			`</li><li><span class="item-label">(iv) </span>c</li></ul>`},
		{"an item without a label", "- A. Smith\n- Bo", "<ul><li>A. Smith</li><li>Bo</li></ul>"},
		{"lines of a cell", "|*a*<br>*b*|<br>|c <br> d\\<br>e|\n|-|-|-|\n\nf<br>g",
			`<div class="table" tabindex="0"><table><thead><tr><th><em>a</em><br><em>b</em></th>` +
				`<th>&lt;br&gt;</th><th>c &lt;br&gt; d&lt;br&gt;e</th></tr></thead></table></div>` +
				`<p>f&lt;br&gt;g</p>`},
		{"line after a list", "- a\n- b\nBye", "<ul><li>a</li><li>b</li></ul><p>Bye</p>"},
		{"line after a quote", "> a\nBye", "<blockquote><p>a</p></blockquote><p>Bye</p>"},
		{"rule", "a\n---\nb", "<p>a</p><hr><p>b</p>"},
		{"lines", "a\r\n  b", "<p>a<br>&nbsp;&nbsp;b</p>"},
		{"table", "Hi\n|a|b|\n|-|-|\n|*1*|x\\|y|\nBye", "<p>Hi</p>" + table + "<p>Bye</p>"},
		{"too many cells", "a|b\n-|-\n*1*|x\\|y\n1|2|3", table + "<p>1|2|3</p>"},
		{"a carriage return is not a column", "a|b|c\n-|-|\r\r\n1|2|3", "<p>a|b|c<br>-|-|<br>1|2|3</p>"},
		{"an escaped bar at the end of a row", "a|b\n-|-\n*1*|x\\|", strings.Replace(table, "x|y", "x|", 1)},
		{"code", "```go\n<b>\n```", `<pre dir="ltr" tabindex="0"><code>&lt;b&gt;</code></pre>`},
		{"escapes", `1\. \*a\* C:\\x`, `<p>1. *a* C:\x</p>`},
		{"emphasis", "***a*** un**fair**", "<p><em><strong>a</strong></em> un<strong>fair</strong></p>"},
		{"emphasis after a mark without content", "*-* a*", "<p><em>-* a</em></p>"},
		{"escape in a label", `[\*a](https://a.example/\_?b&copy;)`,
			`<p><a href="https://a.example/_?b&amp;copy;">*a</a></p>`},
		{"relative link in a label", "[see 3[a](1)](#b)", `<p><a href="#h-b">see 3[a](1)</a></p>`},
		{"link in a label", "[a [[b](#b)] c](#d)", `<p>[a [<a href="#h-b">b</a>] c](#d)</p>`},
		{"alignment", "a|b|c\n:-|:-:|-:\n`\\|`|d", `<div class="table" tabindex="0"><table><thead><tr>` +
			`<th align="left">a</th><th align="center">b</th><th align="right">c</th></tr></thead><tbody>` +
			`<tr><td align="left"><code>|</code></td><td align="center">d</td><td></td></tr></tbody></table></div>`},
		{"bold symbols", "**.env** **+**/**5**%",
			"<p><strong>.env</strong> <strong>+</strong>/<strong>5</strong>%</p>"},
		{"picture", `![A "box"](picture:a.png)`,
			`<p><img src="/p/a.png" alt="A &#34;box&#34;" loading="lazy"></p>`},
		{"missing picture", "![A box](picture:b.png)", "<p>A box</p>"},
		{"picture at another host", "![A box](https://x.example/a.png)",
			`<p><a class="picture" href="https://x.example/a.png">A box</a></p>`},
		{"linked picture", "[![A](https://x.example/a)](tel:1)", `<p><a href="tel:1">A</a></p>`},
		{"misleading label", "[www.a.example](https://b.example)",
			`<p><a href="https://b.example">www.a.example (https://b.example)</a></p>`},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := strings.ReplaceAll(render(c.text), "\n", "")
			if got != c.want {
				t.Errorf("got  %s\nwant %s", got, c.want)
			}
		})
	}
}

var (
	layout = regexp.MustCompile(`</?(?:p|code)>|<br>|&nbsp;| (?:dir|tabindex)="\w+"| start="1"|\s`)
	anyTag = regexp.MustCompile(`<[^>]*>`)
	// safeTag matches every tag that an article may have.
	safeTag = regexp.MustCompile(`^</?(?:p|br|hr|h[2-6]|[uo]l|li|em|strong|del|code|pre|blockquote|` +
		`span|div|table|thead|tbody|t[rhd]|a|img)` +
		`(?: (?:id|class|dir|tabindex|align|start|value|alt|loading)=` +
		`"[^"]*"| src="/p/a.png"| href="(?i:https?://|mailto:|tel:|#)[^"]*")*>$`)
)

// withoutLayout removes the differences between two renderings that do not change the meaning.
func withoutLayout(s string) string { return html.UnescapeString(layout.ReplaceAllString(s, "")) }

func TestArticlesThatWereWrittenAsMessagesKeepTheirMeaning(t *testing.T) {
	data, err := os.ReadFile("../../web/kit/markup.examples.json")
	if err != nil {
		t.Fatal(err)
	}
	var examples struct {
		Formatted [][]string
		Typed     []string
	}
	if err := json.Unmarshal(data, &examples); err != nil {
		t.Fatal(err)
	}
	typed := append(examples.Typed, `\\server\share`, `\\server`, `C:\*.txt`, `^\d+\.\d\*$`, `a\.b`,
		`¯\_(ツ)_/¯`, "curl \\\n  -v", "    indented\n\nnext", "+ light\n+ cheap\n- loud", "# 4711",
		"a\n===", "a\n--\nb", "&lt; &copy;", "<b>a</b>\n<!-- b -->", "[1]: https://a.example",
		"it`s\nthat`s", "https://a.example/x-_y_-z?a&copy=1", "Anna <a@b.example>", "2026. A\n2027. B")
	var texts []string
	for _, example := range examples.Formatted {
		texts = append(texts, example[0])
	}
	for i, text := range append(typed, texts...) {
		if text == "# a heading" || strings.HasPrefix(text, "[https://bank") {
			continue // see TestHTML
		}
		want := withoutLayout(messageHTML(text))
		if withoutLayout(render(text)) != want {
			t.Errorf("%q is rendered as %q", text, render(text))
		}
		message := document.Message(text)
		changed := i < len(typed) && message != strings.Trim(text, "\n")
		if changed || withoutLayout(messageHTML(message)) != want {
			t.Errorf("%q becomes the message %q", text, message)
		}
	}
}

func TestFormatsOtherThanHTML(t *testing.T) {
	const text = "## What **it** costs\n\nCountry|Cost\n-|-\nAustria|*Free*\nPeru|\n\n" +
		"1. Pack\n   - a box\n2. Send\n\n![The label](picture:a.png) [a.pdf](https://a.example)"
	for _, c := range []struct{ got, want string }{
		{document.Text(text), "What it costs\n\nCountry · Cost\nAustria · Free\nPeru · \n\n" +
			"1. Pack\na box\n2. Send\n\nThe label a.pdf"},
		{document.Message(text), "**What it costs**\n\n- Country: Austria · Cost: *Free*\n" +
			"- Country: Peru\n\n1) Pack\n   • a box\n2) Send\n\nThe label a.pdf (https://a.example)"},
		{document.Prompt(text), "## What **it** costs\n\n| Country | Cost |\n|---|---|\n" +
			"| Austria | *Free* |\n| Peru |  |\n\n1. Pack\n   - a box\n2. Send\n\n" +
			"The label a.pdf (https://a.example)"},
	} {
		if c.got != c.want {
			t.Errorf("got  %q\nwant %q", c.got, c.want)
		}
	}
}

func TestLabelsAndLinesOfCellsInOtherFormats(t *testing.T) {
	const text = "- a) One\n- b) Two\n\n| Box |\n|---|\n| 10<br>100 |"
	for _, c := range []struct{ got, want string }{
		{document.Text(text), "a) One\nb) Two\n\nBox\n10 / 100"},
		{document.Message(text), "a) One\nb) Two\n\n- Box: 10 / 100"},
		{document.Prompt(text), text},
	} {
		if c.got != c.want {
			t.Errorf("got  %q\nwant %q", c.got, c.want)
		}
	}
}

func TestExcerpt(t *testing.T) {
	filler := strings.Repeat("The rules apply. ", 10)
	const mixed = "![A parcel](picture:a)\n## Prices\nTo|Cost\n-|-\nPeru|9\n\n## Tax\nNo cost to you."
	for _, c := range []struct{ text, query, want string }{
		{"## Costs\n\nIt is **free**.\n## Next\nText", "", "Costs: It is free."},
		{mixed, "", "Tax: No cost to you."},
		{mixed, "cost", "No cost to you."},
		{mixed, "to Peru", "Peru · 9 Tax: No cost to you."},
		{mixed, "parcels", "A parcel Prices: To · Cost…"},
		{"## Sizes\nS|M\n-|-", "", "Sizes: S · M"},
		{"Tap ![Menu](picture:a) once. ![A phone](picture:b) Wait.", "", "Tap Menu once. Wait."},
		{filler, "zebra", "The rules apply. The rules…"},
		{filler + "We refund it.", "Where are the refunds?", "We refund it."},
		{strings.Repeat("word ", 50) + "bicycle", "bicycles", "…word bicycle"},
		{strings.Repeat("規約です。", 20) + "自転車は箱に。", "自転車を送る", "自転車は箱に。"},
	} {
		got := document.Excerpt(c.text, c.query, 30)
		if got != c.want {
			t.Errorf("%q: got %q, want %q", c.query, got, c.want)
		}
	}
}

func TestWithoutTitle(t *testing.T) {
	for text, removed := range map[string]bool{
		"# What's new?\nText":                      true,
		"\r\n## **what’s**\u00a0 new\r\nText":      true,
		"# What's new?\n":                          false,
		"# What's new in May?\nText":               false,
		"# [What's new?](https://a.example)\nText": false,
		"# What's new? ![](picture:a)\nText":       false,
		"Hello\n# What's new?\nText":               false,
	} {
		want := text
		if removed {
			want = "Text"
		}
		if got := document.WithoutTitle(text, "What's new?"); got != want {
			t.Errorf("%q becomes %q", text, got)
		}
	}
}

func TestAnyTextIsSafeAndLosesNoWord(t *testing.T) {
	piece := rapid.SampledFrom([]string{
		"Ω", "Ω", " Ω ", "\n", "\n", "\n\n", " ", "  ", "    ", "\t", "\r", "- ", "\n- ", "\n1. ", "+ ", "> ",
		"## ", "*", "**", "_", "~~", "`", "\n```\n", `\`, "|", "\n|-|-|\n", "\n|-|\n", "---", "[", "![", "]",
		"](javascript:a)", "](picture:a.png)", `](https://a.example/"x)`, "](#a)", "<script>", `"`, "。",
		"<br>", "a) ", "\n-   ",
	})
	rapid.Check(t, func(t *rapid.T) {
		text := strings.Join(rapid.SliceOfN(piece, 10, 40).Draw(t, "pieces"), "")
		for _, tag := range anyTag.FindAllString(render(text), -1) {
			if !safeTag.MatchString(tag) {
				t.Fatalf("%q has the tag %s", text, tag)
			}
		}
		namesLanguage := regexp.MustCompile("```.*Ω").MatchString(text)
		for _, got := range []string{render(text), document.Text(text), document.Prompt(text)} {
			if strings.Count(got, "Ω") < strings.Count(text, "Ω") && !namesLanguage {
				t.Fatalf("%q becomes %q", text, got)
			}
		}
		document.Message(text)
		excerpt := document.Excerpt(text, "ω", 9)
		if utf8.RuneCountInString(excerpt) > 9 {
			t.Fatalf("%q has the excerpt %q", text, excerpt)
		}
	})
}

// pathological returns articles of the greatest length that are costly for parsers of Markdown.
func pathological() map[string]string {
	r := strings.Repeat
	all := map[string]string{
		"empty cells":     r("|a", 2500) + "\n" + r("|-", 2500) + r("\n|a", 3300),
		"long header":     "|" + r("a", 10000) + "\n|-" + r("\n|a", 3300),
		"escaped bars":    "|a\n|-" + r("\n|`\\|`", 3300),
		"nested emphasis": r("*a ", 3300) + r("a* ", 3300),
		"nested brackets": r("[", 499) + r("a\n", 9000) + r("]", 499),
		"nested pictures": r("![", 300) + r("](picture:a)", 1600),
	}
	for _, unit := range []string{
		"> ", "- ", "[", "[a](", "[a](<", "![[]()", "*a_ ", "*-", `\`, `\*`, "`a``", "# a\n", "a@", "www.",
		"```a\n", "a|b\n-|-\nc\n", "- a\n\n", "http://a)", "[a\n]",
	} {
		all[unit] = r(unit, 20000/len(unit)) + "a"
	}
	return all
}

func TestPathologicalTextsStaySmall(t *testing.T) {
	for name, text := range pathological() {
		size := len(render(text)) + len(document.Message(text))
		if size > 25*len(text) {
			t.Errorf("%q: %d bytes", name, size)
		}
	}
}

func TestNestedBracketsAreNotCopied(t *testing.T) {
	text := pathological()["nested brackets"]
	fuzztest.Limit{Fixed: 1 << 20, PerByte: 1000}.Check(t, len(text), func() { render(text) })
}

func BenchmarkPathological(b *testing.B) {
	for name, text := range pathological() {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				render(text)
			}
		})
	}
}
