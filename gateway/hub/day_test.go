package hub

import (
	"math/rand/v2"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/engine/queue"
	"parley/engine/stage"
)

// A simulated day: customers come more often at noon, agents begin and end work, and at lunch nobody is there. What a waiting customer is
// told does not jump, and is true for most of them.
func TestEstimatesOfADay(t *testing.T) {
	self, talk := stage.ID(10), event.Entity(id.Ref{Kind: id.Conversation, ID: stage.ID(100)})
	s := stage.New(queue.Type(), id.Ref{Kind: id.Queue, ID: self}, &centre.Config{Queues: map[id.ID]*centre.Queue{self: {Id: self.Bytes()}}})
	do := func(c *que.Command) {
		if _, err := s.Command(talk, c); err != nil {
			t.Fatal(err)
		}
	}
	agents := func(hour float64) int {
		switch {
		case hour < 1, hour >= 4 && hour < 4.75: // late start, and lunch
			return 0
		case hour < 2, hour >= 7:
			return 2
		}
		return 5
	}
	type customer struct {
		n      uint64
		since  time.Time
		told   time.Duration // first estimate
		last   time.Duration
		place  int
		lastAt time.Time
	}
	rng := rand.New(rand.NewPCG(9, 2))
	var line []*customer
	var busy []time.Time // ends of conversations
	began, n, staffed := s.Now, uint64(0), true
	told, right, jumps, looks := 0, 0, 0, 0
	for hour := 0.0; hour < 8; hour = s.Now.Sub(began).Hours() {
		s.Now = s.Now.Add(time.Second)
		perHour := 20.0
		if hour >= 2 && hour < 7 {
			perHour = 42
		}
		if rng.Float64() < perHour/3600 {
			n++
			line = append(line, &customer{n: n, since: s.Now})
			do(&que.Command{Body: &que.Command_Enqueue{Enqueue: &que.Enqueue{Conversation: stage.ID(n).Bytes(), N: 1, Rank: &conv.Rank{SinceMs: s.Now.UnixMilli()}}}})
		}
		if there := agents(hour) > 0; there != staffed {
			staffed = there
			do(&que.Command{Body: &que.Command_Staffing{Staffing: &que.Staffing{Staffed: there}}})
		}
		still := busy[:0]
		for _, end := range busy {
			if end.After(s.Now) {
				still = append(still, end)
			}
		}
		busy = still
		for len(line) > 0 && len(busy) < agents(hour) {
			c := line[0]
			line, busy = line[1:], append(busy, s.Now.Add(time.Duration((2+4*rng.ExpFloat64())*float64(time.Minute))))
			do(&que.Command{Body: &que.Command_Remove{Remove: &que.Remove{Conversation: stage.ID(c.n).Bytes(), N: 1, Why: que.LeftWhy_ASSIGNED}}})
			if c.told > 0 {
				told++
				if wait := s.Now.Sub(c.since); wait <= 2*c.told && c.told <= 3*wait+2*time.Minute {
					right++
				}
			}
		}
		if s.Now.Second()%20 != 0 || !staffed {
			continue
		}
		d := s.Machine.(*queue.Machine).Digest(self)
		for _, c := range line {
			_, place := position(d, stage.ID(c.n), &conv.Rank{SinceMs: c.since.UnixMilli()})
			waitMS, _, _ := estimate(d, place, s.Now)
			now := time.Duration(waitMS) * time.Millisecond
			if c.told == 0 && s.Now.Sub(c.since) < 30*time.Second {
				c.told = now
			}
			if c.last > 0 && c.place == place && s.Now.Sub(c.lastAt) < 30*time.Second {
				looks++
				if now > 2*c.last || c.last > 2*now {
					jumps++
				}
			}
			c.last, c.place, c.lastAt = now, place, s.Now
		}
	}
	t.Logf("%d customers, %d were told a wait, %d of them rightly; %d jumps in %d looks", n, told, right, jumps, looks)
	if told < 50 || right*10 < told*7 || jumps*200 > looks {
		t.Error("the estimates are no help")
	}
}
