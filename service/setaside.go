package service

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
	"parley/service/wire"
)

// settingAside are the commands about received e-mails that are in no conversation.
var settingAside = []*Command{
	read[protocol.FindSetAside, protocol.SetAsideOK](Command{Name: "set_aside_mails", Needs: setAsideManage,
		Summary: "List the e-mails that were set aside, the newest first."}, findSetAside),
	query(download[protocol.SetAsideOriginal, protocol.Original](Command{Name: "set_aside_original", Needs: setAsideManage,
		Summary: "Return a set-aside e-mail, for display or as it arrived."}, setAsideOriginal)),
	blocking(ask[protocol.AcceptMail, protocol.OfConv](Command{Name: "accept_mail", Needs: setAsideManage,
		Summary: "Turn a set-aside e-mail into a ticket. A reply of a customer joins its conversation."}, acceptMail)),
	ask[protocol.OfIDs, protocol.Empty](Command{Name: "erase_set_aside_mails", Needs: conversationErase, Summary: "Erase set-aside e-mails for good."}, eraseSetAside),
	read[protocol.Page, protocol.AcceptedSendersOK](Command{Name: "accepted_senders", Needs: setAsideManage,
		Summary: "List the senders that are always accepted, the newest first."}, acceptedSenders),
	ask[protocol.OfIDs, protocol.Empty](Command{Name: "remove_accepted_senders", Needs: setAsideManage, Summary: "Stop accepting senders always."}, removeAcceptedSenders),
}

// SetAside keeps an e-mail that is in no conversation. It returns accepted, and keeps nothing, if heedAccepted is set and the inbox always accepts
// such an e-mail of its sender. A repetition changes nothing. It may block.
//
// Errors: set_aside_full, set_aside_sender_limit, cluster_version, and those of the backend.
func (e *Env) SetAside(ctx context.Context, m *asd.Mail, raw []byte, heedAccepted bool) (accepted bool, _ *protocol.Error) {
	add := func(m *asd.Mail) (*asd.Reply, *protocol.Error) {
		reply, err := e.askAsSystem(ctx, setaside.All, id.ID{}, &asd.Command{Body: &asd.Command_Add{Add: m}})
		r, _ := reply.(*asd.Reply)
		return r, err
	}
	// The entity is asked first: no erasure would find a file that it has not taken.
	r, err := add(m)
	if err != nil || r.GetKnown() || r.GetAccepted() && heedAccepted {
		return r.GetAccepted(), err
	}
	hash, _, failed := e.Backend.Files().Put(setaside.All.ID, io.MultiReader(bytes.NewReader(m.Id), bytes.NewReader(raw)), 0)
	if failed != nil {
		return false, Fault(failed)
	}
	m = proto.CloneOf(m)
	m.File = hash[:]
	_, err = add(m)
	return false, err
}

// askSetAside reads from the entity. A cluster of an older version has set nothing aside.
func (x *Exec) askSetAside(ctx context.Context, c *asd.Command) (*asd.Reply, *protocol.Error) {
	if x.Backend.ClusterVersion() < setaside.Since {
		return &asd.Reply{}, nil
	}
	reply, err := x.wait(ctx, setaside.All, c)
	r, _ := reply.(*asd.Reply)
	return r, err
}

// cursor reads the position after which a page of set-aside e-mails or senders begins.
func (r *reader) cursor(after string) uint64 {
	seq, err := strconv.ParseUint(after, 10, 64)
	if after != "" && (err != nil || seq == 0) {
		r.fail("after")
	}
	return seq
}

func findSetAside(ctx context.Context, x *Exec, b *protocol.FindSetAside) (*protocol.SetAsideOK, *protocol.Error) {
	var r reader
	find := &asd.Find{Before: r.cursor(b.After), Limit: uint32(r.pageLimit(b.Limit)), Query: strings.TrimSpace(r.limitText("query", b.Query, 300))}
	if b.Inbox != "" {
		find.Inbox = r.idBytes(id.Inbox, "inbox", b.Inbox)
	}
	if find.Reason = asd.Reason(asd.Reason_value[strings.ToUpper(b.Reason)]); protocol.Word(find.Reason.String()) != b.Reason {
		r.fail("reason")
	}
	if r.err != nil {
		return nil, r.err
	}
	found, err := x.askSetAside(ctx, &asd.Command{Body: &asd.Command_Find{Find: find}})
	if err != nil {
		return nil, err
	}
	ok := &protocol.SetAsideOK{Mails: []protocol.SetAsideMail{}}
	for _, m := range found.GetMails() {
		ok.Mails = append(ok.Mails, protocol.SetAsideMail{
			ID: id.Format(id.SetAside, id.FromBytes(m.Id)), At: m.At, Inbox: x.namedInbox(m.Inbox), Reason: protocol.Word(m.Reason.String()), Detail: m.Detail,
			Email: m.Address, Name: m.Name, Subject: m.Subject, Preview: m.Preview, Size: m.Size, Conv: id.Format(id.Conversation, id.FromBytes(m.Conversation)),
		})
	}
	var cut bool
	if ok.Mails, cut = fitting(ok.Mails, false); cut || found.GetMore() {
		ok.After = strconv.FormatUint(found.Mails[len(ok.Mails)-1].Seq, 10)
	}
	for _, inbox := range found.GetFull() {
		ok.Full = append(ok.Full, x.namedInbox(inbox))
	}
	return ok, nil
}

