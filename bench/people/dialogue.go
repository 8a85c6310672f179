package people

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/client"
	"parley/gateway/protocol"
)

// Play replays dialogues until talking ends, in an order that differs for each customer but not between runs. After a
// failed dialogue the customer stops, because the next message is unknown.
func (t *Customer) Play(ctx, talking context.Context, corpus []Dialogue) error {
	order := rand.New(rand.NewPCG(uint64(t.Number), 1))
	for talking.Err() == nil {
		if t.Mix != nil {
			if arrived, err := t.arrive(ctx, talking); !arrived || err != nil {
				return err
			}
		}
		d := corpus[order.IntN(len(corpus))]
		if t.Mix != nil && t.Mix.Midway {
			d.Turns = d.Turns[:1+order.IntN(len(d.Turns))]
			t.Mix.Midway = false
		}
		if err := t.replay(ctx, talking, d); err != nil {
			return err
		}
	}
	return nil
}

// replay plays one dialogue from the first message to the end. No further message begins after talking has ended.
func (t *Customer) replay(ctx, talking context.Context, d Dialogue) error {
	t.StartDue = t.StartDue.Add(t.StartEvery)
	late := t.StartEvery > 0 && time.Until(t.StartDue) <= 0
	if t.StartEvery > 0 && !late && !measure.Pause(talking, time.Until(t.StartDue)) {
		return nil
	}
	first, sent, err := t.start(ctx, d.Turns[0].Text)
	if err != nil {
		return err
	}
	if late {
		sent = t.StartDue
	}
	if t.Every == 0 { // the starts are not part of the schedule, and come all at once
		t.group.Ack.Add(time.Since(sent))
	}
	conv := t.record.conv
	slot := t.group.slot(conv)
	defer t.group.forget(conv)
	defer t.Record()
	if _, err := t.received(ctx, t.lines, first, "own first line"); err != nil {
		return err
	}
	s, err := t.awaitAgent(ctx, talking, slot, sent)
	if s == nil {
		return err
	}
	t.served.Store(true)
	defer t.served.Store(false)
	t.group.Served.Add(1)
	defer t.group.Served.Add(-1)
	if err := t.converse(ctx, talking, s, slot, d.Turns[1:]); err != nil {
		return err
	}
	if err := t.end(ctx, s, conv); err != nil {
		return err
	}
	s.console.ended(talking, conv)
	t.conn.Forget(conv)
	t.group.Finished.Add(1)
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

// start starts a conversation, and returns its first message and the time of the successful attempt.
func (t *Customer) start(ctx context.Context, text string) (delivery, time.Time, error) {
	body := object{"text": text}
	if t.Topic != "" {
		body["topic"] = t.Topic
	}
	for late := time.Now().Add(t.group.Patience); ; {
		var started startAnswer
		key, sent := t.conn.Key(), time.Now()
		_, err := t.group.do(ctx, t.conn, "start", key, body, &started)
		if fixture.CodeOf(err) != "conversation_open" || sent.After(late) || !measure.Pause(ctx, stillOpen) {
			t.record = entry{conv: started.Conv, keys: []string{key}}
			return delivery{key: key, seq: started.Seq}, sent, err
		}
	}
}

// awaitAgent returns the agent who has accepted the conversation. It is nil after an error, and if the customer has left.
func (t *Customer) awaitAgent(ctx, talking context.Context, slot *agentSide, sent time.Time) (*agent, error) {
	conv, group := t.record.conv, t.group
	waiting, patience := ctx, group.Patience
	if t.arrival != nil {
		waiting, patience = talking, time.Until(t.arrival.Due.Add(t.arrival.Patience))
	}
	offer, err := measure.Await(waiting, slot.offers, patience)
	switch {
	case err != nil && t.arrival != nil:
		return nil, t.leave(ctx, talking, sent)
	case err != nil:
		return nil, fmt.Errorf("offer of %s: %w", conv, err)
	case sent.Before(group.BurstUntil):
		group.BurstOffer.Add(offer.at.Sub(sent))
	default:
		group.Offer.Add(offer.at.Sub(sent))
	}
	if t.arrival != nil { // the offer may lapse, and the next one come much later
		patience = max(group.Patience, time.Until(t.arrival.Due.Add(t.arrival.Patience)))
	}
	t.agent, err = measure.Await(waiting, t.assigned, patience)
	if err != nil && t.arrival != nil {
		return nil, t.leave(ctx, talking, sent)
	}
	if err != nil {
		return nil, fmt.Errorf("assignment of %s: %w", conv, err)
	}
	if t.arrival != nil {
		t.answered(sent, offer)
	}
	s := group.agent(t.agent)
	if s == nil {
		return nil, fmt.Errorf("%s went to %s, who is not ours", conv, t.agent)
	}
	if group.AuditByAgents {
		t.record.reader = s.token
	}
	return s, nil
}

// converse lets the agent and the watchers open the conversation, and plays the turns after the first.
func (t *Customer) converse(ctx, talking context.Context, s *agent, slot *agentSide, turns []Turn) error {
	conv := t.record.conv
	if t.Mix != nil {
		if err := t.group.Command(ctx, s.conn, "history", object{"conv": conv}); err != nil {
			return err
		}
	}
	s.console.accepted(talking, conv, t.contact)
	for _, w := range t.Watchers {
		if err := w.open(ctx, conv, s, t.seen); err != nil {
			return fmt.Errorf("watch %s: %w", conv, err)
		}
	}
	t.due = time.Now().Add(-rand.N(t.Every + 1))
	for _, turn := range turns {
		if t.rest(talking); talking.Err() != nil {
			break
		}
		if turn.By == "agent" {
			s.console.show(talking, conv, t.contact)
		}
		if err := t.say(ctx, s, slot, conv, turn); err != nil {
			return fmt.Errorf("%s: %w; %s", conv, err, t.group.heard(conv))
		}
	}
	for _, w := range t.Watchers {
		if err := w.close(ctx, conv); err != nil {
			return fmt.Errorf("stop watching %s: %w", conv, err)
		}
	}
	return nil
}

// end ends a conversation, and waits until the customer knows.
func (t *Customer) end(ctx context.Context, s *agent, conv string) error {
	by, cmd := s.conn, "resolve"
	if t.Mix.oneOf(endEvery) {
		by, cmd = t.conn, "end"
	}
	now := time.Now()
	s.freed.Store(&now)
	if t.arrival != nil {
		s.release(conv, now.Add(t.arrival.WrapUp))
	}
	if err := t.group.Command(ctx, by, cmd, map[string]any{"conv": conv}); err != nil {
		return err
	}
	survey, err := measure.Await(ctx, t.closed, t.group.Patience)
	if err != nil {
		return fmt.Errorf("end of %s: %w", conv, err)
	}
	if survey && t.Mix.oneOf(rateEvery) {
		return t.group.Command(ctx, t.conn, "rate", map[string]any{"conv": conv, "score": "good"})
	}
	return nil
}

// rest waits between two messages, until the next one is due or from half to one and a half of the pace. A kill ends the wait, so that the
// time to the next acknowledgement is the cluster's and not the schedule's.
func (t *Customer) rest(talking context.Context) {
	t.due = t.due.Add(t.Every)
	wait := time.Until(t.due)
	t.late = t.Every > 0 && wait <= 0
	if t.Every == 0 && t.Pace > 0 {
		wait = t.Pace/2 + rand.N(t.Pace)
	}
	if wait <= 0 {
		return
	}
	var killed <-chan struct{}
	if t.Kill != nil {
		killed = t.Kill.done
	}
	_, _ = measure.Await(talking, killed, wait)
}

// say sends one message and waits until it is acknowledged, seen by its sender and delivered to the other side.
func (t *Customer) say(ctx context.Context, s *agent, slot *agentSide, conv string, turn Turn) error {
	from, to, own, other := t.conn, s.conn, t.lines, slot.lines
	if turn.By == "agent" {
		from, to, own, other = s.conn, t.conn, slot.lines, t.lines
	}
	if t.Mix != nil {
		if err := t.compose(ctx, from, conv); err != nil {
			return err
		}
	}
	var ok sendAnswer
	afterKill := t.Kill.happened()
	line := Message{Talk: t.Number, Conv: conv, Key: from.Key(), By: turn.By, From: from.Gateway(), To: to.Gateway(), Sent: time.Now()}
	if t.late {
		line.Sent = t.due
	}
	via, err := t.post(ctx, from, "send", line.Key, &protocol.Send{Conv: conv, Text: turn.Text}, &ok)
	if err != nil {
		return err
	}
	line.Acked, line.AckedBy = time.Now(), via
	t.group.Ack.Add(line.Acked.Sub(line.Sent))
	t.group.MessageAck.Add(line.Acked.Sub(line.Sent))
	if afterKill {
		t.group.Recovered.Add(line.Acked.Sub(t.Kill.at))
		t.Kill = nil
	}
	got, err := t.received(ctx, other, delivery{key: line.Key}, "line at the other side")
	if err != nil {
		return err
	}
	line.Delivered = got.at
	t.group.Deliver.Add(line.Delivered.Sub(line.Sent))
	if _, err := t.received(ctx, own, delivery{key: line.Key, seq: ok.Seq}, "own line"); err != nil {
		return err
	}
	for range t.Watchers {
		if _, err := t.received(ctx, t.seen, delivery{key: line.Key}, "line at a watcher"); err != nil {
			return err
		}
	}
	if len(t.Watchers) > 0 {
		t.group.Watched.Add(time.Since(line.Sent))
	}
	t.group.Messages.Add(1)
	if t.group.Watch != nil {
		t.group.Watch(line)
	}
	if t.Mix != nil {
		return t.follow(ctx, to, s, slot, conv, got.seq)
	}
	return nil
}

// post sends a message or a note, and records it for the audit.
func (t *Customer) post(ctx context.Context, by *client.Session, cmd, key string, body, ok any) (via string, err error) {
	via, err = t.group.do(ctx, by, cmd, key, body, ok)
	if err == nil {
		t.record.keys = append(t.record.keys, key)
	} else {
		t.record.unanswered = key
	}
	return via, err
}

// Record adds the present conversation to those of the audit.
func (t *Customer) Record() {
	if t.group.Audit {
		t.group.ledger.add(t.record)
	}
}

// Start starts a conversation without waiting for an agent.
func (t *Customer) Start(ctx context.Context) error {
	first, _, err := t.start(ctx, "Hello")
	if err == nil {
		_, err = t.received(ctx, t.lines, first, "own first line")
	}
	return err
}

// Echo sends a message after Start, and waits until it comes back with its acknowledged number.
func (t *Customer) Echo(ctx context.Context) error {
	var ok sendAnswer
	key := t.conn.Key()
	_, err := t.post(ctx, t.conn, "send", key, object{"conv": t.record.conv, "text": "Still here"}, &ok)
	if err == nil {
		_, err = t.received(ctx, t.lines, delivery{key: key, seq: ok.Seq}, "own line")
	}
	return err
}
