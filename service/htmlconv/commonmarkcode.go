package htmlconv

import (
	"regexp"
	"strings"
)

// codeLine begins each line of a block of code during a conversion. It is a noncharacter. The
// converter would write the ">" of a quote only before the first line.
const codeLine = "\ufdd0"

var renderedCode = regexp.MustCompile(
	`(?s)(<pre\b[^>]*>(?:<code\b[^>]*>)?)(.*?)\n?(</code>|</pre>)`)

// joinCodeLines puts each block of code on one line.
func joinCodeLines(rendered string) string {
	lineFeeds := strings.NewReplacer("\n", codeLine, "&#10;", codeLine)
	rendered = strings.ReplaceAll(rendered, codeLine, "")
	return renderedCode.ReplaceAllStringFunc(rendered, func(block string) string {
		m := renderedCode.FindStringSubmatch(block)
		return m[1] + codeLine + lineFeeds.Replace(m[2]) + m[3]
	})
}

// splitCodeLines undoes joinCodeLines in Markdown, and gives each line the margin of the first.
func splitCodeLines(markdown string) string {
	lines := strings.Split(markdown, "\n")
	for i, line := range lines {
		margin, code, found := strings.Cut(line, codeLine)
		if found && strings.Trim(margin, "> ") == "" {
			lines[i] = margin + strings.ReplaceAll(code, codeLine, "\n"+margin)
		} else if found {
			lines[i] = margin + strings.ReplaceAll(code, codeLine, " ")
		}
	}
	return strings.Join(lines, "\n")
}
