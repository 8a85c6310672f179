package htmlconv_test

import (
	"fmt"
	"html"
	"os"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"parley/service/document"
	"parley/service/htmlconv"
)

// paste returns the Markdown for HTML, and its losses as "kind count example; …".
func paste(t rapid.TB, source string) (text, losses string) {
	t.Helper()
	got, err := htmlconv.Convert(source, htmlconv.Options{})
	if err != nil {
		t.Fatal(err)
	}
	var all []string
	for _, loss := range got.Losses {
		all = append(all, strings.TrimSpace(fmt.Sprint(loss.Kind, " ", loss.Count, " ", loss.Example)))
	}
	return got.Text, strings.Join(all, "; ")
}

func TestReadersSeeWhatWasPasted(t *testing.T) {
	for _, c := range []struct{ file, want, losses string }{
		{"symbols", "<p>Open Account → Orders ☺</p><p>One tablet has 25 µg.</p>", ""},
		{"merged-cells", "<td>Belgium</td><td>4.90</td><td>12.90</td></tr>" +
			"<tr><td>Norway</td><td>19.00</td><td>19.00</td>", "merged_cell 2 4.90"},
		{"cell-lines", "<td>10<br>100</td>", ""},
		{"lettered-list", `<span class="item-label">b) </span>faulty goods.</li></ul></li>` +
			"<li>In case b) we pay", ""},
		{"tracked", "<p>Return within 14 days.</p>", "tracked_change 2 60"},
		{"one-step", `<ol><li>Open the lid.</li></ol><p>Wait.</p><ol start="2"><li>Press it.</li></ol>` +
			"<ul><li>Only one</li></ul>", ""},
		{"checklist", "<ul><li><del>☑ Print the label</del></li><li>☐ Pack the box</li></ul>$", ""},
		{"word-picture", "<p>Press this:</p>$", ""},
	} {
		t.Run(c.file, func(t *testing.T) {
			source, err := os.ReadFile("testdata/paste-" + c.file + ".html")
			if err != nil {
				t.Fatal(err)
			}
			text, losses := paste(t, string(source))
			shown := strings.ReplaceAll(document.HTML(text, document.Options{}), "\n", "") + "$"
			if !strings.Contains(shown, c.want) || losses != c.losses {
				t.Errorf("got %s\nwith the losses %q", shown, losses)
			}
		})
	}
}

