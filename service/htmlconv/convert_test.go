package htmlconv_test

import (
	"errors"
	"html"
	"strings"
	"testing"

	"parley/internal/fuzztest"
	"parley/service/document"
	"parley/service/htmlconv"
)

func wordItem(level, marker, text string) string {
	return "<p class=MsoListParagraph style='text-indent:-18pt;\nmso-list:l0 level" + level + " lfo1'>" +
		"<![if !supportLists]><span style='mso-list:Ignore'>" + marker +
		"<span>&nbsp;&nbsp; </span></span><![endif]>" + text + "<o:p></o:p></p>\n"
}

func TestConvert(t *testing.T) {
	for _, c := range []struct{ name, html, want string }{
		{"lines", "<h2><b>Costs</b><a href=#costs>¶</a></h2><p>one\ntwo<br>three", "## Costs\n\none two\nthree"},
		{"signs", "Menu &gt; Q&amp;A: &lt;b&gt; &amp;lt; 5&nbsp;m<sup>2</sup>", "Menu > Q&A: <b> &lt; 5\u00a0m²"},
		{"a collapsed answer", "<h2>Why?</h2><div style='display:none'>So.</div>", "## Why?\n\nSo."},
		{"hidden below the title", "<h1>Fees</h1><div style='display:none'>Staff</div>", "# Fees"},
		{"a link of parley to a heading", "<h2>Fees</h2><a href='#h-fees'>Up</a>", "## Fees\n\n[Up](#h-fees)"},
		{"hidden", "<script>a</script><p style='display: none'>b</p><a href='javascript:f()'>c</a>", "c"},
		{"code", "<pre><code>a &lt; b\n  *c*</code></pre>", "```\na < b\n  *c*\n```"},
		{"emphasis", "<b>注意：</b>返品 un<i>real</i> <i>so </i>far", "**注意**：返品 unreal *so* far"},
		{"video", "<iframe src=//video.example/1 title=Tour></iframe>", "[Tour](https://video.example/1)"},
		{"Word", wordItem("1", "1.", "Pack") + wordItem("2", "o", "Box") + wordItem("1", "2.", "Send") +
			"<p><o:p>&nbsp;</o:p></p><p>Then</p>" + wordItem("1", "3.", "Wait"),
			"1. Pack\n   - Box\n2. Send\n\nThen\n\n3.  Wait"},
		{"Word for the web", "<div class=ListContainerWrapper><ul><li data-aria-level=1><p>a</ul></div>" +
			"<div class=ListContainerWrapper><ul><li data-aria-level=2><p>b</ul></div>", "- a\n  - b"},
		{"text before a list within a list", "<ul>a<ol><li>b</ol><li>c</ul>", "- a\n- b\n- c"},
		{"text after a list that skips a level", "<ul><li>a<ul><li><ol><li>b</ol></ul>c</ul>", "- a\n  1. b\n  \n  c"},
		{"Google Docs", "<b style='font-weight:normal'><ul><li><p><span style='font-weight:700'>a</span>" +
			"<span style='font-weight:700'>b</span></p></li><ul><li><p>c</p></li></ul></ul></b>", "- **ab**\n  - c"},
		{"a file of Google Docs", "<style>.c1{color:red;font-style:italic}</style><span class=c1>a</span>", "*a*"},
		{"blocks in cells", "<table><tr><td colspan=2><h3>a</h3><tr><td><p>b|</p><p>c<td><ul><li><code>d|e</code>",
			"| a |  |\n|---|---|\n| b\\|<br>c | • `d\\|e` |"},
		{"addresses", "https://a.example/_a_b?c=1&d first_last@a.example", "https://a.example/_a_b?c=1&d first_last@a.example"},
		{"inside a word", "a<b><i>b</i></b>c", "a**b**c"},
		{"bold around code", "<b>a <code>b</code>, c <code>d</code>.</b>", "**a** `b`, **c** `d`."},
		{"neighbours", "<b>a</b><i> b</i>", "**a** *b*"},
		{"a long list", "<ol start=9><li>a<li>b</ol><pre>c\n01. d</pre>", "9.  a\n10. b\n\n```\nc\n01. d\n```"},
		{"a row of totals", "<table><tr><td>a<td>1<tr><th>b<td>2", "| a | 1 |\n|---|---|\n| **b** | 2 |"},
		{"LibreOffice", "<ol>\n\t<li><p style='margin-bottom: 0cm'><font><b>a\n\t<span style='font-weight: normal'>b" +
			"</span></b></font></p>\n\t<ul>\n\t\t<li><p>c</p></ul>\n</ol><p><br/>\n\n</p><p>d", "1. **a** b\n   - c\n\nd"},
		{"a table of Intercom", "<table role=presentation><tr><td><p>a<td><p>b<tr><td>1<td>2",
			"| a | b |\n|---|---|\n| 1 | 2 |"},
		{"columns of a newsletter", "<table role=presentation><tr><td>a<td>b", "a\n\nb"},
		{"layout", "<table><tr><td><h2>a</h2><p>b", "## a\n\nb"},
	} {
		t.Run(c.name, func(t *testing.T) {
			got, err := htmlconv.Convert(c.html, htmlconv.Options{})
			if err != nil || got.Text != c.want {
				t.Errorf("got %q, %v\nwant %q", got.Text, err, c.want)
			}
		})
	}
}

