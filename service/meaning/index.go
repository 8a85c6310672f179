package meaning

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"slices"
	"strings"

	"parley/engine/articles"
	"parley/engine/id"
	"parley/engine/msg/art"
)

// bestPartWeight is the share of an article's best text in its similarity. The rest is that of
// the whole article.
const bestPartWeight = 0.7

// entry has the vectors of an article. It is not changed once a search can see it.
type entry struct {
	id         id.ID
	inbox      id.ID
	visibility art.Visibility
	version    string
	digest     [sha256.Size]byte // of the texts, which many changes of an article leave as they are
	parts      []packed          // one for each text
	whole      packed            // their mean without the title, which each passage has already
}

// newEntry returns an entry without vectors.
func newEntry(f *art.Found, texts []string) *entry {
	return &entry{
		id:         id.FromBytes(f.Article.Id),
		inbox:      id.FromBytes(f.Article.Inbox),
		visibility: f.Article.Visibility,
		version:    f.Version,
		digest:     sha256.Sum256([]byte(strings.Join(texts, "\x00"))),
	}
}

func (e *entry) setVectors(parts []vector) {
	sum := make(vector, len(parts[0]))
	for i, v := range parts {
		e.parts = append(e.parts, pack(v))
		if i > 0 || len(parts) == 1 {
			sum.add(v, 1)
		}
	}
	e.whole = pack(normalize(sum))
}

// nearest returns the articles that are most similar to a question. It chooses them by their
// whole vectors, so that the time hardly depends on the length of the articles.
func (s *space) nearest(entries []*entry, question packed) []*art.Similar {
	type candidate struct {
		*entry
		cosine float32
	}
	candidates := make([]candidate, len(entries))
	for i, e := range entries {
		candidates[i] = candidate{e, e.whole.cosine(question)}
	}
	slices.SortFunc(candidates, func(a, b candidate) int {
		return cmp.Or(cmp.Compare(b.cosine, a.cosine), bytes.Compare(a.id[:], b.id[:]))
	})
	var similar []*art.Similar
	for _, c := range candidates[:min(len(candidates), articles.MaxSimilar)] {
		best := float32(-1)
		for _, part := range c.parts {
			best = max(best, part.cosine(question))
		}
		cosine := bestPartWeight*best + (1-bestPartWeight)*c.cosine
		similar = append(similar, &art.Similar{Id: c.id.Bytes(), Similarity: cosine - s.chance})
	}
	return similar
}
