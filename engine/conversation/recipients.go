package conversation

import (
	"cmp"
	"slices"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
)

// RefuseRecipient returns why an agent cannot write to an address as a third party, or nil.
// The address has its normal form.
func RefuseRecipient(address string, v *conv.View, config *centre.Config) *entity.Refusal {
	c := coreOf(v)
	return c.refuseRecipient(address, config)
}

func (c *core) refuseRecipient(address string, config *centre.Config) *entity.Refusal {
	switch {
	case !centre.Address(address) || address != spelling.Email(address):
		return ErrAddress
	case config.OwnsAddress(address):
		return ErrRecipientOwn
	case c.isCustomerAddress(address):
		return ErrRecipientCustomer
	case !config.Inbox(c.inbox).ForwardsTo(address):
		return ErrRecipientDomain
	}
	return nil
}

// checkRecipients checks the third parties whom an agent has chosen.
//
// Errors: ErrAddress, ErrRecipientOwn, ErrRecipientCustomer, ErrRecipientDomain.
func (d *draft) checkRecipients(addresses []string) error {
	for _, a := range addresses {
		if err := d.refuseRecipient(a, d.env.Config); err != nil {
			return err
		}
	}
	return nil
}

func (c *core) isCustomerAddress(address string) bool {
	return spelling.SameMailbox(address, c.email) || spelling.SameMailbox(address, c.record.GetEmail())
}

// SideRecipients returns who gets an e-mail of a side conversation, each in one list only. Without
// an address in To, it is a reply to all. thread is nil for the first e-mail.
func SideRecipients(chosen *conv.MailPeople, thread *conv.SideThread) *conv.MailPeople {
	to, cc := chosen.GetTo(), chosen.GetCc()
	if len(to) == 0 {
		to = thread.GetTo()
		if len(cc) == 0 {
			cc = except(thread.GetCc(), chosen.GetBcc())
		}
	}
	return &conv.MailPeople{
		To: except(to, nil), Cc: except(cc, to), Bcc: except(chosen.GetBcc(), slices.Concat(to, cc)),
	}
}

// isCustomerOf is isCustomerAddress for an answer, which may come from another conversation.
func (c *core) isCustomerOf(answer *conv.SideReply, address string) bool {
	return c.isCustomerAddress(address) || HasMailbox(answer.Customer, address)
}

// HasMailbox reports whether a list has an address, with any tag.
func HasMailbox(list []string, address string) bool {
	return slices.ContainsFunc(list, func(a string) bool { return spelling.SameMailbox(a, address) })
}

// thirdParties returns those of the addresses that may get a reply to an answer.
func (d *draft) thirdParties(answer *conv.SideReply, addresses []string) []string {
	return slices.DeleteFunc(except(addresses, nil), func(address string) bool {
		return spelling.NoReply(address) || d.isCustomerOf(answer, address) ||
			d.refuseRecipient(address, d.env.Config) != nil
	})
}

// replyToAll returns who gets a reply to the e-mail of a third party, its author first. It returns
// nil if the side conversation keeps its recipients.
func (d *draft) replyToAll(c *conv.SideReply) []string {
	p := c.Message.People
	if c.Automatic || c.Further || c.Message.Doubt != "" || d.isCustomerOf(c, p.From) {
		return nil
	}
	author := d.thirdParties(c, []string{cmp.Or(p.ReplyTo, p.From)})
	if len(author) == 0 || len(p.To)+len(p.Cc) == 0 {
		return nil
	}
	// The customer's people in copy are left out, because they may pass a reply on to the customer.
	others := d.thirdParties(c, except(p.Copies, slices.Concat(author, d.copied, c.Copied)))
	return append(author, others[:min(len(others), MaxRecipients-1)]...)
}

// except returns the addresses that are not excluded, each once and in their order.
func except(addresses, excluded []string) (rest []string) {
	for _, a := range addresses {
		if !slices.Contains(excluded, a) && !slices.Contains(rest, a) {
			rest = append(rest, a)
		}
	}
	return rest
}

// auditedRecipients returns what the audit log keeps of an e-mail to third parties. It has only their
// domains, because no erasure reaches that log.
func (d *draft) auditedRecipients(addresses []string) *agt.AuditAction_Conversation {
	audited := d.auditActionOf(d.assignee(), id.ID{})
	for _, a := range addresses {
		audited.Domains = append(audited.Domains, centre.DomainOf(a))
	}
	audited.Domains = except(audited.Domains, nil)
	return audited
}
