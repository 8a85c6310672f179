package probe

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"time"

	"parley/client"
	"parley/gateway/protocol"
)

// text is the text of every message.
const text = "Probe"

// Hello returns the body of hello for the probe's customer. Its secret follows from the key of the inbox, so the probe
// stores nothing, and all probes of a centre continue one conversation.
func Hello(inbox string) protocol.Hello {
	sum := sha256.Sum256([]byte("parley probe " + inbox))
	return protocol.Hello{Role: "customer", Inbox: inbox, Secret: base64.RawURLEncoding.EncodeToString(sum[:])}
}

// customer is one connection of the probe's customer.
type customer struct {
	conn   *client.Conn
	events chan protocol.Cursor // the positions of the events that have arrived

	conv      string // the open conversation; empty = there is none
	startedAt int64  // of conv, by the server's clock in Unix milliseconds
	now       int64  // the latest time that the server has named
}

func dialCustomer(ctx context.Context, url, inbox string) (*customer, error) {
	c := &customer{events: make(chan protocol.Cursor, 64)}
	var greeting protocol.HelloOK
	conn, err := client.Dial(ctx, url, Hello(inbox), &greeting, c.receive)
	if err != nil {
		return nil, err
	}
	c.conn, c.now = conn, greeting.Now
	for _, conv := range greeting.Conversations {
		if conv.EndedAt == 0 {
			c.conv, c.startedAt = conv.Conv, conv.StartedAt
		}
	}
	return c, nil
}

func (c *customer) receive(f client.Frame) {
	if f.Seq == 0 {
		return
	}
	select {
	case c.events <- protocol.Cursor{Conv: f.Conv, Seq: f.Seq}:
	default: // other probes have written much since the last check, and send empties the channel
	}
}

// renew replaces a conversation that is older than life, so that the retention period of the inbox can erase it.
func (c *customer) renew(ctx context.Context, life time.Duration) error {
	if c.conv != "" && c.now-c.startedAt < life.Milliseconds() {
		return nil
	}
	if c.conv != "" {
		if err := c.conn.Do(ctx, "end", protocol.OfConv{Conv: c.conv}, nil); err != nil {
			return err
		}
	}
	var started protocol.StartOK
	if err := c.conn.Do(ctx, "start", protocol.Start{Text: text}, &started); err != nil {
		return err
	}
	c.conv, c.startedAt = started.Conv, started.At
	return nil
}

// send sends a message, and returns its position when the server has acknowledged it.
func (c *customer) send(ctx context.Context) (seq uint64, err error) {
	for len(c.events) > 0 {
		<-c.events
	}
	var sent protocol.SendOK
	if err := c.conn.Do(ctx, "send", protocol.Send{Conv: c.conv, Text: text}, &sent); err != nil {
		return 0, err
	}
	if sent.Moved != nil {
		return 0, errors.New("send: another probe has replaced the conversation")
	}
	c.now = sent.At
	return sent.Seq, nil
}

// await waits until the message with a position has come back as an event.
func (c *customer) await(ctx context.Context, seq uint64) error {
	for {
		select {
		case event := <-c.events:
			if event.Conv == c.conv && event.Seq == seq {
				return nil
			}
		case <-c.conn.Done():
			return fmt.Errorf("%w: %w", client.ErrClosed, c.conn.Err())
		case <-ctx.Done():
			return fmt.Errorf("the message was acknowledged, but has not come back: %w", ctx.Err())
		}
	}
}
