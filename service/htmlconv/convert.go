// Package htmlconv converts the HTML of web pages and word processors to the Markdown of articles.
//
// A library writes the Markdown. It needs semantic HTML, so this package first rewrites what word
// processors express by styles, and what Markdown cannot express. Whatever may change
// the meaning is reported as a Loss. It fetches nothing.
package htmlconv

import (
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/JohannesKaufmann/dom"
	"golang.org/x/net/html"

	"parley/internal/htmlguard"
)

// MaxBytes is the size of the largest HTML, with the pictures that it contains.
const MaxBytes = 20 << 20

// These limits bound the time of a conversion.
const (
	maxTags       = 40_000  // two for each character of an article
	maxCharacters = 200_000 // of ten articles
	maxIndent     = 20      // levels of lists and quotes
)

// ErrTooLarge is returned for HTML with too many bytes, elements or levels, or whose tree would be
// far larger than its source.
var ErrTooLarge = errors.New("the text is too large or too deeply nested")

// Options are those of a conversion.
type Options struct {
	// Page says that the HTML is a whole web page, of which only the main content is wanted.
	Page bool
	// Picture returns the address to write for a picture, or "" to keep only its description.
	// nil: those on the web are kept.
	Picture func(src string) string
	// Link returns the address to write for a link, or "" to keep only its text.
	// nil: those for which IsExternal holds are kept. Links to the text's own headings always are.
	Link func(href string) string
	// Title gets the heading that names the whole text, and reports whether to leave it out.
	// It may be nil.
	Title func(heading string) bool
}

// Result is converted HTML.
type Result struct {
	Text     string
	Title    string // of the title element
	Language string // of the html element
	URL      string // the canonical address that the page names
	Anchors  Anchors
	Losses   []Loss // what the text could not keep, in one entry for each kind
}

// Convert returns the Markdown for HTML in UTF-8. Errors: ErrTooLarge.
func Convert(source string, o Options) (Result, error) {
	if len(source) > MaxBytes || strings.Count(source, "<") > maxTags {
		return Result{}, ErrTooLarge
	}
	root, err := new(htmlguard.Budget).Parse(source)
	if err != nil {
		return Result{}, fmt.Errorf("%w: %w", ErrTooLarge, err)
	}
	if len(elements(root)) > maxTags { // the parser repeats elements that are not closed
		return Result{}, ErrTooLarge
	}
	result := Result{Language: attribute(elements(root, "html")[0], "lang")}
	for _, title := range elements(root, "title") {
		if title.Namespace == "" && result.Title == "" {
			result.Title = plainText(title)
		}
	}
	for _, link := range elements(root, "link") {
		if attribute(link, "rel") == "canonical" {
			result.URL = attribute(link, "href")
		}
	}
	applyClasses(root)
	if o.Page {
		root = mainContent(root)
	}
	var lost losses
	decodeSymbols(root, nil)
	removeHidden(root, &lost)
	rebuildLists(root)
	if utf8.RuneCountInString(plainText(root)) > maxCharacters || indentOf(root) > maxIndent {
		return Result{}, ErrTooLarge
	}
	findLosses(root, false, &lost)
	numberLists(root, &lost)
	rewriteBlocks(root)
	if heading := titleHeading(root); heading != nil && o.Title != nil && o.Title(plainText(heading)) {
		for _, picture := range elements(heading, "img") {
			dom.RemoveNode(picture)
			heading.Parent.InsertBefore(picture, heading)
		}
		dom.RemoveNode(heading)
	}
	result.Anchors = findAnchors(root)
	rewriteAddresses(root, o, result.Anchors, &lost)
	simplifyTables(root, &lost)
	rebuildEmphasis(root)
	joinTexts(root)
	result.Losses = lost
	result.Text, err = markdown(root)
	return result, err
}

// indentOf returns how deeply lists and quotes are nested.
func indentOf(n *html.Node) (levels int) {
	for child := range n.ChildNodes() {
		levels = max(levels, indentOf(child))
	}
	if is(n, "ul", "ol", "blockquote") {
		levels++
	}
	return levels
}
