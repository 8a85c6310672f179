package replica_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/cluster/replica"
)

// A node whose folder is put back from an older copy ends with the reason. The folder is refused from then on, but
// it is not emptied, because the node cannot know what the others have.
func TestAnOlderCopyOfAFolderEndsTheNode(t *testing.T) {
	for name, nodes := range map[string]int{"of three": 3, "of two": 2} {
		t.Run(name, func(t *testing.T) {
			liveTuned(t, nodes, func(*member, *journal.Options, *replica.Options) {}, func(t *testing.T, c *cluster) {
				c.want(c.nodes...)
				c.write(1, 0)
				m := c.nodes[(c.leader(1).n+1)%nodes]
				m.stop()
				older := vfs.NewMem()
				if _, err := vfs.Clone(m.fs, older, journaltest.Dir, journaltest.Dir); err != nil {
					t.Fatal(err)
				}
				m.start()
				for version := range uint64(5) {
					c.write(1, version+1)
				}
				c.until("applied", 5*time.Second, func() bool {
					l, err := m.host.Load(1, conv(1), none)
					return err == nil && l.Version == 6
				})
				m.stop()

				m.fs = older
				m.start()
				c.until("ended", 5*time.Second, func() bool { return m.ended.Load() != nil })
				if err := *m.ended.Load(); !errors.Is(err, replica.ErrOutdated) {
					t.Errorf("ended with %v", err)
				}
				m.stop()
				if err := journal.ClearCondemned(older, journaltest.Dir); err != nil { // as each start does
					t.Fatal(err)
				}
				if kept, err := journal.Exists(older, journaltest.Dir); !kept {
					t.Fatalf("the folder was emptied: %v", err)
				}
				s, err := journal.OpenStore(journaltest.Options(older))
				if err == nil {
					defer s.Close()
				}
				if !errors.Is(err, journal.ErrBlocked) || !strings.Contains(err.Error(), "parley cluster recover") {
					t.Errorf("the folder opens with %v", err)
				}
			})
		})
	}
}
