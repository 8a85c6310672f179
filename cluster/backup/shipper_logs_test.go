package backup_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"parley/cluster/backup"
	"parley/cluster/cut"
	"parley/cluster/journal"
)

func TestNumberOfARemovedLogIsNotUsedAgain(t *testing.T) {
	withShippers(t, func(t *testing.T, s *shipping) {
		s.backUp()
		s.stop()
		must(t, s.FS.RemoveAll(backup.Location(s.Folder, "log")))
		s.startShippers(s.newKey())
		time.Sleep(time.Second)
		if name := s.logs(1)[0].Name; !strings.Contains(string(name), "-000002-") {
			t.Errorf("the second log is %s", name)
		}
	})
}

func TestSecondRestoreWithTheSameKeysGetsANewLog(t *testing.T) {
	withShippers(t, func(t *testing.T, s *shipping) {
		to := s.newKey()
		for _, step := range []struct{ origin, logs int }{{1, 2}, {1, 2}, {2, 3}} {
			s.stop()
			s.origin.Store(uint64(step.origin))
			s.startShippers(to)
			time.Sleep(time.Second)
			s.logs(step.logs)
		}
	})
}

// A node whose disk was reset to an older state writes other entries under the same numbers. They must not continue the log.
func TestLogOfADivergedClusterIsNotContinued(t *testing.T) {
	withShippers(t, func(t *testing.T, s *shipping) {
		s.talk(2)
		cutter := cut.New(cut.Options{Host: s.nodes[0].host, Marker: &cut.Marker{}})
		s.stop()
		for shard := range s.nodes[0].host.Shards() {
			s.want(shard, 0)
		}
		now, err := cutter.Take(t.Context(), nil, cut.Note{})
		must(t, err)
		for name, other := range map[string]journal.Position{
			"ahead":              {Index: now.At[2].Index + 1, Term: now.At[2].Term},
			"same index":         {Index: now.At[2].Index, Term: now.At[2].Term - 1},
			"other term earlier": {Index: now.At[2].Index - 1, Term: now.At[2].Term - 1},
		} {
			from := append([]journal.Position(nil), now.At...)
			from[2] = other
			taken, err := cutter.Take(t.Context(), from, cut.Note{})
			if err == nil {
				_, err = cutter.Read(t.Context(), from, taken, backup.RetainBytes)
			}
			if !errors.Is(err, cut.ErrRolledBack) {
				t.Errorf("%s: %v", name, err)
			}
		}
	})
}

// The first segment of a deposed leader arrives after its successor has looked for it. Later leaders, and a restore, take the last log.
func TestLogOfADeposedLeaderComesBeforeThatOfItsSuccessor(t *testing.T) {
	withShippers(t, func(t *testing.T, s *shipping) {
		for round := range 8 { // the names have a random part
			s.stop()
			s.delay.Store(int64(1500 * time.Millisecond))
			s.startShippers(s.newKey())
			time.Sleep(500 * time.Millisecond)
			s.moveLeader(0)
			s.talk(6)
			logs := s.logs(3 + 2*round)
			if last, written := logs[len(logs)-1].Name, s.shippers[s.leader(0)].Anchor().Log; last != written {
				t.Fatalf("the last log is %s, but %s is written", last, written)
			}
		}
	})
}
