package replica

import "sync/atomic"

// stage schedules the steps of a worker, the writer or an applier. A stage has no goroutine of its own. The host has as many
// goroutines as stages, so no stage waits for another, and a goroutine that has finished a step continues with the stage to which
// the step has passed work. This saves waking a thread, which costs more than most steps. One step of a stage runs at a time.
type stage struct {
	step    func()
	waiting func() bool // reports whether there is work for a step
	feeds   []*stage    // stages to which a step may pass work without a signal
	queue   chan *stage // stages that wait for a goroutine; it has room for all of them

	signals atomic.Int64 // not 0 while the stage is queued or running
}

// signal makes sure that a step begins after the call.
func (s *stage) signal() {
	if s.claim() {
		s.queue <- s
	}
}

// claim requests a step. It returns true if the stage was idle, and then the caller has to run or queue it.
func (s *stage) claim() bool { return s.signals.Add(1) == 1 }

// run performs a step of a claimed stage. It returns the stage that the caller has to run next, or nil, and queues the others that
// have work.
func (s *stage) run() (next *stage) {
	signals := s.signals.Load()
	s.step()
	if s.signals.Add(-signals) > 0 {
		next = s
	}
	for _, fed := range s.feeds {
		switch {
		case !fed.waiting():
		case next != nil:
			fed.signal()
		case fed.claim():
			next = fed
		}
	}
	return next
}

// stages returns the number of stages of the host.
func (h *Host) stages() int { return 1 + len(h.workers) + len(h.appliers) }

// connectStages sets up the stages of the writer, the workers and the appliers.
func (h *Host) connectStages() {
	h.runnable = make(chan *stage, 2*h.stages()) // halt adds nil for each goroutine
	writer := &stage{queue: h.runnable, step: h.writer.run, waiting: func() bool { return h.writer.waiting() > 0 }}
	for i, w := range h.workers {
		a := h.appliers[i]
		worker := &stage{queue: h.runnable, step: func() { w.step(h.opts.Now()) }, waiting: w.mailbox.waiting}
		applier := &stage{queue: h.runnable, step: a.run, waiting: func() bool { return a.waiting() > 0 }}
		worker.feeds, applier.feeds, writer.feeds = []*stage{writer, applier}, []*stage{worker}, append(writer.feeds, worker)
		w.mailbox.signal = worker.signal
	}
}

// runStages runs stages until the host stops.
func (h *Host) runStages() {
	defer h.steppers.Done()
	for !h.stopping.Load() {
		for s := <-h.runnable; s != nil && !h.stopping.Load(); {
			s = s.run()
		}
	}
}
