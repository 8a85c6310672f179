package service

import (
	"context"
	"errors"
	"time"

	"parley/actors"
	"parley/engine/entity"
	"parley/engine/org"
	"parley/gateway/protocol"
	"parley/service/backend"
)

const syncConfigWait = 5 * time.Second

// SyncConfig waits until this node's copy of the configuration has every change that was acknowledged before the call.
// Call it before refusing a credential that may be newer than the copy. Errors: those of the backend.
func SyncConfig(ctx context.Context, b backend.Backend) *protocol.Error {
	ctx, cancel := context.WithTimeout(ctx, syncConfigWait)
	defer cancel()
	last, err := b.History(ctx, actors.History{Target: org.Self, Before: 1 << 62, Limit: 1})
	if len(last) > 0 {
		_, err = backend.AwaitConfig(ctx, b, last[0].Seq)
	}
	if errors.Is(err, entity.ErrUnknownEntity) { // nothing is configured yet
		return nil
	}
	return Fault(err)
}
