package backup

import "sync"

// Progress is told how far a stage of the work has come, by one goroutine at a time. It may be nil.
type Progress func(stage string, done, of int)

// stage begins a stage. The result adds to what is done, and is safe for concurrent use. Amounts are reported in multiples of unit.
func (p Progress) stage(name string, total, unit int64) (add func(int64)) {
	if p == nil || total == 0 {
		return func(int64) {}
	}
	var mu sync.Mutex
	var done int64
	add = func(n int64) {
		mu.Lock()
		defer mu.Unlock()
		done = min(done+n, total)
		p(name, int((done+unit-1)/unit), int((total+unit-1)/unit))
	}
	add(0)
	return add
}

// kilobytes begins a stage that counts bytes.
func (p Progress) kilobytes(name string, total int64) (add func(int64)) {
	return p.stage(name, total, 1<<10)
}
