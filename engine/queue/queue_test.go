package queue_test

import (
	"encoding/binary"
	"errors"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/engine/queue"
	"parley/engine/stage"
)

var (
	self = stage.ID(10)
	talk = event.Entity(id.Ref{Kind: id.Conversation, ID: stage.ID(100)})
)

func begin() *stage.Stage {
	return stage.New(queue.Type(), id.Ref{Kind: id.Queue, ID: self}, &centre.Config{
		Queues: map[id.ID]*centre.Queue{self: {Id: self.Bytes()}},
	})
}

func machine(s *stage.Stage) *queue.Machine { return s.Machine.(*queue.Machine) }

func must(t testing.TB, s *stage.Stage, c *que.Command) entity.Outcome {
	t.Helper()
	out, err := s.Command(talk, c)
	if err != nil {
		t.Fatalf("%v: %v", c, err)
	}
	return out
}

func enqueue(c, n uint64, rank *conv.Rank) *que.Command {
	return &que.Command{Body: &que.Command_Enqueue{Enqueue: &que.Enqueue{Conversation: stage.ID(c).Bytes(), N: n, Rank: rank}}}
}

func passing(c, n uint64, agent id.ID, d time.Duration) *que.Command {
	e := enqueue(c, n, &conv.Rank{SinceMs: 1})
	e.GetEnqueue().Exclude, e.GetEnqueue().ExcludeMs = agent.Bytes(), d.Milliseconds()
	return e
}

func remove(c, n uint64, why que.LeftWhy) *que.Command {
	return &que.Command{Body: &que.Command_Remove{Remove: &que.Remove{Conversation: stage.ID(c).Bytes(), N: n, Why: why}}}
}

func staffing(staffed bool) *que.Command {
	return &que.Command{Body: &que.Command_Staffing{Staffing: &que.Staffing{Staffed: staffed}}}
}

// If a queue had no agents while a conversation waited, it does not count as abandoned when its customer leaves.
func TestStaffing(t *testing.T) {
	s := begin()
	kept := func(since time.Time) bool {
		out := must(t, s, &que.Command{Body: &que.Command_Abandon{Abandon: &que.Abandon{SinceMs: since.UnixMilli()}}})
		return out.Reply.(*que.Reply).Keep
	}
	morning := s.Now
	if out := must(t, s, staffing(true)); len(out.Events) > 0 || kept(morning) {
		t.Fatalf("a queue counts as staffed until it is told otherwise: %v", out.Events)
	}
	must(t, s, staffing(false))
	if out := must(t, s, staffing(false)); len(out.Events) > 0 || !machine(s).Digest(self).Unstaffed || !kept(morning) {
		t.Fatalf("unstaffed: %v", out.Events)
	}
	s.Now = s.Now.Add(time.Hour)
	must(t, s, staffing(true))
	if machine(s).Digest(self).Unstaffed || !kept(morning) || kept(s.Now) {
		t.Fatal("staffed again: whoever waited before is kept, and who comes now is not")
	}
}

func offered(c, n, r uint64) *que.Command {
	return &que.Command{Body: &que.Command_Offered{Offered: &que.Offered{Conversation: stage.ID(c).Bytes(), N: n, R: stage.ID(r).Bytes(), Agent: stage.ID(1).Bytes()}}}
}

