package articles

import (
	"slices"

	"parley/engine/msg/art"
)

// VisibilitySince is the cluster version from which an article can be internal or a draft. An older node would publish it.
const VisibilitySince = 5

// hasVisibility reports whether the reader of a search may see an article, and has asked for its visibility.
func (a *article) hasVisibility(c *art.Find) bool {
	return a.Visibility <= c.UpTo && (len(c.Only) == 0 || slices.Contains(c.Only, a.Visibility))
}
