package calls_test

import (
	"context"
	"strings"
	"testing"

	"parley/actors"
	"parley/actors/internal/threenodes"
	"parley/engine/event"
	"parley/engine/msg/conv"
)

// A history that does not fit into one answer is returned in pages, in both directions.
func TestLongHistory(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 3}, func(c *threenodes.Cluster) {
		x, y := c.Nodes[0], c.Nodes[1]
		x.Seed(1)
		talk := x.Starts(1)
		leadOn(c, talk, y)
		customer := event.Customer(threenodes.ContactRef(1).ID)
		text := strings.Repeat("long ", 1900)
		for range 150 {
			x.Must(talk, customer, &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: text}}})
		}
		for _, h := range []actors.History{
			{Target: talk, Limit: 1000}, {Target: talk, Limit: 140, After: 3}, {Target: talk, Limit: 140, Before: 150},
			{Target: talk, Limit: 140, Public: true, After: 3}, {Target: talk, Limit: 140, Public: true, Before: 150},
		} {
			far, err := x.Actors.History(context.Background(), h)
			near, err2 := y.Actors.History(context.Background(), h)
			if err != nil || err2 != nil || len(far) != len(near) || len(far) < 140 {
				t.Fatalf("%d and %d events: %v %v", len(far), len(near), err, err2)
			}
			if written(far) != written(near) {
				t.Errorf("%+v reads otherwise from afar", h)
			}
		}
	})
}
