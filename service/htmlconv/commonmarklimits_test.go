package htmlconv_test

import (
	"errors"
	"strings"
	"testing"

	"parley/internal/fuzztest"
	"parley/service/htmlconv"
)

func TestCostlyMarkdownIsRefusedBeforeItCosts(t *testing.T) {
	r := strings.Repeat
	for name, source := range map[string]string{
		"deep quotations":           r(">", 100_000) + "a",
		"empty lines in deep lists": r("- ", 1000) + "a" + r("\n", 10_000),
		"many lines":                r("\n", 50_000),
		"unmatched emphasis":        r("*a_\n", 15_000),
		"unclosed links":            r("[a](b", 15_000),
		"short rows":                r("|a", 1000) + "\n" + r("|-", 1000) + "\n" + r("a\n", 1000),
		"a repeated address":        "[a]: " + r("x", 200_000) + "\n\n" + r("[a]\n", 2000),
	} {
		t.Run(name, func(t *testing.T) {
			fuzztest.Limit{Fixed: 1 << 20, PerByte: 1000}.Check(t, len(source), func() {
				_, err := htmlconv.ConvertMarkdown(source, htmlconv.Options{})
				if !errors.Is(err, htmlconv.ErrTooLarge) {
					t.Errorf("got %v", err)
				}
			})
		})
	}
}

func TestNestedBracketsAreNotCopied(t *testing.T) {
	r := strings.Repeat
	source := r("[\n", 2000) + r("a\n", 20_000) + r("]", 2000)
	fuzztest.Limit{Fixed: 1 << 20, PerByte: 2000}.Check(t, len(source), func() {
		got, err := htmlconv.ConvertMarkdown(source, htmlconv.Options{})
		if err != nil || strings.Count(got.Text, "]") != 2000 {
			t.Errorf("got %.100q, %v", got.Text, err)
		}
	})
}

func TestLongMarkdownIsConverted(t *testing.T) {
	section := "## Step\n\n- **Open** [it](https://a.example)\n  1. Type `a_b`\n\n|a|b|\n|-|-|\n|1|2|\n\n"
	source := strings.Repeat(section, 250) + strings.Repeat("- ", 20) + "deep"
	got, err := htmlconv.ConvertMarkdown(source, htmlconv.Options{})
	if err != nil || strings.Count(got.Text, "**Open**") != 250 || !strings.HasSuffix(got.Text, "deep") {
		t.Errorf("got %.100q, %v", got.Text, err)
	}
}
