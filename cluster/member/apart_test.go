package member

import (
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"parley/engine/id"
)

// hint records the last error that a node was informed of.
type hint struct {
	mu  sync.Mutex
	err error
}

func (h *hint) set(err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.err = err
}

func (h *hint) get() error {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.err
}

// After a recovery, nodes with data from before it are refused with the reason. If two nodes were each recovered alone, they
// refuse each other.
func TestRecoveredClustersStayApart(t *testing.T) {
	inBubble(t, func(w *world) {
		born := func(n byte, name string, recovered, birth uint64, seeds ...string) Options {
			o := w.options(n, n, name, seeds...)
			o.Self.Recovered, o.Self.Birth = recovered, birth
			o.Must = false
			return o
		}
		anew := w.join(born(1, "a", 2, 20))
		old := born(2, "b", 1, 10, seed(1))
		var told hint
		old.Abandoned = told.set
		w.join(old)
		w.until("b is told", time.Minute, func() bool { return told.get() != nil })
		if err := told.get(); !errors.Is(err, ErrAbandoned) || !strings.Contains(err.Error(), "continues with a") || !strings.Contains(err.Error(), "--join") {
			t.Errorf("b was told %v", err)
		}
		if _, known := sees(anew, "b"); known {
			t.Error("a took b in")
		}
		alone := born(3, "c", 2, 30, seed(1))
		alone.Must = true
		w.refused(alone, ErrTwoBirths)
		old = born(4, "d", 0, 5, seed(1))
		old.Must = true
		w.refused(old, ErrAbandoned)
		w.join(born(5, "e", 2, 20, seed(1)))
		w.until("its own are taken in", time.Minute, func() bool { m, ok := sees(anew, "e"); return ok && m.Alive })
	})
}

func TestSecretOfOneNeverRecoveredIsItsKey(t *testing.T) {
	key := Secret{Key: [32]byte{1, 2, 3}, Shards: id.MaxShards}
	if got, ok := decodeSecret(key.Key[:]); !ok || got != key || len(key.encode()) != 32 {
		t.Errorf("got %+v", got)
	}
	more := Secret{Key: key.Key, Recovered: 1, Mark: 2, Shards: id.MaxShards}
	if got, ok := decodeSecret(more.encode()); !ok || got != more {
		t.Errorf("got %+v", got)
	}
	few := Secret{Key: key.Key, Shards: id.DefaultShards}
	if got, ok := decodeSecret(few.encode()); !ok || got != few || few.Fingerprint() == key.Fingerprint() {
		t.Errorf("got %+v", got)
	}
	if n := len(few.encode()); n == len(key.encode()) || n == len(more.encode()) {
		t.Error("a node that supports only id.MaxShards can decode the secret of a cluster with fewer")
	}
	if _, ok := decodeSecret(Secret{Key: key.Key, Shards: id.MaxShards + 1}.encode()); ok {
		t.Error("too many shards are accepted")
	}
	other := more
	other.Mark++
	if key.Fingerprint() == more.Fingerprint() || more.Fingerprint() == other.Fingerprint() {
		t.Error("two clusters have one birth")
	}
	for _, n := range []int{0, 31, 33, 47, 49} {
		if _, ok := decodeSecret(make([]byte, n)); ok {
			t.Errorf("%d bytes are a secret", n)
		}
	}
}
