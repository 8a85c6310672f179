package service

import (
	"cmp"
	"context"
	"encoding/base64"
	"time"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service/wire"
)

// channels are the commands about messaging channels.
var channels = []*Command{
	blocking(ask[protocol.PutChannel, protocol.Credentials](Command{Name: "put_channel", Needs: integrationManage,
		Summary: "Connect an inbox to a messaging channel, or change its channel. Only the answer for a new channel has the token."}, putChannel)),
	read[protocol.Empty, protocol.ChannelsOK](Command{Name: "channels", Needs: integrationManage, Summary: "List the messaging channels."}, listChannels),
	read[protocol.Receive, protocol.ReceiveOK](Command{Name: "receive", Needs: channelUse, Within: time.Minute, InlineFiles: true,
		Summary: "Pass on a customer's message from a messaging channel. It needs no key: a message counts once by its id."}, receive),
	read[protocol.ReportDelivery, protocol.Empty](Command{Name: "report_delivery", Needs: channelUse,
		Summary: "Report what has become of a reply in a messaging channel. Reports may come in any order, and repeatedly."}, reportDelivery),
	ask[protocol.OfMessage, protocol.Empty](Command{Name: "resend", Needs: conversationReply,
		Summary: "Send a reply in a messaging channel again that has failed, or whose fate is unknown."}, resend),
}

func putChannel(ctx context.Context, x *Exec, b *protocol.PutChannel) (plan, *protocol.Error) {
	var r reader
	inbox, config := r.id(id.Inbox, "inbox", b.Inbox), x.Backend.Config()
	old := config.ChannelOf(inbox)
	switch {
	case r.err != nil:
		return plan{}, r.err
	case config.Inbox(inbox) == nil:
		return plan{}, protocol.NewError(protocol.NotFound).Say("There is no such inbox.")
	case old != nil && old.GetConnector().Kind != b.Kind && channel.Of(b.Kind).Messaging:
		return plan{}, invalid("kind").Say("The inbox has a channel of another kind. Delete that one first.")
	}
	c := &centre.Connector{Inbox: inbox.Bytes(), Kind: b.Kind}
	if l := b.Capabilities; l != nil {
		c.Capabilities = &centre.Capabilities{MaxLength: l.MaxLength, MaxFileBytes: l.MaxFileBytes, MaxButtons: l.MaxButtons, WindowMs: l.WindowMS}
	}
	given := old.Ref().String()
	if old == nil || old.Ref().ID == x.derive("integration") { // the command that has created it is repeated
		given = ""
	}
	i := &centre.Integration{
		Name: cmp.Or(b.Name, config.Inbox(inbox).Name), Url: b.URL, Kind: &centre.Integration_Connector{Connector: c},
	}
	if b.Kind == channel.WhatsApp.Via || b.WhatsApp != nil {
		if err := x.setWhatsApp(ctx, i, old, b); err != nil {
			return plan{}, err
		}
	}
	return x.putIntegration(ctx, given, i)
}

func listChannels(_ context.Context, x *Exec, _ *protocol.Empty) (*protocol.ChannelsOK, *protocol.Error) {
	ok := &protocol.ChannelsOK{Channels: []protocol.Channel{}}
	for _, i := range x.Backend.Config().IntegrationsOf(id.Channel) {
		c := wire.Channel(i)
		c.WhatsApp = x.whatsAppOf(i)
		ok.Channels = append(ok.Channels, c)
	}
	return ok, nil
}

// IsChannel reports whether the caller is the connector of a messaging channel. The caller's id is then that of the channel.
func (c *Caller) IsChannel() bool { return c.Key.GetUse() == centre.KeyUse_OF_CHANNEL }

// earliestAt is a time in 1973, in Unix milliseconds. Every time in seconds is below it, and would close the reply window at once.
const earliestAt = 100_000_000_000

