package pushes_test

import (
	"testing"
	"time"

	"parley/actors"
	"parley/actors/internal/networks"
)

// BenchmarkEvent measures the cost of one event from the publisher to the subscriber: on the leader's own node, and on another
// one over gRPC on loopback, with both nodes in this process.
func BenchmarkEvent(b *testing.B) {
	for _, at := range []string{"here", "elsewhere"} {
		b.Run(at, func(b *testing.B) {
			l := &log{recorders: map[int]actors.Listener{}}
			l.now.Store(&leadership{})
			net := networks.Loopback(b)
			leader, other := join(b, net, l, 1, ""), join(b, net, l, 2, "")
			defer leader.end()
			defer other.end()
			meet(b, leader, other)
			leader.lead()
			from := leader
			if at == "elsewhere" {
				from = other
			}
			e := &recorder{}
			from.Subscribe(talk, e)
			leader.say(b, "the first")
			for e.at() < 1 {
				<-time.After(time.Millisecond)
			}
			b.ReportAllocs()
			for b.Loop() {
				leader.say(b, "a line of about sixty characters, as people write them here..")
			}
			for e.at() < uint64(len(l.events)) {
				<-time.After(time.Millisecond)
			}
		})
	}
}
