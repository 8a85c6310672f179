package backup_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/cluster/member"
	"parley/engine/id"
)

// pinnableHost is a node that offers only pinned states.
type pinnableHost struct {
	backup.Host
	store *journal.Store
}

func (s pinnableHost) Snapshot(shard uint16) (*journal.Snapshot, error) {
	return s.store.Snapshot(shard)
}

// peerAnswers calls a coordinator's handlers by their names, so that a test can send requests itself.
type peerAnswers map[string]member.Answer

func (a peerAnswers) Answer(question string, f member.Answer) { a[question] = f }

func (a peerAnswers) Ask(context.Context, id.ID, string, []byte) ([]byte, error) {
	return nil, errors.New("nobody is there")
}

func (a peerAnswers) ask(question, order string, args ...any) ([]byte, error) {
	return a[question](id.ID{}, fmt.Appendf(nil, order, args...))
}

// Requests for pins may arrive twice, or late from an earlier attempt. A coordinator that closes releases all pins, so that
// the store can close.
func TestEveryPinIsLetGo(t *testing.T) {
	s, err := journal.OpenStore(journaltest.Options(vfs.NewMem()))
	must(t, err)
	a := peerAnswers{}
	coordinator := backup.New(backup.Options{Host: pinnableHost{store: s}, Requests: a, Now: time.Now})
	for _, shards := range []string{"[7]", "[7,8,7]", "[8]"} {
		if _, err := a.ask("backup-pin", `{"t":1,"s":%s}`, shards); err != nil {
			t.Fatal(err)
		}
	}
	coordinator.Close()
	if _, err := a.ask("backup-pin", `{"t":1,"s":[7]}`); !errors.Is(err, journal.ErrStopped) {
		t.Errorf("asked to pin after the end: %v", err)
	}
	closed := make(chan error, 1)
	go func() { closed <- s.Close() }()
	select {
	case err := <-closed:
		if err != nil {
			t.Error(err)
		}
	case <-time.After(20 * time.Second):
		t.Error("the store waits for a pin that nobody lets go")
	}
}

// A read after the end returns nothing, and the next read continues at its own position.
func TestPieceFromBehindTheEnd(t *testing.T) {
	s, a := origin(t), peerAnswers{}
	coordinator := backup.New(backup.Options{Host: pinnableHost{store: s}, Requests: a, Now: time.Now})
	defer coordinator.Close()
	if _, err := a.ask("backup-pin", `{"t":1,"s":[7]}`); err != nil {
		t.Fatal(err)
	}
	if b, err := a.ask("backup-read", `{"t":1,"s":[7],"o":100000000}`); err == nil {
		t.Errorf("%d bytes from behind the end", len(b))
	}
	b, err := a.ask("backup-read", `{"t":1,"s":[7]}`)
	if want := snapshot(t, s, shard7); err != nil || b[0] != 1 || !bytes.Equal(b[1:], want) {
		t.Errorf("%d bytes, not %d: %v", len(b)-1, len(want), err)
	}
}
