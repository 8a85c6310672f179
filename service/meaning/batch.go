package meaning

import (
	"errors"
	"net/http"
	"time"

	"parley/internal/backoff"
	"parley/internal/openai"
)

const (
	batchTexts   = 16 // the most in one request
	batchTimeout = time.Minute
	// maxRateLimited is how long a rate limit may hold up one request until the server counts as down.
	maxRateLimited = 5 * time.Minute
	maxRetryAfter  = time.Hour
)

// batcher divides texts into requests of a size that the server takes. Alibaba's takes ten.
type batcher struct {
	size int
	send func(texts []string) ([][]float32, error)
}

// embed returns a vector for each text, all of one length. It halves a request that the server
// refuses. It keeps the smaller size only if all texts pass, because one of them may be the cause.
//
// Errors: those of send, errOtherModel.
func (b *batcher) embed(texts []string) (vectors [][]float32, _ error) {
	size := b.size
	for len(texts) > 0 {
		n := min(size, len(texts))
		answer, err := b.send(texts[:n])
		switch {
		case n > 1 && mayBeTooLarge(err):
			size = (n + 1) / 2
			continue
		case err != nil:
			return nil, err
		case len(vectors) > 0 && len(answer[0]) != len(vectors[0]):
			return nil, errOtherModel
		}
		vectors = append(vectors, answer...)
		texts = texts[n:]
	}
	b.size = size
	return vectors, nil
}

func mayBeTooLarge(err error) bool {
	failed, is := errors.AsType[*openai.Error](err)
	if !is {
		return false
	}
	switch failed.Status {
	case http.StatusBadRequest, http.StatusRequestEntityTooLarge, http.StatusUnprocessableEntity:
		return true
	}
	return false
}

func (m *model) embedBatch(texts []string) (vectors [][]float32, _ error) {
	err := m.despiteRateLimit(func() (err error) {
		vectors, err = m.embed(texts, batchTimeout)
		return err
	})
	return vectors, err
}

// despiteRateLimit repeats a request of the indexer while the server limits the rate, so that the
// answers before it are not lost. Searches go on meanwhile.
func (m *model) despiteRateLimit(request func() error) error {
	began := m.Now()
	for retries := 0; ; retries++ {
		err := request()
		wait, limited := openai.RateLimited(err)
		if !limited {
			return err
		}
		wait = max(min(wait, maxRetryAfter), backoff.Delay(minRetryDelay, maxRetryDelay, retries))
		m.mu.Lock()
		m.noteLocked(err)
		if m.Now().Sub(began)+wait > maxRateLimited {
			m.suspendLocked(err)
		}
		m.mu.Unlock()
		if !backoff.Sleep(m.ctx, wait) {
			return m.ctx.Err()
		}
	}
}
