package people

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
	"unicode"

	"parley/client"
	"parley/gateway/protocol"
	"parley/internal/backoff"
)

// The contact centre of Chats.Mixed. These are assumptions, not measurements of a real centre.
const (
	MixedPace          = 20 * time.Second // between two messages of a conversation, before the time is compressed
	MixedGap           = 2                // paces from one customer to the next, on average
	MixedPerAgent      = 4                // conversations of an agent
	MixedPerSupervisor = 50               // conversations for each supervisor

	noteEvery      = 10 // one of so many replies is followed by a note
	reconnectEvery = 40 // the customer loses the connection in the pause before one of so many messages
	endEvery       = 4  // one of so many conversations is ended by its customer
	rateEvery      = 3  // one of so many is rated
)

// Mix is what the people of one conversation do beside writing messages.
type Mix struct {
	Within time.Duration // the next customer arrives within this time
	Midway bool          // the first dialogue is shortened, so that dialogues end at an even rate from the beginning
	NoGap  bool          // the next customer arrives as soon as the last one has left
	Outage bool          // a gateway may be away, so a customer who cannot connect tries again

	chance *rand.Rand
}

func (m *Mix) oneOf(n int) bool { return m != nil && m.chance.IntN(n) == 0 }

// gap returns the time until the next customer arrives. every is the time between two messages.
func (m *Mix) gap(every time.Duration) time.Duration {
	gap := time.Duration(m.chance.Int64N(int64(m.Within) + 1))
	m.Within = 2 * MixedGap * every
	if m.NoGap {
		m.Within = 0
	}
	return gap
}

// arrive waits until the next customer is due, who has a new connection and is unknown to the centre. It returns false
// if the time is over.
func (c *Customer) arrive(ctx, talking context.Context, due time.Time) (bool, error) {
	if !backoff.Sleep(talking, time.Until(due)) {
		return false, nil
	}
	c.conn.Close()
	var waited time.Duration // without the time for which a busy server has the customer wait
	for {
		err := c.Connect(ctx)
		if refusal, ok := errors.AsType[*client.Error](err); ok && refusal.Code == protocol.Busy && c.Mix.Outage {
			c.group.Counters.TurnedAway.Add(1)
			if !backoff.Sleep(talking, max(time.Second, time.Duration(refusal.RetryAfterMS)*time.Millisecond)) {
				c.group.Offer.Add(time.Since(due)) // the offer would have taken at least so long
				return false, nil
			}
			continue
		}
		if err != nil {
			c.group.Counters.FailedConnections.Add(1)
		}
		waited += time.Second
		if err == nil || !c.Mix.Outage || waited > c.group.Patience || !backoff.Sleep(ctx, time.Second) {
			return true, err
		}
	}
}

// follow is what follows a message, which its reader got as seq.
func (c *Customer) follow(ctx context.Context, reader *client.Session, s *agent, slot *agentSide, conv string, seq uint64) error {
	if err := c.group.Command(ctx, reader, "marks", &protocol.Marks{Conv: conv, Delivered: seq, Seen: seq}); err != nil {
		return err
	}
	if reader == s.conn || !c.Mix.oneOf(noteEvery) {
		return nil
	}
	var ok sendAnswer
	key := s.conn.Key()
	if _, err := c.post(ctx, s.conn, "note", key, map[string]any{"conv": conv, "text": "Checked the order and the address."}, &ok); err != nil {
		return err
	}
	_, err := c.received(ctx, slot.lines, delivery{key: key, seq: ok.Seq}, "own note")
	return err
}

// changePage connects again: at the next gateway, or for an arrival at the same one, because the next may be dead.
func (c *Customer) changePage() {
	gateways := c.group.Gateways
	if len(gateways) == 1 || c.arrival != nil {
		c.conn.Reconnect()
		return
	}
	c.conn.Move(gateways[(slices.Index(gateways, c.conn.Gateway())+1)%len(gateways)])
}

// Supervise reads a list, a search and a report in turn, one at each interval, until talking ends. Each counts
// from when it was due.
func (w *Watcher) Supervise(ctx, talking context.Context, every time.Duration, corpus []Dialogue) error {
	due := time.Now().Add(rand.N(every + 1))
	for n := 0; backoff.Sleep(talking, time.Until(due)) && talking.Err() == nil; n, due = n+1, due.Add(every) {
		cmd, body, now := "list", map[string]any{}, time.Now()
		switch n % 3 {
		case 1:
			cmd, body = "search", map[string]any{"query": longestWord(corpus[n%len(corpus)].Turns[0].Text)}
		case 2:
			cmd, body = "report", map[string]any{"metric": "volume", "since": now.Add(-time.Hour).UnixMilli(), "until": now.UnixMilli()}
		}
		if err := w.group.Command(ctx, w.conn, cmd, body); err != nil {
			return fmt.Errorf("supervisor: %w", err)
		}
		w.group.Queries.Add(time.Since(due))
	}
	return nil
}

// longestWord returns something to search for.
func longestWord(text string) string {
	longest := "help"
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return !unicode.IsLetter(r) }) {
		if len(word) > len(longest) && len(word) < 30 {
			longest = word
		}
	}
	return longest
}
