// Package messaging sends the replies of conversations in messaging channels. It has what all kinds of channel share, and the kind api.
// DESIGN.md describes the way of a message in both directions.
package messaging

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/service/backend"
)

// Kind sends the replies of one kind of channel. Messages and statuses come in through service.Env.Receive and service.Env.ReportDelivery.
type Kind interface {
	// Send hands a reply to the channel. nil means that it is sent. Replies of one conversation are sent one after the other. After a change
	// of the leader, Send may be called again for a reply that has left.
	//
	// Errors: *Failure and ErrUnknown are final. After any other error the reply is sent again, and *actors.RetryError says when.
	Send(ctx context.Context, r *Reply) error
}

// Reply is a message to a customer.
type Reply struct {
	// ID identifies the reply in service.Env.ReportDelivery. It is the same in every call of Send, and changes when an agent sends the
	// reply again.
	ID      string
	Channel *centre.Integration
	To      *conv.ExternalAddress
	Message *conv.Posted // with no more choices than the channel has buttons; its files are in Backend.Files, under the id of the conversation
	Event   *event.Event // that has the message
	View    *conv.View   // of the conversation, as it is now
}

// Failure is the final refusal of a reply by its channel.
type Failure struct {
	Reason string // a sentence for the agent; it may be empty
}

func (f *Failure) Error() string { return "the channel has refused the reply: " + f.Reason }

// ErrUnknown reports that a reply may or may not have left, and that sending it again could double it.
var ErrUnknown = errors.New("messaging: it is unknown whether the reply was sent")

// giveUpAfter is how long a reply is repeated. Then it fails, and an agent can send it again.
const giveUpAfter = 24 * time.Hour

// parallel is how many replies a node sends to one channel at a time.
const parallel = 64

// Sender executes the effects on channels. Its fields must be set before the first effect.
type Sender struct {
	Backend backend.Backend
	Now     func() time.Time
	Kinds   map[string]Kind // by centre.Connector.Kind
}

// Handler returns the handler of the effects on channels. A new reply makes those before it be tried at once.
func (s *Sender) Handler() actors.Handler {
	return actors.Handler{
		Kind: id.Channel, Command: func() event.Message { return &conv.Delivery{} }, Do: s.do, Hurried: func(entity.Send) {}, Parallel: parallel,
		Retry: actors.RetryPolicy{Timeout: 2 * time.Minute, First: time.Second, Most: time.Minute, Deadline: 2 * giveUpAfter},
	}
}

func (s *Sender) do(ctx context.Context, source id.Ref, _ uint64, e entity.Send) (event.Message, error) {
	d := e.Body.(*conv.Delivery)
	config := s.Backend.Config()
	channel := config.Integration(e.Target)
	switch {
	case !channel.Active():
		return failed(conversation.DeliveryChannelGone, ""), nil
	case config.Settings.GetPause().Withholds(d.At): // it may have left after the backup was made
		return &conv.Delivery{State: conv.DeliveryState_DELIVERY_UNKNOWN}, nil
	}
	kind := s.Kinds[channel.GetConnector().GetKind()]
	if kind == nil {
		return nil, fmt.Errorf("messaging: this release has no channel of the kind %s", channel.GetConnector().GetKind())
	}
	r, err := s.read(ctx, channel, source, d)
	switch {
	case err != nil:
		return nil, fmt.Errorf("messaging: read the reply: %v", err) // a refusal would end the effect
	case r == nil:
		return failed(conversation.DeliveryDeleted, ""), nil
	}
	err = kind.Send(ctx, r)
	switch failure, final := errors.AsType[*Failure](err); {
	case err == nil:
		return &conv.Delivery{State: conv.DeliveryState_DELIVERY_SENT}, nil
	case final:
		return failed(conversation.DeliveryRefused, failure.Reason), nil
	case errors.Is(err, ErrUnknown):
		return &conv.Delivery{State: conv.DeliveryState_DELIVERY_UNKNOWN}, nil
	case s.Now().Sub(time.UnixMilli(d.At)) >= giveUpAfter:
		return failed(conversation.DeliveryUnreachable, err.Error()), nil
	}
	return nil, err
}

func failed(code, detail string) *conv.Delivery {
	return &conv.Delivery{State: conv.DeliveryState_DELIVERY_FAILED, Code: code, Detail: detail}
}

// read returns the reply, or nil if it was deleted.
func (s *Sender) read(ctx context.Context, channel *centre.Integration, source id.Ref, d *conv.Delivery) (*Reply, error) {
	events, err := s.Backend.History(ctx, actors.History{Target: source, Before: d.Seq + 1, Limit: 1})
	if err != nil {
		return nil, err
	}
	view, err := s.Backend.View(ctx, source)
	if err != nil {
		return nil, err
	}
	v := view.(*conv.View)
	if v.DeletedAt != 0 || slices.Contains(v.Deleted, d.Seq) {
		return nil, nil
	}
	if len(events) != 1 || events[0].Seq != d.Seq {
		return nil, fmt.Errorf("the log lacks event %d", d.Seq)
	}
	e := events[0]
	body, _ := e.Body.(*conv.Event)
	p := conversation.ForChannel(body.GetPosted(), channel.GetConnector().Capabilities)
	e.Body = &conv.Event{Body: &conv.Event_Posted{Posted: p}}
	return &Reply{ID: conversation.ReplyID(source.ID, d), Channel: channel, To: v.Messaging.GetCustomer(), Message: p, Event: &e, View: v}, nil
}
