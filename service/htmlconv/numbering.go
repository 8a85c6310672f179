package htmlconv

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/JohannesKaufmann/dom"
	"golang.org/x/net/html"
)

var (
	// listStyles has the names of CSS for the attribute type.
	listStyles = map[string]string{
		"a": "lower-alpha", "A": "upper-alpha", "i": "lower-roman", "I": "upper-roman",
	}
	// styleNoise matches the parts of list-style that do not name a way to count.
	styleNoise = regexp.MustCompile(
		`url\(.*\)|\b(inside|outside|none|initial|inherit|unset|revert|disc|circle|square)\b`)
)

// listStyle returns how a list or an item counts, such as "lower-alpha", or "" if it does not say.
func listStyle(n *html.Node) string {
	declared := cmp.Or(style(n, "list-style-type"), style(n, "list-style"))
	declared = strings.TrimSpace(styleNoise.ReplaceAllString(declared, ""))
	return cmp.Or(declared, listStyles[attribute(n, "type")])
}

// numberLists makes each item of a numbered list keep what its reader sees. Markdown only counts
// up in decimal numbers. So a list is divided where its numbers jump, and letters become labels.
func numberLists(root *html.Node, lost *losses) {
	for _, list := range elements(root, "ol") {
		for _, n := range dom.AllChildElements(list) {
			if !is(n, "li", "ul", "ol") && len(itemsOf(n)) > 0 {
				dom.UnwrapNode(n)
			}
		}
		if len(itemsOf(list)) > 0 {
			divideList(list, lost)
		}
	}
}

// divideList replaces a numbered list with lists that Markdown can write.
func divideList(list *html.Node, lost *losses) {
	numbers := itemNumbers(list)
	inherited := listStyle(list)
	part, next := list, -1 // the list that takes the children, and its next number
	for _, n := range dom.AllChildNodes(list) {
		number, isItem := numbers[n]
		if isItem && isBlank(n) {
			list.RemoveChild(n)
			continue
		}
		if isItem {
			label, known := labelOf(number, cmp.Or(listStyle(n), inherited))
			if !known {
				lost.add(LostNumbering, n)
			}
			name := "ol"
			if label != "" {
				name = "ul"
				prependLabel(n, label)
			}
			if next < 0 || !is(part, name) || number != next && name == "ol" {
				part = appendList(part, name, number)
			}
			next = number + 1
		}
		if part != list {
			move(n, part)
		}
	}
	dom.UnwrapNode(list)
}

// isBlank reports whether an item shows nothing. The converter leaves it out.
func isBlank(item *html.Node) bool {
	return !hasText(item) && len(elements(item, "img", "iframe", "video", "audio", "hr")) == 0
}

func itemsOf(list *html.Node) []*html.Node {
	return slices.DeleteFunc(dom.AllChildNodes(list), func(n *html.Node) bool { return !is(n, "li") })
}

// itemNumbers returns the number of each item of a list.
func itemNumbers(list *html.Node) map[*html.Node]int {
	items := itemsOf(list)
	number, step := 1, 1
	if _, reversed := dom.GetAttribute(list, "reversed"); reversed {
		number, step = len(items), -1
	}
	number = numberOr(attribute(list, "start"), number)
	numbers := map[*html.Node]int{}
	for _, item := range items {
		number = numberOr(attribute(item, "value"), number)
		numbers[item] = max(number, 0)
		number += step
	}
	return numbers
}

// pinNumbers lets the items of a list keep their numbers when they move to another one.
func pinNumbers(list *html.Node) {
	inherited := listStyle(list)
	for item, number := range itemNumbers(list) {
		setAttribute(item, "value", strconv.Itoa(number))
		inheritListStyle(item, inherited)
	}
}

// inheritListStyle gives an item the style of its list, unless it has its own.
func inheritListStyle(item *html.Node, ofList string) {
	const maxName = 40 // bytes; each item gets a copy
	name := cmp.Or(listStyle(item), ofList[:min(len(ofList), maxName)])
	setAttribute(item, "style", attribute(item, "style")+";list-style-type:"+name)
}

func numberOr(text string, fallback int) int {
	number, err := strconv.ParseInt(text, 10, 32)
	if err != nil {
		return fallback
	}
	return int(number)
}

// appendList inserts an empty list after a node.
func appendList(after *html.Node, name string, start int) *html.Node {
	list := newElement(name)
	if name == "ol" {
		setAttribute(list, "start", strconv.Itoa(start))
	}
	after.Parent.InsertBefore(list, after.NextSibling)
	return list
}

// labelOf returns the label of an item, or "" for a decimal number. known is false for a style
// that has other signs.
func labelOf(number int, listStyle string) (label string, known bool) {
	const maxRoman = 3999
	letterCase, system, _ := strings.Cut(listStyle, "-")
	switch {
	case listStyle == "", letterCase == "decimal", number < 1:
		return "", true
	case system == "alpha", system == "latin":
		for ; number > 0; number = (number - 1) / 26 {
			label = string(rune('a'+(number-1)%26)) + label
		}
	case system == "roman" && number <= maxRoman:
		label = roman(number)
	default:
		return "", false
	}
	if letterCase == "upper" {
		label = strings.ToUpper(label)
	}
	return label + ".", true
}

func roman(number int) string {
	values := []int{1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1}
	numeral := ""
	for i, sign := range strings.Fields("m cm d cd c xc l xl x ix v iv i") {
		numeral += strings.Repeat(sign, number/values[i])
		number %= values[i]
	}
	return numeral
}

// prependLabel puts a label without emphasis before the first words of an item.
func prependLabel(item *html.Node, label string) {
	setAttribute(item, labelAttribute, label)
	first := dom.FirstChildElement(item)
	if is(first, "p", "div") && previousContent(first) == nil {
		prependLabel(first, label)
		return
	}
	span := newElement("span")
	setAttribute(span, "style", "font-weight:normal;font-style:normal")
	span.AppendChild(newText(label + " "))
	item.InsertBefore(span, item.FirstChild)
}

// labelAttribute marks the items to which prependLabel has added a label.
const labelAttribute = "data-parley-label"

func hasLabel(item *html.Node) bool { return attribute(item, labelAttribute) != "" }
