package contact

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/channel"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// This file contains the messages of a customer in a messaging channel (F3). All of them pass through the contact, which therefore knows
// whether one is repeated, and whether a conversation is open.

// The customer's newest messages are recognised when they come again. Services repeat a message for up to a week.
const (
	maxReceived  = 1000
	keepReceived = 30 * 24 * time.Hour
)

// rowReceived is the first byte of the key of a received message's row.
const rowReceived = 'r'

// ByExternalID returns the contact that an identifier in a messaging channel gets if it has none yet, and the entity that stores which
// one it has (package identity). derive is the cluster's keyed hash.
func ByExternalID(derive func(purpose string, value []byte) id.ID, channel id.ID, external string) (id.ID, id.Ref) {
	key := append(channel[:], external...)
	return derive("contact by external id", key), id.Ref{Kind: id.Identity, ID: derive("identity:external id", key)} // must never change
}

// receive takes a message to the open conversation, or begins one. The answer names the conversation, and is sent when that has the
// message. A repetition writes no event.
//
// Errors: conversation.ErrEnded if the message is on its way to another conversation, so that a repetition gets the answer;
// entity.ErrForbidden, entity.ErrClusterVersion, entity.ErrInvalid, ErrNameInvalid, those of checkStart and of the conversation.
func (s *State) receive(c *ctc.Receive, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	switch p := c.Start.GetMessage(); {
	case in.By != event.Customer(env.Self.ID):
		return entity.Outcome{}, entity.ErrForbidden
	case env.ClusterVersion < 4:
		return entity.Outcome{}, entity.ErrClusterVersion
	case p.GetFrom() == nil || !channel.Of(p.Via).Messaging:
		return entity.Outcome{}, entity.ErrInvalid
	}
	if r := s.findReceived(c.Start.Key); r != nil {
		ask := &conv.Command{Body: &conv.Command_Receive{Receive: &conv.Receive{Key: r.Key}}}
		return entity.Outcome{Effects: []entity.Send{toConversation(id.FromBytes(r.Conversation), ask)}, Await: env.NextEffect}, nil
	}
	return s.forward(c.Start, id.FromBytes(c.Conversation), id.ID{}, env)
}

// forward sends a message on and records that. fresh is the id for a new conversation, or zero. ended is a conversation that has refused
// the message, or zero.
func (s *State) forward(c *ctc.Start, fresh, ended id.ID, env *entity.Env) (out entity.Outcome, _ error) {
	inbox, err := checkStart(c, id.FromBytes(c.Key), env)
	if err != nil {
		return out, err
	}
	c = proto.CloneOf(c)
	p, last, to := c.Message, s.find(s.receiving), s.receiving
	p.From = s.completed(p.From)
	if last != nil && !bytes.Equal(last.Inbox, c.Inbox) { // it was imported into another inbox than that of the channel
		last, to = nil, id.ID{}
	}
	if last.TakesMessages() && to != ended {
		out.Effects = []entity.Send{toConversation(to, &conv.Command{Body: &conv.Command_Receive{Receive: &conv.Receive{Message: p, Key: c.Key, Inbox: c.Inbox}}})}
		out.Await = env.NextEffect
	} else if p.BeginsNothing() {
		return entity.Outcome{Reply: &ctc.Reply{}}, nil
	} else {
		f := s.fill(c, inbox, true, env.Config)
		if err := f.refusal(); err != nil {
			return out, err
		}
		f.name = cmp.Or(s.name, f.name) // an agent may have corrected it
		if to, c.Previous = fresh, last.GetConversation(); to.IsZero() {
			to = env.NewID()
		}
		out = s.begin(c, to, id.FromBytes(last.GetConversation()), f, inbox, env)
	}
	if id.FromBytes(p.StoredWith) == to {
		p.StoredWith = nil
	}
	received := &ctc.Received{Key: c.Key, Conversation: to.Bytes()}
	if !proto.Equal(p.From, s.external) {
		received.From = p.From
	}
	out.Events = append(out.Events, wrote(receivedEvent(received)).Events...)
	return out, nil
}

