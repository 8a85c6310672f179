package htmlguard

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"golang.org/x/net/html"
	"pgregory.net/rapid"

	"parley/internal/fuzztest"
)

// numbered repeats a text, in which # stands for the number of the repetition.
func numbered(text string, n int) string {
	var b strings.Builder
	for i := range n {
		b.WriteString(strings.ReplaceAll(text, "#", fmt.Sprint(i)))
	}
	return b.String()
}

func TestCostlyPagesAreRefusedBeforeTheyCost(t *testing.T) {
	r := strings.Repeat
	attributes := numbered(" a#", 5000)
	heavy := "<b" + numbered(" a#", 500) + ">"
	paragraphs := r("<p>x", 15_000)
	long := r("x", 50_000)
	for name, page := range map[string]string{
		"many attributes":            "<p><b" + attributes + ">" + paragraphs,
		"many elements":              "<p>" + numbered("<b id=#>", 400) + paragraphs,
		"a long attribute":           "<p><a href=" + long + ">" + paragraphs,
		"a slash":                    "<p>" + strings.Replace(heavy, ">", " />", 1) + paragraphs,
		"an end tag in a cell":       "<p>" + heavy + "</p><table><td></b></table>" + paragraphs,
		"an end tag in a table":      "<div>" + heavy + "<table></b></table></div>" + paragraphs,
		"an end tag in a select":     "<p>" + heavy + "<select></b></select>" + paragraphs,
		"an end tag in an object":    "<p>" + heavy + "<object></b></object>" + paragraphs,
		"an end tag in eight blocks": "<ul>" + heavy + r("<div>", 8) + "</b></ul>" + paragraphs,
		"an end tag for another":     r("<b>", 4) + r("</b>", 3) + "<p>" + heavy + "</p></b>" + paragraphs,
		"a cell without a table":     "<p><td>" + heavy + "</td>" + paragraphs,
		"a cell that leaves it":      "<table><td>" + heavy + "<object></table>" + paragraphs,
		"text around ignored tags":   long + r("</x>x", 15_000),
		"text between cells":         "<table>" + long + r("<td></td>x", 15_000),
		"spaces after the body":      long + "</body>" + r("<!> ", 15_000),
		"repeated body tags":         "<body" + attributes + ">" + r("<body a>", 5000),
		"tags after a long one":      "<p" + numbered(" a#", 20_000) + ">" + r("<p a>", 10_000),
		"many tags":                  r("</p>", maxWork/tokenWork+1),
		"tags in deep elements":      r("<span>", 500) + r("</p>", 30_000),
		"copies that a table leaves": r("<table><b><b><b></table>x", 160) + r("</p>", 30_000),
		"tags with long names":       "<svg>" + r("<"+long[:1000]+">", 500) + r("</"+long[:999]+"y>", 1000),
		"depth":                      r("<div>", 600),
	} {
		t.Run(name, func(t *testing.T) {
			fuzztest.Limit{Fixed: 1 << 20, PerByte: 100}.Check(t, len(page), func() {
				if _, err := new(Budget).Parse(page); !errors.Is(err, ErrTooCostly) {
					t.Errorf("got %v", err)
				}
			})
		})
	}
}

func TestSVGHidesNoTags(t *testing.T) {
	for _, page := range []string{
		"<svg><style><b>", "<svg><title><b>", "<math><script><b>", "<svg><![CDATA[><!--]]><b>",
		"<svg><desc><i></svg></i></desc><style><b>",
	} {
		root, err := new(Budget).Parse(page)
		if err != nil {
			t.Fatal(err)
		}
		for n := range root.Descendants() {
			if n.Type == html.ElementNode && n.Data == "b" {
				t.Errorf("%s: the parser has an element that was not counted", page)
			}
		}
	}
}

