package htmlconv

import (
	"bytes"
	"regexp"
	"strings"

	"github.com/JohannesKaufmann/html-to-markdown/v2/converter"
	"github.com/JohannesKaufmann/html-to-markdown/v2/marker"
	"github.com/JohannesKaufmann/html-to-markdown/v2/plugin/base"
	"github.com/JohannesKaufmann/html-to-markdown/v2/plugin/commonmark"
	"github.com/JohannesKaufmann/html-to-markdown/v2/plugin/strikethrough"
	"github.com/JohannesKaufmann/html-to-markdown/v2/plugin/table"
	"golang.org/x/net/html"
)

// markdown renders a tree. It writes no HTML, which an article would show as text.
func markdown(root *html.Node) (string, error) {
	c := converter.NewConverter(converter.WithPlugins(
		base.NewBasePlugin(),
		commonmark.NewCommonmarkPlugin(
			commonmark.WithHorizontalRule("---"),
			commonmark.WithListEndComment(false),
			commonmark.WithLinkEmptyContentBehavior(commonmark.LinkBehaviorSkip),
		),
		strikethrough.NewStrikethroughPlugin(),
		table.NewTablePlugin(
			table.WithHeaderPromotion(true),
			table.WithCellPaddingBehavior(table.CellPaddingBehaviorMinimal),
		),
	))
	c.Register.Renderer(render, converter.PriorityEarly)
	c.Register.TextTransformer(protectAmpersands, converter.PriorityEarly)
	c.Register.TextTransformer(restoreSigns, converter.PriorityLate)
	c.Register.TextTransformer(settleEscapes, converter.PriorityLate+1)
	c.Register.PostRenderer(unpadNumbers, converter.PriorityEarly)
	text, err := c.ConvertNode(root)
	return string(text), err
}

func render(ctx converter.Context, w converter.Writer, n *html.Node) converter.RenderStatus {
	switch {
	case is(n, "br"):
		_, _ = w.WriteString("\n") // it is a buffer
	case is(n, "li") && is(n.Parent, "ul", "ol"):
		_, _ = w.Write(renderItem(ctx, n))
	default:
		return converter.RenderTryNext
	}
	return converter.RenderSuccess
}

// renderItem puts no empty line before a nested list, which would spread all items apart. Only a
// list that does not begin with 1 needs one.
func renderItem(ctx converter.Context, item *html.Node) []byte {
	var all []byte
	for n := range item.ChildNodes() {
		var b bytes.Buffer
		ctx.RenderNodes(ctx, &b, n)
		part := b.Bytes()
		start := attribute(n, "start")
		if is(n, "ul", "ol") && (start == "" || start == "1") {
			all = append(bytes.TrimRight(all, " \n"), '\n')
			part = bytes.TrimLeft(part, "\n")
		}
		all = append(all, part...)
	}
	return all
}

// The converter writes < and > as entities, which an article shows as they are typed. The ampersands
// of the text are protected before that, and all three signs are restored afterwards.
var signs = strings.NewReplacer("&lt;", "<", "&gt;", ">", "&amp;", "&")

func protectAmpersands(_ converter.Context, text string) string {
	return strings.ReplaceAll(text, "&", "&amp;")
}

func restoreSigns(_ converter.Context, text string) string {
	if strings.HasPrefix(text, "&gt;") { // it might begin a quote
		text = `\` + text
	}
	return signs.Replace(text)
}

// mayEscape is what the converter puts before a character that it escapes if the context needs it.
const mayEscape = string(marker.MarkerEscaping)

// literal matches addresses and words with underscores, where a backslash would break a link.
var literal = regexp.MustCompile(`(https?://|www` + mayEscape + `?\.)[^\s|\[\]]*[\w/]|` +
	`[\pL\pN]+(` + mayEscape + `_[\pL\pN]+)+`)

func settleEscapes(_ converter.Context, text string) string {
	text = literal.ReplaceAllStringFunc(text, func(word string) string {
		return strings.ReplaceAll(word, mayEscape, "")
	})
	// The converter would search the rest of the line for each bracket.
	return strings.ReplaceAll(text, mayEscape+"[", `\[`)
}

var paddedNumber = regexp.MustCompile(`(?m)^[ >]*0+\d+\. `)

// unpadNumbers turns the "01. " of a long list into "1.  ", which keeps the indent of its lines.
// It does not reach code, whose line feeds are still placeholders.
func unpadNumbers(_ converter.Context, text []byte) []byte {
	return paddedNumber.ReplaceAllFunc(text, func(start []byte) []byte {
		indent, number, _ := strings.Cut(string(start), "0")
		return []byte(indent + number + " ")
	})
}
