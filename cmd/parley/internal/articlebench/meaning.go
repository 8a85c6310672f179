package articlebench

import (
	"context"
	"fmt"
	"log/slog"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/internal/backoff"
	"parley/internal/openai"
	"parley/internal/outgoing"
	"parley/service/meaning"
)

// Embeddings is the server for the ranking with meaning.
type Embeddings struct {
	Server openai.Model
	Client *outgoing.Client
}

// startMeaning begins to index the articles as a node does. Questions wait much longer than in a
// centre, so that the figures do not depend on the speed of the server.
func (b *knowledgeBase) startMeaning(e *Embeddings) {
	b.env.Config.Embeddings = &centre.Embeddings{Url: e.Server.URL, Model: e.Server.Name, Key: e.Server.Key}
	b.meaning = meaning.Start(meaning.Options{
		Backend: b, Outgoing: e.Client, Now: time.Now, Logger: slog.New(slog.DiscardHandler),
		Searched: func(string) {}, Wait: time.Minute,
	})
}

// awaitVectors returns when all articles are indexed.
func (b *knowledgeBase) awaitVectors(ctx context.Context, progress func(done int)) error {
	for backoff.Sleep(ctx, 20*time.Millisecond) {
		status := b.meaning.Status()
		progress(status.Indexed)
		if status.State == protocol.EmbeddingsReady || status.Failure != "" {
			return b.meaningFailure()
		}
	}
	return ctx.Err()
}

// meaningFailure returns an error if words alone may have decided in place of the server.
func (b *knowledgeBase) meaningFailure() error {
	if b.meaning == nil {
		return nil
	}
	if failure := b.meaning.Status().Failure; failure != "" {
		return fmt.Errorf("embeddings: %s", failure)
	}
	return nil
}

// OnConfig does nothing, because the settings do not change.
func (b *knowledgeBase) OnConfig(func(*centre.Config)) (cancel func()) { return func() {} }

// Subscribe lists the articles, which do not change.
func (b *knowledgeBase) Subscribe(_ id.Ref, sink actors.Sink) (cancel func()) {
	sink.Opened(b.state.View())
	return func() {}
}
