package hub

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/engine/queue"
	"parley/engine/routing"
	"parley/gateway/protocol"
)

// waiting is the queue in which a live conversation waits, and the position that was sent to its customer.
type waiting struct {
	queue      id.ID // zero if it does not wait
	rank       *conv.Rank
	subscribed id.ID // the queue whose digests are received; zero if none
	back       int64 // until this time it waits for its agent, who is on a break
	shown      protocol.QueuePush
	shownAt    time.Time
	digest     *que.Digest // the newest one
	settling   *time.Timer // holds the first position or estimate back; nil if neither was held
	settled    bool        // that timer has fired

	ticket waitingTicket
}

func (p *waiting) update(v *conv.View) {
	p.back = v.ReturnUntil
	p.leave()
	if v.Kind == conv.Kind_KIND_TICKET && v.Status == conv.Status_NEW {
		p.ticket.queue = id.FromBytes(v.Queue)
	}
	if conversation.Waits(v) && v.Kind == conv.Kind_KIND_LIVE {
		p.wait(id.FromBytes(v.Queue), v.Rank)
	}
}

func (p *waiting) wait(queue id.ID, rank *conv.Rank) { p.queue, p.rank = queue, rank }

func (p *waiting) leave() { p.queue, p.ticket.queue = id.ID{}, id.ID{} }

// Customers who are not among the first places receive a changed position less often.
const (
	firstPlaces = 20
	behindEvery = 10 * time.Second
)

// Conversations that begin at almost the same time reach their queue in any order, and a digest is up to 1.5 s old. So in a rush the
// first position is sent only when the digest has all who came earlier. The first estimate waits as long if an offer may be on its way.
const (
	rushWithin = 250 * time.Millisecond
	settleTime = 2 * time.Second
)

// watch subscribes to the queue while a customer of this node waits in it. The lock must be held.
func (t *topic) watch() {
	p, want := &t.mu.waiting, id.ID{}
	for _, f := range t.mu.follows {
		if !f.agent {
			want = cmp.Or(p.queue, p.ticket.queue)
		}
	}
	t.watchTicket(want)
	if p.subscribed != want {
		known := t.feed.hub.queueStates.move(t, p.subscribed, want)
		p.subscribed = want
		if known != nil { // a queue that does not change sends no further digests
			t.showPosition(known, t.feed.hub.Now())
		}
	}
	if show := (protocol.QueuePush{ReturnUntil: p.back}); show != p.shown && (p.queue.IsZero() || p.shown.ReturnUntil != 0) {
		t.showAll(show)
	}
}

// digest sends the customer's position if it has changed.
func (t *topic) digest(d *que.Digest, now time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.showPosition(d, now)
}

// showPosition does the work of digest. The lock must be held.
func (t *topic) showPosition(d *que.Digest, now time.Time) {
	p := &t.mu.waiting
	if p.ticket.queue == id.FromBytes(d.Queue) {
		t.showChatAvailability(d, now)
	}
	if p.queue != id.FromBytes(d.Queue) {
		return
	}
	p.digest = d
	least, pos := position(d, t.feed.ref.ID, p.rank)
	exact := least == pos
	if least <= p.shown.Position && p.shown.Position < pos { // only the marks have moved
		pos = p.shown.Position
	}
	show := protocol.QueuePush{Position: pos}
	show.WaitMS, show.WaitFromMS, show.WaitToMS = estimate(d, pos, now)
	if show.WaitMS > 0 && p.shown.WaitMS == 0 && t.agentMayBeFree(d, pos, now) {
		show = protocol.QueuePush{Position: pos}
	} else if pos == p.shown.Position && show.WaitMS == p.shown.WaitMS { // the range alone is not worth a push
		show.WaitFromMS, show.WaitToMS = p.shown.WaitFromMS, p.shown.WaitToMS
	}
	if d.Unstaffed {
		show = protocol.QueuePush{Unstaffed: true}
	}
	if o := t.feed.hub.Backend.Config().Queue(p.queue).GetOverride(); o.At(now) {
		show.Closed, show.Say = !o.Open, o.Say
		if !o.Open {
			show.OpensAt = o.Until
		}
	}
	if (show.Unstaffed || show.Closed) && t.feed.hub.queueStates.overflowsSoon(d, now) {
		show = protocol.QueuePush{} // an agent of another queue is being looked for
	}
	if show.Position > 0 && p.shown.Position == 0 && (!exact || inRush(d, t.feed.ref.ID, p.rank)) && t.awaitSettling(now) {
		return
	}
	moved := p.shown // with the new place and nothing else
	moved.Position, moved.WaitMS, moved.WaitFromMS, moved.WaitToMS = show.Position, show.WaitMS, show.WaitFromMS, show.WaitToMS
	soon := pos <= firstPlaces || show != moved
	if pos == 0 || show == p.shown || !soon && now.Sub(p.shownAt) < behindEvery {
		return
	}
	p.shownAt = now
	t.showAll(show)
}

