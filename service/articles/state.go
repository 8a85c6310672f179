package articles

import (
	"maps"
	"slices"

	"parley/engine/msg/art"
	"parley/gateway/protocol"
	"parley/service"
)

// articleStates has the visibility of each state of the protocol.
var articleStates = map[string]art.Visibility{
	protocol.ArticlePublished: art.Visibility_PUBLISHED,
	protocol.ArticleInternal:  art.Visibility_INTERNAL,
	protocol.ArticleDraft:     art.Visibility_DRAFT,
}

// readableBy returns up to which visibility an agent or a program may read articles.
func readableBy(who *service.Caller) art.Visibility {
	if who.Can(service.ArticleEdit) {
		return art.Visibility_DRAFT
	}
	return art.Visibility_INTERNAL
}

// selectStates limits a search to the states that it names. Without any it finds published articles, because a program that does not know
// of states may show all that it finds to customers.
func selectStates(r *service.Reader, find *art.Find, states []string) {
	only := map[art.Visibility]bool{}
	for _, state := range states {
		v := service.Word(r, "states", state, articleStates)
		only[v], find.UpTo = true, max(find.UpTo, v)
	}
	find.Only = slices.Sorted(maps.Keys(only))
}
