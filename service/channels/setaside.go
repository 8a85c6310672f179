package channels

import (
	"bytes"
	"context"
	"io"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"

	"parley/engine/contact"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/asd"
	"parley/engine/setaside"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/wire"
)

// SetAside keeps an e-mail that is in no conversation. It returns accepted, and keeps nothing, if heedAccepted is set and the inbox always accepts
// such an e-mail of its sender. A repetition changes nothing. It may block.
//
// Errors: set_aside_full, set_aside_sender_limit, cluster_version, and those of the backend.
func (svc *Service) SetAside(ctx context.Context, m *asd.Mail, raw []byte, heedAccepted bool) (accepted bool, _ *protocol.Error) {
	add := func(m *asd.Mail) (*asd.Reply, *protocol.Error) {
		reply, err := svc.AskAsSystem(ctx, setaside.All, id.ID{}, &asd.Command{Body: &asd.Command_Add{Add: m}})
		r, _ := reply.(*asd.Reply)
		return r, err
	}
	// The entity is asked first: no erasure would find a file that it has not taken.
	r, err := add(m)
	if err != nil || r.GetKnown() || r.GetAccepted() && heedAccepted {
		return r.GetAccepted(), err
	}
	hash, _, failed := svc.Backend.Files().Put(setaside.All.ID, io.MultiReader(bytes.NewReader(m.Id), bytes.NewReader(raw)), 0)
	if failed != nil {
		return false, service.Fault(failed)
	}
	m = proto.CloneOf(m)
	m.File = hash[:]
	_, err = add(m)
	return false, err
}

// askSetAside reads from the entity. A cluster of an older version has set nothing aside.
func askSetAside(ctx context.Context, x *service.Exec, c *asd.Command) (*asd.Reply, *protocol.Error) {
	if x.Backend.ClusterVersion() < setaside.Since {
		return &asd.Reply{}, nil
	}
	reply, err := x.Wait(ctx, setaside.All, c)
	r, _ := reply.(*asd.Reply)
	return r, err
}

func findSetAside(ctx context.Context, x *service.Exec, b *protocol.FindSetAside) (*protocol.SetAsideOK, *protocol.Error) {
	var r service.Reader
	find := &asd.Find{Before: r.SeqCursor(b.After), Limit: uint32(r.PageLimit(b.Limit)), Query: strings.TrimSpace(r.LimitText("query", b.Query, 300))}
	find.Inbox = r.OptionalID(id.Inbox, "inbox", b.Inbox)
	if find.Reason = asd.Reason(asd.Reason_value[strings.ToUpper(b.Reason)]); protocol.Word(find.Reason.String()) != b.Reason {
		r.Fail("reason")
	}
	if r.Err != nil {
		return nil, r.Err
	}
	found, err := askSetAside(ctx, x, &asd.Command{Body: &asd.Command_Find{Find: find}})
	if err != nil {
		return nil, err
	}
	ok := &protocol.SetAsideOK{Mails: []protocol.SetAsideMail{}}
	for _, m := range found.GetMails() {
		ok.Mails = append(ok.Mails, protocol.SetAsideMail{
			ID: id.Format(id.SetAside, id.FromBytes(m.Id)), At: m.At, Inbox: namedInbox(x.Env, m.Inbox), Reason: protocol.Word(m.Reason.String()), Detail: m.Detail,
			Email: m.Address, Name: m.Name, Subject: m.Subject, Preview: m.Preview, Size: m.Size, Conv: id.Format(id.Conversation, id.FromBytes(m.Conversation)),
		})
	}
	var cut bool
	if ok.Mails, cut = service.Fitting(ok.Mails, false); cut || found.GetMore() {
		ok.After = strconv.FormatUint(found.Mails[len(ok.Mails)-1].Seq, 10)
	}
	for _, inbox := range found.GetFull() {
		ok.Full = append(ok.Full, namedInbox(x.Env, inbox))
	}
	return ok, nil
}

func namedInbox(e *service.Env, inbox []byte) protocol.Named {
	i := id.FromBytes(inbox)
	return protocol.Named{ID: id.Format(id.Inbox, i), Name: e.Backend.Config().Inbox(i).GetName()}
}

// setAsideMail returns an e-mail that the caller sees, with its bytes unless it was removed. Errors: not_found, and those of the backend.
func setAsideMail(ctx context.Context, x *service.Exec, name string) (*asd.Mail, []byte, *protocol.Error) {
	var r service.Reader
	find := &asd.Find{Id: r.IDBytes(id.SetAside, "id", name)}
	if len(find.Id) == 0 {
		return nil, nil, service.Invalid("id")
	}
	found, err := askSetAside(ctx, x, &asd.Command{Body: &asd.Command_Find{Find: find}})
	switch {
	case err != nil:
		return nil, nil, err
	case len(found.GetMails()) == 0:
		return nil, nil, protocol.NewError(protocol.NotFound)
	}
	m := found.Mails[0]
	if m.Removed {
		return m, nil, nil
	}
	content, err := readFile(ctx, x.Env, setaside.All.ID, m.File)
	return m, bytes.TrimPrefix(content, m.Id), err
}