func TestMeaningIsKeptOrItsLossIsNamed(t *testing.T) {
	const head = "| a | b |\n|---|---|\n"
	const table = "<table><tr><td>a<td>b<tr>"
	for _, c := range []struct{ name, html, want, losses string }{
		{"private code points", `5 <font face=Symbol>&#xF057;&#xF020;&#xF0B1;</font>`, "5 Ω ±", ""},
		{"a font within a symbol font",
			`<p style='font-family:"Wingdings 2",serif'>P <span style=font-family:Arial>P`, "✓ P", ""},
		{"a class of macOS", "<style>span.s1 {font: 12.0px Symbol}</style><span class=s1>m</span>g",
			"µg", ""},
		{"a font with a similar name", `<font face="Segoe UI Symbol">m</font>`, "m", ""},
		{"translated symbols", `<font face=Symbol>≥ α</font>`, "≥ α", ""},
		{"codes of Windows-1252", `<font face=Wingdings>‚ þ</font>`, "② ☑", ""},
		{"an unknown symbol", `<p>Press <font face=Webdings>~</font>`, "Press �", "symbol 1 Press �"},
		{"a font of icons", "<p>Tap \ue001", "Tap \ue001", "symbol 1 Tap \ue001"},
		{"ticks of Excel", "<style><!--table{}\n.xl65\n{font-family:Wingdings;mso-font-charset:2}" +
			"--></style>" + table + "<td class=xl65>ü<td>ü", head + "| ✓ | ü |", ""},

		{"exponents", "10<sup>−3</sup> 2<sup>n+1</sup> 10<sup><sup>2.5</sup></sup> 1<sup>st</sup>",
			"10⁻³ 2ⁿ⁺¹ 10^(2.5) 1st", ""},
		{"indexes", "CO<sub>2</sub> 101<span style=vertical-align:sub>2</span>", "CO₂ 101₂", ""},
		{"raised by Word", "10<span style='position:relative;mso-text-raise:4.0pt'>2</span>", "10²", ""},
		{"small print", "<sub>Valid for 14 days</sub>", "Valid for 14 days", ""},
		{"a formula", "<math><msup><mi>x</mi><mn>2</mn></msup></math>", "x2", "formula 1 x2"},

		{"markers of Word", wordItem("1", "(iv)", "a") + wordItem("2", "4.1", "b") +
			wordItem("2", "<font face=Wingdings>û</font>", "c") + wordItem("1", "Step 5:", "d"),
			"- (iv) a\n  - 4.1 b\n  - ✗ c\n- Step 5: d", ""},
		{"bullets of Word", wordItem("1", "<font face=Wingdings>Ä</font>", "a") +
			wordItem("1", "<img src=file:///a.gif alt=*>", "b"), "- a\n- b", ""},
		{"a jump in Word", wordItem("1", "3.", "a") + wordItem("1", "7.", "b"), "3.  a\n\n7.  b", ""},
		{"Roman numerals", "<ol type=I start=9><li><p>a<li>b</ol>", "- IX. a\n- X. b", ""},
		{"letters of Google Docs", "<ol><li><p>a</li><ol><li style='list-style-type:lower-alpha;" +
			"font-weight:700'><p>b</li></ol><li><p>c</ol>", "1. a\n   - a. **b**\n2. c", ""},
		{"letters in a file of Google Docs", `<style>.lst-kix_a-0>li:before{content:"" ` +
			`counter(lst-ctn-kix_a-0,upper-latin) ". "}</style><ol class=lst-kix_a-0><li>a<li>b`,
			"- A. a\n- B. b", ""},
		{"letters of Word for the web", "<ol start=2 style='list-style-type: lower-alpha'>" +
			"<li data-aria-level=1>a</ol><ol start=3 type=a><li data-aria-level=1>b",
			"- b. a\n- c. b", ""},
		{"numbers of items", "<ol><li>a<li><li>b<li>c<li value=9>d", "1.  a\n\n3. b\n4. c\n\n9.  d", ""},
		{"a skipped level", "<ol><li><ol type=a><li>a<li>b</ol><li>c<li>d</ol>",
			"- a. a\n- b. b\n\n2. c\n3. d", ""},
		{"a countdown", "<ol reversed><li>a<li>b", "2.  a\n\n1.  b", ""},
		{"Greek letters", "<ol style='list-style:lower-greek inside'><li>a<li>b", "1. a\n2. b",
			"numbering 2 a"},

		{"a merged block", "<table><tr><td>a<td>b<td>c" +
			"<tr><td rowspan=2 colspan=2><b>1</b><td>2<tr><td>3",
			"| a | b | c |\n|---|---|---|\n| **1** | **1** | 2 |\n| **1** | **1** | 3 |",
			"merged_cell 1 1"},
		{"a short row", table + "<td>1<td rowspan=0>2<tr><tr><td>3",
			head + "| 1 | 2 |\n|  | 2 |\n| 3 | 2 |", "merged_cell 1 2"},
		{"overflow in Excel", "<table><tr><td>a<td colspan=2 style=mso-ignore:colspan>b",
			"| a | b |  |\n|---|---|---|", ""},
		{"lines of cells", table + "<td><p><i>1</i></p><p>&nbsp;</p><p>2<br></p><td>x&lt;br&gt;y",
			head + "| *1*<br>2 | x\\<br>y |", ""},
		{"lists in cells", table + "<td><ol start=3><li>x<li>y</ol><td><ol type=a><li>z",
			head + "| 3\\. x<br>4. y | a. z |", ""},
		{"a table in a table", table + "<td>c<td><table><td>d</table>", "a\n\nb\n\nc\n\nd",
			"table 1 a b c d"},

		{"struck text", "<del>60</del>14 <s>€</s> <s><code>a</code></s>",
			"~~60~~ 14 €\u0336 `a\u0336`", ""},
		{"changes in Word for the web", "<span class='TextRun TrackChangeTextDeletion'>a</span>b", "b",
			"tracked_change 1 a"},
		{"hidden text of Word", "<style>/* Styles */ p.Staff, li.Staff, div.Staff {display:none;\n" +
			"mso-hide:all}</style><h2>a</h2><p class=Staff>b", "## a", "hidden_text 1 b"},
		{"a comment of Word", "a<a class=msocomanchor href=#_msocom_1>[R1]</a>" +
			"<div style=mso-element:comment-list><hr><p>b</div>", "a", "comment 1 b"},
		{"a comment of Calc", table + "<td><a class=comment-indicator></a><comment>c</comment>1<td>2",
			head + "| 1 | 2 |", "comment 1 c"},
		{"a comment of Google Docs", "<p>a<sup><a href=#cmnt1 id=cmnt_ref1>[a]</a></sup>" +
			"<div><p><a href=#cmnt_ref1 id=cmnt1>[a]</a>b</div>", "a", `comment 1 [a]b`},

		{"descriptions", "<img src=file:///a alt='Een doos\n\nAutomatisch gegenereerde beschrijving'>" +
			"<img src=file:///b alt=cid:image001.png@01><img src=file:///c alt='The label'> " +
			"<img src=//a.example/d alt='A box AI-generated content may be incorrect.'>",
			"The label ![A box](https://a.example/d)", ""},
		{"drawings", "a<svg><path/></svg><svg><text>b</text></svg><canvas></canvas>", "a", "object 2 b"},
		{"a link to a file", "<a href=file:///a.docx>Form</a>", "Form", "link 1 Form"},
		{"colours", "<span style='color:#202124'>a</span> <span style='color:rgb(255, 0, 0)'>b</span> " +
			"<span style=background:yellow>c</span>", "a b c", "colour 2 b"},
	} {
		t.Run(c.name, func(t *testing.T) {
			text, losses := paste(t, c.html)
			if text != c.want || losses != c.losses {
				t.Errorf("got  %q, %q\nwant %q, %q", text, losses, c.want, c.losses)
			}
		})
	}
}

