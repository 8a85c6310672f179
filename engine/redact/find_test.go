package redact

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestFindAgreesWithRegexp(t *testing.T) {
	part := rapid.SampledFrom([]string{
		"a", "ü+", " ", ".", "(a|ü )*", "[^a]?", `\b`, `\B`, "^", "$", "(?m)", "(?i)A", `\n`, "|", "a*?", "(?P<mask>a+)",
	})
	isEmpty := func(pair []int) bool { return pair[0] == pair[1] }
	rapid.Check(t, func(t *rapid.T) {
		source := strings.Join(rapid.SliceOfN(part, 1, 5).Draw(t, "pattern"), "")
		p, err := compile(source + rapid.SampledFrom([]string{"", `\Qa`}).Draw(t, "end"))
		if err != nil {
			t.Fatal(err)
		}
		letter := rapid.SampledFrom([]string{"a", "ü", " ", "\n", "\xc3"})
		text := strings.Join(rapid.SliceOfN(letter, 0, 12).Draw(t, "text"), "")
		var want [][]int
		for _, match := range p.first.FindAllStringSubmatchIndex(text, -1) {
			if match[2*p.group] >= 0 {
				match = match[2*p.group:]
			}
			want = append(want, match[:2])
		}
		got, want := slices.DeleteFunc(p.find(text), isEmpty), slices.DeleteFunc(want, isEmpty)
		if !slices.EqualFunc(got, want, slices.Equal) {
			t.Fatalf("found %v, want %v", got, want)
		}
	})
}

func TestAPatternThatReadsTooMuchMasksTheRest(t *testing.T) {
	text := "Call " + strings.Repeat("1", 9_000) + " now"
	for source, end := range map[string]string{`\d+x|\d`: " ▇▇▇", `\d`: " now"} {
		got := New(nil, []string{source}).Mask(text)
		if want := "Call " + strings.Repeat("▇", 9_000) + end; got != want {
			t.Errorf("%s leaves %q", source, strings.ReplaceAll(got, "▇", ""))
		}
	}
}