func TestOrdinaryPagesAreParsedAsTheyAre(t *testing.T) {
	link := `<a href="https://shop.example/#?` + strings.Repeat("t", 300) + `" style="color:red">`
	const font = `<font face="Arial" size="2" color="#">`
	for name, page := range map[string]string{
		"newsletter": font + "<table>" + numbered("\n  <tr>\n    <td>"+link+"<table><tr><td><img src=#>"+
			"</td></tr></table></a>\n<h2><b>Offer #</b></h2>"+link+"<div>Buy</div></a></td>\n  </tr>", 500),
		"cells that close nothing": "<table>" + numbered("<tr><td>"+font+"<b>#<td>"+link+"Buy", 1000),
		"Word": numbered(`<p class=MsoNormal><b><i><span lang=DE>Line #<o:p></o:p></span></b></i>`+
			"<![if !supportLists]>1.<![endif]></p>\n", 3000),
		"Excel":                   "<table>" + numbered("\n <tr>\n  <td>Order #</td>\n  <td>#</td>\n </tr>", 5000),
		"a font for each line":    numbered("<p><font face=Arial>Line # of a long letter</p>", 150),
		"links around open fonts": numbered("<p>"+link+"<font size=2>Offer #</a></p>", 150),
		"icons": numbered("<p>"+link+"<svg><title>Icon</title><path d=#/></svg>Text</a></p>", 1000) +
			"<script>a<b</script>",
		"a digest":            numbered(link+strings.Repeat("<div><h3>Title</h3><p>Text</p><hr></div>", 4)+"</a>", 300),
		"links around lists":  numbered(link+"<ul>"+strings.Repeat("<li>Item", 10)+"</ul></a>", 300),
		"links around tables": numbered(link+"<table><td><p>Offer<td><b>#</table></a>", 300),
		"links around rows":   "<table>" + numbered(link+"<tr><td><p>Offer</p><td>#</tr></a>", 300),
		"open anchors":        numbered("<a name=#><h2>Title</h2><p>Text<p>Text", 1000),
		"a marquee":           "<marquee>Sale</marquee>" + numbered("<p>"+link+"<b>Offer</b> #</a></p>\n", 1000),
	} {
		checked, err := new(Budget).Check(page)
		if err != nil || checked != page {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// pieces are what the random pages consist of.
var pieces = strings.Fields(`<b> <b> <b> </b> </b> </b> <b/> <a> </a> <nobr> </nobr> <i> </i>
	<p> </p> <div> </div> <div><div><div><div> <li> <span> </span> <x> </x> <br> x <!> <button>
	<table> </table> <td> </td> <th> <tr> </tr> <thead> </thead> </tbody> <caption> </caption> <col>
	<select> </select> <object> </object> <template> </template> <form> </form> </body>
	<svg> </svg> <math> <mi> <desc> </desc> <title> </title> <style/> <![CDATA[ ]]>`)

// The paragraphs at the end of a random page show which elements are still active in the parser.
func TestCountIsAnUpperBound(t *testing.T) {
	attributes := numbered(" a#", 500)
	rapid.Check(t, func(t *rapid.T) {
		some := rapid.SliceOfN(rapid.SampledFrom(pieces), 2, 12).Draw(t, "pieces")
		part := rapid.SliceOfN(rapid.SampledFrom(some), 0, 15)
		page := strings.Join(part.Draw(t, "before"), "") + "<p><b counted>" +
			strings.Join(part.Draw(t, "inside"), "") + "</b>" + strings.Join(part.Draw(t, "after"), "")
		page, err := new(Budget).Check(page + "</p>" + strings.Repeat("<p>x</p>", 100))
		if err != nil {
			return
		}
		root, err := html.Parse(strings.NewReader(page))
		if err != nil {
			return
		}
		copies := 0
		for n := range root.Descendants() {
			if len(n.Attr) > 0 {
				copies++
			}
		}
		if copies < 100 {
			return
		}
		if _, err := new(Budget).Check(strings.Replace(page, "counted", attributes, 1)); err == nil {
			t.Fatalf("%d copies were not counted: %s", copies, page)
		}
	})
}

// A part that leaves an element open makes a deep page when it is repeated.
func TestDepthIsAnUpperBound(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		some := rapid.SliceOfN(rapid.SampledFrom(pieces), 2, 8).Draw(t, "pieces")
		part := rapid.SliceOfN(rapid.SampledFrom(some), 0, 12)
		page := strings.Join(part.Draw(t, "before"), "") +
			strings.Repeat(strings.Join(part.Draw(t, "repeated"), ""), 80)
		var without, with Budget
		_, _ = without.Check(page)
		root, err := with.Parse(page + "<last>")
		if err != nil {
			return
		}
		depth := 0
		for n := range root.Descendants() {
			if n.Data == "last" {
				depth = levelsInTable(n)
			}
		}
		if counted := (with.spent - without.spent - tokenWork) / levelWork; depth > max(counted, 0)+20 {
			t.Fatalf("%d of %d levels were counted: %s", counted, depth, page)
		}
	})
}

// levelsInTable returns how many elements were open in the innermost table when the parser inserted
// the last element of a page. The parser puts what is between the cells before the table.
func levelsInTable(last *html.Node) (levels int) {
	for n := last; n != nil && n.Data != "table"; n = n.Parent {
		levels++
		if n.NextSibling != nil && n.NextSibling.Data == "table" {
			break
		}
	}
	return levels
}

func FuzzHTML(f *testing.F) {
	seeds := []string{
		strings.Join(pieces, ""),
		"<p><b a b c d e f g h><i>x</p><p>y</b></i><table>z<td><a href=b>c</table>",
	}
	limit := fuzztest.Limit{Fixed: 1 << 20, PerByte: 2 * textDiscount * copiesPerByte}
	fuzztest.Run(f, limit, seeds, func(t *testing.T, page string) {
		if root, err := new(Budget).Parse(page); root == nil && !errors.Is(err, ErrTooCostly) {
			t.Errorf("got %v", err)
		}
	})
}
