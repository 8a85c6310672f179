package report_test

import (
	"bytes"
	"errors"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/feed"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/report"
	reportindex "parley/index/report"
)

// withValue returns a conversation that sets an attribute to a text.
func withValue(n int, key, text string) *madeLog {
	l := &madeLog{ref: id.Ref{Kind: id.Conversation, ID: madeID(madeConversation, n)}, now: firstDay}
	change := &centre.ValueChange{Values: []*centre.Value{{Key: key, Value: &centre.Value_Text{Text: text}}}}
	l.write(customer, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: sales.Bytes()}}})
	l.write(customer, &conv.Event{Body: &conv.Event_AttributesSet{AttributesSet: change}})
	return l
}

// A node's configuration can be missing, or behind a shard. No choice is lost by that.
func TestAttributesBeforeTheirDefinition(t *testing.T) {
	known := &centre.Config{}
	x, err := reportindex.Open(reportindex.Options{
		Dir: "reports", FS: vfs.NewMem(), Now: time.Now,
		Config: func() *centre.Config { return known },
	})
	must(t, err)
	defer x.Close()
	set := func(n int, key string) error {
		return x.Apply(1, uint64(n), []feed.Change{withValue(n, key, "Late").change(0, 2)})
	}
	if err := set(1, "reason"); !errors.Is(err, feed.ErrNotReady) {
		t.Fatal("without a configuration:", err)
	}
	known = &centre.Config{Version: 1}
	must(t, set(1, "reason"))
	known = newMadeCentre(1, 1, 1).config
	must(t, set(2, "order"))
	for key, want := range map[string]uint64{"reason": 1, "order": 0} {
		got, err := x.Report(t.Context(), &report.Query{
			Metric: "volume", By: report.By_ATTRIBUTE, Attribute: key, Viewer: supervisor.Bytes(), Shards: []uint32{1},
			Bounds: []int64{0, firstDay.UnixMilli() + 1},
		})
		must(t, err)
		counts := map[string]uint64{}
		for _, r := range got.Rows {
			counts[r.Key] = r.Count
		}
		if counts["Late"] != want || counts[""] != 2-want {
			t.Errorf("by %s: %v, want %d of 2 with the value", key, counts, want)
		}
	}
}

// An import can put any text into a choice. It leaves the files with an erasure, and with its shard.
func TestErasedAttributesLeaveTheFiles(t *testing.T) {
	const text = "Zq7xW-call-Jane"
	for _, drop := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			fs, config := vfs.NewMem(), newMadeCentre(1, 1, 1).config
			options := reportindex.Options{Dir: "reports", FS: fs, Now: time.Now, Config: func() *centre.Config { return config }}
			x, err := reportindex.Open(options)
			must(t, err)
			l := withValue(1, "reason", text)
			must(t, x.Apply(1, 1, []feed.Change{l.change(0, 2)}))
			must(t, x.Close())
			if !filesContain(t, fs, "reports", text) {
				t.Fatal("the files do not have the text before the erasure")
			}
			x, err = reportindex.Open(options)
			must(t, err)
			defer x.Close()
			l.write(customer, &conv.Event{Body: &conv.Event_Erased{Erased: &conv.Erase{}}})
			if drop {
				must(t, x.Drop(1))
			} else {
				must(t, x.Apply(1, 2, []feed.Change{l.change(2, 3)}))
			}
			if !x.Erasing() {
				t.Error("nothing is to be purged")
			}
			time.Sleep(time.Minute)
			if x.Erasing() || filesContain(t, fs, "reports", text) {
				t.Errorf("drop %v: the files still have the text", drop)
			}
		})
	}
}

func filesContain(t *testing.T, fs vfs.FS, dir, text string) bool {
	names, err := fs.List(dir)
	must(t, err)
	for _, name := range names {
		f, err := fs.Open(fs.PathJoin(dir, name))
		must(t, err)
		data, err := io.ReadAll(f)
		must(t, errors.Join(err, f.Close()))
		if bytes.Contains(data, []byte(text)) {
			return true
		}
	}
	return false
}
