package rebalancer

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"parley/cluster/member"
	"parley/engine/id"
	"parley/internal/backoff"
)

// questionReport is the request for the Report of a node.
const questionReport = "steward-report"

// answerWithin is how long a status waits for the reports of the other nodes.
const answerWithin = 2 * time.Second

// Answer registers the functions that answer requests of other nodes.
func (s *Rebalancer) Answer(asks *member.PeerRequests) {
	asks.Answer(questionReport, func(id.ID, []byte) ([]byte, error) { return json.Marshal(s.Report()) })
	asks.Answer(questionRaise, s.answerRaise)
	asks.Answer(questionLeaving, func(_ id.ID, body []byte) ([]byte, error) { return s.answerLeaving(asks, body) })
	asks.Answer(questionReplaced, func(from id.ID, body []byte) ([]byte, error) {
		ctx, cancel := context.WithTimeout(context.Background(), raiseWithin)
		defer cancel()
		return s.answerReplaced(ctx, from, body)
	})
}

// Status requests the reports of all nodes that are alive and combines them. It takes at most two seconds.
func (s *Rebalancer) Status(ctx context.Context, asks *member.PeerRequests) Status {
	view, reports := s.gather(ctx, asks)
	return Combine(s.opts.Host.Shards(), view, reports, s.opts.Now())
}

// While the leadership of a shard is transferred, neither node reports the shard for a moment, and then the new leader only
// estimates. In both cases the nodes are asked again, up to looks times with this interval.
const (
	looks     = 6
	lookAgain = 150 * time.Millisecond
)

// gather collects the reports of all nodes that are alive. It is sufficient if a shard is in one of the repeated reports.
func (s *Rebalancer) gather(ctx context.Context, asks *member.PeerRequests) (member.View, []Report) {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	view, reports := s.collectReports(ctx, asks)
	for range looks - 1 {
		if len(measured(reports)) == int(s.opts.Host.Shards()) {
			break
		}
		if !backoff.Sleep(ctx, lookAgain) {
			return view, reports
		}
		_, again := s.collectReports(ctx, asks)
		reports = fill(reports, again)
	}
	return view, reports
}

// measured returns the leaders that know the progress of their replicas.
func measured(reports []Report) map[uint16]reportedLeader {
	all := leaders(reports)
	maps.DeleteFunc(all, func(_ uint16, l reportedLeader) bool { return l.Estimated })
	return all
}

// fill adds the shards of later reports that are missing or estimated in reports.
func fill(reports, later []Report) []Report {
	known := measured(reports)
	for _, r := range later {
		missing := slices.DeleteFunc(slices.Clone(r.Shards), func(l LedShard) bool { _, led := known[l.Shard]; return led })
		if i := slices.IndexFunc(reports, func(old Report) bool { return old.Node == r.Node }); i >= 0 {
			reports[i].Shards = append(missing, reports[i].Shards...) // of two claims for one term, the first counts
		} else {
			r.Shards = missing
			reports = append(reports, r)
		}
	}
	return reports
}

// collectReports asks each node once.
func (s *Rebalancer) collectReports(ctx context.Context, asks *member.PeerRequests) (member.View, []Report) {
	view, _ := s.opts.Members.View()
	reports := []Report{s.Report()}
	var mu sync.Mutex
	var all sync.WaitGroup
	for _, m := range view.Members {
		if m.ID == s.self || !m.Alive || m.State == member.Joining {
			continue
		}
		all.Go(func() {
			r, err := ask(ctx, asks, m.ID)
			if err != nil {
				s.opts.Logger.Debug("no report of a node", "node", m.ID.String(), "err", err)
				return
			}
			mu.Lock()
			defer mu.Unlock()
			reports = append(reports, r)
		})
	}
	all.Wait()
	return s.withGone(view, reports), reports
}

// withGone adds the nodes that were gone before this one started. It knows nothing of them unless it holds shard 0.
func (s *Rebalancer) withGone(view member.View, reports []Report) member.View {
	view.Members = slices.Clip(view.Members)
	for _, r := range reports {
		for _, k := range r.Gone {
			if !slices.ContainsFunc(view.Members, func(m member.Member) bool { return m.ID == k.ID || m.Name == k.Name && !m.Replaced }) {
				view.Members = append(view.Members, k.Member(s.began))
			}
		}
	}
	return view
}

func ask(ctx context.Context, asks *member.PeerRequests, node id.ID) (r Report, err error) {
	b, err := asks.Ask(ctx, node, questionReport, nil)
	if err == nil {
		err = json.Unmarshal(b, &r)
	}
	if err == nil && r.Node != node {
		err = fmt.Errorf("rebalancer: the report of %s came from %s", r.Node, node)
	}
	return r, err
}
