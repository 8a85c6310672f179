package channels

import (
	"cmp"
	"context"
	"encoding/hex"
	"regexp"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
)

// WhatsApp is what commands need of Meta's Cloud API. Its methods wait for Meta.
type WhatsApp interface {
	Test(ctx context.Context, channel *centre.Integration) []protocol.ChannelFinding
	// Templates returns the approved templates. Errors: channel_failed.
	Templates(ctx context.Context, channel *centre.Integration) ([]protocol.Template, *protocol.Error)
	// Fill returns the message for a template with its parameters. Errors: channel_failed, invalid.
	Fill(ctx context.Context, channel *centre.Integration, b *protocol.SendTemplate) (*conv.Post, *protocol.Error)
}

// graphWithin is how long a command may take that asks Meta.
const graphWithin = 30 * time.Second

var (
	metaID     = regexp.MustCompile(`^\d{1,32}$`)
	metaSecret = regexp.MustCompile(`^[!-~]{1,1000}$`)
)

// setWhatsApp completes a WhatsApp channel from a command and from the stored channel, which may be nil. It may block.
func (svc *Service) setWhatsApp(ctx context.Context, x *service.Exec, i, old *centre.Integration, b *protocol.PutChannel) *protocol.Error {
	given, stored := cmp.Or(b.WhatsApp, &protocol.PutWhatsApp{}), old.GetConnector().GetWhatsapp()
	if i.Url = old.GetUrl(); given.GraphURL != nil {
		i.Url = strings.TrimRight(strings.TrimSpace(*given.GraphURL), "/")
	}
	or := func(given, stored string) string { return cmp.Or(strings.TrimSpace(given), stored) }
	w := &centre.WhatsApp{
		AccountId: or(given.AccountID, stored.GetAccountId()), PhoneNumberId: or(given.PhoneNumberID, stored.GetPhoneNumberId()),
		AccessToken: or(given.AccessToken, stored.GetAccessToken()), AppSecret: or(given.AppSecret, stored.GetAppSecret()),
	}
	switch other := x.Backend.Config().WhatsAppChannel(w.PhoneNumberId); {
	case b.Kind != channel.WhatsApp.Via:
		return service.Invalid("whatsapp").Say("Only a channel of the kind whatsapp has these settings.")
	case b.URL != "" || b.Capabilities != nil:
		return service.Invalid("kind").Say("A WhatsApp channel takes neither url nor capabilities.")
	case !metaID.MatchString(w.PhoneNumberId):
		return service.Invalid("phone_number_id").Say("The phone number ID consists of digits. It is not the phone number itself.")
	case other != nil && other.Ref() != old.Ref():
		return service.Invalid("phone_number_id").Say("The channel %s has this phone number already.", other.Name)
	case !metaID.MatchString(w.AccountId):
		return service.Invalid("account_id").Say("The ID of the WhatsApp Business Account consists of digits.")
	case !metaSecret.MatchString(w.AccessToken):
		return service.Invalid("access_token").Say("The access token is missing, or contains spaces.")
	case !metaSecret.MatchString(w.AppSecret):
		return service.Invalid("app_secret").Say("The app secret is missing, or contains spaces.")
	case i.Url != old.GetUrl() && strings.TrimSpace(given.AccessToken) == "": // otherwise it could be read by naming another server
		return service.Invalid("access_token").Say("Enter the access token again, because it would be sent to another address.")
	}
	c := i.GetConnector()
	c.Whatsapp = w
	c.Capabilities = &centre.Capabilities{
		MaxLength: new(uint32(4096)), MaxFileBytes: new(int64(100 << 20)), MaxButtons: new(uint32(10)), WindowMs: (24 * time.Hour).Milliseconds(),
	}
	if i.Url == "" {
		return nil
	}
	return svc.integrations.CheckURL(ctx, "graph_url", i.Url)
}

// WhatsAppVerifyToken returns the token by which Meta verifies the callback URL. It gives access to nothing.
func (svc *Service) WhatsAppVerifyToken() string {
	return hex.EncodeToString(svc.Backend.Derive("WhatsApp verify token", nil).Bytes())
}

// whatsAppOf returns the settings of a channel without its secrets, or nil if it is of another kind.
func (svc *Service) whatsAppOf(i *centre.Integration) *protocol.WhatsApp {
	w := i.GetConnector().GetWhatsapp()
	if w == nil {
		return nil
	}
	return &protocol.WhatsApp{
		AccountID: w.AccountId, PhoneNumberID: w.PhoneNumberId, GraphURL: i.Url, CallbackPath: protocol.WhatsAppCallback, VerifyToken: svc.WhatsAppVerifyToken(),
	}
}

func (svc *Service) testChannel(ctx context.Context, x *service.Exec, b *protocol.TestChannel) (*protocol.TestChannelOK, *protocol.Error) {
	var r service.Reader
	c := x.Backend.Config().ChannelOf(r.ID(id.Inbox, "inbox", b.Inbox))
	switch {
	case r.Err != nil:
		return nil, r.Err
	case c.GetConnector().GetWhatsapp() == nil:
		return nil, protocol.NewError(protocol.NotFound).Say("This inbox has no channel of the kind whatsapp.")
	}
	return &protocol.TestChannelOK{Findings: svc.WhatsApp.Test(ctx, c)}, nil
}

// whatsAppChannel returns the WhatsApp channel of the command's conversation.
func whatsAppChannel(x *service.Exec) (*centre.Integration, *protocol.Error) {
	c := x.Backend.Config().Channel(x.Conv.Messaging.GetCustomer().GetChannel())
	switch {
	case x.Conv.Channel != channel.WhatsApp.ID:
		return nil, service.Invalid("conv").Say("Only a conversation on WhatsApp has templates.")
	case !c.Active():
		return nil, protocol.NewError(string(conversation.ErrChannelGone.Code))
	}
	return c, nil
}

func (svc *Service) listTemplates(ctx context.Context, x *service.Exec, _ *protocol.OfConv) (*protocol.TemplatesOK, *protocol.Error) {
	c, err := whatsAppChannel(x)
	if err != nil {
		return nil, err
	}
	all, err := svc.WhatsApp.Templates(ctx, c)
	return &protocol.TemplatesOK{Templates: all}, err
}

func (svc *Service) sendTemplate(ctx context.Context, x *service.Exec, b *protocol.SendTemplate) (service.Plan, *protocol.Error) {
	c, err := whatsAppChannel(x)
	if err != nil {
		return service.Plan{}, err
	}
	for name, value := range b.Parameters { // the conversation cannot mask them once they are encoded
		b.Parameters[name] = x.Backend.Config().Masker(id.FromBytes(c.GetConnector().GetInbox())).Mask(value)
	}
	p, err := svc.WhatsApp.Fill(ctx, c, b)
	return service.Plan{Target: x.Target, Body: &conv.Command{Body: &conv.Command_Post{Post: p}}, OK: x.SendOK}, err
}
