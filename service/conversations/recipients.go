package conversations

import (
	"cmp"
	"context"
	"slices"
	"time"

	"parley/actors"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
	"parley/gateway/protocol"
	"parley/service"
)

// readAddresses returns e-mail addresses in their normal form.
func readAddresses(r *service.Reader, field string, addresses []string) (normal []string) {
	if len(addresses) > 0 {
		r.LimitList(field, len(addresses), conversation.MaxRecipients)
	}
	if r.Err != nil {
		return nil
	}
	for _, a := range addresses {
		normal = append(normal, spelling.Email(r.LimitText(field, a, 254)))
	}
	return normal
}

// checkRecipients makes the conversation's check of third parties in advance, because its refusal
// does not name the address.
func checkRecipients(x *service.Exec, v *conv.View, field string, addresses []string) *protocol.Error {
	for _, a := range addresses {
		if err := conversation.RefuseRecipient(a, v, x.Backend.Config()); err != nil {
			return service.Fault(err).With("field", field).With("address", a)
		}
	}
	return nil
}

// mailSender is an agent or a program that writes to third parties from an inbox.
type mailSender struct{ caller, inbox id.ID }

// countRecipients limits the third parties to whom the caller writes in an hour, so that one account
// cannot use the inbox for mass mailing. uncount is for a command that is refused.
func (svc *Service) countRecipients(
	x *service.Exec, v *conv.View, n int,
) (uncount func(), _ *protocol.Error) {
	sender := mailSender{caller: x.Caller.ID, inbox: id.FromBytes(v.Inbox)}
	most := x.Backend.Config().Inbox(sender.inbox).HourlyRecipients()
	key := service.HashedKey(slices.Concat(x.Key[:], v.Id)) // in another conversation it is no repetition
	uncount, ok := svc.recipients.Reserve(sender, n, key, x.Now(), float64(most)/time.Hour.Seconds(), most)
	if !ok {
		return nil, protocol.NewError("forward_limit").With("limit", most)
	}
	return uncount, nil
}

// onRefusal returns a Plan.Instead that calls f and lets the refusal stand.
func onRefusal(f func()) func(*actors.Answer) event.Message {
	return func(*actors.Answer) event.Message {
		f()
		return nil
	}
}

func hasCopies(body any) bool {
	b := body.(*protocol.Send)
	return len(b.Cc)+len(b.Bcc) > 0
}

// addCopies adds cc and bcc to a reply. uncount is that of countRecipients, or nil if all of them
// have been in copy before.
func (svc *Service) addCopies(
	ctx context.Context, x *service.Exec, c id.ID, p *conv.Post, b *protocol.Send,
) (uncount func(), _ *protocol.Error) {
	var r service.Reader
	p.People = &conv.MailPeople{Cc: readAddresses(&r, "cc", b.Cc), Bcc: readAddresses(&r, "bcc", b.Bcc)}
	field := "cc"
	if len(b.Cc) == 0 {
		field = "bcc"
	}
	if x.Caller.Role == service.Customer || p.Note {
		r.Fail(field)
	}
	if r.Err != nil {
		return nil, r.Err
	}
	v, err := x.View(ctx, c)
	if err != nil {
		return nil, err
	}
	supported := x.Backend.ClusterVersion() >= conversation.SidesSince
	p.MayAddCopies = supported && x.Caller.Can(service.ConversationForward)
	added := conversation.AddedCopies(p.People, v.Copied)
	switch {
	case v.Kind != conv.Kind_KIND_TICKET:
		return nil, service.Invalid(field).Say("Only the reply to a ticket can have copies.")
	case len(added) == 0:
		return nil, nil
	case !supported:
		return nil, service.Fault(entity.ErrClusterVersion)
	case !p.MayAddCopies:
		return nil, x.Caller.Lacks(service.ConversationForward)
	}
	err = cmp.Or(checkRecipients(x, v, "bcc", p.People.Bcc), checkRecipients(x, v, "cc", added))
	if err != nil {
		return nil, err
	}
	return svc.countRecipients(x, v, len(added))
}
