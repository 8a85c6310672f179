package meaning

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"time"

	"parley/engine/centre"
	"parley/engine/msg/art"
	"parley/internal/cache"
	"parley/internal/cpushare"
)

const (
	maxAsking   = 64 // requests for questions at a time; further searches use words alone
	maxFailures = 3  // of questions in a row, after which the server counts as down
	// questionTimeout is longer than a search waits, because ending a request closes its connection,
	// and opening the next one would make that request late too.
	questionTimeout = 5 * time.Second
	maxCached       = 1000
	cachedFor       = time.Minute
)

var errSlow = fmt.Errorf("the server took more than %v", centre.MaxEmbeddingsWait)

// question is a request for a vector. Searches for the same text share it, such as those of the
// assistant and the pages of one result.
type question struct {
	space  *space
	done   chan struct{} // is closed when the result is set
	result string
	vector packed
}

// questionCache has the recent questions of a space by the hashes of their texts.
type questionCache = cache.Cache[[sha256.Size]byte, *space, *question]

// search returns the nearest of the readable articles, and one of the results.
func (m *model) search(
	ctx context.Context, wait time.Duration, text string, readable func(*entry) bool,
) ([]*art.Similar, string) {
	q := m.ask(text, wait)
	if q == nil {
		return nil, ResultSkipped
	}
	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	result := ResultSlow
	cpushare.Wait(ctx, func() {
		select {
		case <-q.done:
			result = q.result
		case <-ctx.Done():
		}
	})
	if result != ResultOK {
		return nil, result
	}
	return q.space.nearest(m.entriesIn(q.space, readable), q.vector), ResultOK
}

// entriesIn returns nothing if the space has been replaced.
func (m *model) entriesIn(in *space, readable func(*entry) bool) []*entry {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.mu.space != in {
		return nil
	}
	entries := make([]*entry, 0, len(m.mu.entries))
	for _, e := range m.mu.entries {
		if readable(e) {
			entries = append(entries, e)
		}
	}
	return entries
}

// ask returns the request for a text, or nil if the server is not to be asked by a search that
// waits this long.
func (m *model) ask(text string, wait time.Duration) *question {
	hash, now := sha256.Sum256([]byte(text)), m.Now()
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.mu.down || !m.mu.built || m.ctx.Err() != nil {
		return nil
	}
	if now.Sub(m.mu.checked) >= checkEvery {
		m.work.send()
	}
	if m.slowerThanLocked(wait) {
		return nil
	}
	known := m.questions.Get(hash, m.mu.space, now)
	if known != nil {
		return known
	}
	if m.mu.asking >= maxAsking || len(m.mu.entries) == 0 {
		return nil
	}
	q := &question{space: m.mu.space, done: make(chan struct{})}
	m.questions.Add(hash, q.space, q, 1)
	m.mu.asking++
	m.running.Go(func() {
		m.request(q, text)
		m.mu.Lock()
		defer m.mu.Unlock()
		m.mu.asking--
		if q.result != ResultOK {
			m.questions.Remove(hash)
		}
	})
	return q
}

// request gives a question its result in time, and returns when the server has answered.
func (m *model) request(q *question, text string) {
	began := m.Now()
	late := time.AfterFunc(m.maxWait(), func() { m.finish(q, nil, m.maxWait(), errSlow) })
	defer late.Stop()
	var v vector
	answer, err := m.embed([]string{text}, max(questionTimeout, m.maxWait()))
	if err == nil {
		v, err = q.space.project(answer[0])
	}
	m.finish(q, v, m.Now().Sub(began), err)
}

// finish sets the result of a question, unless it has one.
func (m *model) finish(q *question, v vector, took time.Duration, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if q.result != "" {
		return
	}
	defer close(q.done)
	if err == nil {
		q.result, q.vector = ResultOK, pack(v)
		m.mu.failures = 0
		m.recordLatencyLocked(took)
		return
	}
	q.result = ResultFailed
	if errors.Is(err, errSlow) {
		q.result = ResultSlow
	}
	m.noteLocked(err)
	m.mu.failures++
	if m.mu.failures >= maxFailures || errors.Is(err, errOtherModel) {
		m.suspendLocked(err)
		m.work.send()
	}
}
