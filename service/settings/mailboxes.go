package settings

import (
	"cmp"
	"context"
	"slices"

	"parley/engine/id"
	"parley/engine/msg/mbx"
	"parley/gateway/protocol"
	"parley/service"
)

// mailboxes returns what the nodes have stored about the e-mail accounts. Reasons name servers and users, so only administrators get them.
func mailboxes(ctx context.Context, x *service.Exec, _ *protocol.Empty) (*protocol.MailboxesOK, *protocol.Error) {
	c, admin := x.Backend.Config(), x.Has(service.ReadMailAccounts)
	why := func(text string) string {
		if admin {
			return text
		}
		return ""
	}
	ok := &protocol.MailboxesOK{Mailboxes: []protocol.Mailbox{}}
	for inbox, account := range c.Mailboxes {
		queue := id.FromBytes(c.Inbox(inbox).GetQueue())
		unchecked := admin && account.LacksChecker()
		if account.Imap == nil && account.Smtp == nil && !unchecked || !admin && !c.Sees(x.Caller.ID, queue) {
			continue
		}
		v, err := service.Load[*mbx.View](ctx, x.Backend, id.Ref{Kind: id.Mailbox, ID: inbox})
		if err != nil {
			ok.Partial = true
			continue
		}
		m := protocol.Mailbox{
			Inbox: protocol.Named{ID: id.Format(id.Inbox, inbox), Name: c.Inbox(inbox).GetName()}, Queue: id.Format(id.Queue, queue),
			Unchecked: unchecked,
		}
		if t := v.ReplyTest; t != nil && admin && account.Smtp != nil {
			m.ReplyTest = &protocol.ReplyTest{SentAt: t.Sent, Arrived: t.Arrived, Failure: t.Failure}
		}
		if account.Smtp != nil {
			m.NotSendingSince, m.NotSendingWhy = v.SendTrouble.GetSince(), why(v.SendTrouble.GetWhy())
		}
		if account.Imap == nil {
			if m.NotSendingSince != 0 || m.ReplyTest != nil || unchecked {
				ok.Mailboxes = append(ok.Mailboxes, m)
			}
			continue
		}
		m.FailingSince, m.Why = v.Trouble.GetSince(), why(v.Trouble.GetWhy())
		for _, l := range v.LeftOut {
			list := &m.LeftOut
			if l.Held {
				list = &m.Held
			}
			*list = append(*list, protocol.UntakenMail{UID: l.Uid, At: l.At, Why: why(l.Why)})
		}
		ok.Mailboxes = append(ok.Mailboxes, m)
	}
	slices.SortFunc(ok.Mailboxes, func(a, b protocol.Mailbox) int {
		return cmp.Or(cmp.Compare(a.Inbox.Name, b.Inbox.Name), cmp.Compare(a.Inbox.ID, b.Inbox.ID))
	})
	return ok, nil
}