func TestMarksOfEmphasisAreNeverShown(t *testing.T) {
	text := rapid.SampledFrom([]string{
		"a", "60", " ", "b c", " d", "e ", ".", "/", "(", ")", "€", "%", "'",
		"-", ":", "返", "\u00a0", "+",
	})
	tags := rapid.SampledFrom([]string{
		"", "", "<b>", "<i>", "<s>", "<b><i>", "<s><b>", "<code>", "<a href=https://a.example>", "<br>",
	})
	rapid.Check(t, func(t *rapid.T) {
		source := rapid.SampledFrom([]string{"<p>", "<ul><li>", "<table><td>h<td>"}).Draw(t, "block")
		for range rapid.IntRange(1, 6).Draw(t, "runs") {
			source += tags.Draw(t, "tags") + html.EscapeString(text.Draw(t, "text")) +
				"</i></b></s></code></a>"
		}
		markdown, _ := paste(t, source)
		if shown := document.Text(markdown); strings.ContainsAny(shown, "*~<\\") {
			t.Fatalf("%s\nbecomes %q, which is shown as %q", source, markdown, shown)
		}
	})
}

func TestAPictureThatIsOnlyAShapeIsReported(t *testing.T) {
	var got string
	picture := func(src string) string {
		got = src
		return ""
	}
	const source = `<v:shape><v:imagedata src="file:///a.jpg"/></v:shape>`
	_, err := htmlconv.Convert(source, htmlconv.Options{Picture: picture})
	if err != nil || got != "file:///a.jpg" {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestCopiesOfMergedCellsAreBounded(t *testing.T) {
	source := "<table><td>a<td colspan=50 rowspan=999>" + strings.Repeat("b", 50_000) +
		strings.Repeat("<tr><td>c", 998)
	text, losses := paste(t, source)
	if len(text) > 10*len(source) || !strings.HasPrefix(losses, "merged_cell") {
		t.Errorf("%d bytes, and the losses %q", len(text), losses)
	}
}

func TestNumbersKeepTheirMeaning(t *testing.T) {
	const head = "<table><tr><th>Standard<th>Express<tr><td colspan=2>"
	for source, want := range map[string]string{
		"10<sup>2 + n</sup>":  "10² ⁺ ⁿ",
		"10<sup>‑3</sup>":     "10⁻³",
		"19<sup>1 2</sup>":    "19¹ ²",
		head + "19.00 €":      "| 19.00 € | 19.00 € |",
		head + "Prices, 2027": "| Prices, 2027 |  |",
	} {
		if got, _ := paste(t, source); !strings.HasSuffix(got, want) {
			t.Errorf("%s: got %q", source, got)
		}
	}
}
