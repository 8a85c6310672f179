package assistant

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"parley/service/document"
)

// The markers of prompts.go, also in the forms in which models copy them badly.
var (
	handoverMarker = regexp.MustCompile(`\**(?i:\[ ?hand[ _-]?over ?\])\**:?|^\s*\**\[?HANDOVER\b\]?\**:?`)
	chatMarker     = regexp.MustCompile(`\**(?i:\[ ?chat ?\])\**:?`)
	doneMarker     = regexp.MustCompile(`\**(?i:\[ ?done ?\])\**:?`)
	// citation also matches an address that the model has added, because that is invented.
	citation = regexp.MustCompile(` ?[\[【]\^?(?i:(?:article|source) )?((?:10|[1-9])(?:, ?(?:10|[1-9]))*)[\]】](?:\([^\s)]*\))?`)
	// unfinished matches the end of a text that may become a marker or a citation.
	unfinished = regexp.MustCompile(`[ *]*(?:[\[【][^\]】\n]{0,24}(?:[\]】](?:\*+|\([^\s)]*)?)?|\b[A-Z]{1,8})?$`)
)

// callText matches a call that the server has left in the text, or a call or a result that the model has imitated.
// It applies only with tools, because articles can have such JSON too.
var callText = regexp.MustCompile(`<\|?tool_(?:call|response)|\[TOOL_CALLS\]|<function=|\{\s*"(?:name|type)"\s*:`)

// documentMarks matches headings and tables, which models copy from articles despite the prompt.
var documentMarks = regexp.MustCompile(`(?m)^(?:#{1,6} |\| ?:?--)`)

// output is the text of a model, taken apart.
type output struct {
	text                 string // without markers, citations and unknown links
	farewell             string // the same for what precedes the marker of a handover
	cited                []int  // indexes of articles, in the order of their first citation
	handover, chat, done bool
}

func parse(raw string, known addresses) output {
	o := output{handover: handoverMarker.MatchString(raw), chat: chatMarker.MatchString(raw), done: doneMarker.MatchString(raw)}
	if parts := handoverMarker.Split(raw, 2); o.handover {
		o.farewell, raw = plain(parts[0], known), parts[1]
	}
	for _, match := range citation.FindAllStringSubmatch(raw, -1) {
		for number := range strings.SplitSeq(match[1], ",") {
			if n, _ := strconv.Atoi(strings.TrimSpace(number)); !slices.Contains(o.cited, n-1) {
				o.cited = append(o.cited, n-1)
			}
		}
	}
	o.text = plain(raw, known)
	return o
}

func plain(raw string, known addresses) string {
	for _, marker := range []*regexp.Regexp{handoverMarker, chatMarker, doneMarker, citation} {
		raw = marker.ReplaceAllString(raw, "")
	}
	if documentMarks.MatchString(raw) {
		raw = document.Message(raw)
	}
	return strings.TrimSpace(known.only(raw))
}

// sources returns the cited articles. Other numbers are ignored.
func (o *output) sources(articles []Article) (cited []Article) {
	for _, i := range o.cited {
		if i < len(articles) {
			cited = append(cited, articles[i])
		}
	}
	return cited
}

// partial returns what a customer may see of an incomplete text.
func partial(raw string, known addresses) string {
	if o := parse(raw[:unfinished.FindStringIndex(raw)[0]], known); !o.handover {
		return o.text
	}
	return ""
}
