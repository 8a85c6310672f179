package htmlconv

import (
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/util"
)

var standard = goldmark.New(
	goldmark.WithExtensions(
		extension.Table, extension.Strikethrough, extension.TaskList,
		extension.NewFootnote(extension.WithFootnoteBacklinkHTML("")),
	),
	goldmark.WithParserOptions(
		parser.WithBlockParsers(util.Prioritized(depthLimit{parser.NewBlockquoteParser()}, 0)),
	),
	goldmark.WithRendererOptions(html.WithUnsafe()), // Convert lets no HTML through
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
