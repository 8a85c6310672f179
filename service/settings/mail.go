package settings

import (
	"context"
	"net/url"
	"regexp"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/protocol"
	"parley/internal/dkimkey"
	"parley/service"
	"parley/service/wire"
)

func putMail(_ context.Context, x *service.Exec, b *protocol.PutMail) (service.Plan, *protocol.Error) {
	var r service.Reader
	m := wire.ReadMailbox(b)
	m.Id = r.IDBytes(id.Inbox, "inbox", b.Inbox)
	if r.Err == nil {
		r.Err = mayChangeMail(x, id.FromBytes(m.Id))
	}
	if r.Err == nil {
		r.Err = requireChecker(x, m)
	}
	if key := m.GetSmtp().GetDkimKey(); key != "" {
		if _, err := dkimkey.Read(key); err != nil {
			r.Fail("smtp.dkim_key")
		}
	}
	return service.Plan{Target: id.Ref{Kind: id.Org}, Body: &cfg.Command{Body: &cfg.Command_PutMailbox{PutMailbox: m}, Expect: b.Expect}, OK: service.VersionOK}, r.Err
}

// requireChecker refuses a new way to receive e-mail until somebody has decided who checks its senders.
func requireChecker(x *service.Exec, change *centre.Mailbox) *protocol.Error {
	stored := x.Backend.Config().Mailboxes[id.FromBytes(change.Id)]
	part := change.Over(stored).NewUncheckedPart(stored)
	if part == "" || x.Backend.ClusterVersion() < centre.CheckedByNoneSince {
		return nil
	}
	return service.Invalid(part+".checked_by").Say("The field %s.checked_by is missing. Give the name with which the "+
		"header Authentication-Results of your mail server begins, or none to believe every sender.", part)
}

func (svc *Service) testMail(ctx context.Context, x *service.Exec, b *protocol.TestMail) (*protocol.TestMailOK, *protocol.Error) {
	var r service.Reader
	inbox := r.ID(id.Inbox, "inbox", b.Inbox)
	if b.To != "" && !centre.Address(b.To) {
		r.Fail("to")
	}
	if r.Err != nil || svc.Mail.Test == nil {
		return &protocol.TestMailOK{Findings: []protocol.MailFinding{}}, r.Err
	}
	return &protocol.TestMailOK{Findings: svc.Mail.Test(ctx, inbox, b.To, b.Language)}, nil
}

func (svc *Service) previewMail(_ context.Context, x *service.Exec, b *protocol.PreviewMail) (*protocol.PreviewMailOK, *protocol.Error) {
	var r service.Reader
	inbox := r.ID(id.Inbox, "inbox", b.Inbox)
	text, signature := r.LimitText("text", b.Text, 5_000), r.LimitText("signature", b.Signature, 2_000)
	if r.Err != nil || svc.Mail.Preview == nil {
		return &protocol.PreviewMailOK{}, r.Err
	}
	p := svc.Mail.Preview(inbox, b.Language, text, signature)
	return &p, nil
}

// What a provider shows about a registered client.
var (
	oauthTenant = regexp.MustCompile(`^([A-Za-z0-9][A-Za-z0-9.-]{0,252})?$`)
	oauthClient = regexp.MustCompile(`^[!-~]{1,1000}$`)
)

func (svc *Service) authorizeMail(_ context.Context, x *service.Exec, b *protocol.AuthorizeMail) (*protocol.AuthorizeMailOK, *protocol.Error) {
	var r service.Reader
	inbox := r.ID(id.Inbox, "inbox", b.Inbox)
	back, err := url.Parse(b.RedirectURI)
	switch {
	case x.Backend.Config().Inbox(inbox) == nil:
		r.Fail("inbox")
	case b.Provider != "microsoft" && b.Provider != "google" || svc.Mail.Authorize == nil:
		r.Fail("provider")
	case !centre.Address(b.Address):
		r.Fail("address")
	case !oauthTenant.MatchString(b.Tenant):
		r.Fail("tenant")
	case !oauthClient.MatchString(b.Client):
		r.Fail("client")
	case b.ClientSecret != "" && !oauthClient.MatchString(b.ClientSecret):
		r.Fail("client_secret")
	case b.User != "" && !centre.Address(b.User):
		r.Fail("user")
	case err != nil || back.Host == "" || back.Scheme != "https" && back.Scheme != "http" || len(b.RedirectURI) > 2_000:
		r.Fail("redirect_uri")
	}
	if r.Err != nil {
		return nil, r.Err
	}
	if err := mayChangeMail(x, inbox); err != nil {
		return nil, err
	}
	return svc.Mail.Authorize(x.Caller.ID, inbox, b)
}

func (svc *Service) connectMail(ctx context.Context, x *service.Exec, b *protocol.ConnectMail) (service.Plan, *protocol.Error) {
	if svc.Mail.Connect == nil {
		return service.Plan{}, service.Invalid("flow")
	}
	m, err := svc.Mail.Connect(ctx, x.Caller.ID, b)
	if err == nil {
		err = mayChangeMail(x, id.FromBytes(m.GetId()))
	}
	return service.Plan{Target: id.Ref{Kind: id.Org}, Body: &cfg.Command{Body: &cfg.Command_PutMailbox{PutMailbox: m}}, OK: service.VersionOK}, err
}

// mayChangeMail guards the e-mail account that sends invitations and password resets. Whoever chooses its server can read their links,
// and so enter the accounts of others.
func mayChangeMail(x *service.Exec, inbox id.ID) *protocol.Error {
	if inbox != id.FromBytes(x.Backend.Config().Settings.GetInvitationInbox()) || x.Caller.Can(service.SignInManage) {
		return nil
	}
	return x.Caller.Lacks(service.SignInManage).Say("This e-mail account sends sign-in links, so changing it needs the permission %s.", service.SignInManage.Name)
}

// guardInvitationInbox refuses another invitation_inbox, for the reason of mayChangeMail. It removes an unchanged one from the settings,
// because this node's copy of the configuration may be old.
func guardInvitationInbox(x *service.Exec, s *protocol.Settings) *protocol.Error {
	if s.InvitationInbox == nil || x.Caller.Can(service.SignInManage) {
		return nil
	}
	if *s.InvitationInbox != id.Format(id.Inbox, id.FromBytes(x.Backend.Config().Settings.GetInvitationInbox())) {
		return x.Caller.Lacks(service.SignInManage).With("field", "invitation_inbox").
			Say("Choosing the inbox that sends sign-in links needs the permission %s.", service.SignInManage.Name)
	}
	s.InvitationInbox = nil
	return nil
}
