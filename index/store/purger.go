package store

import (
	"context"
	"log/slog"
	"time"

	"parley/internal/backoff"
)

// A Purger gathers erasures, because neighbours share a file: for purgeAfter, or for purgePause times as long as
// the last purge took.
const (
	purgeAfter = 5 * time.Second
	purgePause = 10
)

// Purger calls Purge in the background.
type Purger struct {
	store  *Store
	due    chan struct{}
	cancel context.CancelFunc
	ended  chan struct{}
}

// StartPurger returns a Purger, which must be stopped before the store is closed.
func (s *Store) StartPurger(now func() time.Time, logger *slog.Logger) *Purger {
	ctx, cancel := context.WithCancel(context.Background())
	p := &Purger{store: s, due: make(chan struct{}, 1), cancel: cancel, ended: make(chan struct{})}
	go p.loop(ctx, now, logger)
	p.Schedule()
	return p
}

// Stop ends the Purger and waits for it. It may be called again.
func (p *Purger) Stop() {
	p.cancel()
	<-p.ended
}

// Schedule schedules a purge if a batch has asked for one.
func (p *Purger) Schedule() {
	if !p.store.Erasing() {
		return
	}
	select {
	case p.due <- struct{}{}:
	default:
	}
}

func (p *Purger) loop(ctx context.Context, now func() time.Time, logger *slog.Logger) {
	defer close(p.ended)
	pause := purgeAfter
	for {
		select {
		case <-p.due:
		case <-ctx.Done():
			return
		}
		if !backoff.Sleep(ctx, pause) {
			return
		}
		select { // this purge includes what came meanwhile
		case <-p.due:
		default:
		}
		began := now()
		err := p.store.Purge(ctx)
		pause = max(purgeAfter, purgePause*now().Sub(began))
		if err != nil && ctx.Err() == nil {
			logger.Error("erased texts are still in the files of an index", "err", err)
			p.Schedule()
		}
	}
}
