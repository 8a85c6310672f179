package report

import (
	"encoding/binary"
	"errors"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/engine/id"
	"parley/engine/report"
)

func openEmpty(t *testing.T) *Index {
	t.Helper()
	x, err := Open(Options{Dir: "reports", FS: vfs.NewMem(), Now: time.Now})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = x.Close() })
	return x
}

func TestRowCacheIsBoundedAndKeepsNoReplacedValue(t *testing.T) {
	var c rowCache
	key := func(n int) (k rowKey) {
		binary.BigEndian.PutUint32(k.entity[:], uint32(n))
		return k
	}
	for n := range 2*generationRows + 1 {
		c.put(key(n), []byte("before"))
	}
	if rows := len(c.young) + len(c.old); rows != generationRows+1 {
		t.Errorf("the cache has %d rows", rows)
	}
	replaced := key(generationRows)
	c.put(replaced, []byte("after"))
	if string(c.young[replaced]) != "after" || c.old[replaced] != nil {
		t.Errorf("the cache has %q and %q", c.young[replaced], c.old[replaced])
	}
}

func TestFailedCommitLeavesNoRowInTheCache(t *testing.T) {
	x, agent := openEmpty(t), id.ID{1}
	damaged := dayOf(report.Kind_STARTED, 0)
	b := x.store.Batch()
	b.Set(damaged.blockKey(1, 0), []byte{1})
	if err := b.Commit(); err != nil {
		t.Fatal(err)
	}
	w := x.writer(1, nil)
	w.add(1, &report.Measurement{Kind: damaged.kind})
	w.workloads[agent] = &report.Workload{Seq: 7}
	if err := w.commit(1); !errors.Is(err, report.ErrBlock) {
		t.Fatalf("the error is %v", err)
	}
	load, err := x.writer(1, nil).workload(agent)
	if err != nil || load.Seq != 0 {
		t.Errorf("the workload is %v, %v", load, err)
	}
}
