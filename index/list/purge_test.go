package list

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// A purge removes only what it is told to. So each key that ever had a text of the conversation must be named, whatever the layout.
func TestEveryKeyWithTextIsPurged(t *testing.T) {
	const text = "zanzibar"
	for _, drop := range []bool{false, true} {
		x, err := Open(Options{Dir: "index", FS: vfs.NewMem(), Now: time.Now,
			Config: func() *centre.Config { return (&centre.Config{}).Index() }, ClusterVersion: func() uint32 { return feed.Version }})
		must := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		must(err)
		x.purger.Stop() // the marks stay
		_, err = x.Cursor(1)
		must(err)
		write := func(e event.Event) {
			data, err := event.Encode(&e)
			must(err)
			must(x.Apply(1, e.Seq, []feed.Change{{Entity: id.Ref{Kind: id.Conversation, ID: id.ID{1}}, Events: []journal.Event{{Seq: e.Seq, Data: data}}}}))
			must(x.save())
		}
		posted, hadText := &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: text}}}, map[string]bool{}
		for n, body := range []*conv.Event{
			{Body: &conv.Event_Started{Started: &conv.Started{Name: text}}}, posted, {Body: &conv.Event_Closed{Closed: &conv.Closed{}}}, posted, posted,
		} {
			write(event.Event{Seq: uint64(n + 1), At: time.Unix(int64(n+1)*3600, 0), Body: body})
			for e, err := range x.store.Range([]byte{1}, []byte{0xff}) {
				if must(err); bytes.Contains(bytes.ToLower(e.Value), []byte(text)) {
					hadText[string(e.Key)] = true
				}
			}
		}
		if len(hadText) < 4 {
			t.Errorf("only %d keys had the text, so no posting has moved", len(hadText))
		}
		if drop {
			must(x.Drop(1))
		} else {
			write(event.Event{Seq: 2, Erased: "on request", Body: &conv.Event{}})
		}
		var marks [][]byte
		for e, err := range x.store.Prefix([]byte{0, 1}) {
			must(err)
			marks = append(marks, slices.Clone(e.Value))
		}
		for k := range hadText {
			if !slices.ContainsFunc(marks, func(prefix []byte) bool { return bytes.HasPrefix([]byte(k), prefix) }) {
				t.Errorf("drop %v: %x is not purged", drop, k)
			}
		}
		must(x.Close())
	}
}
