package backup_test

import (
	"testing"
	"time"
)

// The new replica of a shard begins with a snapshot, so only the node that has left has the entries before it.
func TestShardThatMovesLeavesNoGap(t *testing.T) {
	withShippers(t, func(t *testing.T, s *shipping) {
		s.stop()
		to := s.newKey()
		s.startShippers(to)
		time.Sleep(time.Second)
		s.stop()
		s.talk(1)
		s.want(second, 2)
		s.want(2, 1)
		s.startShippers(to)
		time.Sleep(time.Second)
		s.logs(2) // the second one is for the new key
	})
}
