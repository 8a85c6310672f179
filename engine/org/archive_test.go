package org_test

import (
	"errors"
	"testing"

	"parley/engine/event"
	"parley/engine/org"
)

// The page of a queue does not list deactivated members, so nobody could find the one that prevents the archiving.
func TestADeactivatedMemberDoesNotKeepAQueueInUse(t *testing.T) {
	s := seeded(t)
	inbox, queue, deactivated := anInbox(), aQueue(), anAgent()
	inbox.Archived, queue.Archived, deactivated.Deactivated = true, true, true
	for i, step := range []struct {
		object any
		want   error
	}{
		{inbox, nil},
		{queue, org.ErrQueueArchived},
		{deactivated, nil},
		{queue, nil},
		{anAgent(), nil}, // is reactivated without the queue
		{anAgent(), org.ErrQueueArchived},
	} {
		if _, err := s.Command(event.System, put(step.object)); !errors.Is(err, step.want) {
			t.Fatalf("step %d: %v, want %v", i, err, step.want)
		}
	}
	if a := s.Machine.(*org.Machine).Config().Agent(ana); a.Deactivated || len(a.Queues) > 0 {
		t.Errorf("the agent is %v", a)
	}
}
