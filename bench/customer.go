package bench

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"parley/client"
	"parley/gateway/protocol"
	"parley/internal/jsonscan"
)

// customer is one simulated customer, who has one conversation after the other.
type customer struct {
	number   int
	contact  string
	topic    string // empty = none
	registry *registry
	conn     *client.Session

	served  atomic.Bool  // an agent holds the present conversation
	resumed atomic.Int64 // when a connection to the last gateway was lost and resumed while served, unix ms

	lines    chan delivery // messages the customer received
	assigned chan string   // agent
	closed   chan bool     // whether a rating is asked for
	mu       struct {
		sync.Mutex
		track *sequence // of the present conversation
	}

	ack, deliver, offer *latencies
	messages, finished  *atomic.Int64
	patience            time.Duration // how long a message, an offer or an end may take before it counts as lost
	pace                time.Duration
	every               time.Duration // between two messages of the schedule; 0 = there is none
	due                 time.Time     // when the next one is
	late                bool          // it was due while the last one was under way
	startEvery          time.Duration // between two starts of the schedule; 0 = there is none
	startDue            time.Time
	kill                *kill // until a message that was sent after it is acknowledged; may be nil
	mix                 *mix  // may be nil
	watchers            []*watcher
	seen                chan delivery // messages that they received
	watched             *latencies    // until all of them have a message
	watch               func(Message)
	agent               string   // the assigned agent
	said                []string // keys of this conversation's messages, in order
	audit               func(conv string, keys []string)
}

func (t *customer) dial(ctx context.Context, inbox string) error {
	t.lines, t.assigned, t.closed = make(chan delivery, 64), make(chan string, 4), make(chan bool, 4)
	hello := map[string]any{"role": "customer", "inbox": inbox, "secret": client.NewSecret()}
	var ok struct {
		Self actor `json:"self"`
	}
	o := t.registry.options(t.registry.customersAt(), hello, t.event)
	o.Noted = t.noted
	conn, err := client.Open(ctx, o, &ok)
	if err != nil {
		return err
	}
	t.conn, t.contact = conn, ok.Self.ID
	t.registry.opened(conn, "customer")
	return nil
}

// noted records the return from the last gateway, which is the one that is killed. A customer of another gateway may
// resume long after the kill, when the mix moves it to the killed one; that says nothing about the failover.
func (t *customer) noted(n client.Note) {
	t.registry.noted(n)
	survivors := t.registry.gateways[:len(t.registry.gateways)-1]
	if n.What == client.Resumed && t.served.Load() && !slices.Contains(survivors, n.From) {
		t.resumed.Store(time.Now().UnixMilli())
	}
}

// discardFigures ends a warm-up. All customers share these figures.
func (t *customer) discardFigures() {
	for _, l := range []*latencies{t.ack, t.deliver, t.offer, t.registry.acks, t.registry.queries} {
		l.reset()
	}
	t.messages.Store(0)
	t.finished.Store(0)
}

func (t *customer) event(f client.Frame) {
	now := time.Now()
	if f.Seq == 0 || !t.fresh(f, now) {
		return
	}
	switch f.Ev {
	case "message":
		t.lines <- delivery{key: textOf(f.Body, "key"), seq: f.Seq, at: now}
	case "assigned":
		t.assigned <- textOf(jsonscan.Member(f.Body, "agent"), "id")
	case "closed":
		t.closed <- string(jsonscan.Member(f.Body, "survey")) == "true"
	}
}

// fresh reports whether an event of the present conversation is new.
func (t *customer) fresh(f client.Frame, now time.Time) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if f.Seq == 1 && f.Ev == "started" {
		t.mu.track = &sequence{who: "customer", conv: f.Conv, all: t.registry.tally}
	}
	if t.mu.track == nil || t.mu.track.conv != f.Conv {
		return false
	}
	t.mu.track.keepFrame(f, now)
	return t.mu.track.record(f.Seq)
}

// heard returns the last events.
func (t *customer) heard() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.mu.track.String()
}

var errPatience = errors.New("nothing came in time")

func await[T any](ctx context.Context, from <-chan T, patience time.Duration) (T, error) {
	select {
	case v := <-from: // it is often there already, which saves the timer
		return v, nil
	default:
	}
	timer := time.NewTimer(patience)
	defer timer.Stop()
	var none T
	select {
	case v := <-from:
		return v, nil
	case <-timer.C:
		return none, errPatience
	case <-ctx.Done():
		return none, ctx.Err()
	}
}

