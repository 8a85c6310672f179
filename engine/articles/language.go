package articles

import (
	"cmp"
	"maps"
	"slices"

	"parley/engine/centre"
	"parley/engine/locale"
)

// chooseLanguage returns the written language whose articles a reader gets, and
// all that the articles have. It is the reader's, or else the inbox's, or else
// that of most articles. It is "" if most of them have none.
func chooseLanguage(articles []*article, wanted string, inbox *centre.Inbox) (chosen string, available []string) {
	counts := map[string]int{}
	for _, a := range articles {
		counts[a.written]++
	}
	without := counts[""]
	delete(counts, "")
	available = slices.Sorted(maps.Keys(counts))
	chosen, ok := locale.Match(available, wanted, inbox.GetLanguage())
	if ok || len(available) == 0 {
		return chosen, available
	}
	chosen = slices.MaxFunc(available, func(a, b string) int { return cmp.Compare(counts[a], counts[b]) })
	switch {
	case without > counts[chosen]:
		return "", available
	case counts["en"] == counts[chosen]:
		return "en", available // the language of the chat for such a reader
	}
	return chosen, available
}

// inLanguage returns a new list of the articles for the readers of a written language; "" is any.
func inLanguage(articles []*article, written string) []*article {
	return slices.DeleteFunc(slices.Clone(articles), func(a *article) bool {
		return written != "" && a.written != "" && a.written != written
	})
}
