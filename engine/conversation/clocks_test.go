package conversation_test

import (
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

func inUTC(string) *time.Location { return time.UTC }

func TestT20ReplyIsDueInBusinessHours(t *testing.T) {
	const minute = int64(60_000)
	queue := id.ID{1: 1}
	at := func(clock string) int64 {
		when, err := time.Parse(time.DateTime, "2026-03-02 "+clock) // a Monday
		if err != nil {
			t.Fatal(err)
		}
		return when.UnixMilli()
	}
	office := &centre.BusinessHours{Week: &centre.Week{Open: []*centre.Span{{Day: 1, From: 9 * 60, To: 17 * 60}, {Day: 2, From: 9 * 60, To: 17 * 60}}}}
	open := conv.View{Status: conv.Status_OPEN, UnansweredSince: at("12:00:00"), AssignedAt: at("12:01:00")}
	for _, tt := range []struct {
		name      string
		queue     *centre.Queue
		change    func(v *conv.View)
		warn, due int64
	}{
		{"first reply, from the assignment", &centre.Queue{}, func(*conv.View) {}, at("12:02:30"), at("12:04:00")},
		{"next reply, from the message", &centre.Queue{}, func(v *conv.View) { v.Answered = true }, at("12:02:30"), at("12:05:00")},
		{"reply_ms alone holds for both", &centre.Queue{ReplyMs: 10 * minute}, func(v *conv.View) { v.Answered = true }, at("12:05:00"), at("12:10:00")},
		{"own target", &centre.Queue{ReplyMs: 10 * minute, NextReplyMs: 2 * minute}, func(v *conv.View) { v.Answered = true }, at("12:01:00"), at("12:02:00")},
		{"closing time", &centre.Queue{Hours: office, NextReplyMs: 10 * minute}, func(v *conv.View) { v.Answered, v.UnansweredSince = true, at("16:55:00") }, at("17:00:00"), at("09:05:00") + 24*60*minute},
		{"never open", &centre.Queue{Hours: &centre.BusinessHours{Week: &centre.Week{}}}, func(*conv.View) {}, 0, 0},
		{"off", &centre.Queue{ReplyMs: 10 * minute, FirstReplyMs: centre.Off}, func(*conv.View) {}, 0, 0},
		{"answered", &centre.Queue{}, func(v *conv.View) { v.UnansweredSince = 0 }, 0, 0},
		{"parked", &centre.Queue{}, func(v *conv.View) { v.Status = conv.Status_PENDING }, 0, 0},
		{"ticket", &centre.Queue{}, func(v *conv.View) { v.Kind = conv.Kind_KIND_TICKET }, 0, 0},
	} {
		v := &conv.View{Queue: queue.Bytes(), Status: open.Status, UnansweredSince: open.UnansweredSince, AssignedAt: open.AssignedAt}
		tt.change(v)
		reply, _ := conversation.Clocks(v, &centre.Config{Queues: map[id.ID]*centre.Queue{queue: tt.queue}}, inUTC)
		warn, due := reply.Near, reply.Due
		if warn != tt.warn || due != tt.due {
			t.Errorf("%s: warned at %v, due at %v", tt.name, time.UnixMilli(warn).UTC(), time.UnixMilli(due).UTC())
		}
	}
}

func TestF61ResolutionIsDueInBusinessHours(t *testing.T) {
	const hour = int64(3_600_000)
	queue, monday := id.ID{1: 1}, time.Date(2026, 3, 2, 15, 0, 0, 0, time.UTC).UnixMilli()
	office := &centre.BusinessHours{Week: &centre.Week{Open: []*centre.Span{{Day: 1, From: 9 * 60, To: 17 * 60}, {Day: 2, From: 9 * 60, To: 17 * 60}}}}
	for _, tt := range []struct {
		name   string
		target int64
		view   *conv.View
		due    int64
	}{
		{"over closing time", 3 * hour, &conv.View{Status: conv.Status_PENDING, StartedAt: monday}, monday + 19*hour},
		{"a ticket too", hour, &conv.View{Status: conv.Status_NEW, Kind: conv.Kind_KIND_TICKET, StartedAt: monday}, monday + hour},
		{"again since the customer came back", hour, &conv.View{Status: conv.Status_OPEN, StartedAt: monday, ReopenedAt: monday + hour/2}, monday + 3*hour/2},
		{"resolved", hour, &conv.View{Status: conv.Status_RESOLVED, StartedAt: monday}, 0},
		{"no limit", 0, &conv.View{Status: conv.Status_OPEN, StartedAt: monday}, 0},
		{"off", centre.Off, &conv.View{Status: conv.Status_OPEN, StartedAt: monday}, 0},
	} {
		tt.view.Queue = queue.Bytes()
		if _, c := conversation.Clocks(tt.view, &centre.Config{Queues: map[id.ID]*centre.Queue{queue: {Hours: office, ResolveMs: tt.target}}}, inUTC); c.Due != tt.due {
			t.Errorf("%s: due at %v", tt.name, time.UnixMilli(c.Due).UTC())
		}
	}
}