func TestConvertMarkdown(t *testing.T) {
	got, err := htmlconv.ConvertMarkdown("Steps\n---\n\n1. Type\n<order number>  \n&copy;\n1. __See__ [it][1]\n\n"+
		"Größe\n€ 5\n\n返品\n方法\n\n[1]: https://shop.example\n", htmlconv.Options{})
	want := "## Steps\n\n1. Type <order number>\n   ©\n2. **See** [it](https://shop.example)\n\nGröße € 5\n\n返品方法"
	if err != nil || got.Text != want {
		t.Errorf("got %q, %v\nwant %q", got.Text, err, want)
	}
}

func TestLinksLeadToTheirHeadings(t *testing.T) {
	for _, source := range []string{
		`<h2>Costs</h2><p>a</p><h2 id="h_1f">Costs</h2>`,
		`<h2 id="h_1f">📦 <b>Größe&nbsp;</b> &amp;<br>Preis&nbsp;</h2>`,
		`<h2><a name="h_1f"></a>Costs</h2>`,
		`<p><a name="h_1f"></a></p><h2></h2><h3>Costs <img alt="in euros"></h3>`,
		`<div id="h_1f"> <h2>Costs</h2></div>`,
		"## Costs {#h_1f}",
		"## H_1f",
	} {
		got, _ := htmlconv.ConvertMarkdown("[a](#h_1f) [b](#gone)\n\n"+source, htmlconv.Options{})
		headings := document.Headings(got.Text)
		want := `<p><a href="#` + headings[len(headings)-1].Anchor + `">a</a> b</p>`
		if shown := document.HTML(got.Text, document.Options{}); !strings.HasPrefix(shown, want) {
			t.Errorf("%s is shown as %s", source, shown)
		}
	}
}

func TestTextStaysTextInTheArticle(t *testing.T) {
	for _, text := range []string{
		"1. a", "1) a", "# a", "> a", "- a", "+ a", "---", "===", "```", "`a`", "*a* **b** _c_ ~~d~~", "a_b 5*3 ~5",
		"![a](b) [c]", `C:\dir\ \\host`, "a | b", "<b> &lt; &", "Ends with 2. Next", "01. a",
	} {
		got, _ := htmlconv.Convert(html.EscapeString(text), htmlconv.Options{})
		shown := strings.TrimSpace(document.HTML(got.Text, document.Options{}))
		if !strings.HasSuffix(shown, ">"+html.EscapeString(text)+"</p>") {
			t.Errorf("%q became %q, which is shown as %q", text, got.Text, shown)
		}
	}
}

func TestSizeIsBounded(t *testing.T) {
	openLink := "<p><a href=https://a.example/" + strings.Repeat("a", 20_000) + ">" + strings.Repeat("a<p>", 5000)
	for _, html := range []string{strings.Repeat("<div>", 5000), strings.Repeat("<p>a", 50_000), openLink} {
		if _, err := htmlconv.Convert(html, htmlconv.Options{}); !errors.Is(err, htmlconv.ErrTooLarge) {
			t.Errorf("%.10s: %v", html, err)
		}
	}
	pieces := strings.Repeat("abcd<!>", 20_000)
	fuzztest.Limit{PerByte: 500}.Check(t, len(pieces), func() {
		if got, err := htmlconv.Convert(pieces, htmlconv.Options{}); len(got.Text) != 80_000 {
			t.Errorf("a text in pieces: %d bytes, %v", len(got.Text), err)
		}
	})
	wide := "<table>" + strings.Repeat("<td colspan=50>a", 1000)
	if got, err := htmlconv.Convert(wide, htmlconv.Options{}); err != nil || strings.Contains(got.Text, "|") {
		t.Errorf("a wide table: %.20q, %v", got.Text, err)
	}
	spans := "<table>" + strings.Repeat("<tr><td colspan=99999 rowspan=99999>a", 500)
	if got, err := htmlconv.Convert(spans, htmlconv.Options{}); err != nil || len(got.Text) > len(spans) {
		t.Errorf("%d bytes, %v", len(got.Text), err)
	}
}