// replay plays one dialogue from the first message to the end. No further message begins after talking has ended.
func (t *customer) replay(ctx, talking context.Context, d Dialogue) error {
	late := false
	if t.startEvery > 0 {
		t.startDue = t.startDue.Add(t.startEvery)
		if late = time.Until(t.startDue) <= 0; !late && !pause(talking, time.Until(t.startDue)) {
			return nil
		}
	}
	var started startAnswer
	key, sent, err := t.begin(ctx, d.Turns[0].Text, &started)
	if err != nil {
		return err
	}
	if late {
		sent = t.startDue
	}
	if t.every == 0 { // the starts are not part of the schedule, and come all at once
		t.ack.add(time.Since(sent))
	}
	t.said = append(t.said[:0], key)
	slot := t.registry.slot(started.Conv)
	defer t.registry.forget(started.Conv)
	if _, err := t.received(ctx, t.lines, delivery{key: key, seq: started.Seq}, "own first line"); err != nil {
		return err
	}
	at, err := await(ctx, slot.offers, t.patience)
	if err != nil {
		return fmt.Errorf("offer of %s: %w", started.Conv, err)
	}
	if sent.Before(t.registry.burstUntil) {
		t.registry.burst.add(at.Sub(sent))
	} else {
		t.offer.add(at.Sub(sent))
	}
	agent, err := await(ctx, t.assigned, t.patience)
	if err != nil {
		return fmt.Errorf("assignment of %s: %w", started.Conv, err)
	}
	t.agent = agent
	t.served.Store(true)
	defer t.served.Store(false)
	s := t.registry.agent(agent)
	if s == nil {
		return fmt.Errorf("%s went to %s, who is not ours", started.Conv, agent)
	}
	if t.mix != nil {
		if err := t.registry.command(ctx, s.conn, "history", map[string]any{"conv": started.Conv}); err != nil {
			return err
		}
	}
	s.console.accepted(talking, started.Conv, t.contact)
	for _, w := range t.watchers {
		if err := w.open(ctx, started.Conv, s, t.seen); err != nil {
			return fmt.Errorf("watch %s: %w", started.Conv, err)
		}
	}
	t.due = time.Now().Add(-rand.N(t.every + 1))
	for _, turn := range d.Turns[1:] {
		if t.rest(talking); talking.Err() != nil {
			break
		}
		if turn.By == "agent" {
			s.console.show(talking, started.Conv, t.contact)
		}
		if err := t.say(ctx, s, slot, started.Conv, turn); err != nil {
			return fmt.Errorf("%s: %w; %s", started.Conv, err, t.registry.heard(started.Conv))
		}
	}
	for _, w := range t.watchers {
		if err := w.close(ctx, started.Conv); err != nil {
			return fmt.Errorf("stop watching %s: %w", started.Conv, err)
		}
	}
	if err := t.end(ctx, s, started.Conv); err != nil {
		return err
	}
	s.console.ended(talking, started.Conv)
	t.conn.Forget(started.Conv)
	t.audit(started.Conv, slices.Clone(t.said))
	t.finished.Add(1)
	return nil
}

// end ends a conversation, and waits until the customer knows.
func (t *customer) end(ctx context.Context, s *agent, conv string) error {
	by, cmd := s.conn, "resolve"
	if t.mix.oneOf(endEvery) {
		by, cmd = t.conn, "end"
	}
	s.freed.Store(new(time.Now()))
	if err := t.registry.command(ctx, by, cmd, map[string]any{"conv": conv}); err != nil {
		return err
	}
	survey, err := await(ctx, t.closed, t.patience)
	if err != nil {
		return fmt.Errorf("end of %s: %w", conv, err)
	}
	if survey && t.mix.oneOf(rateEvery) {
		return t.registry.command(ctx, t.conn, "rate", map[string]any{"conv": conv, "score": "good"})
	}
	return nil
}

// startAnswer is the answer to a start.
type startAnswer struct {
	Conv string `json:"conv"`
	sendAnswer
}

// stillOpen is how long a customer waits when the previous conversation still counts as open: the contact learns of its end
// a little later than the customer.
const stillOpen = 200 * time.Millisecond

