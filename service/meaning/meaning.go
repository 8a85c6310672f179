// Package meaning finds the articles whose meaning is near that of a question, with the vectors of
// an embeddings server. engine/articles combines the result with its ranking by words.
package meaning

import (
	"cmp"
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"parley/engine/centre"
	"parley/engine/contactmask"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/engine/spelling"
	"parley/gateway/protocol"
	"parley/internal/openai"
	"parley/internal/outgoing"
	"parley/service/backend"
)

// The results of a search. Words alone decide with all but the first.
const (
	ResultOK      = "ok"
	ResultSlow    = "slow"
	ResultFailed  = "failed"
	ResultSkipped = "skipped" // the server was not asked
)

// Options are the dependencies of a Search. Only Wait is optional.
type Options struct {
	Backend  backend.Backend
	Outgoing *outgoing.Client
	Now      func() time.Time
	Logger   *slog.Logger
	Searched func(result string) // counts the searches of a centre that has a server
	Wait     time.Duration       // if set, every search waits this long, whatever the settings say
}

// wait returns how long the searches of people wait for the vector of their question.
func (o *Options) wait() time.Duration { return cmp.Or(o.Wait, o.Backend.Config().Embeddings.Wait()) }

// maxWait returns how long the assistant waits. A later answer counts as a failure.
func (o *Options) maxWait() time.Duration { return cmp.Or(o.Wait, centre.MaxEmbeddingsWait) }

// Search keeps the vectors of one node. It is safe for concurrent use. A nil Search finds nothing.
type Search struct {
	options Options
	model   atomic.Pointer[model] // nil while the centre uses no server
	stop    context.CancelFunc
	running sync.WaitGroup
}

// Start begins to follow the centre's settings. Close ends that.
func Start(o Options) *Search {
	ctx, stop := context.WithCancel(context.Background())
	s := &Search{options: o, stop: stop}
	s.running.Go(func() { s.followSettings(ctx) })
	return s
}

// Close ends all requests, and waits for them.
func (s *Search) Close() {
	s.stop()
	s.running.Wait()
}

// serverOf returns the server that a centre uses now, or the zero value.
func serverOf(c *centre.Config) openai.Model {
	if !c.Embeddings.Enabled() || c.Paused() {
		return openai.Model{}
	}
	return openai.Model{URL: c.Embeddings.Url, Name: c.Embeddings.Model, Key: c.Embeddings.Key}
}

func (s *Search) followSettings(ctx context.Context) {
	changed := make(signal, 1)
	cancel := s.options.Backend.OnConfig(func(*centre.Config) { changed.send() })
	defer cancel()
	for {
		s.use(ctx, serverOf(s.options.Backend.Config()))
		select {
		case <-changed:
		case <-ctx.Done():
			s.use(ctx, openai.Model{})
			return
		}
	}
}

// use replaces the model unless it has these settings.
func (s *Search) use(ctx context.Context, server openai.Model) {
	old := s.model.Load()
	if old != nil {
		if old.server == server {
			return
		}
		s.model.Store(nil)
		old.close()
	}
	if server.URL != "" {
		s.model.Store(startModel(ctx, &s.options, server, old))
	}
}

// current returns nil also if the settings have just changed, so that no question goes to a
// server that an administrator has removed.
func (s *Search) current(c *centre.Config) *model {
	m := s.model.Load()
	if m == nil || m.server != serverOf(c) {
		return nil
	}
	return m
}

// Similar returns the articles nearest to a question, for art.Suggest and art.Find, or nil if
// words alone must decide. A zero inbox means the articles of all inboxes.
func (s *Search) Similar(
	ctx context.Context, question string, inbox id.ID, upTo art.Visibility,
) []*art.Similar {
	if s == nil {
		return nil
	}
	return s.similar(ctx, s.options.wait(), question, inbox, upTo)
}

// SimilarForAssistant is Similar with the longest wait. The assistant's model takes seconds anyway,
// and without the right article the assistant hands the conversation over.
func (s *Search) SimilarForAssistant(
	ctx context.Context, question string, inbox id.ID, upTo art.Visibility,
) []*art.Similar {
	if s == nil {
		return nil
	}
	return s.similar(ctx, s.options.maxWait(), question, inbox, upTo)
}

func (s *Search) similar(
	ctx context.Context, wait time.Duration, question string, inbox id.ID, upTo art.Visibility,
) []*art.Similar {
	config := s.options.Backend.Config()
	m := s.current(config)
	if m == nil || spelling.Blank(question) {
		return nil
	}
	similar, result := m.search(ctx, wait, outgoingText(config, inbox, question), func(e *entry) bool {
		return e.visibility <= upTo && (inbox.IsZero() || e.inbox.IsZero() || e.inbox == inbox)
	})
	s.options.Searched(result)
	return similar
}

// outgoingText returns what the server gets of a question. A search without an inbox is masked
// as in each of them, because agents paste the words of any customer.
func outgoingText(c *centre.Config, inbox id.ID, question string) string {
	question = truncate(question, 4*maxText) // the margin keeps a number at the final cut whole
	for each := range c.Inboxes {
		if each == inbox || c.Inbox(inbox) == nil {
			question = c.Masker(each).Mask(question)
		}
	}
	return truncate(contactmask.Text(question), maxText)
}

// Status says whether this node finds articles by meaning.
func (s *Search) Status() protocol.EmbeddingsStatus {
	config := s.options.Backend.Config()
	m := s.current(config)
	switch {
	case !config.Embeddings.Enabled():
		return protocol.EmbeddingsStatus{State: protocol.EmbeddingsOff}
	case config.Paused():
		return protocol.EmbeddingsStatus{State: protocol.EmbeddingsPaused}
	case m == nil:
		return protocol.EmbeddingsStatus{State: protocol.EmbeddingsIndexing}
	}
	return m.status()
}

// signal wakes one goroutine. It has the capacity 1.
type signal chan struct{}

func (s signal) send() {
	select {
	case s <- struct{}{}:
	default:
	}
}
