package helpcentre

import "testing"

func TestRatingPageHasEveryLanguage(t *testing.T) {
	for _, w := range catalogues {
		if ratingCatalogues[w.Tag].Send == "" || fileCatalogues[w.Tag].Deleted == "" {
			t.Errorf("no texts in %s", w.Tag)
		}
	}
}