// A queue without members moves its waiting conversations to another queue, one batch at a time. Each one that leaves makes
// room for the next.
func TestQueueWithoutMembers(t *testing.T) {
	s := begin()
	sent := func(out entity.Outcome) (list []uint64) {
		for _, e := range out.Effects {
			if e.Body.(*conv.Command).GetReroute() != nil {
				list = append(list, binary.BigEndian.Uint64(e.Target.ID[8:]))
			}
		}
		return list
	}
	s.Config.Agents = map[id.ID]*centre.Agent{stage.ID(1): {Queues: []*centre.Member{{Queue: self.Bytes()}}}}
	for n := range uint64(300) {
		if got := sent(must(t, s, enqueue(1000+n, 1, &conv.Rank{SinceMs: int64(n)}))); got != nil {
			t.Fatalf("a queue with members sends on %v", got)
		}
	}
	if got := sent(s.Wake()); got != nil {
		t.Fatalf("a queue with members sends on %v", got)
	}
	s.Config.Agents = nil
	out, err := s.Do(entity.Input{By: event.System, Wake: true})
	if got := sent(out); err != nil || len(got) != 200 || got[0] != 1000 || got[199] != 1199 {
		t.Fatalf("%d sent on: %v", len(got), err)
	}
	if got := sent(must(t, s, remove(1000, 1, que.LeftWhy_TRANSFERRED))); len(got) != 1 || got[0] != 1200 {
		t.Fatalf("then %v", got)
	}
	if got := sent(must(t, s, enqueue(2000, 1, &conv.Rank{SinceMs: 5000}))); len(got) != 1 || got[0] != 2000 {
		t.Fatalf("one that comes late: %v", got)
	}
	if d := machine(s).Digest(self); d.Assigned != 0 || d.Ended != 0 {
		t.Fatalf("counted as served: %v", d)
	}
}

func position(t *testing.T, s *stage.Stage, c uint64, want int) {
	t.Helper()
	if got := machine(s).Position(stage.ID(c)); got != want {
		t.Errorf("%d stands at %d, want %d", c, got, want)
	}
}

func TestOrder(t *testing.T) {
	s := begin()
	for c, r := range map[uint64]*conv.Rank{
		5: {QueuePriority: 50, SinceMs: 200},
		4: {QueuePriority: 50, SinceMs: 100},
		6: {QueuePriority: 50, SinceMs: 200},
		3: {QueuePriority: 50, Priority: 2, SinceMs: 900}, // before normal ones
		2: {QueuePriority: 1, SinceMs: 999},
		1: {QueuePriority: 99, SinceMs: 999, Head: true},
	} {
		must(t, s, enqueue(c, 1, r))
	}
	for c := uint64(1); c <= 6; c++ {
		position(t, s, c, int(c))
	}
	if out := must(t, s, enqueue(7, 1, &conv.Rank{QueuePriority: 50, SinceMs: 150})); out.Reply.(*que.Reply).Position != 5 {
		t.Fatalf("told %v", out.Reply)
	}
	position(t, s, 7, 5)
	if out := must(t, s, enqueue(1, 2, &conv.Rank{QueuePriority: 50, SinceMs: 150})); out.Reply.(*que.Reply).Position != 4 {
		t.Fatalf("told %v", out.Reply)
	}
	position(t, s, 1, 4)
}

func TestAttempts(t *testing.T) {
	s := begin()
	rank := &conv.Rank{SinceMs: 1}
	must(t, s, enqueue(1, 3, rank))
	must(t, s, enqueue(1, 2, rank)) // a late copy
	must(t, s, enqueue(1, 3, rank))
	if len(s.Log) != 1 {
		t.Fatalf("%d events", len(s.Log))
	}
	must(t, s, offered(1, 2, 7)) // of an earlier attempt
	must(t, s, remove(1, 2, que.LeftWhy_ENDED))
	if w := machine(s).Waiting(stage.ID(1)); w.Offered() || w.N != 3 {
		t.Fatalf("%+v", w)
	}
	must(t, s, offered(1, 3, 7))
	must(t, s, offered(1, 3, 7))
	if w := machine(s).Waiting(stage.ID(1)); !w.Offered() {
		t.Fatal("no offer out")
	}
	must(t, s, enqueue(1, 4, rank))
	if w := machine(s).Waiting(stage.ID(1)); w.Offered() || w.N != 4 {
		t.Fatalf("%+v", w)
	}
	must(t, s, remove(1, 5, que.LeftWhy_ASSIGNED))
	must(t, s, enqueue(1, 5, rank)) // late: the conversation has left
	position(t, s, 1, 0)
	must(t, s, enqueue(1, 6, rank))
	position(t, s, 1, 1)
	if d := machine(s).Digest(self); d.Assigned != 1 || d.Ended != 0 {
		t.Fatalf("digest %v", d)
	}
	if err := s.Check(); err != nil {
		t.Fatal(err)
	}
}

