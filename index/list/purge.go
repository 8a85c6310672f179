package list

import (
	"context"
	"sync/atomic"
	"time"
)

// The index gathers erasures before it removes old texts from its files, because that writes all of them anew: for purgeAfter, or for purgePause times
// as long as the last time took.
const (
	purgeAfter = 5 * time.Second
	purgePause = 10
)

// keyPurge is there while the files may contain the text of erased conversations.
var keyPurge = []byte{9}

// purger removes texts from the files of the index that were erased.
type purger struct {
	due    chan struct{}
	cancel context.CancelFunc
	ended  chan struct{}

	asked, done atomic.Uint64 // purges; done is the value of asked when the last one that succeeded began
}

func (x *Index) startPurger() error {
	ctx, cancel := context.WithCancel(context.Background())
	x.purger.due, x.purger.cancel, x.purger.ended = make(chan struct{}, 1), cancel, make(chan struct{})
	go x.purgeLoop(ctx)
	left, err := x.store.Get(keyPurge)
	if left != nil {
		x.purge()
	}
	return err
}

// Erasing reports whether the files may contain the text of a conversation that is erased, or whose shard this node does not hold any more.
func (x *Index) Erasing() bool { return x.purger.done.Load() < x.purger.asked.Load() }

func (x *Index) purge() {
	x.purger.asked.Add(1)
	select {
	case x.purger.due <- struct{}{}:
	default:
	}
}

func (x *Index) purgeLoop(ctx context.Context) {
	defer close(x.purger.ended)
	pause := purgeAfter
	for {
		select {
		case <-x.purger.due:
		case <-ctx.Done():
			return
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return
		}
		select { // this purge includes what came meanwhile
		case <-x.purger.due:
		default:
		}
		began, asked := x.opts.Now(), x.purger.asked.Load()
		err := x.store.Purge(ctx)
		pause = max(purgeAfter, purgePause*x.opts.Now().Sub(began))
		if err == nil {
			x.purger.done.Store(asked)
		}
		if err == nil && len(x.purger.due) == 0 {
			b := x.store.Batch()
			b.Delete(keyPurge)
			err = b.Commit()
		}
		if err != nil && ctx.Err() == nil {
			x.opts.Logger.Error("erased texts are still in the files of the list of conversations", "err", err)
			x.purge()
		}
	}
}
