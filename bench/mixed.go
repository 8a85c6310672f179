package bench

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
)

// The contact centre of Chats.Mixed. These are assumptions, not measurements of a real centre.
const (
	MixedPace          = 20 * time.Second // between two messages of a conversation, before the time is compressed
	mixedGap           = 2                // paces from one customer to the next, on average
	mixedPerAgent      = 4                // conversations of an agent
	mixedPerSupervisor = 50               // conversations for each supervisor

	noteEvery      = 10 // one of so many replies is followed by a note
	reconnectEvery = 40 // the customer loses the connection before one of so many messages
	endEvery       = 4  // one of so many conversations is ended by its customer
	rateEvery      = 3  // one of so many is rated
)

// mix is what the people of one conversation do beside writing messages.
type mix struct {
	inbox  string
	within time.Duration // the next customer arrives within this time
	chance *rand.Rand
	midway bool // the first dialogue is shortened, so that dialogues end at an even rate from the beginning
	noGap  bool // the next customer arrives as soon as the last one has left
	outage bool // a gateway may be away, so a customer who cannot connect tries again
}

func (m *mix) oneOf(n int) bool { return m != nil && m.chance.IntN(n) == 0 }

// arrive waits for the next customer, who has a new connection and is unknown to the centre. It returns false if the time is over.
func (t *customer) arrive(ctx, talking context.Context) (bool, error) {
	if !pause(talking, time.Duration(t.mix.chance.Int64N(int64(t.mix.within)+1))) {
		return false, nil
	}
	if t.mix.within = 2 * mixedGap * t.every; t.mix.noGap {
		t.mix.within = 0
	}
	t.conn.Close()
	for failures := 0; ; { // the time for which a busy server has the customer wait does not use up the patience
		err := t.dial(ctx, t.mix.inbox)
		if refusal, ok := errors.AsType[*client.Error](err); ok && refusal.Code == protocol.Busy && t.mix.outage {
			t.registry.tally.turnedAway.Add(1)
			if !pause(talking, max(time.Second, time.Duration(refusal.RetryAfterMS)*time.Millisecond)) {
				return false, nil
			}
		} else if failures++; err == nil || !t.mix.outage || time.Duration(failures)*time.Second > t.patience || !pause(ctx, time.Second) {
			return true, err
		}
	}
}

// compose is what precedes a message.
func (t *customer) compose(ctx context.Context, from *client.Session, conv string) error {
	if t.mix.oneOf(reconnectEvery) {
		t.conn.Move(t.registry.elsewhere(t.conn.Gateway()))
	}
	return t.registry.command(ctx, from, "typing", &protocol.Typing{Conv: conv, On: true})
}

// follow is what follows a message, which its reader got as seq.
func (t *customer) follow(ctx context.Context, reader *client.Session, s *agent, slot *agentSide, conv string, seq uint64) error {
	if err := t.registry.command(ctx, reader, "marks", &protocol.Marks{Conv: conv, Delivered: seq, Seen: seq}); err != nil {
		return err
	}
	if reader == s.conn || !t.mix.oneOf(noteEvery) {
		return nil
	}
	var ok sendAnswer
	key := s.conn.Key()
	if _, err := t.registry.do(ctx, s.conn, "note", key, map[string]any{"conv": conv, "text": "Checked the order and the address."}, &ok); err != nil {
		return err
	}
	t.said = append(t.said, key)
	_, err := t.received(ctx, slot.lines, delivery{key: key, seq: ok.Seq}, "own note")
	return err
}

// elsewhere returns where a customer reconnects: at the next gateway, or at the only one.
func (d *registry) elsewhere(url string) string {
	if len(d.gateways) == 1 {
		return otherSpelling(url)
	}
	return d.gateways[(slices.Index(d.gateways, url)+1)%len(d.gateways)]
}

// otherSpelling returns another address of the same server on loopback, because a session can only move to another address.
func otherSpelling(url string) string {
	return strings.NewReplacer("127.0.0.1", "localhost", "localhost", "127.0.0.1").Replace(url)
}

// supervise reads a list, a search and a report in turn, one at each interval, until talking ends.
func (w *watcher) supervise(ctx, talking context.Context, every time.Duration, corpus []Dialogue) error {
	for n, wait := 0, rand.N(every+1); pause(talking, wait); n, wait = n+1, every {
		cmd, body, now := "list", map[string]any{}, time.Now()
		switch n % 3 {
		case 1:
			cmd, body = "search", map[string]any{"query": longestWord(corpus[n%len(corpus)].Turns[0].Text)}
		case 2:
			cmd, body = "report", map[string]any{"metric": "volume", "since": now.Add(-time.Hour).UnixMilli(), "until": now.UnixMilli()}
		}
		if err := w.registry.command(ctx, w.conn, cmd, body); err != nil {
			return fmt.Errorf("supervisor: %w", err)
		}
		w.registry.queries.add(time.Since(now))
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
