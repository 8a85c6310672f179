package eventstream_test

import (
	"errors"
	"log/slog"
	"maps"
	"math"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/stm"
	"parley/gateway/gatewaytest"
	"parley/index"
	"parley/index/eventstream"
)

func TestCursorsThatTheFeedDoesNotContinue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := gatewaytest.Start(t, gatewaytest.Options{Lists: true})
		time.Sleep(time.Second)
		n.Begin(id.ID{1: 9}, "Anna", "Hello")
		valid, _, err := eventstream.Start(t.Context(), n, time.Time{})
		if err != nil {
			t.Fatal(err)
		}
		for name, c := range map[string]eventstream.Cursor{
			"too old":                  valid.With(3, 1),
			"after the end of the log": valid.With(3, 1000),
			"the highest index":        valid.With(3, math.MaxUint64),
			"of another log":           valid.Foreign(),
			"of fewer shards":          {},
		} {
			if _, err := eventstream.Read(t.Context(), n, c, 10, func(*event.Event) bool { return true }); !errors.Is(err, eventstream.ErrExpired) {
				t.Errorf("%s: %v", name, err)
			}
		}
	})
}

// damagedLog has three entries in each shard. The second one of shard 1 is not an event.
type damagedLog struct {
	eventstream.Log
	event []byte
}

func (damagedLog) Feed(uint16) journal.Feed { return journal.Feed{Floor: 1, Applied: 4} }

func (l damagedLog) Changes(shard uint16, behind uint64, _ int, _ ...id.Kind) (all []journal.FeedEntry, _ uint64, _ error) {
	for index := behind + 1; index <= 4; index++ {
		data := l.event
		if shard == 1 && index == 3 {
			data = []byte{0xff}
		}
		all = append(all, journal.FeedEntry{Index: index, Entity: id.Ref{Kind: id.Conversation}, Events: []journal.Event{{Data: data}}})
	}
	return all, 4, nil
}

func TestADamagedEventHoldsBackOnlyItsShard(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := gatewaytest.Start(t, gatewaytest.Options{Lists: true})
		time.Sleep(time.Second)
		c := n.Begin(id.ID{1: 9}, "Anna", "Hello")
		starts, _ := index.Stream.Ask(t.Context(), n, &stm.Query{Since: 1})
		own := slices.IndexFunc(starts.Parts, func(p *stm.Part) bool { return p.End.Shard == uint32(id.ShardOf(id.Conversation, c, n.Shards())) })
		written, _ := index.Stream.Ask(t.Context(), n, &stm.Query{Limit: 10, After: []*stm.Position{starts.Parts[own].End}})
		s := eventstream.Source{Log: damagedLog{event: written.Parts[0].Items[len(written.Parts[0].Items)-1].Event}, Feed: n.Feed, Logger: slog.New(slog.DiscardHandler)}
		for after, want := range map[uint64]map[uint32]int{1: {1: 1, 2: 3}, 2: {2: 2}} {
			a, err := s.Answer(t.Context(), &stm.Query{Shards: []uint32{1, 2}, Limit: 10, After: []*stm.Position{{Shard: 1, Index: after}, {Shard: 2, Index: after}}})
			got := map[uint32]int{}
			for _, p := range a.GetParts() {
				got[p.End.Shard] = len(p.Items)
			}
			if err != nil || !maps.Equal(got, want) {
				t.Errorf("events by shard after %d: %v, %v", after, got, err)
			}
		}
	})
}
