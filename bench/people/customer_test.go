package people

import (
	"testing"
	"time"

	"parley/bench/measure"
	"parley/client"
)

func TestOnlyReturnsFromTheKilledGatewayAreTimed(t *testing.T) {
	tests := []struct {
		name     string
		gateways []string
		from     string
		want     bool
	}{
		{"from the killed node", []string{"http://a", "http://b", "http://c"}, "http://c", true},
		{"after a move to the killed node", []string{"http://a", "http://b", "http://c"}, "http://b", false},
		{"from a single node", []string{"http://a"}, "http://a", true},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			c := NewGroup(Options{Gateways: tt.gateways, Counters: &measure.Counters{}}).NewCustomer(Habits{})
			c.served.Store(true)
			c.noted(client.Note{What: client.Resumed, From: tt.from})
			if got := c.resumed.Load() != 0; got != tt.want {
				t.Errorf("timed: %v, want %v", got, tt.want)
			}
		})
	}
}

// An agent with room for two ends both conversations, each with a wrap-up of 30 s.
func TestAnAgentHasRoomAfterTheWrapUp(t *testing.T) {
	begin := time.Now()
	at := func(seconds time.Duration) time.Time { return begin.Add(seconds * time.Second) }
	a := &agent{limit: 2}
	a.mu.held = map[string]time.Time{"a": {}, "b": {}}
	a.release("a", at(30))
	a.release("b", at(40))
	a.release("b", at(10)) // the event that it is closed
	if idle := a.idleFor(begin, at(29)); idle != 0 {
		t.Errorf("idle for %v during the wrap-up", idle)
	}
	a.idleFor(begin, at(30))
	a.mu.held["c"] = time.Time{}
	if idle := a.idleFor(begin, at(45)); idle != 5*time.Second {
		t.Errorf("idle for %v, want the 5 s since the second wrap-up", idle)
	}
}
