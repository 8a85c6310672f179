package backup_test

import (
	"errors"
	"testing"
	"time"

	"parley/cluster/backup"
	"parley/cluster/journal"
)

func TestShipperStoresEverythingWithinFiveSeconds(t *testing.T) {
	withShippers(t, func(t *testing.T, s *shipping) {
		for round := range 8 {
			s.talk(1 + round%3)
			s.moveLeader([]uint16{0, all}[round%2])
			time.Sleep(4 * time.Second) // talk has waited for a second
			s.complete()
		}
		if _, err := backup.ReadShipped(t.Context(), s.Folder, nil); !errors.Is(err, backup.ErrNoKey) {
			t.Errorf("without a key: %v", err)
		}
	})
}

func TestIdleShipperWritesNothing(t *testing.T) {
	withShippers(t, func(t *testing.T, s *shipping) {
		s.backUp()
		s.talk(1)
		time.Sleep(5 * time.Second)
		before := s.complete().Segments
		time.Sleep(time.Minute)
		s.wantAge(0, 5*time.Second)
		s.moveLeader(0)
		if time.Sleep(time.Minute); s.complete().Segments != before {
			t.Error("an idle cluster has written a segment")
		}
		s.moveLeader(0) // the next leader's first cut has work, and yet the idle time can be restored
		s.talk(1)
		time.Sleep(4 * time.Second)
		s.complete()
	})
}

func TestShipperOutlastsAStoreThatIsDownOrSlow(t *testing.T) {
	withShippers(t, func(t *testing.T, s *shipping) {
		s.backUp()
		s.down.Store(true)
		s.talk(20)
		s.erase(all)
		s.wantAge(20*time.Second, 30*time.Second)
		s.down.Store(false)
		s.delay.Store(int64(7 * time.Second))
		s.talk(20)
		s.delay.Store(0)
		time.Sleep(10 * time.Second)
		s.complete()
		s.wantAge(0, 5*time.Second)
	})
}

func TestOneWriteThatHangsDoesNotHoldUpTheLog(t *testing.T) {
	withShippers(t, func(t *testing.T, s *shipping) {
		s.stall.Store(true)
		s.talk(1)
		time.Sleep(4 * time.Second)
		s.complete()
	})
}

func TestNextLeaderReadsEntriesThatAnErasureHasTruncated(t *testing.T) {
	withShippers(t, func(t *testing.T, s *shipping) {
		s.down.Store(true)
		s.talk(2)
		s.erase(second)
		s.moveLeader(0)
		time.Sleep(time.Second)
		s.down.Store(false)
		time.Sleep(3 * time.Second)
		log := s.logs(1)[0]
		events := 0
		for _, run := range log.Runs {
			_ = run.Batches(func(b *journal.Batch) { events += len(b.Events) + len(b.Erased) })
		}
		if events != 2*4+1 || len(log.Times) != 2 { // the cuts of the first leader are lost
			t.Errorf("%d events, times %v", events, log.Times)
		}
	})
}
