package node

import (
	"testing"
	"time"
)

// docs/operate/backup.md promises a minute, which must also hold right after an outage of the destination.
func TestTheListOfErasuresIsRetriedWithinAMinute(t *testing.T) {
	wait := erasuresPoll.interval
	for range 20 {
		wait = erasuresPoll.backoff(wait)
	}
	if wait >= time.Minute {
		t.Errorf("the schedule waits %s", wait)
	}
}
