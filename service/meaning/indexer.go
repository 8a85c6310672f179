package meaning

import (
	"errors"
	"fmt"
	"maps"
	"math/bits"
	"net/http"
	"slices"
	"time"

	"parley/actors"
	"parley/engine/articles"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/internal/backoff"
	"parley/internal/openai"
	"parley/service/backend"
)

const (
	batchArticles = 8
	minRetryDelay = time.Second
	maxRetryDelay = 30 * time.Second
	// checkEvery is how often a server that is in use must show that it still has the same model.
	checkEvery = time.Minute
)

// errUnread is a failure of the cluster, and not of the server.
var errUnread = errors.New("an article cannot be read")

// runIndexer embeds the articles that have changed, and tries a server that is down or slow.
func (m *model) runIndexer() {
	for retries := 0; m.ctx.Err() == nil; {
		err := m.catchUp()
		if err == nil {
			retries = 0
			m.awaitWork()
			continue
		}
		if !errors.Is(err, errUnread) {
			m.mu.Lock()
			m.suspendLocked(err)
			if errors.Is(err, errOtherModel) {
				m.dropVectorsLocked()
			}
			m.mu.Unlock()
		}
		backoff.Sleep(m.ctx, backoff.Delay(minRetryDelay, maxRetryDelay, retries))
		retries++
	}
}

// awaitWork returns when an article has changed, or the server is to be checked.
func (m *model) awaitWork() {
	var recheck <-chan time.Time
	m.mu.Lock()
	if m.degradedLocked() {
		recheck = time.After(maxRetryDelay)
	}
	m.mu.Unlock()
	select {
	case <-m.work:
	case <-recheck:
	case <-m.ctx.Done():
	}
}

