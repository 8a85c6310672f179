package htmlconv_test

import (
	"strings"
	"testing"

	"parley/service/htmlconv"
)

func TestMarkdownThatNeedsMoreThanGoldmarksDefaults(t *testing.T) {
	for _, c := range []struct{ name, source, want string }{
		{"text above a table, and a rule below it", "Prices\n|a|b|\n|-|-|\n|1|2|\n---", "Prices\n\n| a | b |"},
		{"a footnote that is defined twice", "a[^1]\n\n[^1]: first\n[^1]: second", "first"},
		{"a second definition within the first", "a[^1]\n\n[^1]: first\n\n    [^1]: second", "first"},
		{"a footnote within a second definition", "a[^1][^2]\n\n[^1]: b\n[^1]: [^2]: other", "other"},
		{"a checked heading", "- # [x] Title", "# ☑ Title"},
		{"an unchecked heading", "- [ ] Title\n  ===", "# ☐ Title"},
		{"an indented hyphen below text", "a\n    -\nb | c", "a - b | c"},
		{"an indented delimiter row", "> a|b\n>     -|-\n> c", "> a|b -|- c"},
		{"numbers below an empty bullet", "-\n  3. a\n  4. b\n- c\n- d", "3. a\n4. b\n\n- c\n- d"},
		{"bullets below an empty number", "1.\n   - a\n   - b\n2. c\n3. d", "- a\n- b\n\n2. c\n3. d"},
		{"a table in a list", "10. a|b\n    -|-", "| a | b |"},
		{"a bracket in the label of a footnote", "a\n[^b[c]: note", `a \[^b\[c]: note`},
		{"an escaped bracket in the label of a footnote", "a[^b\\[c]\n\n[^b\\[c]: note", "a¹"},
		{"brackets in a label", "[a [b] c](https://a.example)", "c](https://a.example)"},
		{"a reference of two lines", "x\n[a\nb]\n\n[a b]: https://a.example", "[a b](https://a.example)"},
	} {
		t.Run(c.name, func(t *testing.T) {
			got, err := htmlconv.ConvertMarkdown(c.source, htmlconv.Options{})
			if err != nil || !strings.Contains(got.Text, c.want) {
				t.Errorf("got %q, %v; want %q in it", got.Text, err, c.want)
			}
		})
	}
}
