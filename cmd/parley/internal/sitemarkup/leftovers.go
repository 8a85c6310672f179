package sitemarkup

import (
	"cmp"
	"html"
	"regexp"
	"strings"

	"parley/service/document"
)

var (
	shownCode = regexp.MustCompile(`(?s)<code\b.*?</code>`)
	shownTag  = regexp.MustCompile(`</?(?:a|em|strong|del)\b[^>]*>`)
	blockTag  = regexp.MustCompile(`<[^>]*>`)

	// markdownMark matches Markdown that was not read as such, with some of the text around it.
	markdownMark = regexp.MustCompile(`(?m)` + strings.Join([]string{
		`\*\*+[^*\n]+\*\*+`, `\B\*\*\pL[\pL ]{0,20}`, `\pL+\*{4}[^*\w]`, `~~[^\s~][^~\n]*~~`,
		`\]\([^\s)]+`, `\B\[[^\]\n]*\pL[^\]\n]*\]\[[^\]\n]*\]`,
		`\[\[[^\]\n]+\]\]`, `\[[!^][\w-]+\]`, "```.*", `\| *:?---`, `^#{2,6} .*`,
		`\B:::+\w*`, `\B!!! [a-z]+`, `-8<-`, `<!--.*`, `&(?:[lg]t|amp|nbsp|#\w+);`,
	}, "|"))
	templateMark = regexp.MustCompile(`\{\{.*|\{%.*|\{#.*#\}`)

	escaped = regexp.MustCompile(`\\([[:punct:]])`)
	word    = regexp.MustCompile(`[\pL\pN]+`)
	// brokenBold matches the marks that GitBook has escaped because they were out of place.
	brokenBold = regexp.MustCompile(`^\*\*(?:\*|[^\pL\pN].*|.*\s\*\*+$)`)
)

// Leftovers returns the marks that readers would see in an article, outside code, with their lines
// in its source. It is the check for what no rule has foreseen.
func Leftovers(source, article string, isHTML bool) []Mark {
	shown := shownCode.ReplaceAllString(document.HTML(article, document.Options{}), "x")
	shown = blockTag.ReplaceAllString(shownTag.ReplaceAllString(shown, ""), "\n")
	pattern := markdownMark
	if isHTML {
		pattern = templateMark
	}
	unescaped := strings.ReplaceAll(escaped.ReplaceAllString(source, "$1"), "&amp;", "&")
	var marks []Mark
	for _, mark := range pattern.FindAllString(html.UnescapeString(shown), 10*maxMarks) {
		meant := !strings.Contains(source, mark) && strings.Contains(unescaped, mark)
		if (!meant || brokenBold.MatchString(mark)) && len(marks) < maxMarks {
			marks = addMark(marks, unescaped[:position(unescaped, mark)], mark)
		}
	}
	return marks
}

// position returns where a source has a mark. The conversion may have changed the text within the
// mark, and then it is the place of its longest word.
func position(source, mark string) int {
	if strings.Contains(source, mark) {
		return strings.Index(source, mark)
	}
	longest := ""
	for _, w := range word.FindAllString(mark, -1) {
		if len(w) > len(longest) {
			longest = w
		}
	}
	at := 0
	for line := range strings.Lines(source) {
		if strings.Contains(line, longest) && strings.Contains(line, mark[:1]) {
			return at
		}
		at += len(line)
	}
	return max(0, strings.Index(source, cmp.Or(longest, mark[:1])))
}