func (e *Env) namedInbox(inbox []byte) protocol.Named {
	i := id.FromBytes(inbox)
	return protocol.Named{ID: id.Format(id.Inbox, i), Name: e.Backend.Config().Inbox(i).GetName()}
}

// setAsideMail returns an e-mail that the caller sees, with its bytes unless it was removed. Errors: not_found, and those of the backend.
func (x *Exec) setAsideMail(ctx context.Context, name string) (*asd.Mail, []byte, *protocol.Error) {
	var r reader
	find := &asd.Find{Id: r.idBytes(id.SetAside, "id", name)}
	if len(find.Id) == 0 {
		return nil, nil, invalid("id")
	}
	found, err := x.askSetAside(ctx, &asd.Command{Body: &asd.Command_Find{Find: find}})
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
	content, err := x.readFile(ctx, setaside.All.ID, m.File)
	return m, bytes.TrimPrefix(content, m.Id), err
}

func setAsideOriginal(ctx context.Context, x *Exec, b *protocol.SetAsideOriginal) (*Download, *protocol.Error) {
	var r reader
	unchanged := word(&r, "format", b.Format, mailFormats)
	if r.err != nil {
		return nil, r.err
	}
	m, raw, err := x.setAsideMail(ctx, b.ID)
	switch {
	case err != nil:
		return nil, err
	case m.Removed:
		return nil, protocol.NewError(protocol.NotFound)
	}
	return x.mailFile(ctx, b.ID, raw, unchanged)
}

// acceptMail removes the e-mail only when a conversation has it. After a failure in between, the command is sent again and finds that conversation.
func acceptMail(ctx context.Context, x *Exec, b *protocol.AcceptMail) (plan, *protocol.Error) {
	m, raw, err := x.setAsideMail(ctx, b.ID)
	if err != nil {
		return plan{}, err
	}
	ticket := id.FromBytes(m.Ticket)
	address, wrong := contact.NormaliseEmail(b.Email)
	switch home := id.FromBytes(x.Backend.Config().Inbox(id.FromBytes(m.Inbox)).GetQueue()); {
	case m.Removed && ticket.IsZero():
		return plan{}, protocol.NewError(protocol.NotFound)
	case m.Removed:
	case wrong != nil:
		return plan{}, protocol.NewError("email_invalid")
	case (address == "") == (m.Address == ""):
		return plan{}, invalid("email")
	case b.Always && m.Address == "":
		return plan{}, invalid("always")
	case b.Always && !x.Backend.Config().Sees(x.Caller.ID, home):
		return plan{}, protocol.NewError(protocol.Forbidden).Say("Only supervisors of the inbox's queue can always accept a sender.")
	default:
		if ticket, err = x.Intake.Accept(ctx, m, raw, address); err != nil {
			return plan{}, err
		}
	}
	accept := &asd.Command{Body: &asd.Command_Accept{Accept: &asd.Accept{Id: m.Id, Ticket: ticket.Bytes(), Always: b.Always}}}
	return plan{target: setaside.All, body: accept, ok: func(event.Message) any { return &protocol.OfConv{Conv: id.Format(id.Conversation, ticket)} }}, nil
}

// removal reads the ids of a command that removes e-mails or senders.
func (x *Exec) removal(kind id.Kind, b *protocol.OfIDs) (*asd.Remove, *protocol.Error) {
	var r reader
	switch {
	case len(b.IDs) == 0 || len(b.IDs) > setaside.MaxIDs:
		return nil, invalid("ids")
	case x.Backend.ClusterVersion() < setaside.Since:
		return nil, protocol.NewError(protocol.NotFound)
	}
	remove := &asd.Remove{}
	for _, name := range b.IDs {
		remove.Ids = append(remove.Ids, r.idBytes(kind, "ids", name))
	}
	return remove, r.err
}

func eraseSetAside(_ context.Context, x *Exec, b *protocol.OfIDs) (plan, *protocol.Error) {
	remove, err := x.removal(id.SetAside, b)
	return plan{target: setaside.All, body: &asd.Command{Body: &asd.Command_Erase{Erase: remove}}}, err
}

func removeAcceptedSenders(_ context.Context, x *Exec, b *protocol.OfIDs) (plan, *protocol.Error) {
	remove, err := x.removal(id.Sender, b)
	return plan{target: setaside.All, body: &asd.Command{Body: &asd.Command_RemoveSenders{RemoveSenders: remove}}}, err
}

func acceptedSenders(ctx context.Context, x *Exec, b *protocol.Page) (*protocol.AcceptedSendersOK, *protocol.Error) {
	var r reader
	find := &asd.FindSenders{Before: r.cursor(b.After), Limit: uint32(r.pageLimit(b.Limit))}
	if r.err != nil {
		return nil, r.err
	}
	found, err := x.askSetAside(ctx, &asd.Command{Body: &asd.Command_FindSenders{FindSenders: find}})
	if err != nil {
		return nil, err
	}
	ok := &protocol.AcceptedSendersOK{Senders: []protocol.AcceptedSender{}}
	for _, s := range found.GetSenders() {
		ok.Senders = append(ok.Senders, protocol.AcceptedSender{
			ID: id.Format(id.Sender, id.FromBytes(s.Id)), Email: s.Address, Inbox: x.namedInbox(s.Inbox), At: s.At, By: wire.Named(id.FromBytes(s.By), x.Backend.Config()),
		})
	}
	if found.GetMore() {
		ok.After = strconv.FormatUint(found.Senders[len(found.Senders)-1].Seq, 10)
	}
	return ok, nil
}
