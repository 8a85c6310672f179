package rebalancer

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"parley/cluster/member"
	"parley/cluster/replica"
	"parley/engine/id"
)

// UnsupportedEntity is an entity that a node leads but cannot read, because it was written by a newer version.
type UnsupportedEntity struct {
	Shard   uint16 `json:"shard"`
	Entity  string `json:"entity"`
	What    string `json:"what"`
	Version int    `json:"version,omitempty"` // required cluster version; 0: unknown
}

// lookVersion collects the versions that the members and this node's shards report. It writes the cluster's version to the marker
// of the data folder.
func (s *Rebalancer) lookVersion(g *observation) {
	version := s.opts.Members.Version()
	if s.opts.Newest > 0 && version > s.opts.Newest {
		s.opts.Older(member.TooOld(g.members[s.self].Name, s.opts.Newest, version))
	} else if version > s.marked {
		s.marked = version // also after an error, because the next start tries again
		if err := s.opts.Host.MarkVersion(version); err != nil {
			s.opts.Logger.Warn("the data folder could not be marked with the cluster's version", "version", version, "err", err)
		}
	}
	s.beyond = map[uint16]int{}
	for _, b := range s.opts.Unsupported() {
		s.beyond[b.Shard] = max(s.beyond[b.Shard], b.Version)
	}
}

// lags reports whether a node does not support the cluster's version.
func (s *Rebalancer) lags(m member.Member) bool {
	return m.Newest > 0 && m.Newest < s.opts.Members.Version()
}

// pass transfers a shard that this node cannot read to a replica with a newer version. The shard is not transferred back, because
// the plan assigns no shard to a node that supports an older version than its leader. If no node supports a newer version, the
// shard stays, and the entities that cannot be read are unavailable.
func (s *Rebalancer) pass(g *observation, shard uint16) bool {
	needs, beyond := s.beyond[shard]
	if !beyond {
		return false
	}
	p, looked := s.opts.Host.Progress(shard)
	i := slices.IndexFunc(p.Replicas, func(r replica.ReplicaProgress) bool {
		m := g.members[r.Node]
		return m.Alive && m.Newest > s.opts.Newest && m.Newest >= needs && follows(&p, r.Node)
	})
	return looked && i >= 0 && s.transfer(shard, p.Replicas[i].Node)
}

// VersionIn returns the cluster's version from the rows of shard 0 in a store that is not in use yet. It returns 0 if the version
// is not recorded or the store does not hold the shard.
func VersionIn(load Loader) int {
	known, err := readRecords(load)
	if err != nil {
		return 0
	}
	return known.version
}

// questionRaise asks the leader of shard 0 to raise the cluster's version. The body is a VersionRaise.
const questionRaise = "steward-raise"

// raiseWithin is the timeout for writing a new version.
const raiseWithin = 5 * time.Second

// Errors of RaiseVersion.
var (
	ErrNotLed    = errors.New("rebalancer: this node does not lead shard 0")
	ErrHeldBack  = errors.New("rebalancer: not all nodes support a newer version")
	ErrNotRaised = errors.New("rebalancer: the new version was not written: try again")
)

// VersionRaise is a request to raise the cluster's version, and its result.
type VersionRaise struct {
	WithoutGone bool `json:"without_gone,omitempty"` // ignore nodes that are gone; they will be refused if they come back with an older version
	From        int  `json:"from,omitempty"`
	To          int  `json:"to,omitempty"`
}

// RaiseVersion raises the cluster's version to the newest one that all nodes support. It must be called on the leader of shard 0.
// It cannot be undone, because the log may then contain events that older versions do not support.
//
// Errors: ErrNotLed, ErrHeldBack with the names of the nodes, ErrNotRaised.
func (s *Rebalancer) RaiseVersion(ctx context.Context, order VersionRaise) (VersionRaise, error) {
	term := s.opts.Host.Term(0)
	if term == 0 {
		return order, ErrNotLed
	}
	known, err := readRecords(s.opts.Host.Load)
	if err != nil {
		return order, err
	}
	view, _ := s.opts.Members.View()
	order.From = max(known.version, s.opts.Members.Version())
	order.To, err = raisable(view, order)
	if err != nil {
		return order, err
	}
	ctx, cancel := context.WithTimeout(ctx, raiseWithin)
	defer cancel()
	if err := s.records.put(ctx, term, versionIs(order.To)); err != nil {
		return order, fmt.Errorf("%w: %w", ErrNotRaised, err)
	}
	s.opts.Members.SetVersion(order.To)
	s.opts.Logger.Info("the cluster's version was raised", "from", order.From, "to", order.To)
	return order, nil
}

// raisable returns the newest version that all nodes support, if it is higher than the current one. If the version of a node is
// unknown, it returns an error, because the node's release may be too old to report a version.
func raisable(view member.View, order VersionRaise) (int, error) {
	to := math.MaxInt
	var known []string
	for _, m := range view.Members {
		if m.Replaced || !m.Alive && order.WithoutGone {
			continue
		}
		to = min(to, m.Newest)
		text := fmt.Sprintf("%s supports %d", m.Name, m.Newest)
		if m.Newest == 0 {
			text = m.Name + " does not tell what it knows"
		}
		if !m.Alive {
			text += " and is gone"
		}
		known = append(known, text)
	}
	if len(known) == 0 || to <= order.From {
		return 0, fmt.Errorf("%w than %d: %s. Install the newer parley on each node, one after the other. "+
			"If all have it, this release needs no new version. To ignore nodes that will not come back, add --without-gone", ErrHeldBack, order.From, strings.Join(known, ", "))
	}
	return to, nil
}

func (s *Rebalancer) answerRaise(_ id.ID, body []byte) ([]byte, error) {
	var order VersionRaise
	if err := json.Unmarshal(body, &order); err != nil {
		return nil, err
	}
	done, err := s.RaiseVersion(context.Background(), order)
	if err != nil {
		return nil, err
	}
	return json.Marshal(done)
}

// AskRaise asks the leader of shard 0 to raise the version. The zero ID stands for this node.
func (s *Rebalancer) AskRaise(ctx context.Context, asks *member.PeerRequests, leader id.ID, order VersionRaise) (VersionRaise, error) {
	if leader.IsZero() || leader == s.self {
		return s.RaiseVersion(ctx, order)
	}
	body, err := json.Marshal(order)
	if err != nil {
		return order, err
	}
	ctx, cancel := context.WithTimeout(ctx, raiseWithin)
	defer cancel()
	if body, err = asks.Ask(ctx, leader, questionRaise, body); err != nil {
		return order, err
	}
	return order, json.Unmarshal(body, &order)
}
