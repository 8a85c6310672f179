package protocol

// OverflowStep moves a waiting chat to another queue. With a time and a condition, both must hold. With neither, it applies while the
// queue is full, closed or unstaffed.
type OverflowStep struct {
	Queue   string `json:"queue" class:"plain" doc:"to which it moves; it may be in another pool"`
	AfterMS int64  `json:"after_ms,omitempty" doc:"how long it has waited in this queue, 1 s to 7 d; a shorter max_wait_ms counts instead"`
	When    string `json:"when,omitempty" class:"plain" enum:"full,closed,unstaffed" doc:"full: max_waiting others wait; unstaffed: no member accepts conversations"`
}

// Overflow is why a conversation has come from another queue.
type Overflow struct {
	From Named  `json:"from"`
	When string `json:"when,omitempty" class:"plain" enum:"full,closed,unstaffed" doc:"the condition of that queue; left out: it had waited there for the time of the step"`
}

// Overflowed is a move of a conversation by an overflow.
type Overflowed struct {
	At int64 `json:"at"`
	Overflow
	To Named `json:"to"`
}