// completed adds the identifiers to an address that the customer's earlier messages had.
func (s *State) completed(from *conv.ExternalAddress) *conv.ExternalAddress {
	all := &conv.ExternalAddress{Channel: from.Channel, Id: cmp.Or(from.Id, s.external.GetId()), Alias: cmp.Or(from.Alias, s.external.GetAlias())}
	if all.Alias == all.Id && all.Id != s.external.GetId() { // the former alias has become the id
		all.Alias = s.external.GetId()
	}
	return all
}

// receiveVerdict handles the answer of a conversation to a message, or to the question after a repeated one. A message that has met a
// closed conversation goes to the next one.
func (s *State) receiveVerdict(a *entity.Answered, c *conv.Receive, env *entity.Env) (entity.Outcome, error) {
	asked := a.Effect.Target.ID
	switch r := s.findReceived(c.Key); {
	case a.Code == "" && c.Message == nil && id.FromBytes(r.GetConversation()) != asked:
		return entity.Outcome{}, conversation.ErrEnded
	case a.Code == "":
		return entity.Outcome{Reply: &ctc.Reply{Conversation: asked.Bytes()}}, nil
	case a.Code == entity.CodeParked || c.Message == nil:
		return entity.Outcome{}, nil
	case a.Code == conversation.ErrEnded.Code || a.Code == entity.ErrUnknownEntity.Code:
		p := proto.CloneOf(c.Message)
		p.StoredWith = cmp.Or(id.FromBytes(p.StoredWith), asked).Bytes()
		if out, err := s.forward(&ctc.Start{Inbox: c.Inbox, Message: p, Key: c.Key}, id.ID{}, asked, env); err == nil {
			out.Await = 0
			return out, nil
		}
	}
	return wrote(receivedEvent(&ctc.Received{Key: c.Key})), nil
}

func receivedEvent(r *ctc.Received) *ctc.Event {
	return &ctc.Event{Body: &ctc.Event_Received{Received: r}}
}

func (s *State) findReceived(key []byte) *ctc.Received {
	for _, r := range slices.Backward(s.received) {
		if bytes.Equal(r.Key, key) {
			return r
		}
	}
	return nil
}

func (s *State) applyReceived(b *ctc.Received, seq uint64, at int64) {
	s.forgetReceived(b.Key)
	if len(b.Conversation) == 0 {
		return
	}
	s.external, s.receiving = cmp.Or(b.From, s.external), id.FromBytes(b.Conversation)
	s.received = append(s.received, &ctc.Received{Key: b.Key, Conversation: b.Conversation, Seq: seq, At: at})
	s.dirtyReceived = append(s.dirtyReceived, id.FromBytes(b.Key))
	s.trimReceived(at)
}

// trimReceived forgets the messages that are too many or too old.
func (s *State) trimReceived(now int64) {
	for len(s.received) > maxReceived || len(s.received) > 0 && now-s.received[0].At > keepReceived.Milliseconds() {
		s.forgetReceived(s.received[0].Key)
	}
}

func (s *State) forgetReceived(key []byte) {
	if r := s.findReceived(key); r != nil {
		s.received = slices.DeleteFunc(s.received, func(other *ctc.Received) bool { return other == r })
		s.dirtyReceived = append(s.dirtyReceived, id.FromBytes(key))
	}
}

// receivedRows returns the rows of received messages that have changed since the last call.
func (s *State) receivedRows() (rows []entity.Row) {
	slices.SortFunc(s.dirtyReceived, func(a, b id.ID) int { return bytes.Compare(a[:], b[:]) })
	for _, key := range slices.Compact(s.dirtyReceived) {
		row := entity.Row{Rest: append([]byte{rowReceived}, key[:]...)}
		if r := s.findReceived(key[:]); r != nil {
			row.Value = entity.EncodeRow(r)
		}
		rows = append(rows, row)
	}
	s.dirtyReceived = nil
	return rows
}

func (s *State) loadReceived(value []byte) error {
	r := &ctc.Received{}
	if err := r.UnmarshalVT(value); err != nil {
		return fmt.Errorf("contact: received message: %w", err)
	}
	at, _ := slices.BinarySearchFunc(s.received, r, func(a, b *ctc.Received) int { return cmp.Compare(a.Seq, b.Seq) })
	s.received = slices.Insert(s.received, at, r)
	return nil
}
