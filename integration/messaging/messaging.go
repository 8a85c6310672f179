// Package messaging sends the replies of conversations in messaging channels. It has what all kinds of channel share, and the kind api.
// ../DESIGN.md describes the way of a message in both directions.
package messaging

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/service/backend"
)

// Kind sends the replies of one kind of channel. Messages and statuses come in through channels.Service.
type Kind interface {
	// Send hands a reply to the channel. nil means that it is sent. Replies of one conversation are sent one after the other. After a change
	// of the leader, Send may be called again for a reply that has left.
	//
	// Errors: *Failure and ErrUnknown are final. After any other error the reply is sent again, and *actors.RetryError says when.
	Send(ctx context.Context, r *Reply) error
}

// Reply is a message to a customer.
type Reply struct {
	// ID identifies the reply in channels.Service.ReportDelivery. It is the same in every call of Send, and changes
	// when an agent sends the reply again.
	ID      string
	Channel *centre.Integration
	To      *conv.ExternalAddress
	Message *conv.Posted // with no more choices than the channel has buttons; its files are in Backend.Files, under the id of the conversation
	Event   *event.Event // that has the message
	View    *conv.View   // of the conversation, as it is now

	// Keys may be set by Send: channels.MessageKey of each id that the channel has given to the reply or its parts.
	Keys [][]byte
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

// window is how many replies to one channel a shard repeats. Their conversations stay in memory, because each attempt reads them.
const window = 1000

// Sender executes the effects on channels. Its fields must be set before the first effect.
type Sender struct {
	Backend backend.Backend
	Now     func() time.Time
	Kinds   map[string]Kind // by centre.Connector.Kind

	Registerer prometheus.Registerer // optional; it is used by Handler
	results    *prometheus.CounterVec
}

// Handler returns the handler of the effects on channels.
func (s *Sender) Handler() actors.Handler {
	s.results = promauto.With(s.Registerer).NewCounterVec(prometheus.CounterOpts{
		Name: "parley_channel_replies_total", Help: "Attempts to send a reply in a messaging channel, by kind of channel and result: sent, failed, unknown or deferred.",
	}, []string{"kind", "result"})
	for kind := range s.Kinds {
		for _, result := range []string{"sent", "failed", "unknown", "deferred"} {
			s.results.WithLabelValues(kind, result) // so that an alert sees the first one as an increase
		}
	}
	return actors.Handler{
		Kind: id.Channel, Command: func() event.Message { return &conv.Delivery{} }, Do: s.do, Parallel: parallel, Window: window,
		Retry: actors.RetryPolicy{Timeout: 2 * time.Minute, First: time.Second, Most: time.Minute, Deadline: 2 * giveUpAfter},
	}
}

func (s *Sender) do(ctx context.Context, source id.Ref, _ uint64, e entity.Send) (event.Message, error) {
	d := e.Body.(*conv.Delivery)
	config := s.Backend.Config()
	channel := config.Integration(e.Target)
	switch {
	case config.Integrations[e.Target.ID] == nil: // a deleted one stays in the configuration
		return nil, errors.New("messaging: this node does not know the channel yet")
	case !channel.Active():
		return failed(conversation.DeliveryChannelGone, ""), nil
	case config.Settings.GetPause().Withholds(d.At): // it may have left after the backup was made
		return &conv.Delivery{State: conv.DeliveryState_DELIVERY_UNKNOWN}, nil
	}
	kind := channel.GetConnector().GetKind()
	if s.Kinds[kind] == nil {
		return nil, fmt.Errorf("messaging: this release has no channel of the kind %s", kind)
	}
	view, err := s.Backend.View(ctx, source)
	if err != nil {
		return nil, fmt.Errorf("messaging: read the conversation: %v", err) // a refusal would end the effect
	}
	v := view.(*conv.View)
	if verdict := obsolete(v, d); verdict != nil {
		return verdict, nil
	}
	r, err := s.read(ctx, channel, source, v, d)
	if err != nil {
		return nil, fmt.Errorf("messaging: read the reply: %v", err)
	}
	err = s.Kinds[kind].Send(ctx, r)
	result, verdict := s.judge(d, err)
	s.results.WithLabelValues(kind, result).Inc()
	if verdict == nil {
		return nil, err
	}
	verdict.Keys = r.Keys
	return verdict, nil
}

// obsolete returns the verdict on an attempt that must not be sent any more, or nil.
func obsolete(v *conv.View, d *conv.Delivery) *conv.Delivery {
	switch known := conversation.DeliveryOf(v.Messaging, d.Seq); {
	case known.GetAttempt() > d.Attempt || known.GetState() > conv.DeliveryState_DELIVERY_LATE: // the channel has reported what became of it
		return &conv.Delivery{}
	case v.DeletedAt != 0 || slices.Contains(v.Deleted, d.Seq):
		return failed(conversation.DeliveryDeleted, "")
	case v.CloseReason == conv.CloseReason_BANNED:
		return failed(conversation.DeliveryBanned, "")
	case d.AsksRating && (!conversation.Ended(v) || v.CloseReason == conv.CloseReason_MERGED):
		return failed(conversation.DeliveryCancelled, "")
	}
	return nil
}

// judge returns the label of the metric and the verdict for the error of Kind.Send. The verdict is nil if the reply is to be repeated.
func (s *Sender) judge(d *conv.Delivery, err error) (result string, verdict *conv.Delivery) {
	switch failure, final := errors.AsType[*Failure](err); {
	case err == nil:
		return "sent", &conv.Delivery{State: conv.DeliveryState_DELIVERY_SENT}
	case final:
		return "failed", failed(conversation.DeliveryRefused, failure.Reason)
	case errors.Is(err, ErrUnknown):
		return "unknown", &conv.Delivery{State: conv.DeliveryState_DELIVERY_UNKNOWN}
	case s.Now().Sub(time.UnixMilli(d.At)) >= giveUpAfter:
		return "failed", failed(conversation.DeliveryUnreachable, err.Error())
	}
	return "deferred", nil
}

func failed(code, detail string) *conv.Delivery {
	return &conv.Delivery{State: conv.DeliveryState_DELIVERY_FAILED, Code: code, Detail: detail}
}

// read reads a reply from the log.
func (s *Sender) read(ctx context.Context, channel *centre.Integration, source id.Ref, v *conv.View, d *conv.Delivery) (*Reply, error) {
	events, err := s.Backend.History(ctx, actors.History{Target: source, Before: d.Seq + 1, Limit: 1})
	if err != nil {
		return nil, err
	}
	if len(events) != 1 || events[0].Seq != d.Seq {
		return nil, fmt.Errorf("the log lacks event %d", d.Seq)
	}
	e := events[0]
	body, _ := e.Body.(*conv.Event)
	if p := body.GetPosted(); p.GetText() == "" && len(p.GetAttachments()) == 0 { // the next attempt finds out why
		return nil, fmt.Errorf("event %d was deleted or erased just now", d.Seq)
	}
	p := conversation.ForChannel(body.GetPosted(), channel.GetConnector().Capabilities)
	e.Body = &conv.Event{Body: &conv.Event_Posted{Posted: p}}
	return &Reply{ID: conversation.ReplyID(source.ID, d), Channel: channel, To: v.Messaging.GetCustomer(), Message: p, Event: &e, View: v}, nil
}
