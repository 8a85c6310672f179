package people

import (
	"testing"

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
