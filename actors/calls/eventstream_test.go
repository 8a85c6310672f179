package calls_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"parley/actors/internal/threenodes"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/index/eventstream"
)

// A reader that changes its node with each page gets each message once and in order, while leaders move, fall silent and are killed.
func TestStreamOfAllNodes(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 12, Indexes: true}, func(c *threenodes.Cluster) {
		x, y, z := c.Nodes[0], c.Nodes[1], c.Nodes[2]
		x.Seed(1)
		var cursor eventstream.Cursor
		c.Eventually("the stream has a start", 5*time.Second, func() bool {
			var err error
			cursor, _, err = eventstream.Start(c.T.Context(), y.Actors, time.Time{})
			return err == nil
		})
		var talks []id.Ref
		want, got := map[id.Ref][]string{}, map[id.Ref][]string{}
		for n := range 12 {
			talks = append(talks, x.Starts(n))
			want[talks[n]] = []string{"hello"}
		}
		write := func() {
			for n, talk := range talks {
				text := fmt.Sprint(len(want[talk]))
				x.Must(talk, event.Customer(threenodes.ContactRef(n).ID), &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: text}}})
				want[talk] = append(want[talk], text)
			}
		}
		text := func(e *event.Event) string {
			body, _ := e.Body.(*conv.Event)
			return body.GetPosted().GetText()
		}
		read := func(at *threenodes.Node) *eventstream.Page {
			page, err := eventstream.Read(c.T.Context(), at.Actors, cursor, 7, func(e *event.Event) bool { return text(e) != "" })
			if err != nil {
				c.T.Fatal(err)
			}
			taken := min(len(page.Events), 5) // as if the rest did not fit into the answer
			for _, e := range page.Events[:taken] {
				got[e.Source] = append(got[e.Source], text(&e.Event))
			}
			if cursor, err = eventstream.ParseCursor(page.Cursor(taken).String()); err != nil {
				c.T.Fatal(err)
			}
			return page
		}

		write()
		for _, n := range c.Nodes {
			read(n)
		}
		leadOn(c, talks[0], z)
		write()
		c.Net.Freeze(y.ID) // otherwise x and y may elect new leaders while the page waits
		z.Kill()
		if !read(x).Partial {
			c.T.Error("a page without the shards of a dead node does not say so")
		}
		if _, _, err := eventstream.Start(c.T.Context(), x.Actors, time.Time{}); !errors.Is(err, eventstream.ErrPartial) {
			c.T.Errorf("a start without a leader: %v", err)
		}
		c.Net.Thaw(y.ID)
		read(y)
		c.Settle()
		write()
		z.Start()
		c.Settle()
		leadOn(c, talks[0], z)
		leadOn(c, talks[1], y)
		write()
		for n := 0; n < 100 && len(read(c.Nodes[n%3]).Events) > 0; n++ {
		}
		if !maps.EqualFunc(got, want, slices.Equal) {
			c.T.Errorf("got %q\nwant %q", got, want)
		}
		for shard := uint16(1); shard < c.Shards(); shard++ {
			c.Eventually(fmt.Sprint("the restarted node would keep the events of shard ", shard), 5*time.Second, func() bool {
				until, err := z.Host.FeedKeptUntil(shard)
				return err == nil && time.Until(until) >= eventstream.KeptFor
			})
		}
	})
}
