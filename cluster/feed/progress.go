package feed

import (
	"fmt"
	"math"
	"time"

	"parley/engine/id"
)

// Rebuild is the progress of an index that reads shards from their beginning.
type Rebuild struct {
	Shards      int     `json:"shards"`                 // that are not complete yet
	Done        float64 `json:"done"`                   // 0 to 1, of all shards since the index was last complete
	SecondsLeft int     `json:"seconds_left,omitempty"` // at the speed so far; 0: not known yet
}

// String returns the progress in words.
func (b Rebuild) String() string {
	text := fmt.Sprintf("%d %%, %d shards to go", int(100*b.Done), b.Shards)
	if b.SecondsLeft > 0 {
		text += fmt.Sprintf(", about %v left", time.Duration(b.SecondsLeft)*time.Second)
	}
	return text
}

// estimateFrom is the part of a rebuild that must be done before the time left is estimated.
const estimateFrom = 0.01

// Indexed reports whether all indexes have caught up with this node's replica of a shard, so that the node could answer
// queries about it. It is false for a shard that the node does not hold.
func (f *Feed) Indexed(shard uint16) bool {
	for _, r := range f.indexes {
		r.mu.Lock()
		current := r.mu.at[shard].current
		r.mu.Unlock()
		if !current || r.backlog(shard) > 0 {
			return false
		}
	}
	return true
}

func (r *indexRunner) backlog(shard uint16) int {
	if d, ok := r.index.(Deferred); ok {
		return d.Backlog(shard)
	}
	return 0
}

// progress returns nil if nothing is being rebuilt. The caller holds the lock.
func (r *indexRunner) progress() *Rebuild {
	var b Rebuild
	all := 0
	for shard := range uint16(id.MaxShards) {
		if !r.mu.at[shard].rebuilt {
			continue
		}
		done, complete := r.partDone(shard)
		all++
		b.Done += done
		if !complete {
			b.Shards++
		}
	}
	if b.Shards == 0 {
		return nil
	}
	b.Done /= float64(all) // ids are spread evenly, so shards have the same size
	if b.Done >= estimateFrom {
		took := r.f.opts.Now().Sub(r.mu.rebuildBegan).Seconds()
		b.SecondsLeft = int(math.Ceil(took * (1 - b.Done) / b.Done))
	}
	return &b
}

// partDone returns how much of a shard's last rebuild is done. The caller holds the lock.
func (r *indexRunner) partDone(shard uint16) (done float64, complete bool) {
	at := &r.mu.at[shard]
	_, deferred := r.index.(Deferred)
	left := at.total - at.done
	switch {
	case !at.building:
		left = r.backlog(shard)
		if left == 0 {
			return 1, true
		}
	case deferred:
		return 0, false
	}
	if at.total == 0 {
		return 0, false
	}
	return max(0, 1-float64(left)/float64(at.total)), false
}

// forgetEndedRebuilds lets the progress begin at zero, unless a rebuild is still going on.
func (r *indexRunner) forgetEndedRebuilds() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.progress() != nil {
		return
	}
	r.mu.rebuildBegan = time.Time{}
	for shard := range r.mu.at {
		r.mu.at[shard].rebuilt = false
	}
}

func (r *indexRunner) beganRebuild(now time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.mu.rebuildBegan.IsZero() {
		r.mu.rebuildBegan = now
	}
}
