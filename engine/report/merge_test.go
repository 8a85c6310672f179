package report_test

import (
	"fmt"
	"strings"
	"testing"

	"parley/engine/msg/conv"
)

func merged() *conv.Event {
	return &conv.Event{Body: &conv.Event_Closed{Closed: &conv.Closed{Reason: conv.CloseReason_MERGED}}}
}

func resolvedAgain() *conv.Event {
	again := &conv.Resolved{By: conv.CloseReason_BY_AGENT, Survey: true, Unmerged: true}
	return &conv.Event{Body: &conv.Event_Resolved{Resolved: again}}
}

// resolutionClock returns the event with which the resolution target is met or missed.
func resolutionClock(result conv.Result) *conv.Event {
	clock := &conv.Clock{Target: conv.Target_RESOLUTION, Result: result}
	set := &conv.TargetsSet{Results: []*conv.Clock{clock}}
	return &conv.Event{Body: &conv.Event_TargetsSet{TargetsSet: set}}
}

func TestMergedConversations(t *testing.T) {
	type events = []*conv.Event
	undone, taken := reopened(false), assigned(ana)
	met, missed := resolutionClock(conv.Result_MET), resolutionClock(conv.Result_MISSED)
	for _, c := range []struct {
		name   string
		events events // after it has begun to wait
		want   string // count/of of the metrics that have a row
	}{
		{"while it waits", events{missed, merged()}, "merged 1/0, resolution_target 0/1"},
		{"after it was abandoned", events{resolved(), merged()}, "merged 1/0, demand 1/0"},
		{"after it was resolved", events{taken, resolved(), met, merged()},
			"merged 1/0, demand 1/0, abandoned 0/1, handling 1/0, resolution_target 1/1"},
		{"undone while it waits", events{merged(), undone, queued(sales), taken, resolved(), met},
			"demand 1/0, abandoned 0/1, handling 1/0, reopened 0/1, resolution_target 1/1"},
		{"undone after a breach", events{taken, missed, merged(), undone, taken, resolved()},
			"demand 1/0, abandoned 0/1, handling 2/0, reopened 0/1, resolution_target 0/1"},
		{"undone after it was resolved", events{taken, resolved(), met, merged(), resolvedAgain()},
			"demand 1/0, abandoned 0/1, handling 1/0, reopened 0/1, resolution_target 1/1"},
		{"undone for an unanswered message", events{taken, resolved(), merged(), undone},
			"demand 1/0, abandoned 0/1, handling 1/0, reopened 1/1"},
		{"a target that is resolved again", events{taken, resolved(), undone, taken, restored(3000)},
			"demand 1/0, abandoned 0/1, handling 1/0, reopened 0/1"},
		{"a target that is reopened later",
			events{taken, resolved(), undone, restored(2000), undone, taken, resolvedAfterUndo(2000)},
			"demand 1/0, abandoned 0/1, handling 2/0, reopened 1/2"},
		{"merged again", events{merged(), undone, queued(sales), merged()}, "merged 1/0"},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := newLog().then(started(), queued(sales)).then(c.events...)
			var rows []string
			for metric := range strings.FieldsSeq("merged demand abandoned handling reopened resolution_target") {
				row := firstHour(t, l, metric)
				if row.GetCount()+row.GetOf() > 0 {
					rows = append(rows, fmt.Sprintf("%s %d/%d", metric, row.Count, row.Of))
				}
			}
			got := strings.Join(rows, ", ")
			if got != c.want {
				t.Errorf("%s\nwant %s", got, c.want)
			}
		})
	}
}

func TestARatingCountsForAMergedConversation(t *testing.T) {
	asked := &conv.Event{Body: &conv.Event_RatingRequest{RatingRequest: &conv.RatingRequest{
		State: conv.RatingRequest_ASKED, Via: "email",
	}}}
	good := &conv.Event{Body: &conv.Event_Rated{Rated: &conv.Rated{Score: 3}}}
	l := newLog().then(started(), queued(sales), assigned(ana), resolved(), asked, merged(), good)
	for _, metric := range []string{"rating_response", "satisfaction"} {
		if row := firstHour(t, l, metric); row.GetCount() != 1 || row.GetOf() != 1 {
			t.Errorf("%s: %v", metric, row)
		}
	}
}

// restored returns the resolution of a target whose merge is undone, and which was first resolved some time ago.
func restored(agoMS int64) *conv.Event {
	return &conv.Event{Body: &conv.Event_Resolved{Resolved: &conv.Resolved{Restored: true, UndoMs: agoMS}}}
}