// A parked Enqueue that is repeated after its Remove does not add the conversation again.
func TestRemoveBeforeEnqueue(t *testing.T) {
	s := begin()
	must(t, s, remove(1, 1, que.LeftWhy_ENDED))
	must(t, s, enqueue(1, 1, &conv.Rank{}))
	position(t, s, 1, 0)
	if d := machine(s).Digest(self); d.Ended != 0 {
		t.Fatal("counted one who never waited")
	}
	for c := uint64(1000); c < 1000+1024; c++ {
		must(t, s, remove(c, 1, que.LeftWhy_VOID))
	}
	if got := machine(s).Known(stage.ID(1)); got != 0 {
		t.Fatalf("still known: %d", got)
	}
	if len(s.Rows) != 1024 {
		t.Fatalf("%d rows", len(s.Rows))
	}
	if err := s.Check(); err != nil {
		t.Fatal(err)
	}
}

func TestExclusionsAccumulateAndEnd(t *testing.T) {
	s := begin()
	must(t, s, passing(1, 1, stage.ID(1), 0))
	s.Advance(40 * time.Second)
	must(t, s, passing(1, 2, stage.ID(2), 10*time.Second))
	w := machine(s).Waiting(stage.ID(1))
	if len(w.Exclude) != 2 || w.Exclude[0].Until != s.Now.Add(20*time.Second).UnixMilli() || w.Exclude[1].Until != s.Now.Add(10*time.Second).UnixMilli() {
		t.Fatalf("%+v", w.Exclude)
	}
	s.Advance(20 * time.Second)
	must(t, s, passing(1, 3, stage.ID(3), time.Second))
	if w := machine(s).Waiting(stage.ID(1)); len(w.Exclude) != 1 {
		t.Fatalf("%+v", w.Exclude)
	}
}

func TestRefusals(t *testing.T) {
	s := begin()
	for name, tt := range map[string]struct {
		by   event.Author
		cmd  *que.Command
		want error
	}{
		"no conversation": {talk, &que.Command{Body: &que.Command_Enqueue{Enqueue: &que.Enqueue{N: 1, Rank: &conv.Rank{}}}}, entity.ErrInvalid},
		"no attempt":      {talk, enqueue(1, 0, &conv.Rank{}), entity.ErrInvalid},
		"no rank":         {talk, enqueue(1, 1, nil), entity.ErrInvalid},
		"no r":            {talk, &que.Command{Body: &que.Command_Offered{Offered: &que.Offered{}}}, entity.ErrInvalid},
		"remove nothing":  {talk, remove(1, 0, 0), entity.ErrInvalid},
		"nothing":         {talk, &que.Command{}, entity.ErrUnknownCommand},
		"customer":        {event.Customer(stage.ID(1)), remove(1, 1, 0), entity.ErrForbidden},
		"agent":           {event.Agent(stage.ID(1)), remove(1, 1, 0), entity.ErrForbidden},
	} {
		if _, err := s.Command(tt.by, tt.cmd); !errors.Is(err, tt.want) {
			t.Errorf("%s: %v, want %v", name, err, tt.want)
		}
	}
	if out := s.Wake(); len(out.Events) != 0 || !s.Machine.Wake().IsZero() {
		t.Errorf("a queue has no deadline: %v", out.Events)
	}
	delete(s.Config.Queues, self)
	if _, err := s.Command(talk, enqueue(1, 1, &conv.Rank{})); !errors.Is(err, queue.ErrGone) {
		t.Errorf("gone: %v", err)
	}
}

