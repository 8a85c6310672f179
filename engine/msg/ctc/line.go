package ctc

// TakesMessages reports whether the conversation is open, or passes messages on to its target.
func (x *Line) TakesMessages() bool { return x != nil && (!x.Ended || x.Merged) }
