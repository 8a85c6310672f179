package integrations

import (
	"cmp"
	"context"
	"crypto/subtle"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/internal/outgoing"
	"parley/service"
	"parley/service/backend"
	"parley/service/panel"
	"parley/service/wire"
)

// SignedWithin is how long the company's system may take. The whole command ends before the 15 s after which the
// console gives up its connection.
const (
	SignedWithin       = 10 * time.Second
	panelCommandWithin = SignedWithin + 3*time.Second
)

// writes turns a row of NewRead into one that has a key, and that goes on when its session ends.
func writes(c *service.Command) *service.Command {
	c.Kind, c.Keyed, c.BlocksIf = service.Write, true, service.Always
	return c
}

func (svc *Service) putPanel(ctx context.Context, x *service.Exec, b *protocol.Panel) (service.Plan, *protocol.Error) {
	var r service.Reader
	p := &centre.Panel{Inboxes: r.IDs(id.Inbox, "inboxes", slices.Compact(slices.Sorted(slices.Values(b.Inboxes))))}
	if r.Err != nil {
		return service.Plan{}, r.Err
	}
	i := &centre.Integration{Name: b.Name, Url: b.URL, Disabled: b.Disabled, Kind: &centre.Integration_Panel{Panel: p}}
	return svc.PutIntegration(ctx, x, b.ID, i)
}

func listPanels(_ context.Context, x *service.Exec, _ *protocol.Empty) (*protocol.PanelsOK, *protocol.Error) {
	ok := &protocol.PanelsOK{Panels: []protocol.Panel{}}
	for _, i := range x.Backend.Config().IntegrationsOf(id.Panel) {
		ok.Panels = append(ok.Panels, wire.Panel(i))
	}
	return ok, nil
}

func (svc *Service) testPanel(ctx context.Context, x *service.Exec, b *protocol.TestPanel) (*protocol.PanelOK, *protocol.Error) {
	var r service.Reader
	customer := SampleCustomer(&r, b.Email, b.SiteID)
	if r.Err != nil {
		return nil, r.Err
	}
	p, err := FindIntegration(x.Env, b.ID, id.Panel)
	if err != nil {
		return nil, err
	}
	call := &panelCall{svc: svc, x: x, panel: p, data: protocol.PanelRequestData{Test: true, Customer: customer}}
	return call.send(ctx, x.Unique())
}

// SampleCustomer returns the customer of a test, from the fields email and site_id of its command.
func SampleCustomer(r *service.Reader, email, siteID string) protocol.PanelCustomer {
	email = r.LimitText("email", strings.TrimSpace(email), 254)
	siteID = r.LimitText("site_id", strings.TrimSpace(siteID), 255)
	return protocol.PanelCustomer{
		Name: "Sample Customer", Email: cmp.Or(email, "customer@example.org"),
		SiteID: siteID, Verified: siteID != "", EmailVerified: siteID != "",
	}
}

func (svc *Service) loadPanel(ctx context.Context, x *service.Exec, b *protocol.OfPanel) (*protocol.PanelOK, *protocol.Error) {
	call, err := svc.newPanelCall(ctx, x, b)
	if err != nil {
		return nil, err
	}
	return call.send(ctx, x.Unique())
}

// pressPanelButton records the press before it sends it. A repetition of the command, at any node, finds the record and only loads the
// panel, because a second request could refund an order twice.
func (svc *Service) pressPanelButton(ctx context.Context, x *service.Exec, b *protocol.PressPanelButton) (*protocol.PanelOK, *protocol.Error) {
	call, err := svc.newPanelCall(ctx, x, &b.OfPanel)
	if err != nil {
		return nil, err
	}
	offered := func(k centre.SecretKey) bool {
		return subtle.ConstantTimeCompare([]byte(b.Token), []byte(call.token(k, b.Button, b.Value))) == 1
	}
	if !slices.ContainsFunc(backend.ValidSecretKeys(x.Backend, x.Now()), offered) {
		return nil, service.Invalid("token").Say("The panel has not offered this button in this conversation. Load the panel again.")
	}
	press := x.Backend.Derive("panel press", append(x.Key.Bytes(), b.Token...))
	first, err := call.record(ctx, press, b.Button)
	if err != nil {
		return nil, err
	}
	if first {
		call.data.Button = &protocol.PressedButton{ID: b.Button, Value: b.Value}
		return call.send(ctx, press)
	}
	ok, err := call.send(ctx, x.Unique())
	if err == nil {
		ok.Repeated = true
	}
	return ok, err
}

// panelCall is one request to a panel.
type panelCall struct {
	svc   *Service
	x     *service.Exec
	panel *centre.Integration
	view  *conv.View // nil in a test
	data  protocol.PanelRequestData
}