func (svc *Service) setAsideOriginal(ctx context.Context, x *service.Exec, b *protocol.SetAsideOriginal) (*service.Download, *protocol.Error) {
	var r service.Reader
	unchanged := service.Word(&r, "format", b.Format, mailFormats)
	if r.Err != nil {
		return nil, r.Err
	}
	m, raw, err := setAsideMail(ctx, x, b.ID)
	switch {
	case err != nil:
		return nil, err
	case m.Removed:
		return nil, protocol.NewError(protocol.NotFound)
	}
	return svc.mailFile(ctx, b.ID, raw, unchanged)
}

// acceptMail removes the e-mail only when a conversation has it. After a failure in between, the command is sent again and finds that conversation.
func (svc *Service) acceptMail(ctx context.Context, x *service.Exec, b *protocol.AcceptMail) (service.Plan, *protocol.Error) {
	m, raw, err := setAsideMail(ctx, x, b.ID)
	if err != nil {
		return service.Plan{}, err
	}
	ticket := id.FromBytes(m.Ticket)
	address, wrong := contact.NormaliseEmail(b.Email)
	switch home := id.FromBytes(x.Backend.Config().Inbox(id.FromBytes(m.Inbox)).GetQueue()); {
	case m.Removed && ticket.IsZero():
		return service.Plan{}, protocol.NewError(protocol.NotFound)
	case m.Removed:
	case wrong != nil:
		return service.Plan{}, protocol.NewError("email_invalid")
	case (address == "") == (m.Address == ""):
		return service.Plan{}, service.Invalid("email")
	case b.Always && m.Address == "":
		return service.Plan{}, service.Invalid("always")
	case b.Always && !x.Backend.Config().Sees(x.Caller.ID, home):
		return service.Plan{}, protocol.NewError(protocol.Forbidden).Say("Only supervisors of the inbox's queue can always accept a sender.")
	default:
		if ticket, err = svc.Intake.Accept(ctx, m, raw, address, x.Caller); err != nil {
			return service.Plan{}, err
		}
	}
	accept := &asd.Command{Body: &asd.Command_Accept{Accept: &asd.Accept{Id: m.Id, Ticket: ticket.Bytes(), Always: b.Always}}}
	return service.Plan{Target: setaside.All, Body: accept, OK: func(event.Message) any { return &protocol.OfConv{Conv: id.Format(id.Conversation, ticket)} }}, nil
}

// readRemoval reads the ids of a command that removes e-mails or senders.
func readRemoval(x *service.Exec, kind id.Kind, b *protocol.OfIDs) (*asd.Remove, *protocol.Error) {
	var r service.Reader
	switch {
	case len(b.IDs) == 0 || len(b.IDs) > setaside.MaxIDs:
		return nil, service.Invalid("ids")
	case x.Backend.ClusterVersion() < setaside.Since:
		return nil, protocol.NewError(protocol.NotFound)
	}
	remove := &asd.Remove{Ids: r.IDs(kind, "ids", b.IDs)}
	return remove, r.Err
}

func eraseSetAside(_ context.Context, x *service.Exec, b *protocol.OfIDs) (service.Plan, *protocol.Error) {
	remove, err := readRemoval(x, id.SetAside, b)
	return service.Plan{Target: setaside.All, Body: &asd.Command{Body: &asd.Command_Erase{Erase: remove}}}, err
}

func removeAcceptedSenders(_ context.Context, x *service.Exec, b *protocol.OfIDs) (service.Plan, *protocol.Error) {
	remove, err := readRemoval(x, id.Sender, b)
	return service.Plan{Target: setaside.All, Body: &asd.Command{Body: &asd.Command_RemoveSenders{RemoveSenders: remove}}}, err
}

func acceptedSenders(ctx context.Context, x *service.Exec, b *protocol.Page) (*protocol.AcceptedSendersOK, *protocol.Error) {
	var r service.Reader
	find := &asd.FindSenders{Before: r.SeqCursor(b.After), Limit: uint32(r.PageLimit(b.Limit))}
	if r.Err != nil {
		return nil, r.Err
	}
	found, err := askSetAside(ctx, x, &asd.Command{Body: &asd.Command_FindSenders{FindSenders: find}})
	if err != nil {
		return nil, err
	}
	ok := &protocol.AcceptedSendersOK{Senders: []protocol.AcceptedSender{}}
	for _, s := range found.GetSenders() {
		ok.Senders = append(ok.Senders, protocol.AcceptedSender{
			ID: id.Format(id.Sender, id.FromBytes(s.Id)), Email: s.Address, Inbox: namedInbox(x.Env, s.Inbox), At: s.At, By: wire.Named(id.FromBytes(s.By), x.Backend.Config()),
		})
	}
	if found.GetMore() {
		ok.After = strconv.FormatUint(found.Senders[len(found.Senders)-1].Seq, 10)
	}
	return ok, nil
}