// agentMayBeFree reports whether the conversation at a position is offered, or is new and the next to be offered. The estimate does not
// apply to it then. The lock must be held.
func (t *topic) agentMayBeFree(d *que.Digest, pos int, now time.Time) bool {
	if pos > len(d.First) {
		return false
	}
	offered := func(pos int) bool { return len(d.First[pos-1].R) > 0 }
	return offered(pos) || (pos == 1 || offered(pos-1)) && t.awaitSettling(now)
}

// awaitSettling reports whether the wait is younger than settleTime, and then calls showPosition when it is that old. The lock must be held.
func (t *topic) awaitSettling(now time.Time) bool {
	p := &t.mu.waiting
	left := settleTime - now.Sub(time.UnixMilli(p.rank.GetSinceMs()))
	if left <= 0 || p.settled {
		return false
	}
	if p.settling == nil {
		p.settling = time.AfterFunc(min(left, settleTime), func() {
			t.mu.Lock()
			defer t.mu.Unlock()
			if p.settled = true; !p.subscribed.IsZero() {
				t.showPosition(p.digest, t.feed.hub.Now())
			}
		})
	}
	return true
}

// inRush reports whether another conversation of the digest began to wait at almost the same time.
func inRush(d *que.Digest, c id.ID, rank *conv.Rank) bool {
	near := func(other []byte, r *conv.Rank) bool {
		apart := time.Duration(r.GetSinceMs()-rank.GetSinceMs()) * time.Millisecond
		return id.FromBytes(other) != c && apart.Abs() < rushWithin
	}
	return slices.ContainsFunc(d.First, func(e *que.Entry) bool { return near(e.Conversation, e.Rank) }) ||
		slices.ContainsFunc(d.Marks, func(m *que.Mark) bool { return near(m.Conversation, m.Rank) })
}

func (t *topic) showAll(show protocol.QueuePush) {
	t.mu.waiting.shown = show
	t.push(t.positionPush(show), func(f *Follow) bool { return !f.agent })
}

func (t *topic) positionPush(show protocol.QueuePush) protocol.Push {
	return protocol.Push{Ev: "queue", Conv: t.name(), Body: show}
}

// showPositionTo sends the last position to a session that starts to follow later.
func (t *topic) showPositionTo(one *Follow) {
	t.showChatAvailabilityTo(one)
	show := t.mu.waiting.shown
	if one.agent || show == (protocol.QueuePush{}) {
		return
	}
	if since := t.feed.hub.Now().Sub(t.mu.waiting.shownAt); since.Milliseconds() > max(show.WaitMS, show.WaitToMS) {
		show.WaitMS, show.WaitFromMS, show.WaitToMS = 0, 0, 0 // the estimate has passed
	}
	t.pushTo(one, t.positionPush(show))
}

// position returns the bounds of a conversation's position in a digest: 1 = next, 0 = the digest does not have it yet. They are equal
// if the digest names the conversation; otherwise it is between two marks.
func position(d *que.Digest, c id.ID, rank *conv.Rank) (least, most int) {
	for i, e := range d.First {
		if id.FromBytes(e.Conversation) == c {
			return i + 1, i + 1
		}
	}
	if len(d.Marks) == 0 || rank == nil {
		return 0, 0
	}
	least, most = len(d.First)+1, int(d.Waiting)
	for _, m := range d.Marks {
		order := routing.CompareRanks(m.Rank, rank)
		if len(m.Conversation) > 0 {
			order = cmp.Or(order, bytes.Compare(m.Conversation, c[:]))
		}
		if order == 0 {
			return int(m.Position), int(m.Position)
		}
		if order > 0 {
			most = int(m.Position) - 1
			break
		}
		least = int(m.Position) + 1
	}
	if least > most {
		return 0, 0
	}
	return least, most
}

// Estimates are rounded up to these steps.
const (
	fineStep   = 30 * time.Second
	coarseStep = time.Minute
	coarseFrom = 5 * time.Minute
)

// estimate returns the estimated wait at a position and its range, in milliseconds; 0 = unknown. The wait is rounded up to a step.
func estimate(d *que.Digest, pos int, now time.Time) (waitMS, fromMS, toMS int64) {
	low, high := queue.WaitRange(d, pos, now)
	if high == 0 {
		return 0, 0, 0
	}
	wait := time.Duration(int64(pos)*queue.Pace(d, now)) * time.Millisecond
	wait = max(min(max(wait, low), high), queue.ShortestEstimate(pos))
	step := fineStep
	if wait > coarseFrom {
		step = coarseStep
	}
	return ((wait + step - 1) / step * step).Milliseconds(), low.Milliseconds(), high.Milliseconds()
}
