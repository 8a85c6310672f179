package backup_test

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"parley/cluster/backup"
	"parley/engine/event"
)

func TestGapBeginsANewLogAndNeedsABackup(t *testing.T) {
	withShippers(t, func(t *testing.T, s *shipping) {
		s.backUp()
		s.down.Store(true)
		for range 8 {
			s.writeText(second, s.written[second], bytes.Repeat([]byte("x"), testRetainBytes/6))
			s.written[second]++
		}
		s.erase(second)
		s.moveLeader(0)
		time.Sleep(10 * time.Second)
		s.down.Store(false)
		s.talk(5)
		logs := s.logs(2)
		if logs[0].Name.Source() != logs[1].Name.Source() || !strings.Contains(string(logs[1].Name), "-000002-") {
			t.Errorf("%s follows %s", logs[1].Name, logs[0].Name)
		}
		s.wantAge(15*time.Second, time.Minute) // the new log is of no use without a backup
		s.backUp()
		time.Sleep(3 * time.Second)
		s.wantAge(0, 5*time.Second)
	})
}

func TestGapAfterARestartIsLoggedAndABusyOneNeedsABackup(t *testing.T) {
	for name, busy := range map[string]bool{"busy": true, "changes only at the ends": false} {
		t.Run(name, func(t *testing.T) {
			withShippers(t, func(t *testing.T, s *shipping) {
				write := func() {
					data, err := event.Encode(&event.Event{At: time.Now()})
					must(t, err)
					s.writeText(second, s.written[second], data)
					s.written[second]++
				}
				to := s.newKey()
				s.stop()
				s.startShippers(to)
				time.Sleep(time.Second)
				s.backUp()

				s.down.Store(true)
				write()
				time.Sleep(20 * time.Second)
				if busy {
					write()
				}
				s.stop()
				time.Sleep(20 * time.Second)
				write()
				s.down.Store(false)
				s.startShippers(to)
				time.Sleep(3 * time.Second)

				if times := s.logs(2)[1].Times; len(times) != 2 {
					t.Fatalf("the times that can be restored are %v", times)
				}
				needed, err := s.shippers[s.leader(0)].NeedsBackup(t.Context())
				if needed != busy || err != nil {
					t.Fatalf("a backup is needed: %v, %v", needed, err)
				}
				time.Sleep(3 * time.Second)
				s.wantAge(0, 5*time.Second) // the log needs no backup to be restored
				if busy {
					s.moveLeader(0) // the next leader has to make the backup
					time.Sleep(3 * time.Second)
					s.backUp()
					s.moveLeader(0)
					time.Sleep(3 * time.Second)
					if needed, err := s.shippers[s.leader(0)].NeedsBackup(t.Context()); needed || err != nil {
						t.Fatalf("a further backup is needed: %v, %v", needed, err)
					}
				}
				s.stop()
				logged := s.logged.String()
				if strings.Count(logged, "has a gap") != 1 || strings.Contains(logged, "a full backup follows") != busy {
					t.Errorf("the log is:\n%s", logged)
				}
			})
		})
	}
}

func TestBackupsForGapsAreAnHourApart(t *testing.T) {
	withShippers(t, func(t *testing.T, s *shipping) {
		shipper := s.shippers[s.leader(0)]
		s.backUp()
		s.talk(4)
		shipper.WantBackup()
		s.backUp()
		s.talk(4)
		shipper.WantBackup()
		if needed, err := shipper.NeedsBackup(t.Context()); needed || err != nil {
			t.Fatalf("the second gap needs a backup at once: %v", err)
		}
		s.ahead.Store(int64(time.Hour))
		s.backUp() // fails unless a backup is needed
	})
}

func TestShipperNoticesThatItsBackupWasRemoved(t *testing.T) {
	withShippers(t, func(t *testing.T, s *shipping) {
		s.backUp()
		all, err := backup.List(t.Context(), s.Folder)
		if err != nil || len(all) != 1 {
			t.Fatal(all, err)
		}
		must(t, s.FS.RemoveAll(backup.Location(s.Folder, all[0].Name)))
		time.Sleep(time.Minute)
		if needed, err := s.shippers[s.leader(0)].NeedsBackup(t.Context()); !needed || err != nil {
			t.Fatalf("no backup is needed: %v", err)
		}
		if s.shippers[s.leader(0)].Lost().IsZero() {
			t.Error("the loss is not reported")
		}
		time.Sleep(20 * time.Second)
		s.wantAge(20*time.Second, 30*time.Second)
	})
}

func TestShipperNoticesThatItsLogWasRemoved(t *testing.T) {
	withShippers(t, func(t *testing.T, s *shipping) {
		s.skew = 24 * time.Hour // the backup that loses its log keeps the last name
		s.backUp()
		s.skew = 0
		s.talk(4)
		time.Sleep(5 * time.Second)
		must(t, s.FS.RemoveAll(backup.Location(s.Folder, "log")))
		time.Sleep(time.Minute)
		s.backUp() // fails unless a backup is needed
	})
}
