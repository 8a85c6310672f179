package eventstream_test

import (
	"errors"
	"math"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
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
