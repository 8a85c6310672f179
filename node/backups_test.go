package node

import (
	"testing"
	"time"
)

// docs/operate/backup.md promises a minute, which must also hold right after an outage of the destination.
func TestTheListOfErasuresIsRetriedWithinAMinute(t *testing.T) {
	if wait := erasuresPoll.longestRetry; wait >= time.Minute {
		t.Errorf("the schedule waits %s", wait)
	}
}
