package service

import (
	"time"

	"parley/gateway/protocol"
	"parley/service/tracing"
)

// BeginTrace starts to measure a command that has arrived at the given time. Volatile commands are left out: they are many, and
// nobody waits for them.
func (c *Command) BeginTrace(x *Exec, arrived time.Time) {
	if c.Kind != Volatile {
		x.Tracer.Begin(&x.Timer, arrived)
	}
}

// EndTrace is called when the transport has answered or given up. r has what only the transport knows.
func (c *Command) EndTrace(x *Exec, r tracing.Request, err *protocol.Error) {
	r.Command, r.Waits, r.Within = c.Name, c.Waits, max(r.Within, c.Within)
	x.Tracer.End(&x.Timer, r, err)
}
