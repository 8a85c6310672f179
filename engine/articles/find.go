package articles

import (
	"bytes"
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
		after := s.keyOfCursor(c.After)
		found = slices.DeleteFunc(found, func(a *article) bool { return a.key <= after })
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
// one. So it ranks all articles if that finds nothing, or if only they have an answer.
func (s *State) search(own, all []*article, c *art.Find) []*article {
	inOwn := s.rank(own, c.Query, c.Similar, true)
	found := inOwn.results(forSearch)
	if len(own) == len(all) || inOwn.hasAnswer() {
		return found
	}
	inAll := s.rank(all, c.Query, c.Similar, true)
	if len(found) == 0 || inAll.hasAnswer() {
		return inAll.results(forSearch)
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
	ranked := s.rank(own, c.Text, c.Similar, false)
	if len(c.Similar) > 0 && len(own) < len(readable) && !ranked.hasAnswer() {
		inAll := s.rank(readable, c.Text, c.Similar, false) // the answer may not be translated yet
		if inAll.hasAnswer() || !ranked.reaches(least) {
			ranked = inAll
		}
	}
	found := ranked.results(least)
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