// Times without waiting conversations are not included in the time per assignment, and a single long wait has little effect.
func TestEmptyHoursAreNoService(t *testing.T) {
	s := begin()
	for c := uint64(1); c <= 9; c++ {
		s.Advance(time.Hour)
		must(t, s, enqueue(c, 1, &conv.Rank{SinceMs: s.Env().Now.UnixMilli()}))
		took := 8 * time.Second
		if c == 4 {
			took = 10 * time.Hour
		}
		s.Advance(took)
		must(t, s, remove(c, 1, que.LeftWhy_ASSIGNED))
	}
	if d := machine(s).Digest(self); d.PerAssignmentMs != 8000 {
		t.Fatalf("an assignment takes %d ms, not 8,000", d.PerAssignmentMs)
	}
}

// A conversation that returns from an agent keeps its age. The time with the agent is not included in the queue's time per
// assignment.
func TestAnHourWithAnAgentIsNoService(t *testing.T) {
	s := begin()
	began := s.Env().Now.UnixMilli()
	must(t, s, enqueue(1, 1, &conv.Rank{SinceMs: began}))
	s.Advance(8 * time.Second)
	must(t, s, remove(1, 1, que.LeftWhy_ASSIGNED))
	s.Advance(time.Hour)
	must(t, s, enqueue(1, 2, &conv.Rank{SinceMs: began}))
	if d := machine(s).Digest(self); d.UnservedSince != s.Env().Now.UnixMilli() {
		t.Errorf("unserved for %d ms", s.Env().Now.UnixMilli()-d.UnservedSince)
	}
	s.Advance(4 * time.Second)
	must(t, s, enqueue(2, 1, &conv.Rank{SinceMs: s.Env().Now.UnixMilli()})) // the queue has not been served since the first
	s.Advance(4 * time.Second)
	must(t, s, remove(1, 2, que.LeftWhy_ASSIGNED))
	s.Advance(8 * time.Second)
	must(t, s, remove(2, 1, que.LeftWhy_ASSIGNED))
	if d := machine(s).Digest(self); d.PerAssignmentMs != 8000 || d.UnservedSince != 0 {
		t.Errorf("an assignment takes %d ms, not 8,000; unserved since %d", d.PerAssignmentMs, d.UnservedSince)
	}
}

func TestDigest(t *testing.T) {
	s := begin()
	for c := uint64(1); c <= 1000; c++ {
		must(t, s, enqueue(c, 1, &conv.Rank{QueuePriority: 50, SinceMs: int64(c)}))
	}
	for c := uint64(1); c <= 30; c++ {
		s.Advance(2 * time.Second)
		must(t, s, remove(c, 1, que.LeftWhy_ASSIGNED))
	}
	must(t, s, remove(31, 1, que.LeftWhy_ENDED))
	must(t, s, offered(32, 1, 7))
	d := machine(s).Digest(self)
	if d.Waiting != 969 || d.OldestSince != 32 || len(d.First) != 20 || d.Assigned != 30 || d.Ended != 1 || d.PerAssignmentMs != 2000 {
		t.Fatalf("digest: %d waiting since %d, first %d, assigned %d, ended %d, every %d ms",
			d.Waiting, d.OldestSince, len(d.First), d.Assigned, d.Ended, d.PerAssignmentMs)
	}
	if now := s.Env().Now.UnixMilli(); d.UnservedSince != now {
		t.Fatalf("nobody assigned since %d, not %d", d.UnservedSince, now)
	}
	if id.FromBytes(d.First[0].R) != stage.ID(7) || id.FromBytes(d.First[0].Conversation) != stage.ID(32) {
		t.Fatalf("first %v", d.First[0])
	}
	if len(d.Marks) < 200 || len(d.Marks) > 245 || d.Marks[0].Rank.SinceMs != int64(31+d.Marks[0].Position) {
		t.Fatalf("%d marks, first %v", len(d.Marks), d.Marks[0])
	}
	n := 0
	for w := range machine(s).All(self) {
		if n++; w.Queue != self || n == 1 && !w.Offered() {
			t.Fatalf("%+v", w)
		}
	}
	if n != 969 {
		t.Fatalf("walked %d", n)
	}
}

