package channels

import (
	"cmp"
	"context"
	"encoding/base64"
	"time"
	"unicode/utf8"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/wire"
)

func (svc *Service) putChannel(ctx context.Context, x *service.Exec, b *protocol.PutChannel) (service.Plan, *protocol.Error) {
	var r service.Reader
	inbox, config := r.ID(id.Inbox, "inbox", b.Inbox), x.Backend.Config()
	old := config.ChannelOf(inbox)
	switch {
	case r.Err != nil:
		return service.Plan{}, r.Err
	case config.Inbox(inbox) == nil:
		return service.Plan{}, protocol.NewError(protocol.NotFound).Say("There is no such inbox.")
	case old != nil && old.GetConnector().Kind != b.Kind && channel.Of(b.Kind).Messaging:
		return service.Plan{}, service.Invalid("kind").Say("The inbox has a channel of another kind. Delete that one first.")
	}
	c := &centre.Connector{Inbox: inbox.Bytes(), Kind: b.Kind}
	if l := b.Capabilities; l != nil {
		c.Capabilities = &centre.Capabilities{MaxLength: l.MaxLength, MaxFileBytes: l.MaxFileBytes, MaxButtons: l.MaxButtons, WindowMs: l.WindowMS}
	}
	given := old.Ref().String()
	if old == nil || old.Ref().ID == x.Derive("integration") { // the command that has created it is repeated
		given = ""
	}
	i := &centre.Integration{
		Name: cmp.Or(b.Name, config.Inbox(inbox).Name), Url: b.URL, Kind: &centre.Integration_Connector{Connector: c},
	}
	if b.Kind == channel.WhatsApp.Via || b.WhatsApp != nil {
		if err := svc.setWhatsApp(ctx, x, i, old, b); err != nil {
			return service.Plan{}, err
		}
	}
	return svc.integrations.PutIntegration(ctx, x, given, i)
}

func (svc *Service) listChannels(_ context.Context, x *service.Exec, _ *protocol.Empty) (*protocol.ChannelsOK, *protocol.Error) {
	ok := &protocol.ChannelsOK{Channels: []protocol.Channel{}}
	for _, i := range x.Backend.Config().IntegrationsOf(id.Channel) {
		c := wire.Channel(i)
		c.WhatsApp = svc.whatsAppOf(i)
		ok.Channels = append(ok.Channels, c)
	}
	return ok, nil
}

// earliestAt is a time in 1973, in Unix milliseconds. Every time in seconds is below it, and would close the reply window at once.
const earliestAt = 100_000_000_000

func (svc *Service) receive(ctx context.Context, x *service.Exec, b *protocol.Receive) (*protocol.ReceiveOK, *protocol.Error) {
	var r service.Reader
	to := x.Backend.Config().ChannelOf(r.ID(id.Inbox, "inbox", b.Inbox))
	m := &Incoming{ID: b.ID, From: b.From.ID, Alias: b.From.Alias, Name: b.From.Name, Language: b.From.Language, Text: b.Text, Value: b.Value}
	if b.At != 0 {
		m.At = time.UnixMilli(b.At)
	}
	if m.RefersTo = r.LimitText("reply_to", b.ReplyTo, maxExternalID); m.RefersTo != "" {
		m.Additions = append(m.Additions, &conv.Addition{Kind: conv.Addition_QUOTATION})
	}
	if b.Forwarded {
		m.Additions = append(m.Additions, &conv.Addition{Kind: conv.Addition_FORWARD, End: uint32(utf8.RuneCountInString(b.Text))})
	}
	if b.From.ID == "" {
		r.Fail("from")
	}
	for _, f := range b.Files {
		content, err := base64.StdEncoding.DecodeString(f.Data)
		if err != nil {
			r.Fail("files")
		}
		m.Files = append(m.Files, IncomingFile{Name: f.Name, Content: content})
	}
	switch {
	case r.Err != nil:
		return nil, r.Err
	case b.At != 0 && b.At < earliestAt:
		return nil, service.Invalid("at").Say("The field at needs a time in Unix milliseconds, not in seconds.")
	case x.Caller.IsChannel() && to.Ref().ID != x.Caller.ID:
		return nil, protocol.NewError(protocol.Forbidden).Say("This token belongs to the channel of another inbox.")
	case !to.Active() || to.GetConnector().Kind != channel.API.Via:
		return nil, protocol.NewError(protocol.NotFound).Say("This inbox has no channel of the kind api.")
	}
	c, err := svc.Receive(ctx, to, m)
	return &protocol.ReceiveOK{Conv: id.Format(id.Conversation, c)}, err
}

// ReportedStates are the states of a reply that a channel can report, by name.
var ReportedStates = map[string]conv.DeliveryState{
	"sent": conv.DeliveryState_DELIVERY_SENT, "delivered": conv.DeliveryState_DELIVERY_DELIVERED, "read": conv.DeliveryState_DELIVERY_READ,
	"failed": conv.DeliveryState_DELIVERY_FAILED,
}

func (svc *Service) reportDelivery(ctx context.Context, x *service.Exec, b *protocol.ReportDelivery) (*protocol.Empty, *protocol.Error) {
	var r service.Reader
	state := service.Word(&r, "status", b.Status, ReportedStates)
	c, d := conversation.ParseReplyID(b.ID)
	if d == nil {
		return nil, service.Invalid("id").Say("The field id needs the id of a reply, exactly as the connector got it.")
	}
	if r.Err != nil {
		return nil, r.Err
	}
	of := x.Caller.ID
	if !x.Caller.IsChannel() {
		v, err := x.View(ctx, c)
		if err != nil {
			return nil, err
		}
		of = id.FromBytes(v.Messaging.GetCustomer().GetChannel())
	}
	if x.Backend.Config().Integrations[of].GetConnector().GetKind() != channel.API.Via {
		return nil, protocol.NewError(protocol.NotFound).Say("This conversation is in no channel of the kind api.")
	}
	return &protocol.Empty{}, svc.ReportDelivery(ctx, of, b.ID, &conv.Delivery{State: state, Detail: b.Reason})
}

func resend(_ context.Context, _ *service.Exec, b *protocol.OfMessage) (service.Plan, *protocol.Error) {
	var r service.Reader
	return service.Plan{Target: r.Conv(b.Conv), Body: &conv.Command{Body: &conv.Command_Resend{Resend: &conv.Resend{Seq: b.Seq}}}}, r.Err
}
