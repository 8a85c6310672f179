package webhook

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// kept is how many attempts a node remembers for each integration, of those that have succeeded and of those that have failed.
const kept = 50

// recent is what a node knows of the requests to each integration. It is in memory only.
type recent struct {
	sync.Mutex
	of map[id.ID]*receiver
}

type receiver struct {
	succeeded, failed []protocol.Attempt // the oldest first
	waiting           int                // deliveries
	events            int                // in these deliveries
	warnedAt          time.Time          // when its backlog was last logged
	stoppedAt         time.Time
	limitedUntil      time.Time // it has asked for a pause
	limitedURL        string    // at this address
}

// receiver needs the lock.
func (r *recent) receiver(i id.ID) *receiver {
	if r.of[i] == nil {
		if r.of == nil {
			r.of = map[id.ID]*receiver{}
		}
		r.of[i] = &receiver{}
	}
	return r.of[i]
}

func (r *recent) waiting(i id.ID) int {
	r.Lock()
	defer r.Unlock()
	return r.receiver(i).waiting
}

// limit notes that a receiver wants no requests until a time.
func (r *recent) limit(i *centre.Integration, until time.Time) {
	r.Lock()
	defer r.Unlock()
	to := r.receiver(i.Ref().ID)
	to.limitedUntil, to.limitedURL = until, i.Url
}

// limited returns how much of that time is left.
func (r *recent) limited(i *centre.Integration, now time.Time) time.Duration {
	r.Lock()
	defer r.Unlock()
	if to := r.receiver(i.Ref().ID); to.limitedURL == i.Url {
		return min(to.limitedUntil.Sub(now), limitedFor)
	}
	return 0
}

// mayStop lets one of the failures of a second disable a webhook.
func (r *recent) mayStop(i id.ID, now time.Time) bool {
	r.Lock()
	defer r.Unlock()
	to := r.receiver(i)
	if now.Sub(to.stoppedAt).Abs() < time.Second {
		return false
	}
	to.stoppedAt = now
	return true
}

func (s *Sender) record(to *centre.Integration, a protocol.Attempt) {
	s.metrics.observe(to.IDKind(), &a)
	s.recent.Lock()
	defer s.recent.Unlock()
	r := s.recent.receiver(to.Ref().ID)
	list := &r.failed
	if a.OK {
		list = &r.succeeded
	}
	*list = append((*list)[max(0, len(*list)+1-kept):], a)
}

// question asks a node for its attempts.
type question struct {
	Of    [][]byte
	Limit int
}

// Attempts implements integrations.Hooks.
func (s *Sender) Attempts(ctx context.Context, of []id.ID, limit int) []protocol.AttemptsOK {
	q := question{Limit: limit}
	for _, i := range of {
		q.Of = append(q.Of, i.Bytes())
	}
	all := s.own(q)
	if s.opts.AskOthers == nil {
		return all
	}
	asked, _ := json.Marshal(q) // it has only bytes and a number
	for _, answer := range s.opts.AskOthers(ctx, asked) {
		var others []protocol.AttemptsOK
		if json.Unmarshal(answer, &others) != nil || len(others) != len(all) {
			continue
		}
		for n, other := range others {
			all[n].Attempts, all[n].Waiting = newest(limit, all[n].Attempts, other.Attempts), all[n].Waiting+other.Waiting
		}
	}
	return all
}

// Answer answers the question of another node's Attempts.
func (s *Sender) Answer(asked []byte) ([]byte, error) {
	var q question
	if err := json.Unmarshal(asked, &q); err != nil {
		return nil, err
	}
	return json.Marshal(s.own(q))
}

func (s *Sender) own(q question) []protocol.AttemptsOK {
	s.recent.Lock()
	defer s.recent.Unlock()
	all := make([]protocol.AttemptsOK, len(q.Of))
	for n, i := range q.Of {
		r := s.recent.receiver(id.FromBytes(i))
		both := slices.Concat(r.succeeded, r.failed)
		slices.Reverse(both) // for those of the same millisecond
		all[n] = protocol.AttemptsOK{Attempts: newest(q.Limit, both, nil), Waiting: r.waiting}
	}
	return all
}

// newest returns at most limit attempts of two lists, the newest first. Successes do not displace the failures from a longer list, because
// these are what an administrator looks for.
func newest(limit int, a, b []protocol.Attempt) []protocol.Attempt {
	all := append(append([]protocol.Attempt{}, a...), b...)
	slices.SortStableFunc(all, func(a, b protocol.Attempt) int { return cmp.Compare(b.At, a.At) })
	taken := map[bool]int{}
	all = slices.DeleteFunc(all, func(a protocol.Attempt) bool {
		taken[a.OK]++
		return taken[a.OK] > (limit+1)/2
	})
	return all[:min(len(all), limit)]
}