func TestGolden(t *testing.T) {
	s := begin()
	must(t, s, enqueue(1, 1, &conv.Rank{QueuePriority: 50, Priority: 2, SinceMs: 5}))
	must(t, s, passing(2, 1, stage.ID(1), time.Minute))
	must(t, s, offered(1, 1, 7))
	must(t, s, enqueue(3, 2, &conv.Rank{QueuePriority: 50, SinceMs: 5, Head: true}))
	for _, c := range []*que.Command{remove(1, 1, que.LeftWhy_ASSIGNED), remove(9, 4, que.LeftWhy_VOID), remove(3, 2, que.LeftWhy_ENDED)} {
		c.GetRemove().Late = true
		must(t, s, c)
	}
	for c := uint64(11); c <= 15; c++ { // the last two get an estimate
		must(t, s, enqueue(c, 1, &conv.Rank{SinceMs: 5}))
		s.Advance(time.Duration(c-10) * time.Minute)
		must(t, s, remove(c, 1, que.LeftWhy_ASSIGNED))
	}
	must(t, s, enqueue(16, 1, &conv.Rank{SinceMs: 5}))
	must(t, s, staffing(false))
	s.Golden(t, "queue")
}

// A message that was left outside of business hours is kept, although an agent served the queue all the time.
func TestClosedTimeKeepsWhoWaits(t *testing.T) {
	s := begin()
	now := s.Now.UTC()
	open := func(from, to time.Time) {
		spans := []*centre.Span{{From: int32(from.Hour()*60 + from.Minute()), To: int32(to.Hour()*60 + to.Minute())}}
		s.Config.Queues[self].Hours = &centre.BusinessHours{Week: &centre.Week{}, Holidays: []*centre.Holiday{{Date: now.Format(time.DateOnly), Open: spans}}}
	}
	keeps := func(since time.Time) bool {
		out := must(t, s, &que.Command{Body: &que.Command_Abandon{Abandon: &que.Abandon{SinceMs: since.UnixMilli()}}})
		return out.Reply.(*que.Reply).Keep
	}
	open(now.Add(-2*time.Hour), now.Add(time.Hour))
	if keeps(now.Add(-time.Hour)) || !keeps(now.Add(-3*time.Hour)) {
		t.Error("only who waited while the queue was closed is kept")
	}
	open(now.Add(-2*time.Hour), now.Add(-time.Minute))
	if !keeps(now.Add(-time.Hour)) {
		t.Error("the queue has closed since")
	}
}

// A conversation that an agent has and does not answer is offered to others from its queue, and changes no figure of those that wait (T20).
func TestUnattendedConversationsDoNotCount(t *testing.T) {
	s := begin()
	must(t, s, enqueue(1, 1, &conv.Rank{SinceMs: 5}))
	must(t, s, enqueue(2, 1, &conv.Rank{SinceMs: 1, Ticket: true}))
	before := machine(s).Digest(self)
	must(t, s, enqueue(3, 2, &conv.Rank{SinceMs: 1, Owner: stage.ID(7).Bytes()}))
	if d := machine(s).Digest(self); !proto.Equal(d, before) {
		t.Errorf("%v\nwas %v", d, before)
	}
	must(t, s, remove(3, 2, que.LeftWhy_VOID))
	if d := machine(s).Digest(self); !proto.Equal(d, before) || machine(s).Len() != 2 {
		t.Errorf("%v\nwas %v", d, before)
	}
}
