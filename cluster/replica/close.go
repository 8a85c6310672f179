package replica

import (
	"time"

	"parley/cluster/journal"
)

// closeWait is how long Close waits for accepted proposals. Groups without a quorum cannot complete theirs.
const closeWait = 2 * time.Second

// Close stops accepting proposals, waits at most 2 s for accepted ones, ends the others as Unknown or Dropped, and closes the
// store. A second call returns ErrStopped.
func (h *Host) Close() error {
	if !h.closing.CompareAndSwap(false, true) {
		return journal.ErrStopped
	}
	if h.started.Load() {
		h.drain()
		h.halt()
	}
	h.metrics.unregister()
	return h.Store.Close()
}

// drain waits until nothing is in flight, or closeWait has passed.
func (h *Host) drain() {
	t := time.NewTicker(2 * time.Millisecond)
	defer t.Stop()
	for range int(closeWait / (2 * time.Millisecond)) {
		if n, _ := h.budget.load(); n == 0 || h.failed() {
			return
		}
		<-t.C
	}
}

// halt ends the goroutines in the order in which they pass on work, and then ends the remaining work.
func (h *Host) halt() {
	h.stopping.Store(true)
	h.cancel()
	var left []inbox
	for _, w := range h.workers {
		left = append(left, w.mailbox.stop())
	}
	for range h.stages() {
		h.runnable <- nil
	}
	h.steppers.Wait()
	h.maintenance.stop()
	h.transfers.stop()
	h.fetcher.stop()
	h.eraser.stop()
	h.writer.run()
	for _, a := range h.appliers {
		a.run()
	}
	h.done.Wait()
	h.scrubber.drop()
	if h.failed() {
		return
	}
	for i, w := range h.workers {
		w.end(left[i], h.appliers[i])
	}
}

// end ends the remaining work after all goroutines have ended.
func (w *worker) end(left inbox, a *applier) {
	for _, r := range left.reads {
		r.done(journal.ErrStopped)
	}
	a.end(&termEnd{dropped: left.props})
	for _, g := range w.groups {
		if g == nil {
			continue
		}
		w.h.shards[g.shard].led.Store(0)
		g.failReads(journal.ErrStopped)
		g.failRestWaiters(journal.ErrStopped)
		a.end(&termEnd{shard: g.shard, unknown: append(g.flying, g.stepped...), dropped: g.queued})
	}
}
