package service

import (
	"context"
	"sync"

	"parley/engine/event"
	"parley/engine/org"
	"parley/engine/report"
	"parley/internal/cpushare"
	"parley/service/backend"
)

// thresholdLog has what this node has read of the org entity's log.
type thresholdLog struct {
	once sync.Once
	turn chan struct{} // has an element while a query uses log
	log  report.ThresholdLog
}

// PastThresholds returns the thresholds of the service level that were replaced at a time or later. The first call reads the whole log of the
// configuration, and later ones only its new events. It may block.
//
// Errors: those of Backend.History and of ctx. The next call continues where this one has failed.
func (e *Env) PastThresholds(ctx context.Context, since int64) (past []*report.PastThreshold, err error) {
	t := &e.thresholds
	t.once.Do(func() { t.turn = make(chan struct{}, 1) })
	select {
	case t.turn <- struct{}{}:
	default:
		cpushare.Wait(ctx, func() {
			select {
			case t.turn <- struct{}{}:
			case <-ctx.Done():
				err = ctx.Err()
			}
		})
		if err != nil {
			return nil, err
		}
	}
	defer func() { <-t.turn }()
	if t.log.Seq < e.Backend.Config().Version {
		err = backend.EachEventAfter(ctx, e.Backend, org.Self, t.log.Seq, func(ev *event.Event) bool {
			t.log.Apply(ev)
			return true
		})
	}
	return t.log.Since(since), err
}
