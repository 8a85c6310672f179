package spelling_test

import (
	"testing"

	"parley/engine/spelling"
)

func TestSortKey(t *testing.T) {
	sorted := []string{"", "0", "7 days", "24 hours", "Ärger", "billing", "Queue", "Queue 2", "Queue 2b", "queue 010", "Zoll"}
	for n, name := range sorted[1:] {
		if spelling.SortKey(sorted[n]) >= spelling.SortKey(name) {
			t.Errorf("%q is not before %q", sorted[n], name)
		}
	}
}
