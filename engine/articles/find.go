package articles

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/engine/spelling"
)

// Bounds of a reply.
const (
	MaxFound     = 200
	foundBytes   = 1 << 20 // a reply must fit into a message between nodes
	briefBytes   = 1000
	maxSuggested = 3
	maxForModel  = 10
)

// cutoff says which articles fit a question.
type cutoff struct {
	best  float64 // none does unless one has this score
	score float64 // the least score of each
	share float64 // its least share of the best score
}

// nearlyBest is the share of the best score that a nearly as good article has.
const nearlyBest = 0.5

var (
	// A suggestion that does not help costs the customer time.
	forCustomer = cutoff{best: 0.19, share: nearlyBest}
	// A person who searches judges the results, but wants none that only shares a few letters.
	forSearch = cutoff{best: 0.08, score: 0.06, share: 0.1}
	// A model reads weak results at no cost to the customer.
	forModel = cutoff{best: 0.04, share: 0.05}
)

func (s *State) result(a *article) *art.Found {
	return &art.Found{
		Article: a.Article, Version: a.version, Category: s.categoryOf(a), After: []byte(a.key),
		Suggested: a.counts.Suggested, Solved: a.counts.Solved, Helpful: a.counts.Helpful, Unhelpful: a.counts.Unhelpful,
	}
}

// brief returns what a list shows of an article.
func (a *article) brief() *art.Article {
	text := strings.ToValidUTF8(a.Text[:min(len(a.Text), briefBytes)], "")
	return &art.Article{Id: a.Id, Title: a.Title, Text: text, Language: a.Language, Inbox: a.Inbox, Visibility: a.Visibility}
}

// find returns a page of the articles that fit a query, the best one first, or without a query of all articles in the order of their titles.
func (s *State) find(c *art.Find, config *centre.Config) *art.Reply {
	readable := s.readable(func(a *article) bool { return a.hasVisibility(c) && (len(c.Inbox) == 0 || a.isFor(c.Inbox)) })
	reply := &art.Reply{}
	if c.OneLanguage {
		reply.Language, reply.Languages = chooseLanguage(readable, c.Language, config.Inbox(id.FromBytes(c.Inbox)))
	}
	found := inLanguage(readable, reply.Language)
	if c.WithCategories {
		reply.Categories = s.countByCategory(found)
	}
	if c.Limit == 0 {
		return reply
	}
	found = s.inCategory(found, c)
	if strings.TrimSpace(spelling.Search(c.Query)) == "" {
		found = slices.DeleteFunc(found, func(a *article) bool { return a.key <= string(c.After) })
		slices.SortFunc(found, byTitle)
	} else {
		found = s.search(found, s.inCategory(readable, c), c)
		// Each change moves the scores, so the cursor names an article. If that is no longer found, the list begins again and skips nothing.
		found = found[1+slices.IndexFunc(found, func(a *article) bool { return bytes.HasSuffix(c.After, a.Id) }):]
	}
	size := 0
	for n, a := range found {
		result := s.result(a)
		if c.Brief {
			result.Article = a.brief()
		}
		size += result.SizeVT()
		reply.More = n >= int(min(c.Limit, MaxFound)) || n > 0 && size > foundBytes
		if reply.More {
			break
		}
		reply.Found = append(reply.Found, result)
	}
	return reply
}

// search ranks the articles in the reader's language. The query may be in another
// one, so it ranks all if only they have a good match, or any match.
func (s *State) search(own, all []*article, c *art.Find) []*article {
	rank := func(among []*article, least cutoff, literal bool) []*article {
		return s.rank(slices.Clone(among), c.Query, c.Similar, least, literal)
	}
	hasGood := func(among []*article) bool { return len(rank(among, forCustomer, false)) > 0 }
	found := rank(own, forSearch, true)
	if len(own) < len(all) && (len(found) == 0 || !hasGood(own) && hasGood(all)) {
		return rank(all, forSearch, true)
	}
	return found
}

// inCategory removes the articles that are not in the category of a search.
func (s *State) inCategory(articles []*article, c *art.Find) []*article {
	if len(c.Category) == 0 && !c.Uncategorized {
		return articles
	}
	return slices.DeleteFunc(articles, func(a *article) bool { return !bytes.Equal(s.categoryOf(a), c.Category) })
}

// suggest returns the articles that probably answer a question, the best one first.
func (s *State) suggest(c *art.Suggest, config *centre.Config) *art.Reply {
	readable := s.readable(func(a *article) bool { return a.Visibility <= c.UpTo && a.isFor(c.Inbox) })
	language := ""
	if c.Language != "" {
		language, _ = chooseLanguage(readable, c.Language, config.Inbox(id.FromBytes(c.Inbox)))
	}
	least, most := forCustomer, maxSuggested
	if c.Broad {
		least, most = forModel, maxForModel
	}
	own := inLanguage(readable, language)
	found := s.rank(own, c.Text, c.Similar, least, false)
	if len(found) == 0 && len(c.Similar) > 0 && len(own) < len(readable) {
		// The answer may not be translated yet.
		found = s.rank(readable, c.Text, c.Similar, least, false)
	}
	reply := &art.Reply{}
	for _, a := range found[:min(len(found), most)] {
		reply.Found = append(reply.Found, s.result(a))
	}
	return reply
}

// isFor reports whether an article is for the customers of an inbox.
func (a *article) isFor(inbox []byte) bool { return len(a.Inbox) == 0 || bytes.Equal(a.Inbox, inbox) }

func (s *State) readable(may func(*article) bool) []*article {
	all := make([]*article, 0, len(s.all))
	for _, a := range s.all {
		if may(a) {
			all = append(all, a)
		}
	}
	return all
}

func byTitle(a, b *article) int { return strings.Compare(a.key, b.key) }

// rank returns those of the readable articles that fit a question, the best one first. An article whose title is the question comes before
// all others. With literal, an article that has all words of the question is returned whatever its score, and the others must then
// be nearly as good as the best.
func (s *State) rank(readable []*article, question string, similar []*art.Similar, least cutoff, literal bool) []*article {
	scope := s.index.scope()
	scope.needsKeyword = literal
	for _, a := range readable {
		scope.include(a.slot)
	}
	terms := split(question)
	scores, hasAll := scope.scores(terms), make([]bool, len(scope.has))
	if len(similar) > 0 {
		s.addMeaning(scores, scope, similar)
		least.share = min(least.share, nearlyBestByMeaning)
	}
	if literal {
		if hasAll = scope.literal(terms); slices.Contains(hasAll, true) {
			least.share = nearlyBest
		}
	}
	const sameGist, sameTitle = 1000, 2000 // above any score
	best, folded, asked := 0.0, spelling.Search(question), gist(terms)
	for _, a := range readable {
		best = max(best, scores[a.slot])
		if a.title == folded {
			scores[a.slot] += sameTitle
		} else if a.gist == asked && asked != "" {
			scores[a.slot] += sameGist
		}
	}
	enough := max(least.score, least.share*best)
	if best < least.best {
		enough = least.best
	}
	found := slices.DeleteFunc(readable, func(a *article) bool { return scores[a.slot] < enough && !hasAll[a.slot] })
	slices.SortFunc(found, func(a, b *article) int {
		if order := cmp.Compare(scores[b.slot], scores[a.slot]); order != 0 {
			return order
		}
		return byTitle(a, b)
	})
	return found
}
