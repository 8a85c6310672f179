package whatsapp

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"maps"
	"time"

	"parley/actors"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/markup"
	"parley/engine/msg/conv"
	"parley/integration/messaging"
	"parley/integration/whatsapp/cloudapi"
	"parley/service/channels"
)

const (
	sendWithin  = 25 * time.Second // for one message
	forgetAfter = time.Hour        // since the last attempt, for the progress of a reply that this node no longer sends

	// releaseFor is for how long after the first attempt a sender releases its claim while it waits. Each release costs two events.
	releaseFor = 15 * time.Minute

	// menuLabel is on the button that opens a list. It is no word, because WhatsApp does not tell the customer's language.
	menuLabel = "☰"

	// partSuffix ends the reference of each message of a reply but the last. Only the failure of such a message is recorded.
	partSuffix = "/part"
)

// progress is how far the sending of a reply has come on this node.
type progress struct {
	claim     uint64
	parts     []cloudapi.Content
	ready     bool      // parts is complete; before that it has the files that are uploaded
	sent      int       // parts
	keys      [][]byte  // of the parts that are sent
	began, at time.Time // the first and the last attempt
}

// Send implements messaging.Kind. It sends each message at most once.
func (c *Channel) Send(ctx context.Context, r *messaging.Reply) error {
	p, err := c.resume(r.ID)
	if err != nil {
		return err
	}
	err = c.send(ctx, r, p)
	switch r.Keys = p.keys; {
	case err == nil || errors.Is(err, messaging.ErrUnknown):
		return err
	case cloudapi.OutcomeOf(err) == cloudapi.Unknown:
		c.Logger.Warn("it is unknown whether WhatsApp has accepted a reply", "reply", r.ID, "err", err)
		return messaging.ErrUnknown
	case cloudapi.OutcomeOf(err) == cloudapi.Failed && p.sent > 0:
		return &messaging.Failure{Reason: fmt.Sprintf("Only %d of its %d parts were sent. %v", p.sent, len(p.parts), err)}
	case cloudapi.OutcomeOf(err) == cloudapi.Failed:
		return &messaging.Failure{Reason: err.Error()}
	}
	if p.sent == 0 && c.Now().Sub(p.began) < releaseFor {
		_ = c.claim(ctx, r, p.claim, true) // if the claim stays, only this node can repeat the reply
	}
	c.suspend(r.ID, p)
	return err
}

// resume returns the progress of a reply, and takes it from the unfinished ones.
func (c *Channel) resume(reply string) (*progress, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if p := c.mu.unfinished[reply]; p != nil {
		delete(c.mu.unfinished, reply)
		return p, nil
	}
	var random [8]byte
	_, err := io.ReadFull(c.Rand, random[:])
	return &progress{claim: binary.BigEndian.Uint64(random[:]) | 1, began: c.Now()}, err
}

func (c *Channel) suspend(reply string, p *progress) {
	c.mu.Lock()
	defer c.mu.Unlock()
	p.at = c.Now()
	c.mu.unfinished[reply] = p
	if p.at.Sub(c.mu.swept) > forgetAfter {
		c.mu.swept = p.at
		maps.DeleteFunc(c.mu.unfinished, func(_ string, old *progress) bool { return p.at.Sub(old.at) > forgetAfter })
	}
}

func (c *Channel) send(ctx context.Context, r *messaging.Reply, p *progress) error {
	api := c.api(r.Channel)
	if !p.ready {
		if err := c.prepare(ctx, api, r, p); err != nil {
			return err
		}
		p.ready = true
	}
	if err := c.claim(ctx, r, p.claim, false); err != nil {
		return err
	}
	for ; p.sent < len(p.parts); p.sent++ {
		reference := r.ID
		if p.sent < len(p.parts)-1 {
			reference += partSuffix
		}
		within, cancel := context.WithTimeout(ctx, sendWithin)
		sent, err := api.Send(within, cmp.Or(r.To.GetId(), r.To.GetAlias()), p.parts[p.sent], reference)
		cancel()
		if err != nil {
			return err
		}
		p.keys = append(p.keys, channels.MessageKey(c.Backend, r.Channel, sent))
	}
	return nil
}

// claim records in the conversation that this node sends the reply, or with release that it has sent nothing of it.
//
// Errors: messaging.ErrUnknown if another sender has the claim.
func (c *Channel) claim(ctx context.Context, r *messaging.Reply, claim uint64, release bool) error {
	source, d := conversation.ParseReplyID(r.ID)
	d.Claim = claim
	answer := make(chan actors.Answer, 1)
	c.Backend.Ask(actors.Ask{
		Target: id.Ref{Kind: id.Conversation, ID: source}, By: event.System, Done: func(a actors.Answer) { answer <- a },
		Body: &conv.Command{Body: &conv.Command_ReportDelivery{ReportDelivery: &conv.DeliveryReport{Channel: r.Channel.Id, Delivery: d, Release: release}}},
	})
	select {
	case a := <-answer:
		if a.Refusal != nil {
			return messaging.ErrUnknown
		}
		return a.Err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// prepare uploads the files of a reply, and divides it into messages: one for each file, and then the text with its choices. The text is the
// caption of the last file if that is possible.
func (c *Channel) prepare(ctx context.Context, api *cloudapi.Client, r *messaging.Reply, p *progress) error {
	m := r.Message
	if m.Template != "" {
		filled, err := cloudapi.Filled(m.Template)
		p.parts = []cloudapi.Content{filled}
		return err
	}
	for _, a := range m.Attachments[len(p.parts):] {
		uploaded, err := c.upload(ctx, api, id.FromBytes(r.View.Id), a)
		if err != nil {
			return err
		}
		p.parts = append(p.parts, uploaded)
	}
	switch body := markup.WhatsApp(m.Text); {
	case len(m.Choices) > 0:
		var choices []cloudapi.Choice
		for _, choice := range m.Choices {
			choices = append(choices, cloudapi.Choice{ID: choice.Value, Label: choice.Label})
		}
		p.parts = append(p.parts, cloudapi.Choices(body, choices, menuLabel)...)
	case len(p.parts) == 0 || !p.parts[len(p.parts)-1].Caption(body):
		p.parts = append(p.parts, cloudapi.Text(body)...)
	}
	return nil
}

func (c *Channel) upload(ctx context.Context, api *cloudapi.Client, source id.ID, a *conv.Attachment) (cloudapi.Content, error) {
	select {
	case c.uploads <- struct{}{}:
		defer func() { <-c.uploads }()
	case <-ctx.Done():
		return cloudapi.Content{}, ctx.Err()
	}
	f, size, err := c.Backend.Files().Open(source, [32]byte(a.Hash))
	if err != nil {
		return cloudapi.Content{}, err
	}
	defer f.Close()
	data := make([]byte, size)
	if _, err := io.ReadFull(f, data); err != nil {
		return cloudapi.Content{}, err
	}
	return api.Upload(ctx, cloudapi.File{Name: a.Name, Type: a.Type, Data: data})
}
