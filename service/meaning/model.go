package meaning

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/internal/openai"
)

// model has the vectors for one version of the settings.
type model struct {
	*Options
	server  openai.Model
	ctx     context.Context // ends with close
	stop    context.CancelFunc
	running sync.WaitGroup
	work    signal  // wakes the indexer
	batches batcher // only the indexer uses it

	questions questionCache

	mu struct {
		sync.Mutex
		space         *space // nil until the server has answered
		entries       map[id.ID]*entry
		stale         map[id.ID]uint64 // the articles to read again, with the number of their last change
		refused       map[id.ID]bool   // the articles that a working server has not embedded
		refusedChecks uint             // checks of the server since refused was last empty
		changes       uint64
		listed        bool // the knowledge base has said which articles it has
		built         bool // each article has had its turn since the space was made

		asking    int              // the requests for questions that are under way
		failures  int              // of questions in a row
		down      bool             // no question is sent until the indexer has got an answer in time
		checked   time.Time        // when the indexer last sent the sample
		latencies [3]time.Duration // of the last answers to questions and samples
		failure   string
		failedAt  int64
	}
}

// startModel begins to index the articles. It keeps the vectors of old, which may be nil, if only
// the key has changed.
func startModel(ctx context.Context, o *Options, server openai.Model, old *model) *model {
	m := &model{Options: o, server: server, work: make(signal, 1)}
	m.ctx, m.stop = context.WithCancel(ctx)
	m.batches = batcher{size: batchTexts, send: m.embedBatch}
	m.questions = questionCache{MaxAge: cachedFor, MaxCost: maxCached}
	m.mu.entries = map[id.ID]*entry{}
	m.mu.stale = map[id.ID]uint64{}
	m.mu.refused = map[id.ID]bool{}
	if old != nil && old.server.URL == server.URL && old.server.Name == server.Name {
		old.mu.Lock()
		m.mu.space = old.mu.space
		m.mu.entries = maps.Clone(old.mu.entries)
		old.mu.Unlock()
	}
	m.running.Go(m.followArticles)
	m.running.Go(m.runIndexer)
	return m
}

func (m *model) close() {
	m.mu.Lock() // no search starts a request after this
	m.stop()
	m.mu.Unlock()
	m.running.Wait()
}

func (m *model) embed(texts []string, within time.Duration) ([][]float32, error) {
	ctx, cancel := context.WithTimeout(m.ctx, within)
	defer cancel()
	return openai.Embed(ctx, m.Outgoing, m.server, texts, m.Now)
}

// noteLocked keeps a failure for the status.
func (m *model) noteLocked(err error) {
	m.mu.failure = err.Error()
	m.mu.failedAt = m.Now().UnixMilli()
}

// suspendLocked stops the questions after a failure.
func (m *model) suspendLocked(err error) {
	if !m.mu.down && m.ctx.Err() == nil {
		m.Logger.Warn("the embeddings server fails, so articles are found by words alone", "err", err)
	}
	m.noteLocked(err)
	m.mu.down = true
}

// resumeLocked lets questions go to the server again.
func (m *model) resumeLocked() {
	if m.mu.down {
		m.Logger.Info("the embeddings server answers again")
		m.mu.failures = 0
	}
	m.mu.down = false
}

// recordLatencyLocked notes how long the server has taken for one text.
func (m *model) recordLatencyLocked(took time.Duration) {
	wait := m.wait()
	wasSlow := m.slowerThanLocked(wait)
	copy(m.mu.latencies[1:], m.mu.latencies[:])
	m.mu.latencies[0] = took
	if !wasSlow && m.slowerThanLocked(wait) {
		m.Logger.Warn("the embeddings server is slow, so only the assistant uses it", "took", took, "wait", wait)
		m.work.send()
	}
}

// slowerThanLocked reports whether each of the last answers has taken longer than wait.
func (m *model) slowerThanLocked(wait time.Duration) bool {
	return slices.Min(m.mu.latencies[:]) > wait
}

// degradedLocked reports whether the searches of people do without the server.
func (m *model) degradedLocked() bool { return m.mu.down || m.slowerThanLocked(m.wait()) }

// dropVectorsLocked forgets all that came from the server. Only the indexer calls it, so that it
// stores no vector of the former space afterwards.
func (m *model) dropVectorsLocked() {
	for article := range m.mu.entries {
		m.markLocked(article)
	}
	clear(m.mu.entries)
	m.mu.space = nil
	m.mu.built = false
}

func (m *model) status() protocol.EmbeddingsStatus {
	m.mu.Lock()
	defer m.mu.Unlock()
	s := protocol.EmbeddingsStatus{Failure: m.mu.failure, FailedAt: m.mu.failedAt}
	for article := range m.mu.entries {
		if m.mu.stale[article] == 0 {
			s.Indexed++
		}
	}
	s.Articles = s.Indexed + len(m.mu.stale) + len(m.mu.refused)
	switch {
	case m.mu.down:
		s.State = protocol.EmbeddingsFailing
	case m.mu.built:
		s.State = protocol.EmbeddingsReady
		s.Slow = m.slowerThanLocked(m.wait())
	default:
		s.State = protocol.EmbeddingsIndexing
	}
	return s
}
