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
	"parley/internal/backoff"
)

// Play replays dialogues until talking ends, in an order that differs for each customer but not between runs. After a
// failed dialogue the customer stops, because the next message is unknown.
func (c *Customer) Play(ctx, talking context.Context, corpus []Dialogue) error {
	order := rand.New(rand.NewPCG(uint64(c.Number), 1))
	for talking.Err() == nil {
		var due time.Time
		if c.Mix != nil {
			due = time.Now().Add(c.Mix.gap(c.Every))
			if arrived, err := c.arrive(ctx, talking, due); !arrived || err != nil {
				return err
			}
		}
		if c.StartEvery > 0 {
			c.StartDue = c.StartDue.Add(c.StartEvery)
			due = c.StartDue
			if wait := time.Until(due); wait > 0 && !backoff.Sleep(talking, wait) {
				return nil
			}
		}
		d := corpus[order.IntN(len(corpus))]
		if c.Mix != nil && c.Mix.Midway {
			d.Turns = d.Turns[:1+order.IntN(len(d.Turns))]
			c.Mix.Midway = false
		}
		if err := c.replay(ctx, talking, d, due); err != nil {
			return err
		}
	}
	return nil
}

// replay plays one dialogue from the first message to the end. No further message begins after talking has ended.
// due is when the customer was due to start it; zero means that the start has no time of its own.
func (c *Customer) replay(ctx, talking context.Context, d Dialogue, due time.Time) error {
	first, sent, err := c.start(ctx, d.Turns[0].Text)
	if err != nil {
		return err
	}
	if due.IsZero() {
		due = sent
	}
	c.group.Steps.add(time.Since(due))
	if c.Every == 0 { // the starts are not part of the schedule, and come all at once
		c.group.Ack.Add(time.Since(due))
	}
	conv := c.record.conv
	slot := c.group.slot(conv)
	defer c.group.forget(conv)
	defer c.Record()
	if _, err := c.received(ctx, c.lines, first, "own first line"); err != nil {
		return err
	}
	s, err := c.awaitAgent(ctx, talking, slot, due, sent)
	if s == nil {
		return err
	}
	c.served.Store(true)
	defer c.served.Store(false)
	c.group.Served.Add(1)
	defer c.group.Served.Add(-1)
	if err := c.converse(ctx, talking, s, slot, d.Turns[1:]); err != nil {
		return err
	}
	ending, timed := time.Now(), talking.Err() == nil // the end of a run ends all conversations at once
	if err := c.end(ctx, s, conv); err != nil {
		return err
	}
	if timed {
		c.group.Steps.add(time.Since(ending))
	}
	s.console.ended(talking, conv)
	c.conn.Forget(conv)
	c.group.Finished.Add(1)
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
func (c *Customer) start(ctx context.Context, text string) (delivery, time.Time, error) {
	body := object{"text": text}
	if c.Topic != "" {
		body["topic"] = c.Topic
	}
	for late := time.Now().Add(c.group.Patience); ; {
		var started startAnswer
		key, sent := c.conn.Key(), time.Now()
		_, err := c.group.do(ctx, c.conn, "start", key, body, &started)
		if fixture.CodeOf(err) != "conversation_open" || sent.After(late) || !backoff.Sleep(ctx, stillOpen) {
			c.record = entry{conv: started.Conv, keys: []string{key}}
			return delivery{key: key, seq: started.Seq}, sent, err
		}
	}
}

// awaitAgent returns the agent who has accepted the conversation. It is nil after an error, and if the customer has left.
// The start was due and sent at the given times.
func (c *Customer) awaitAgent(ctx, talking context.Context, slot *agentSide, due, sent time.Time) (*agent, error) {
	conv, group := c.record.conv, c.group
	waiting, patience := ctx, group.Patience
	if c.arrival != nil {
		waiting, patience = talking, time.Until(c.arrival.Due.Add(c.arrival.Patience))
	}
	offer, err := measure.Await(waiting, slot.offers, patience)
	switch {
	case err != nil && c.arrival != nil:
		return nil, c.leave(ctx, talking, sent)
	case err != nil:
		return nil, fmt.Errorf("offer of %s: %w", conv, err)
	case due.Before(group.BurstUntil):
		group.BurstOffer.Add(offer.at.Sub(due))
	default:
		group.Offer.Add(offer.at.Sub(due))
	}
	if c.arrival != nil { // the offer may lapse, and the next one come much later
		patience = max(group.Patience, time.Until(c.arrival.Due.Add(c.arrival.Patience)))
	}
	c.agent, err = measure.Await(waiting, c.assigned, patience)
	if err != nil && c.arrival != nil {
		return nil, c.leave(ctx, talking, sent)
	}
	if err != nil {
		return nil, fmt.Errorf("assignment of %s: %w", conv, err)
	}
	if c.arrival != nil {
		c.answered(talking, sent, offer)
	}
	s := group.agent(c.agent)
	if s == nil {
		return nil, fmt.Errorf("%s went to %s, who is not ours", conv, c.agent)
	}
	if group.AuditByAgents {
		c.record.reader = s.token
	}
	return s, nil
}

// converse lets the agent and the watchers open the conversation, and plays the turns after the first.
func (c *Customer) converse(ctx, talking context.Context, s *agent, slot *agentSide, turns []Turn) error {
	conv := c.record.conv
	c.due = time.Now().Add(-rand.N(c.Every + 1))
	c.owed.Store(new(c.due.Add(c.Every)))
	defer c.owed.Store(nil)
	if c.Mix != nil {
		if err := c.group.Command(ctx, s.conn, "history", object{"conv": conv}); err != nil {
			return err
		}
	}
	s.console.accepted(talking, conv, c.contact)
	for _, w := range c.Watchers {
		if err := w.open(ctx, conv, s, c.seen); err != nil {
			return fmt.Errorf("watch %s: %w", conv, err)
		}
	}
	for _, turn := range turns {
		if c.Mix.oneOf(reconnectEvery) {
			c.changePage()
		}
		since := c.rest(talking)
		if talking.Err() != nil {
			break
		}
		if turn.By == "agent" {
			s.console.show(talking, conv, c.contact)
		}
		if err := c.say(ctx, s, slot, turn, since); err != nil {
			return fmt.Errorf("%s: %w; %s", conv, err, c.group.heard(conv))
		}
	}
	for _, w := range c.Watchers {
		if err := w.close(ctx, conv); err != nil {
			return fmt.Errorf("stop watching %s: %w", conv, err)
		}
	}
	return nil
}

// end ends a conversation, and waits until the customer knows.
func (c *Customer) end(ctx context.Context, s *agent, conv string) error {
	by, cmd := s.conn, "resolve"
	if c.Mix.oneOf(endEvery) {
		by, cmd = c.conn, "end"
	}
	now := time.Now()
	s.freed.Store(&now)
	if c.arrival != nil {
		s.release(conv, now.Add(c.arrival.WrapUp))
	}
	if err := c.group.Command(ctx, by, cmd, map[string]any{"conv": conv}); err != nil {
		return err
	}
	survey, err := measure.Await(ctx, c.closed, c.group.Patience)
	if err != nil {
		return fmt.Errorf("end of %s: %w", conv, err)
	}
	if survey && c.Mix.oneOf(rateEvery) {
		return c.group.Command(ctx, c.conn, "rate", map[string]any{"conv": conv, "score": "good"})
	}
	return nil
}

// rest waits until the next message is due, and returns the time from which that message counts. A kill ends the wait,
// so that the time to the next acknowledgement is the cluster's and not the schedule's.
func (c *Customer) rest(talking context.Context) time.Time {
	if c.Every == 0 && c.arrival == nil { // in a closed loop, the pause begins when the last message is complete
		c.due = time.Now()
	}
	c.due = c.due.Add(c.pause())
	c.owed.Store(new(c.due))
	if wait := time.Until(c.due); wait > 0 {
		var killed <-chan struct{}
		if c.Kill != nil {
			killed = c.Kill.done
		}
		if _, err := measure.Await(talking, killed, wait); err == nil {
			return time.Now()
		}
	}
	return c.due
}

// pause returns the time between two messages: that of the schedule, or from half to one and a half of the pace.
func (c *Customer) pause() time.Duration {
	if c.Every > 0 || c.Pace == 0 {
		return c.Every
	}
	return c.Pace/2 + rand.N(c.Pace)
}

// say sends one message and waits until it is acknowledged, seen by its sender and delivered to the other side. Its
// times count from since, so they include whatever has kept the sender from sending it.
func (c *Customer) say(ctx context.Context, s *agent, slot *agentSide, turn Turn, since time.Time) error {
	conv := c.record.conv
	from, to, own, other := c.conn, s.conn, c.lines, slot.lines
	if turn.By == "agent" {
		from, to, own, other = s.conn, c.conn, slot.lines, c.lines
	}
	if c.Mix != nil {
		if err := c.group.Command(ctx, from, "typing", &protocol.Typing{Conv: conv, On: true}); err != nil {
			return err
		}
	}
	var ok sendAnswer
	afterKill := c.Kill.happened()
	line := Message{
		Talk:      c.Number,
		Conv:      conv,
		Key:       from.Key(),
		By:        turn.By,
		From:      from.Gateway(),
		To:        to.Gateway(),
		Due:       c.due,
		TimedFrom: since,
	}
	via, err := c.post(ctx, from, "send", line.Key, &protocol.Send{Conv: conv, Text: turn.Text}, &ok)
	if err != nil {
		return err
	}
	line.Acked, line.AckedBy = time.Now(), via
	c.group.Ack.Add(line.Acked.Sub(line.TimedFrom))
	c.group.MessageAck.Add(line.Acked.Sub(line.TimedFrom))
	if afterKill {
		c.group.Recovered.Add(line.Acked.Sub(c.Kill.at))
		c.Kill = nil
	}
	got, err := c.received(ctx, other, delivery{key: line.Key}, "line at the other side")
	if err != nil {
		return err
	}
	line.Delivered = got.at
	c.group.Deliver.Add(line.Delivered.Sub(line.TimedFrom))
	c.group.Steps.add(max(line.Acked.Sub(line.TimedFrom), line.Delivered.Sub(line.TimedFrom)))
	if _, err := c.received(ctx, own, delivery{key: line.Key, seq: ok.Seq}, "own line"); err != nil {
		return err
	}
	for range c.Watchers {
		if _, err := c.received(ctx, c.seen, delivery{key: line.Key}, "line at a watcher"); err != nil {
			return err
		}
	}
	if len(c.Watchers) > 0 {
		c.group.Watched.Add(time.Since(line.TimedFrom))
	}
	c.group.Messages.Add(1)
	if c.group.Watch != nil {
		c.group.Watch(line)
	}
	if c.Mix != nil {
		return c.follow(ctx, to, s, slot, conv, got.seq)
	}
	return nil
}

// post sends a message or a note, and records it for the audit.
func (c *Customer) post(
	ctx context.Context, by *client.Session, cmd, key string, body, ok any,
) (via string, err error) {
	via, err = c.group.do(ctx, by, cmd, key, body, ok)
	if err == nil {
		c.record.keys = append(c.record.keys, key)
	} else {
		c.record.unanswered = key
	}
	return via, err
}

// Record adds the present conversation to those of the audit.
func (c *Customer) Record() { c.group.ledger.add(c.record) }

// Start starts a conversation without waiting for an agent.
func (c *Customer) Start(ctx context.Context) error {
	first, _, err := c.start(ctx, "Hello")
	if err == nil {
		_, err = c.received(ctx, c.lines, first, "own first line")
	}
	return err
}

// Echo sends a message after Start, and waits until it comes back with its acknowledged number.
func (c *Customer) Echo(ctx context.Context) error {
	var ok sendAnswer
	key := c.conn.Key()
	_, err := c.post(ctx, c.conn, "send", key, object{"conv": c.record.conv, "text": "Still here"}, &ok)
	if err == nil {
		_, err = c.received(ctx, c.lines, delivery{key: key, seq: ok.Seq}, "own line")
	}
	return err
}
