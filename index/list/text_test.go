package list

import (
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestAWordIsFoundWhereItFirstStands(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		letters := rapid.SampledFrom([]rune("em4ж"))
		text, w := rapid.StringOfN(letters, 0, 40, -1).Draw(t, "text"), rapid.StringOfN(letters, 1, 3, -1).Draw(t, "word")
		if got, want := wordOf(w).index([]byte(text)), strings.Index(text, w); got != want {
			t.Fatalf("found at %d, want %d", got, want)
		}
	})
}
