// Package articles implements the knowledge base: texts that answer common questions before an agent is needed.
package articles

import (
	"crypto/sha256"
	"encoding/hex"

	"golang.org/x/text/collate"
	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/locale"
	"parley/engine/msg/art"
	"parley/engine/rows"
	"parley/engine/spelling"
)

// Base names the entity that has all articles.
var Base = id.Ref{Kind: id.Articles}

// HelpCentreSince is the cluster version that brings categories, example questions and votes.
const HelpCentreSince = 6

// Type describes the knowledge base to its host.
func Type() entity.Type {
	return entity.Type{
		Kind:       id.Articles,
		New:        func() entity.Machine { return New() },
		Command:    func() event.Message { return &art.Command{} },
		Event:      func() event.Message { return &art.Event{} },
		Reply:      func() event.Message { return &art.Reply{} },
		EmptyView:  func() event.Message { return &art.View{} },
		HeadEvery:  1,
		Creates:    func(event.Message) bool { return false },
		Configured: func(_ *centre.Config, i id.ID) bool { return i.IsZero() },
		Since: entity.SinceOf(&art.Event{}, map[protoreflect.Name]uint32{
			"picture_added": HelpCentreSince, "pictures_expired": HelpCentreSince,
			"article_put": 3, "article_removed": 3, "articles_counted": 3, "impressions_counted": 4,
			"question_reviewed": HelpCentreSince, "category_put": HelpCentreSince, "category_removed": HelpCentreSince}),
	}
}

// article is an article in memory.
type article struct {
	*art.Article
	counts  art.Counts
	version string // a hash of the fields
	title   string // folded
	key     string // from sortKey: the order of lists, and the cursor
	gist    string // of the title
	written string // its language, as locale.Written returns it
	slot    slot   // in State.index
}

// State is the knowledge base. It implements entity.Machine; make it with New.
type State struct {
	*rows.Store
	all        map[id.ID]*article
	index      *index
	reviewed   reviews
	categories []*art.Category // in their order
	pictures   pictures
	collator   *collate.Collator
}

// Prefixes of the rows of articles, of their counts, and of all categories.
const (
	rowArticle    = "a"
	rowCounts     = "c"
	rowCategories = "g"
)

// New returns a knowledge base without articles.
func New() *State {
	s := &State{all: map[id.ID]*article{}, index: newIndex(), collator: newCollator()}
	s.Store = rows.NewStore("articles",
		rows.TableOf(rowPicture, s.pictures.get, s.pictures.put),
		rows.TableOf(rowArticle, s.articleRow, func(_ id.ID, a *art.Article) { s.put(a) }),
		s.reviewsTable(),
		rows.TableOf(rowCounts, s.countsRow, func(i id.ID, c *art.Counts) { s.at(i).addCounts(c) }),
		rows.TableOf(rowCategories, s.categoriesRow, func(_ id.ID, c *art.Categories) { s.categories = c.Categories }),
	)
	return s
}

func (s *State) articleRow(i id.ID) *art.Article {
	if a := s.all[i]; a != nil {
		return a.Article
	}
	return nil
}

// countsRow returns nil for an article that was never counted.
func (s *State) countsRow(i id.ID) *art.Counts {
	if a := s.all[i]; a != nil && hasCounts(&a.counts) {
		return &a.counts
	}
	return nil
}

func hasCounts(c *art.Counts) bool { return c.Suggested+c.Solved+c.Helpful+c.Unhelpful > 0 }

func (a *article) addCounts(c *art.Counts) {
	a.counts.Suggested += c.Suggested
	a.counts.Solved += c.Solved
	a.counts.Helpful += c.Helpful
	a.counts.Unhelpful += c.Unhelpful
}

// Evolve applies one event.
func (s *State) Evolve(e *event.Event) {
	body, ok := e.Body.(*art.Event)
	if !ok {
		return // erased
	}
	s.evolvePictures(body)
	switch ev := body.Body.(type) {
	case *art.Event_ArticlePut:
		s.put(ev.ArticlePut.Article)
		s.Touch(rowArticle, id.FromBytes(ev.ArticlePut.Article.Id))
	case *art.Event_ArticleRemoved:
		i := id.FromBytes(ev.ArticleRemoved.Id)
		s.unindex(s.all[i])
		delete(s.all, i)
		s.Touch(rowArticle, i)
		s.Touch(rowCounts, i)
	case *art.Event_CategoryPut:
		s.putCategory(ev.CategoryPut)
	case *art.Event_CategoryRemoved:
		s.removeCategory(ev.CategoryRemoved.Id)
	case *art.Event_QuestionReviewed:
		s.applyReviewed(ev.QuestionReviewed, e.Seq)
	case *art.Event_ArticlesCounted:
		for _, c := range ev.ArticlesCounted.Counts {
			if a := s.all[id.FromBytes(c.Id)]; a != nil {
				a.addCounts(c)
				s.Touch(rowCounts, id.FromBytes(c.Id))
			}
		}
	}
}

func (s *State) put(a *art.Article) {
	known := s.at(id.FromBytes(a.Id))
	s.unindex(known)
	known.Article, known.version = a, versionOf(a)
	known.title, known.gist = spelling.Search(a.Title), gist(split(a.Title))
	known.key = s.sortKey(known.title, a.Id)
	known.written = locale.Written(a.Language)
	known.slot = s.index.add(a.Title, a.Text, a.Language, a.Questions...)
}

func (s *State) unindex(a *article) {
	if a != nil && a.Article != nil {
		s.index.remove(a.slot, a.Title, a.Text, a.Questions)
	}
}

func versionOf(a *art.Article) string {
	sum := sha256.Sum256(entity.EncodeRow(a))
	return hex.EncodeToString(sum[:8])
}

// at returns the article with an id, and makes one for the first of its rows.
func (s *State) at(i id.ID) *article {
	a := s.all[i]
	if a == nil {
		a = &article{}
		s.all[i] = a
	}
	return a
}

// Resident asks the host to keep a knowledge base with articles in memory, because building its index can take seconds.
func (s *State) Resident() bool { return len(s.all) > 0 }

// Head encodes what is in no other row.
func (s *State) Head() []byte { return s.EncodeHead(&art.Head{}) }

// LoadHead reads what Head returned.
func (s *State) LoadHead(head []byte) error { return s.DecodeHead(head, &art.Head{}) }