func receive(ctx context.Context, x *Exec, b *protocol.Receive) (*protocol.ReceiveOK, *protocol.Error) {
	var r reader
	to := x.Backend.Config().ChannelOf(r.id(id.Inbox, "inbox", b.Inbox))
	m := &Incoming{ID: b.ID, From: b.From.ID, Alias: b.From.Alias, Name: b.From.Name, Language: b.From.Language, Text: b.Text, Value: b.Value}
	if b.At != 0 {
		m.At = time.UnixMilli(b.At)
	}
	if b.From.ID == "" {
		r.fail("from")
	}
	for _, f := range b.Files {
		content, err := base64.StdEncoding.DecodeString(f.Data)
		if err != nil {
			r.fail("files")
		}
		m.Files = append(m.Files, IncomingFile{Name: f.Name, Content: content})
	}
	switch {
	case r.err != nil:
		return nil, r.err
	case b.At != 0 && b.At < earliestAt:
		return nil, invalid("at").Say("The field at needs a time in Unix milliseconds, not in seconds.")
	case x.Caller.IsChannel() && to.Ref().ID != x.Caller.ID:
		return nil, protocol.NewError(protocol.Forbidden).Say("This token belongs to the channel of another inbox.")
	case !to.Active() || to.GetConnector().Kind != channel.API.Via:
		return nil, protocol.NewError(protocol.NotFound).Say("This inbox has no channel of the kind api.")
	}
	c, err := x.Receive(ctx, to, m)
	return &protocol.ReceiveOK{Conv: id.Format(id.Conversation, c)}, err
}

// ReportedStates are the states of a reply that a channel can report, by name.
var ReportedStates = map[string]conv.DeliveryState{
	"sent": conv.DeliveryState_DELIVERY_SENT, "delivered": conv.DeliveryState_DELIVERY_DELIVERED, "read": conv.DeliveryState_DELIVERY_READ,
	"failed": conv.DeliveryState_DELIVERY_FAILED,
}

func reportDelivery(ctx context.Context, x *Exec, b *protocol.ReportDelivery) (*protocol.Empty, *protocol.Error) {
	var r reader
	state := word(&r, "status", b.Status, ReportedStates)
	c, d := conversation.ParseReplyID(b.ID)
	if d == nil {
		return nil, invalid("id").Say("The field id needs the id of a reply, exactly as the connector got it.")
	}
	if r.err != nil {
		return nil, r.err
	}
	of := x.Caller.ID
	if !x.Caller.IsChannel() {
		v, err := x.view(ctx, c)
		if err != nil {
			return nil, err
		}
		of = id.FromBytes(v.Messaging.GetCustomer().GetChannel())
	}
	if x.Backend.Config().Integrations[of].GetConnector().GetKind() != channel.API.Via {
		return nil, protocol.NewError(protocol.NotFound).Say("This conversation is in no channel of the kind api.")
	}
	return &protocol.Empty{}, x.ReportDelivery(ctx, of, b.ID, &conv.Delivery{State: state, Detail: b.Reason})
}

func resend(_ context.Context, _ *Exec, b *protocol.OfMessage) (plan, *protocol.Error) {
	var r reader
	return plan{target: r.conv(b.Conv), body: &conv.Command{Body: &conv.Command_Resend{Resend: &conv.Resend{Seq: b.Seq}}}}, r.err
}

// ChannelCustomer returns the customer of a conversation in the caller's messaging channel. A connector reads the files that this customer
// may read. It may block. Errors: not_found, and those of the backend.
func (e *Env) ChannelCustomer(ctx context.Context, connector *Caller, c id.ID) (Caller, *protocol.Error) {
	v, err := e.conversation(ctx, c)
	if err == nil && id.FromBytes(v.Messaging.GetCustomer().GetChannel()) != connector.ID {
		err = protocol.NewError(protocol.NotFound)
	}
	return Caller{Role: Customer, ID: id.FromBytes(v.GetContact())}, err
}

// beyondChannel returns the error for a reply that exceeds a limit of its messaging channel.
func beyondChannel(code entity.Code, limit int) *protocol.Error {
	e := protocol.NewError(string(code)).With("limit", limit)
	switch {
	case code == conversation.ErrTextTooLong.Code:
		return e.Say("A reply in this channel has at most %d characters.", limit)
	case limit == 0:
		return e.Say("This channel takes no files.")
	}
	return e.Say("A file in this channel has at most %d bytes.", limit)
}