// catchUp does all that is due. It returns nil if the server has answered, however late.
func (m *model) catchUp() error {
	in, err := m.checkServer()
	if err != nil {
		return err
	}
	m.mu.Lock()
	stale, listed := maps.Clone(m.mu.stale), m.mu.listed
	m.mu.Unlock()
	for batch := range slices.Chunk(slices.Collect(maps.Keys(stale)), batchArticles) {
		var updates []*update
		for _, article := range batch {
			u, err := m.read(article, stale[article])
			if err != nil {
				return err
			}
			updates = append(updates, u)
		}
		if err := m.index(in, updates); err != nil {
			return err
		}
		if _, err := m.checkServer(); err != nil { // searches need not wait for the end of an import
			return err
		}
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.mu.built = listed
	return nil
}

// checkServer returns the space of the server's model. It asks the server only if that is due.
func (m *model) checkServer() (*space, error) {
	m.mu.Lock()
	in := m.mu.space
	due := m.degradedLocked() || m.Now().Sub(m.mu.checked) >= checkEvery
	m.mu.Unlock()
	var took time.Duration
	switch {
	case in == nil:
		vectors, err := m.batches.embed(unrelated)
		if err != nil {
			return nil, err
		}
		in = newSpace(vectors)
	case due:
		var err error
		took, err = m.sendSample(in)
		if err != nil {
			return nil, err
		}
	default:
		return in, nil
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if took <= m.maxWait() {
		m.recordLatencyLocked(took)
		m.resumeLocked()
	}
	m.mu.space = in
	m.mu.checked = m.Now()
	if !m.degradedLocked() { // otherwise each retry would cause the next check at once
		m.retryRefusedLocked()
	}
	return in, nil
}

// retryRefusedLocked sends refused articles again at the 1st, 2nd, 4th … check, and at least
// hourly while the server is in use.
func (m *model) retryRefusedLocked() {
	if len(m.mu.refused) == 0 {
		m.mu.refusedChecks = 0
		return
	}
	m.mu.refusedChecks++
	if bits.OnesCount(m.mu.refusedChecks) > 1 && m.mu.refusedChecks%uint(time.Hour/checkEvery) != 0 {
		return
	}
	for article := range m.mu.refused {
		m.markLocked(article)
	}
}

// sendSample checks the server's model, and returns how long the answer has taken. It waits out a
// rate limit, which the indexer itself may have reached.
func (m *model) sendSample(in *space) (took time.Duration, _ error) {
	var vectors [][]float32
	err := m.despiteRateLimit(func() (err error) {
		began := m.Now()
		vectors, err = m.embed([]string{sample}, TryTimeout)
		took = m.Now().Sub(began)
		return err
	})
	if err != nil {
		return 0, err
	}
	return took, in.verify(vectors[0])
}

// update is an article that the indexer has read.
type update struct {
	article id.ID
	change  uint64 // its value in stale before it was read
	title   string
	entry   *entry   // nil if the article is deleted or a draft
	texts   []string // none if the entry has its vectors
}

// read returns the present version of an article. Errors: errUnread.
func (m *model) read(article id.ID, change uint64) (*update, error) {
	get := &art.Get{Id: article.Bytes(), UpTo: art.Visibility_INTERNAL}
	answer := backend.Await(m.ctx, m.Backend, actors.Ask{
		Target: articles.Base, By: event.System, Body: &art.Command{Body: &art.Command_Get{Get: get}},
	})
	u := &update{article: article, change: change}
	if errors.Is(backend.Failure(answer), entity.ErrUnknownEntity) {
		return u, nil
	}
	reply, _ := answer.Reply.(*art.Reply)
	if len(reply.GetFound()) == 0 {
		return nil, errUnread
	}
	found := reply.Found[0]
	u.title = found.Article.Title
	u.texts = textsOf(found.Article)
	u.entry = newEntry(found, u.texts)

	m.mu.Lock()
	defer m.mu.Unlock()
	if old := m.mu.entries[article]; old != nil && old.digest == u.entry.digest {
		u.entry.parts, u.entry.whole = old.parts, old.whole
		u.texts = nil
	}
	return u, nil
}

// index embeds and stores articles. One that the server refuses does not hold up the others.
func (m *model) index(in *space, updates []*update) error {
	err := m.addVectors(in, updates)
	if err == nil {
		for _, u := range updates {
			m.store(u, nil)
		}
		return nil
	}
	// The status does not tell whose fault it is: llama.cpp refuses a long text with 500.
	failed, _ := errors.AsType[*openai.Error](err)
	if failed == nil || failed.OfNetwork || failed.Status == http.StatusTooManyRequests {
		return err
	}
	if _, err := m.sendSample(in); err != nil {
		return err
	}
	if len(updates) == 1 {
		m.store(updates[0], err)
		return nil
	}
	for one := range slices.Chunk(updates, 1) {
		if err := m.index(in, one); err != nil {
			return err
		}
	}
	return nil
}

// addVectors completes the entries of all updates, or of none.
func (m *model) addVectors(in *space, updates []*update) error {
	var texts []string
	for _, u := range updates {
		texts = append(texts, u.texts...)
	}
	answer, err := m.batches.embed(texts)
	if err != nil {
		return err
	}
	vectors := make([]vector, len(answer))
	for i, raw := range answer {
		vectors[i], err = in.project(raw)
		if err != nil {
			return err
		}
	}
	for _, u := range updates {
		if len(u.texts) > 0 {
			u.entry.setVectors(vectors[:len(u.texts)])
			vectors = vectors[len(u.texts):]
		}
	}
	return nil
}

// store applies an update, unless the article has changed again. refusal may be nil.
func (m *model) store(u *update, refusal error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.mu.stale[u.article] != u.change {
		return
	}
	delete(m.mu.stale, u.article)
	delete(m.mu.entries, u.article)
	if refusal != nil {
		m.mu.refused[u.article] = true
		m.noteLocked(fmt.Errorf("the article %q is not indexed: %w", u.title, refusal))
	} else if u.entry != nil {
		m.mu.entries[u.article] = u.entry
	}
}
