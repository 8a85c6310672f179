package meaning

import (
	"time"

	"parley/actors"
	"parley/engine/articles"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/internal/backoff"
)

const resubscribeAfter = time.Second

// followArticles keeps a subscription to the knowledge base until the model is closed.
func (m *model) followArticles() {
	for {
		s := &subscription{model: m, lost: make(signal, 1)}
		cancel := m.Backend.Subscribe(articles.Base, s)
		select {
		case <-s.lost:
		case <-m.ctx.Done():
		}
		cancel()
		if !backoff.Sleep(m.ctx, resubscribeAfter) {
			return
		}
	}
}

// markLocked asks the indexer to read an article, which may be gone.
func (m *model) markLocked(article id.ID) {
	m.mu.changes++
	m.mu.stale[article] = m.mu.changes
	delete(m.mu.refused, article)
	m.work.send()
}

// subscription marks the articles that have changed. It implements actors.Sink.
type subscription struct {
	*model
	lost signal
}

func (s *subscription) Opened(view event.Message) {
	v, _ := view.(*art.View)
	versions := map[id.ID]string{}
	for _, a := range v.GetArticles() {
		versions[id.FromBytes(a.Id)] = a.Version
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for article, e := range s.mu.entries {
		if e.version != versions[article] {
			s.markLocked(article)
		}
		delete(versions, article)
	}
	for article := range versions {
		s.markLocked(article)
	}
	s.mu.listed = true
	s.work.send()
}

func (s *subscription) Events(events []event.Event) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i := range events {
		body, _ := events[i].Body.(*art.Event)
		switch e := body.GetBody().(type) {
		case *art.Event_ArticlePut:
			s.markLocked(id.FromBytes(e.ArticlePut.Article.Id))
		case *art.Event_ArticleRemoved:
			s.markLocked(id.FromBytes(e.ArticleRemoved.Id))
		}
	}
}

func (s *subscription) View(event.Message)       {}
func (s *subscription) Volatile(actors.Volatile) {}
func (s *subscription) Lost(error)               { s.lost.send() }