// begin starts a conversation, and returns the key and the time of the successful attempt.
func (t *customer) begin(ctx context.Context, text string, into *startAnswer) (string, time.Time, error) {
	body := map[string]any{"text": text}
	if t.topic != "" {
		body["topic"] = t.topic
	}
	for late := time.Now().Add(t.patience); ; {
		key, sent := t.conn.Key(), time.Now()
		_, err := t.registry.do(ctx, t.conn, "start", key, body, into)
		var refusal *client.Error
		if !errors.As(err, &refusal) || refusal.Code != "conversation_open" || sent.After(late) || !pause(ctx, stillOpen) {
			return key, sent, err
		}
	}
}

// rest waits between two messages, until the next one is due or from half to one and a half of the pace. A kill ends the wait, so that the
// time to the next acknowledgement is the cluster's and not the schedule's.
func (t *customer) rest(talking context.Context) {
	t.due = t.due.Add(t.every)
	wait := time.Until(t.due)
	if t.late = t.every > 0 && wait <= 0; t.every == 0 && t.pace > 0 {
		wait = t.pace/2 + rand.N(t.pace)
	}
	if wait <= 0 {
		return
	}
	var killed <-chan struct{}
	if t.kill != nil {
		killed = t.kill.done
	}
	_, _ = await(talking, killed, wait)
}

func pause(ctx context.Context, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
		return false
	}
}

// say sends one message and waits until it is acknowledged, seen by its sender and delivered to the other side.
func (t *customer) say(ctx context.Context, s *agent, slot *agentSide, conv string, turn Turn) error {
	from, to, own, other := t.conn, s.conn, t.lines, slot.lines
	if turn.By == "agent" {
		from, to, own, other = s.conn, t.conn, slot.lines, t.lines
	}
	if t.mix != nil {
		if err := t.compose(ctx, from, conv); err != nil {
			return err
		}
	}
	var ok sendAnswer
	afterKill := t.kill.happened()
	line := Message{Talk: t.number, Conv: conv, Key: from.Key(), By: turn.By, From: from.Gateway(), To: to.Gateway(), Sent: time.Now()}
	if t.late {
		line.Sent = t.due
	}
	via, err := t.registry.do(ctx, from, "send", line.Key, &protocol.Send{Conv: conv, Text: turn.Text}, &ok)
	if err != nil {
		return err
	}
	line.Acked, line.AckedBy = time.Now(), via
	t.ack.add(line.Acked.Sub(line.Sent))
	t.registry.acks.add(line.Acked.Sub(line.Sent))
	if afterKill {
		t.registry.recovered.add(line.Acked.Sub(t.kill.at))
		t.kill = nil
	}
	t.said = append(t.said, line.Key)
	got, err := t.received(ctx, other, delivery{key: line.Key}, "line at the other side")
	if err != nil {
		return err
	}
	line.Delivered = got.at
	t.deliver.add(line.Delivered.Sub(line.Sent))
	if _, err := t.received(ctx, own, delivery{key: line.Key, seq: ok.Seq}, "own line"); err != nil {
		return err
	}
	for range t.watchers {
		if _, err := t.received(ctx, t.seen, delivery{key: line.Key}, "line at a watcher"); err != nil {
			return err
		}
	}
	if len(t.watchers) > 0 {
		t.watched.add(time.Since(line.Sent))
	}
	t.messages.Add(1)
	t.watch(line)
	if t.mix != nil {
		return t.follow(ctx, to, s, slot, conv, got.seq)
	}
	return nil
}

// received waits for a message, with the acknowledged number unless that is 0. Another message in its place means that it is
// lost.
func (t *customer) received(ctx context.Context, lines <-chan delivery, want delivery, what string) (delivery, error) {
	got, err := await(ctx, lines, t.patience)
	for err == nil && got.by != "" && got.by != t.agent { // another agent sees it, to whom it was about to be offered
		t.registry.tally.overheard.Add(1)
		got, err = await(ctx, lines, t.patience)
	}
	switch {
	case errors.Is(err, errPatience):
		t.registry.tally.note(&t.registry.tally.lost, "%s never came (%s)", what, want.key)
	case err == nil && (got.key != want.key || want.seq != 0 && got.seq != want.seq):
		t.registry.tally.note(&t.registry.tally.outOfOrder, "%s: %s came as %d instead of %s as %d", what, got.key, got.seq, want.key, want.seq)
		err = fmt.Errorf("%s: another line came; %s", what, t.heard())
	}
	return got, err
}
