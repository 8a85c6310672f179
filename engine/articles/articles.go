// Package articles implements the knowledge base: texts that answer common questions before an agent is needed.
package articles

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/engine/spelling"
)

// Base names the entity that has all articles.
var Base = id.Ref{Kind: id.Articles}

// Type describes the knowledge base to its host.
func Type() entity.Type {
	return entity.Type{
		Kind:       id.Articles,
		New:        func() entity.Machine { return New() },
		Command:    func() event.Message { return &art.Command{} },
		Event:      func() event.Message { return &art.Event{} },
		Reply:      func() event.Message { return &art.Reply{} },
		HeadEvery:  1,
		Creates:    func(event.Message) bool { return false },
		Configured: func(_ *centre.Config, i id.ID) bool { return i.IsZero() },
		Since: entity.SinceOf(&art.Event{}, map[protoreflect.Name]uint32{
			"article_put": 3, "article_removed": 3, "articles_counted": 3}),
	}
}

// article is an article in memory.
type article struct {
	*art.Article
	counts  art.Counts
	version string            // a hash of the fields
	title   string            // folded
	text    string            // title and text, folded
	words   map[string]weight // of title and text
}

// State is the knowledge base. It implements entity.Machine; make it with New.
type State struct {
	all     map[id.ID]*article
	found   *index // nil: it must be made again
	dirty   map[string]struct{}
	unknown []byte // fields of a head row that a newer version wrote
}

// New returns a knowledge base without articles.
func New() *State { return &State{all: map[id.ID]*article{}, dirty: map[string]struct{}{}} }

// Row keys: kind byte, then the article's id.
const (
	rowArticle = 'a'
	rowCounts  = 'c'
)

func (s *State) touch(row byte, i id.ID) { s.dirty[string(row)+string(i[:])] = struct{}{} }

// Evolve applies one event.
func (s *State) Evolve(e *event.Event) {
	body, ok := e.Body.(*art.Event)
	if !ok {
		return // erased
	}
	switch ev := body.Body.(type) {
	case *art.Event_ArticlePut:
		s.put(ev.ArticlePut.Article)
		s.touch(rowArticle, id.FromBytes(ev.ArticlePut.Article.Id))
	case *art.Event_ArticleRemoved:
		i := id.FromBytes(ev.ArticleRemoved.Id)
		delete(s.all, i)
		s.found = nil
		s.touch(rowArticle, i)
		s.touch(rowCounts, i)
	case *art.Event_ArticlesCounted:
		for _, c := range ev.ArticlesCounted.Counts {
			if a := s.all[id.FromBytes(c.Id)]; a != nil {
				a.counts.Suggested += c.Suggested
				a.counts.Solved += c.Solved
				s.touch(rowCounts, id.FromBytes(c.Id))
			}
		}
	}
}

func (s *State) put(a *art.Article) {
	known := s.at(id.FromBytes(a.Id))
	known.Article, known.title, known.words = a, spelling.Search(a.Title), wordsOf(a)
	known.text = known.title + "\n" + spelling.Search(a.Text)
	known.version = versionOf(a)
	s.found = nil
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

// Wake returns zero: articles have no deadlines.
func (s *State) Wake() time.Time { return time.Time{} }

// Dirty returns the rows that changed, in the order of their keys.
func (s *State) Dirty() []entity.Row {
	rows := make([]entity.Row, 0, len(s.dirty))
	for _, k := range slices.Sorted(maps.Keys(s.dirty)) {
		row := entity.Row{Rest: []byte(k)}
		switch a := s.all[id.FromBytes([]byte(k[1:]))]; {
		case a == nil:
		case k[0] == rowArticle:
			row.Value = entity.EncodeRow(a.Article)
		case a.counts.Suggested+a.counts.Solved > 0:
			row.Value = entity.EncodeRow(&art.Counts{Suggested: a.counts.Suggested, Solved: a.counts.Solved})
		}
		rows = append(rows, row)
	}
	clear(s.dirty)
	return rows
}

// Head encodes what is in no other row.
func (s *State) Head() []byte {
	m := &art.Head{}
	m.ProtoReflect().SetUnknown(s.unknown)
	return entity.EncodeRow(m)
}

// LoadHead reads what Head returned.
func (s *State) LoadHead(head []byte) error {
	var m art.Head
	if err := m.UnmarshalVT(head); err != nil {
		return fmt.Errorf("articles: head row: %w", err)
	}
	s.unknown = m.ProtoReflect().GetUnknown()
	return nil
}

// LoadRow reads a row that Dirty returned.
func (s *State) LoadRow(rest, value []byte, _ bool) error {
	if len(rest) != 1+len(id.ID{}) {
		return fmt.Errorf("articles: unknown row %q", rest)
	}
	i := id.FromBytes(bytes.Clone(rest[1:]))
	switch rest[0] {
	case rowArticle:
		a := &art.Article{}
		if err := a.UnmarshalVT(value); err != nil {
			return fmt.Errorf("articles: article: %w", err)
		}
		s.put(a)
	case rowCounts:
		if err := s.at(i).counts.UnmarshalVT(value); err != nil {
			return fmt.Errorf("articles: counts: %w", err)
		}
	default:
		return fmt.Errorf("articles: unknown row %q", rest)
	}
	return nil
}
