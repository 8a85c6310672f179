package demo

import (
	"slices"
	"testing"
)

func TestPeopleTakeTurnsAtTheGateways(t *testing.T) {
	three := Gateways(func() []string { return []string{"a", "b", "c"} })
	for n, want := range [][]string{{"a", "b", "c"}, {"b", "c", "a"}, {"c", "a", "b"}, {"a", "b", "c"}} {
		if got, err := three.of(n); err != nil || !slices.Equal(got, want) {
			t.Errorf("person %d: %v, %v, want %v", n, got, err, want)
		}
	}
	if _, err := Gateways(func() []string { return nil }).of(1); err == nil {
		t.Error("there is a gateway although no node is running")
	}
}
