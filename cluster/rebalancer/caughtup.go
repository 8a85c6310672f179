package rebalancer

import (
	"context"
	"slices"

	"parley/cluster/member"
	"parley/cluster/placement"
	"parley/cluster/replica"
	"parley/engine/id"
)

// Behind asks the leaders for how many shards this node is needed and cannot stand in yet: its replica has no vote or lags, it has none
// and the shard lacks one, or only one other node has the shard's indexes. unknown is the number of shards that nobody has claimed
// to lead. While a running node has not answered, these count as behind instead. It takes at most two seconds.
func (s *Rebalancer) Behind(ctx context.Context, asks *member.PeerRequests) (behind, unknown int) {
	view, reports := s.gather(ctx, asks)
	members, running := map[id.ID]member.Member{}, 0
	for _, m := range view.Members {
		if members[m.ID] = m; m.Alive && m.State != member.Joining {
			running++
		}
	}
	led := leaders(reports)
	for _, l := range led {
		voters := slices.DeleteFunc(slices.Clone(l.Replicas), func(r ReplicaReport) bool { return r.Learner || s.mayReplace(r, members[r.Node]) })
		switch own := slices.IndexFunc(voters, func(r ReplicaReport) bool { return r.Node == s.self }); {
		case own >= 0 && s.reliesOnOne(l, members, reports):
			behind++
		case l.by == s.self:
		case own >= 0 && !l.Estimated && voters[own].Active && voters[own].Lag <= closeBy:
		case own < 0 && len(voters) >= placement.Copies:
		default:
			behind++
		}
	}
	if unknown = int(s.opts.Host.Shards()) - len(led); len(reports) < running {
		return behind + unknown, 0
	}
	return behind, unknown
}

// mayReplace reports whether this node may be meant to take the place of a replica. m is the replica's node, or zero if it is unknown.
// A node that began empty assumes that of all nodes that were lost before it came, because it may have another name than they had.
func (s *Rebalancer) mayReplace(r ReplicaReport, m member.Member) bool {
	return m.Replaced || s.beganEmpty && !(m.Alive && r.Active) && m.Since.Sub(s.began) < s.opts.Limits.Settled
}

// votes reports whether this node has a vote in any shard.
func (s *Rebalancer) votes() bool {
	for shard := range s.opts.Host.Shards() {
		all, _ := s.opts.Host.Members(shard) // none if the shard is not held
		if slices.ContainsFunc(all, func(m replica.Member) bool { return m.Node == s.self && !m.Learner }) {
			return true
		}
	}
	return false
}
