package session

import (
	"context"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/internal/panics"
	"parley/service"
)

// readsAtOnce is the maximum number of conversations that a session reads in parallel. While shards change their leader, each
// read may take a second: when an agent's 20 conversations were read one after the other, their offers lapsed before the agent
// was signed in.
const readsAtOnce = 8

// inParallel calls do for each index below count, at most readsAtOnce at the same time, and returns when all calls have returned.
func inParallel(count int, do func(i int)) {
	if count <= 1 {
		for i := range count {
			do(i)
		}
		return
	}
	var all panics.Group
	room := make(chan struct{}, readsAtOnce)
	for i := range count {
		room <- struct{}{}
		all.Go(func() {
			defer func() { <-room }()
			do(i)
		})
	}
	all.Wait()
}

// views reads conversations and keeps their order. It leaves out conversations that are just being started, that do not exist, or
// that are in quarantine, so that the others can be used.
//
// Errors: only those that may disappear when the client tries again.
func (s *Session) views(ctx context.Context, all []id.ID) ([]*conv.View, *protocol.Error) {
	read, faults := make([]*conv.View, len(all)), make([]*protocol.Error, len(all))
	inParallel(len(all), func(i int) {
		read[i], faults[i] = s.server.Env.LoadConversation(ctx, all[i])
	})
	var out []*conv.View
	for i, v := range read {
		if bad := service.Passing(faults[i]); bad != nil {
			return nil, bad
		}
		if v != nil {
			out = append(out, v)
		}
	}
	return out, nil
}
