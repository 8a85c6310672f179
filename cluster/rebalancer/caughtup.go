package rebalancer

import (
	"context"
	"slices"

	"parley/cluster/member"
	"parley/cluster/placement"
	"parley/engine/id"
)

// Behind asks the leaders for how many shards this node is needed and cannot stand in yet: its replica has no vote or lags, or it has none
// and the shard lacks one. unknown is the number of shards that nobody has claimed to lead. While a running node has not answered, these
// count as behind instead. It takes at most two seconds.
func (s *Rebalancer) Behind(ctx context.Context, asks *member.PeerRequests) (behind, unknown int) {
	view, reports := s.gather(ctx, asks)
	current, running := map[id.ID]bool{}, 0 // a node with a new disk may not know the id that it had before
	for _, m := range view.Members {
		if current[m.ID] = !m.Replaced; m.Alive && m.State != member.Joining {
			running++
		}
	}
	led := leaders(reports)
	for _, l := range led {
		voters := slices.DeleteFunc(slices.Clone(l.Replicas), func(r ReplicaReport) bool { return r.Learner || !current[r.Node] })
		switch own := slices.IndexFunc(voters, func(r ReplicaReport) bool { return r.Node == s.self }); {
		case l.by == s.self:
		case own >= 0 && voters[own].Active && voters[own].Lag <= closeBy:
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
