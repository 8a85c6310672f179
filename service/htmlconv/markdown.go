package htmlconv

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/JohannesKaufmann/html-to-markdown/v2/converter"
	"github.com/JohannesKaufmann/html-to-markdown/v2/marker"
	"github.com/JohannesKaufmann/html-to-markdown/v2/plugin/base"
	"github.com/JohannesKaufmann/html-to-markdown/v2/plugin/commonmark"
	"github.com/JohannesKaufmann/html-to-markdown/v2/plugin/strikethrough"
	"github.com/JohannesKaufmann/html-to-markdown/v2/plugin/table"
	"golang.org/x/net/html"

	"parley/service/document"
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
	case is(n, "td", "th"):
		_, _ = w.WriteString(renderCell(ctx, n))
	case is(n, "ul", "ol"):
		return renderSingleItem(ctx, w, n)
	case is(n, "blockquote") && len(elements(n, "pre")) > 0:
		_, _ = w.WriteString(renderQuoteWithCode(ctx, n))
	default:
		return converter.RenderTryNext
	}
	return converter.RenderSuccess
}

// codeLineFeed stands for a line feed in a block of code until the conversion ends.
const codeLineFeed = string(marker.MarkerCodeBlockNewline)

var (
	emptyLines  = regexp.MustCompile(`\n\s*\n`)
	quoteMargin = strings.NewReplacer("\n", "\n> ", codeLineFeed, codeLineFeed+"> ")
)

// renderQuoteWithCode begins each line with ">". The converter does so only for the first line of code.
func renderQuoteWithCode(ctx converter.Context, quote *html.Node) string {
	var content bytes.Buffer
	ctx.RenderChildNodes(ctx, &content, quote)
	text := emptyLines.ReplaceAllString(strings.TrimSpace(content.String()), "\n\n")
	return "\n\n> " + quoteMargin.Replace(text) + "\n\n"
}

// renderCell puts the lines of a cell into one line of Markdown.
func renderCell(ctx converter.Context, cell *html.Node) string {
	var content bytes.Buffer
	ctx.RenderChildNodes(ctx, &content, cell)
	var lines []string
	for line := range strings.Lines(content.String()) {
		line = strings.TrimSpace(line)
		if line != "" {
			lines = append(lines, line)
		}
	}
	return strings.Join(lines, document.CellBreak)
}

// renderSingleItem writes a list of one line with further spaces after its marker. An article would
// take it for a paragraph otherwise.
func renderSingleItem(
	ctx converter.Context, w converter.Writer, list *html.Node,
) converter.RenderStatus {
	items := slices.DeleteFunc(itemsOf(list), isBlank)
	if len(items) != 1 || is(list.Parent, "li") || len(elements(list, "ul", "ol", "pre")) > 0 {
		return converter.RenderTryNext
	}
	line := bytes.TrimSpace(renderItem(ctx, items[0]))
	if len(line) == 0 || bytes.ContainsRune(line, '\n') {
		return converter.RenderTryNext
	}
	prefix := "-   "
	if is(list, "ol") {
		prefix = cmp.Or(attribute(list, "start"), "1") + ".  "
	}
	_, _ = w.WriteString("\n\n" + prefix + string(ctx.UnEscapeContent(line)) + "\n\n")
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
		if len(part) > 0 && is(n, "ul", "ol") && (start == "" || start == "1") {
			all = append(bytes.TrimRight(all, " \n"), '\n')
			part = bytes.TrimLeft(part, "\n")
		}
		all = append(all, part...)
	}
	return all
}

// The converter writes < and > as entities, which an article shows as they are typed. The ampersands
// of the text are protected before that, and all three signs are restored afterwards.
// A typed <br> is escaped, because it would divide a cell.
var signs = strings.NewReplacer(
	"&lt;br&gt;", `\`+document.CellBreak, "&lt;", "<", "&gt;", ">", "&amp;", "&")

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
