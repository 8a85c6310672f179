package backup_test

import (
	"strings"
	"testing"
	"time"
)

func TestStoppedShipperLeavesNothingOutAndOtherRecipientsGetANewLog(t *testing.T) {
	withShippers(t, func(t *testing.T, s *shipping) {
		s.talk(2)
		s.write(all, s.written[all])
		s.written[all]++
		s.stop()
		s.complete()
		s.startShippers(s.newKey())
		time.Sleep(time.Second)
		s.logs(2)
	})
}

func TestShipperWarnsIfItStopsWithoutTheLastChanges(t *testing.T) {
	for _, c := range []struct{ backedUp, down, want bool }{{true, false, false}, {true, true, true}, {false, false, true}} {
		withShippers(t, func(t *testing.T, s *shipping) {
			if c.backedUp {
				s.backUp()
			}
			s.down.Store(c.down)
			s.talk(1)
			if s.stop(); strings.Contains(s.logged.String(), "keep its data folder") != c.want {
				t.Errorf("%+v, log: %s", c, &s.logged)
			}
		})
	}
}

// A node hands its shards over before it stops its shipper.
func TestDeposedShipperStopsAtOnce(t *testing.T) {
	withShippers(t, func(t *testing.T, s *shipping) {
		time.Sleep(4 * time.Second) // idle cuts are in the queue
		s.moveLeader(0)
		time.Sleep(100 * time.Millisecond)
		began := time.Now()
		if s.stop(); time.Since(began) > time.Second {
			t.Errorf("the stop has taken %s", time.Since(began))
		}
	})
}
