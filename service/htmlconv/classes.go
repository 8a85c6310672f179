package htmlconv

import (
	"regexp"
	"strings"

	"github.com/JohannesKaufmann/dom"
	"golang.org/x/net/html"
)

var (
	// classRule matches a rule for one class, also as Word repeats it for several elements, and
	// after the start of a sheet or a comment.
	classRule = regexp.MustCompile(`(?:^|<!--|\*/)\s*(?:span|p)?\.([\w-]+)` +
		`(?:,\s*(?:li|div)\.[\w-]+)*\s*\{([^{]*)$`)
	// meaningful matches the declarations that can change what a text says.
	meaningful = regexp.MustCompile(`(?:^|[;\s])((?:font|font-weight|font-style|font-family|` +
		`text-decoration|vertical-align|color|background)\s*:[^;]{0,40})`)
	// wordHidden matches a hidden style of Word. A hidden class of a web page may be a closed tab.
	wordHidden = regexp.MustCompile(`display:\s*none;\s*mso-hide:\s*all`)
	// docsCounter matches the rule by which a file of Google Docs numbers a list.
	docsCounter = regexp.MustCompile(
		`\.(lst-kix_[\w-]+) ?> ?li:before ?\{.*counter\([\w-]+, ?([\w-]{1,40})\)`)
)

// applyClasses copies the declarations of plain class rules to their elements. Spreadsheets, and
// the files that word processors save, have their formatting only there.
func applyClasses(root *html.Node) {
	classes := map[string]string{}
	for _, sheet := range elements(root, "style") {
		for rule := range strings.SplitSeq(dom.CollectText(sheet), "}") {
			class, declarations := parseRule(rule)
			if declarations != "" {
				classes[class] = declarations
			}
		}
	}
	const maxClasses = 10 // of one element
	for _, n := range elements(root, "span", "p", "font", "td", "ol") {
		var declarations []string
		names := dom.GetClasses(n)
		for _, class := range names[:min(len(names), maxClasses)] {
			declarations = append(declarations, classes[class])
		}
		setAttribute(n, "style", strings.Join(append(declarations, attribute(n, "style")), ";"))
	}
}

// parseRule returns the class of a rule and its meaningful declarations, which may be none.
func parseRule(rule string) (class, declarations string) {
	const maxRule = 2000 // bytes; longer ones embed fonts or pictures
	if len(rule) > maxRule {
		return "", ""
	}
	counter := docsCounter.FindStringSubmatch(rule)
	if counter != nil {
		return counter[1], "list-style-type:" + counter[2]
	}
	parts := classRule.FindStringSubmatch(rule)
	if parts == nil {
		return "", ""
	}
	declarations = wordHidden.FindString(parts[2])
	for _, match := range meaningful.FindAllStringSubmatch(parts[2], 7) {
		declarations += ";" + match[1]
	}
	return parts[1], declarations
}
