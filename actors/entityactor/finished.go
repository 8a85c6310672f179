package entityactor

import (
	"sync"

	"parley/cluster/journal"
)

// maxCarried is the number of finished effects that wait for a batch to carry their marks.
const maxCarried = 64

// finished contains effects that are finished and not yet marked as such in the log.
type finished struct {
	sync.Mutex
	refs []journal.EffectRef
}

// MarkWithNext adds the mark of a finished effect to the next batch of any entity of the shard, which saves an entry of the log. The mark is
// lost if that batch is lost or if too many marks wait, so the caller has to check that it was applied.
func (l *Lease) MarkWithNext(ref journal.EffectRef) {
	l.finished.Lock()
	defer l.finished.Unlock()
	if len(l.finished.refs) < maxCarried {
		l.finished.refs = append(l.finished.refs, ref)
	}
}

// ForgetMarks drops the marks that no batch has carried, because the caller writes them itself.
func (l *Lease) ForgetMarks() {
	l.finished.Lock()
	defer l.finished.Unlock()
	l.finished.refs = nil
}

// moveTo adds the waiting marks to a batch.
func (f *finished) moveTo(b *journal.Batch) {
	f.Lock()
	defer f.Unlock()
	b.Finished, f.refs = append(b.Finished, f.refs...), f.refs[:0]
}