// newPanelCall prepares the request for a conversation that the caller may read. It may block.
func (svc *Service) newPanelCall(ctx context.Context, x *service.Exec, b *protocol.OfPanel) (*panelCall, *protocol.Error) {
	p, err := FindIntegration(x.Env, b.ID, id.Panel)
	if err != nil {
		return nil, err
	}
	v := x.Conv
	inboxes := p.GetPanel().Inboxes
	if p.Disabled || v.DeletedAt != 0 || len(inboxes) > 0 && !slices.ContainsFunc(inboxes, func(i []byte) bool { return slices.Equal(i, v.Inbox) }) {
		return nil, protocol.NewError(protocol.NotFound).Say("This panel is not shown beside this conversation.")
	}
	card, err := x.LoadContact(ctx, id.Ref{Kind: id.Contact, ID: id.FromBytes(v.Contact)})
	if err == nil {
		card, err = x.ShownCard(ctx, card, v.Name, v.Email, v.StartedAt)
	}
	if err != nil {
		return nil, err
	}
	return &panelCall{svc: svc, x: x, panel: p, view: v, data: protocol.PanelRequestData{
		Customer: wire.PanelCustomer(v, card), Conversation: wire.PanelConversation(v, x.Backend.Config()),
	}}, nil
}

// token returns the proof that the panel has offered a button to the caller, for this conversation and customer.
func (c *panelCall) token(k centre.SecretKey, button, value string) string {
	return k.Derive("panel button", fmt.Appendf(nil, "%x %x %s %s %q %q", c.panel.Id, c.view.Id, c.data.Customer.ID, c.x.Caller.ID, button, value)).String()
}

// record writes a press to the audit log, and reports whether it is new. The entity refuses a known key, because the attempt makes the
// body differ. It blocks.
func (c *panelCall) record(ctx context.Context, press id.ID, button string) (first bool, _ *protocol.Error) {
	if c.x.Backend.Config().Paused() {
		return false, panelPaused()
	}
	noted := &agt.AuditAction{Body: &agt.AuditAction_PanelButton_{PanelButton: &agt.AuditAction_PanelButton{
		Panel: c.panel.Id, Button: button, Attempt: c.x.Unique().Bytes(), Conversation: &agt.AuditAction_Conversation{Id: c.view.Id, Number: c.view.Number},
	}}}
	_, err := c.x.Ask(context.WithoutCancel(ctx), actors.Ask{Target: c.x.Caller.Own(), By: c.x.Caller.Author(), Key: service.HashedKey(press[:]),
		Body: &agt.Command{Body: &agt.Command_NoteDeed{NoteDeed: noted}}})
	if err != nil && err.Code == protocol.KeyReused {
		return false, nil
	}
	return err == nil, err
}

// send makes the request and checks its answer. It blocks. Errors: panel_failed.
func (c *panelCall) send(ctx context.Context, request id.ID) (*protocol.PanelOK, *protocol.Error) {
	x, config, now := c.x, c.x.Backend.Config(), c.x.Now()
	if config.Paused() {
		return nil, panelPaused()
	}
	body := protocol.PanelRequest{Type: protocol.PanelRequested, Timestamp: wire.HookTime(now), Data: c.data}
	body.Data.Panel = c.panel.Ref().String()
	body.Data.Agent = protocol.PanelAgent{Named: wire.Named(x.Caller.ID, config), Login: config.Agent(x.Caller.ID).GetLogin(), Role: x.Caller.Role.String()}
	if c.data.Button != nil {
		body.Type = protocol.PanelButtonPressed
	}
	ok, err := readPanel(c.svc.PostSigned(ctx, c.panel, c.panel.Url, "msg_"+request.String(), body))
	if err != nil {
		return nil, panelFailed(outgoing.Describe(err))
	}
	for _, s := range ok.Sections {
		for n, b := range s.Buttons {
			if c.view != nil {
				s.Buttons[n].Token = c.token(backend.SecretKey(x.Backend), b.ID, b.Value)
			}
		}
	}
	return ok, nil
}

// PostSigned sends a request of a panel or a tool, with the secrets of its integration. It blocks.
func (svc *Service) PostSigned(
	ctx context.Context, of *centre.Integration, url, requestID string, body any,
) (*outgoing.Answer, error) {
	raw, err := protocol.AppendJSON(nil, body)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, SignedWithin)
	defer cancel()
	now := svc.Now()
	secrets := of.Secrets(backend.ValidSecretKeys(svc.Backend, now), now)
	return svc.Outgoing.Post(ctx, outgoing.Signed{
		URL: url, ID: requestID, Secrets: secrets, At: now, Body: raw, Limit: panel.MaxBytes,
	})
}

func readPanel(a *outgoing.Answer, err error) (*protocol.PanelOK, error) {
	switch {
	case err != nil:
		return nil, err
	case !a.OK():
		return nil, fmt.Errorf("the answer has the status %d", a.Status)
	case errors.Is(a.BodyErr, outgoing.ErrTooLarge):
		return nil, fmt.Errorf("the answer is larger than %d KiB", panel.MaxBytes>>10)
	case a.BodyErr != nil:
		return nil, a.BodyErr
	}
	return panel.Parse(a.Body)
}

func panelFailed(reason string) *protocol.Error {
	return protocol.NewError(protocol.PanelFailed).With("reason", reason).Say("The panel has failed: %s.", reason)
}

func panelPaused() *protocol.Error {
	return panelFailed("the centre was restored from a backup, and its outgoing requests are paused")
}
