package htmlconv

import (
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"
	"github.com/yuin/goldmark/v2/util"
)

var (
	standardParser = parser.New(
		parser.WithExtensions(
			extension.NewTableParser(), extension.NewStrikethroughParser(),
			extension.NewTaskListItemParser(), extension.NewFootnoteParser(),
		),
		parser.WithBlockParsers(
			util.Prioritized[parser.BlockParser](depthLimit{parser.NewBlockquoteParser()}, 0),
			// goldmark's own parsers of footnotes and paragraphs have the priorities 999 and 1000.
			util.Prioritized[parser.BlockParser](footnoteGuard{parser.NewBlockquoteParser()}, 998),
			util.Prioritized[parser.BlockParser](indentedDelimiters{parser.NewParagraphParser()}, 999),
		),
		// goldmark's own parser of links and its transformer of tables both have the priority 200.
		parser.WithInlineParsers(
			util.Prioritized[parser.InlineParser](labelLimit{parser.NewLinkParser()}, 199),
		),
		parser.WithParagraphTransformers(util.Prioritized[parser.ParagraphTransformer](textAboveTable{}, 201)),
		parser.WithASTTransformers(
			util.Prioritized[parser.ASTTransformer](firstFootnotes{}, 0),
			util.Prioritized[parser.ASTTransformer](headingCheckboxes{}, 1),
		),
	)
	standardRenderer = html.New(
		html.WithExtensions(
			extension.NewTableHTMLRenderer(), extension.NewStrikethroughHTMLRenderer(),
			extension.NewTaskListItemHTMLRenderer(),
			extension.NewFootnoteHTMLRenderer(extension.WithBacklinkHTML("")),
		),
		html.WithUnsafe(), // Convert lets no HTML through
	)
)

var tagStart = regexp.MustCompile(`</?[A-Za-z][\w-]*`)

// headingID matches the end of "## Costs {#fees}", as site generators name a heading.
var headingID = regexp.MustCompile(` \{#([\pL\w-]+)\}(</h[1-6]>)`)

// usualTags are those that people write in Markdown. Others are placeholders, as <order number> is.
var usualTags = strings.Fields(`a abbr aside audio b blockquote br caption center cite code col
	colgroup dd del details div dl dt em figcaption figure font h1 h2 h3 h4 h5 h6 hr i iframe img
	input ins kbd li mark ol p picture pre s samp section small source span strike strong sub summary
	sup table tbody td tfoot th thead tr tt u ul var video`)

// ConvertMarkdown is Convert for the Markdown of other programs. Unlike that of articles, it has
// wrapped lines, links by reference, entities and HTML. Errors: ErrTooLarge.
func ConvertMarkdown(source string, o Options) (Result, error) {
	rendered, err := renderBounded(source)
	if err != nil {
		return Result{}, err
	}
	rendered = tagStart.ReplaceAllStringFunc(rendered, func(tag string) string {
		if slices.Contains(usualTags, strings.ToLower(strings.TrimLeft(tag, "</"))) {
			return tag
		}
		return "&lt;" + tag[1:]
	})
	rendered = headingID.ReplaceAllString(rendered, `<a id="$1"></a>$2`)
	return Convert(rendered, o)
}
