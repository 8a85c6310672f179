package wire

import (
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

func overflowStepOut(s *centre.OverflowStep) protocol.OverflowStep {
	return protocol.OverflowStep{Queue: id.Format(id.Queue, id.FromBytes(s.Queue)), AfterMS: s.AfterMs, When: s.When}
}

func readOverflowStep(s protocol.OverflowStep) (*centre.OverflowStep, bool) {
	queue, err := id.Parse(id.Queue, s.Queue)
	return &centre.OverflowStep{Queue: queue.Bytes(), AfterMs: s.AfterMS, When: s.When}, err == nil && !queue.IsZero()
}

func (s *Scope) overflow(o *conv.Overflow) *protocol.Overflow {
	if o == nil {
		return nil
	}
	return &protocol.Overflow{From: s.queue(o.From), When: o.When}
}

// Overflowed returns the move of an event that has an overflow.
func Overflowed(at int64, q *conv.Queued, c *centre.Config) protocol.Overflowed {
	s := &Scope{Reader: centre.AgentReader, Config: c}
	return protocol.Overflowed{At: at, Overflow: *s.overflow(q.Overflow), To: s.queue(q.Queue)}
}
