package articles

import (
	"bytes"
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/engine/spelling"
)

// Bounds of a reply.
const (
	MaxFound     = 200
	foundBytes   = 1 << 20 // a reply must fit into a message between nodes
	maxSuggested = 3
)

func (a *article) result() *art.Found {
	return &art.Found{Article: a.Article, Version: a.version, Suggested: a.counts.Suggested, Solved: a.counts.Solved, After: append([]byte(a.title+"\x00"), a.Id...)}
}

// find returns the articles that have all words of the query, in the order of their titles.
func (s *State) find(c *art.Find) *art.Reply {
	query := strings.Fields(spelling.Search(c.Query))
	var found []*art.Found
	for _, a := range s.all {
		if !a.hasVisibility(c) {
			continue
		}
		if f := a.result(); bytes.Compare(f.After, c.After) > 0 && !slices.ContainsFunc(query, func(w string) bool { return !strings.Contains(a.text, w) }) {
			found = append(found, f)
		}
	}
	slices.SortFunc(found, func(a, b *art.Found) int { return bytes.Compare(a.After, b.After) })
	limit, size := min(int(c.Limit), MaxFound), 0
	for n, f := range found {
		if size += len(f.Article.Text); n >= limit || n > 0 && size > foundBytes {
			return &art.Reply{Found: found[:n], More: true}
		}
	}
	return &art.Reply{Found: found}
}

// weight is how much a word says about an article.
type weight float64

const (
	inText  weight = 1
	inTitle weight = 2
)

// wordsOf returns the words of an article with their weights.
func wordsOf(a *art.Article) map[string]weight {
	words := map[string]weight{}
	for _, w := range Words(a.Text) {
		words[w] = inText
	}
	for _, w := range Words(a.Title) {
		words[w] = inTitle
	}
	return words
}

// shortest is the length of a word that says something.
const shortest = 3

// Words returns the folded words of a text. Scripts without spaces give pairs of characters.
func Words(text string) (words []string) {
	for _, w := range strings.FieldsFunc(spelling.Search(text), func(r rune) bool { return !spelling.IsWordPart(r) }) {
		runes := []rune(w)
		switch {
		case unicode.In(runes[0], unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Thai):
			for i := range len(runes) - 1 {
				words = append(words, string(runes[i:i+2]))
			}
		case len(runes) >= shortest:
			words = append(words, w)
		}
	}
	return words
}

// index finds the articles that have a word.
type index struct {
	words []string // sorted
	in    map[string][]*article
}

func (s *State) index() *index {
	if s.found == nil {
		s.found = &index{in: map[string][]*article{}}
		for _, a := range s.all {
			for w := range a.words {
				if s.found.in[w] == nil {
					s.found.words = append(s.found.words, w)
				}
				s.found.in[w] = append(s.found.in[w], a)
			}
		}
		slices.Sort(s.found.words)
	}
	return s.found
}

// forms returns the words of all articles that are probably forms of the same word: they begin alike, and differ at most in the last third.
func (x *index) forms(word string) (forms []string) {
	if strings.ContainsFunc(word, unicode.IsDigit) || utf8.RuneCountInString(word) <= shortest {
		return []string{word}
	}
	stem := string([]rune(word)[:shortest])
	at, _ := slices.BinarySearch(x.words, stem)
	for _, w := range x.words[at:] {
		if !strings.HasPrefix(w, stem) {
			break
		}
		if 3*alike(w, word) >= 2*max(utf8.RuneCountInString(w), utf8.RuneCountInString(word)) {
			forms = append(forms, w)
		}
	}
	return forms
}

// alike returns how many characters two words begin with alike.
func alike(a, b string) (n int) {
	for i, r := range a {
		if i >= len(b) || !strings.HasPrefix(b[i:], string(r)) {
			break
		}
		n++
	}
	return n
}

// suggest returns the articles that probably answer a question, the best one first. Rare words count more than common ones, and those of a
// title more than those of a text. A single common word is no reason to suggest an article.
func (s *State) suggest(c *art.Suggest) *art.Reply {
	x, scores := s.index(), map[*article]float64{}
	asked := Words(c.Text)
	slices.Sort(asked)
	for _, word := range slices.Compact(asked) {
		best := map[*article]weight{}
		for _, form := range x.forms(word) {
			for _, a := range x.in[form] {
				best[a] = max(best[a], a.words[form])
			}
		}
		rarity := math.Log(1 + float64(len(s.all))/float64(max(1, len(best))))
		for a, w := range best {
			scores[a] += rarity * float64(w)
		}
	}
	least := enough
	if c.Broad {
		least = enoughForModel
	}
	var found []*article
	for a, score := range scores {
		if score >= least*math.Log(1+float64(len(s.all))) && a.Visibility <= c.UpTo && a.serves(c) {
			found = append(found, a)
		}
	}
	slices.SortFunc(found, func(a, b *article) int {
		return cmp.Or(cmp.Compare(scores[b], scores[a]), strings.Compare(a.title, b.title), strings.Compare(string(a.Id), string(b.Id)))
	})
	reply := &art.Reply{}
	for _, a := range found[:min(len(found), maxSuggested)] {
		if scores[a] >= scores[found[0]]/2 {
			reply.Found = append(reply.Found, a.result())
		}
	}
	return reply
}

// enough is the score of an article that is suggested, as a multiple of a word that stands in the text of one article alone.
const enough = 1.9

// enoughForModel also admits a word that is in the titles of several articles.
const enoughForModel = 1.2

// serves reports whether an article is for the customers of an inbox who read a language.
func (a *article) serves(c *art.Suggest) bool {
	mine, _, _ := strings.Cut(a.Language, "-")
	theirs, _, _ := strings.Cut(strings.ToLower(c.Language), "-")
	return (mine == "" || theirs == "" || mine == theirs) && (len(a.Inbox) == 0 || id.FromBytes(a.Inbox) == id.FromBytes(c.Inbox))
}
