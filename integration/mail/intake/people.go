package intake

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
	"parley/integration/mail/receive"
	"parley/integration/mail/text"
)

// publicProvider matches domains at which anybody gets an address. They are not the own domain of an inbox that is hosted there.
var publicProvider = regexp.MustCompile(`^((gmail|googlemail|outlook|hotmail|live|msn|yahoo|aol|icloud|gmx|yandex|proton|protonmail|zoho|mail)(\.com?)?\.[a-z]{2,3}|me\.com|web\.de|t-online\.de|orange\.fr|free\.fr|libero\.it|(wp|o2|onet|interia)\.pl|qq\.com|163\.com)$`)

// atOwnDomain reports whether an address is at the domain of an inbox, or at a subdomain.
func (i *Intake) atOwnDomain(inbox id.ID, address string) bool {
	address = spelling.Email(address)
	return slices.ContainsFunc(i.Service.Backend.Config().Mailboxes[inbox].Addresses(), func(own string) bool {
		_, domain, _ := strings.Cut(own, "@")
		return !publicProvider.MatchString(domain) && (strings.HasSuffix(address, "@"+domain) || strings.HasSuffix(address, "."+domain))
	})
}

// isFormSender reports whether an address is in the inbox's list of senders of contact forms.
func (i *Intake) isFormSender(inbox id.ID, address string) bool {
	return slices.ContainsFunc(i.Service.Backend.Config().Inbox(inbox).GetFormSenders(), func(a string) bool { return spelling.Email(a) == spelling.Email(address) })
}

// fromForm reports whether a form of the centre has sent the message, and names the customer in Reply-To.
func (i *Intake) fromForm(inbox id.ID, m *receive.Mail) bool {
	c, replyTo := i.Service.Backend.Config(), spelling.Email(m.ReplyTo.Address)
	if m.List != "" || !spelling.IsEmail(replyTo) || c.OwnsAddress(replyTo) {
		return false
	}
	return c.OwnsAddress(spelling.Email(m.From.Address)) || i.isFormSender(inbox, m.From.Address) || i.atOwnDomain(inbox, m.From.Address) && !i.atOwnDomain(inbox, replyTo)
}

// author returns who has written, or nobody if that is an inbox. Forms of websites name the customer in Reply-To. Groups do the same for customers
// whose domain allows no other server to send in its name. direct is false if a confirmed From says nothing about the customer, because it is that
// of a group or of somebody else's program.
func (i *Intake) author(inbox id.ID, m *receive.Mail) (from receive.Address, direct bool) {
	if i.fromForm(inbox, m) {
		return m.ReplyTo, true
	}
	c := i.Service.Backend.Config()
	own := func(a receive.Address) bool { return c.OwnsAddress(spelling.Email(a.Address)) }
	if from = m.From; (own(from) || isList(m.List, from.Address) || spelling.NoReply(from.Address)) && !own(m.ReplyTo) {
		from = cmp.Or(m.ReplyTo, from)
	}
	if own(from) {
		return receive.Address{}, false
	}
	return from, from.Address == m.From.Address
}

// forward is an e-mail of a customer that an agent has forwarded.
type forward struct {
	agent   *centre.Agent
	comment string
	files   []receive.File // those that are certainly not the customer's
}

// firstForwardKey is the number of the first message with the files of a forward. The e-mail's other messages have lower ones.
const firstForwardKey = 200

// noteForwardedFiles adds the files that agents have attached beside a forwarded e-mail as notes.
func (t *taken) noteForwardedFiles(ctx context.Context, customer id.ID) error {
	if t.forward == nil || len(t.forward.files) == 0 {
		return nil
	}
	author := &conv.MailPeople{From: spelling.Email(t.forward.agent.Email), FromName: t.forward.agent.Name, InCopy: true}
	return t.say(ctx, t.joined, customer, &conv.Post{Note: true, Via: channel.Email.Via, People: author}, t.forward.files, firstForwardKey)
}

// maxForwards is how many colleagues may have passed an e-mail on.
const maxForwards = 3

// unwrap returns the customer's message if an agent has forwarded it, and otherwise m and nil. The result keeps the id and the key of m.
// Before cluster version 4 it returns m, because a node of an older release would drop what the agent has written.
func (i *Intake) unwrap(inbox id.ID, m *receive.Mail, checkedBy string) (*receive.Mail, *forward) {
	agent := i.agentAt(m.From.Address)
	if agent == nil || i.Service.Backend.ClusterVersion() < 4 || doubtful(m, checkedBy) {
		return m, nil
	}
	var comments []string
	var files []receive.File
	for inner := m; len(comments) < maxForwards; {
		var comment receive.Comment
		if inner, comment = inner.Forwarded(); inner == nil {
			break
		}
		comments, files = append(comments, comment.Text), append(files, comment.Files...)
		from, _ := i.author(inbox, inner)
		// What colleagues have written is not for the customer, so the text begins below the last of them.
		if i.agentAt(from.Address) != nil || i.atOwnDomain(inbox, from.Address) {
			continue
		}
		if !spelling.IsEmail(spelling.Email(from.Address)) {
			break
		}
		original := *m
		original.From, original.ReplyTo, original.Language = from, receive.Address{}, inner.Language
		original.Subject, original.Text, original.Quoted = cmp.Or(inner.Subject, m.Subject), inner.Text, inner.Quoted
		original.Files, original.QuotedFiles = inner.Files, inner.QuotedFiles
		return &original, &forward{agent, strings.TrimSpace(strings.Join(comments, "\n\n")), files}
	}
	return m, nil
}

// agentAt returns the active agent who has an address, or nil.
func (i *Intake) agentAt(address string) (found *centre.Agent) {
	address = spelling.Email(address)
	for _, a := range i.Service.Backend.Config().Agents {
		// Of several, it is always the same one, because a repeated e-mail must become the same command.
		if a.Email != "" && !a.Deactivated && spelling.Email(a.Email) == address && (found == nil || string(a.Id) < string(found.Id)) {
			found = a
		}
	}
	return found
}

// joins reports whether the sender may write into a conversation: as its customer, or as somebody who has been in copy. A closed conversation
// would be followed by one that begins with the message, so it takes only what its customer may read.
func (t *taken) joins(c *conv.View, closed bool) bool {
	if t.inBlindCopy(c) {
		return !closed
	}
	return c.Email == t.from.Address || slices.Contains(c.Copied, t.from.Address) && (!closed || t.wentTo(c.Email))
}

// inBlindCopy reports whether the sender has got replies of c, which may be nil, only in BCC.
func (t *taken) inBlindCopy(c *conv.View) bool {
	from := t.from.Address
	return slices.Contains(c.GetBlindCopied(), from) && c.Email != from && !slices.Contains(c.Copied, from)
}

// wentTo reports whether To or Cc of the e-mail has an address, which is normalised.
func (t *taken) wentTo(address string) bool {
	return slices.ContainsFunc(slices.Concat(t.mail.Addressees, t.mail.Cc), func(a receive.Address) bool { return spelling.Email(a.Address) == address })
}

// continuedInCopy returns the ticket that began with an e-mail of another recipient to which this one replies, if the sender was in copy of it.
func (t *taken) continuedInCopy(ctx context.Context) (*conv.View, error) {
	for _, other := range normal(slices.Concat(t.mail.Addressees, t.mail.Cc)) {
		c, err := t.continuedBy(ctx, other)
		if err != nil || slices.Contains(c.GetCopied(), t.from.Address) {
			return c, err
		}
	}
	return nil, nil
}

// continuedBy is continued for the tickets of somebody other than the sender.
func (t *taken) continuedBy(ctx context.Context, address string) (*conv.View, error) {
	mail := *t.mail
	mail.From = receive.Address{Address: address}
	return (&taken{Intake: t.Intake, mail: &mail, from: mail.From, inbox: t.inbox}).continued(ctx)
}

// addPeople adds to a message who has sent it to whom. to is the conversation that it joins, or nil if it begins one.
func (t *taken) addPeople(p *conv.Post, to *conv.View) {
	m, customer := t.mail, t.from.Address
	if t.forward != nil {
		p.MailId = "" // the customer has never seen the e-mail with this id
		p.People = &conv.MailPeople{From: spelling.Email(t.forward.agent.Email), FromName: t.forward.agent.Name}
		if !spelling.Blank(t.forward.comment) {
			p.Forward = &conv.Forward{Agent: t.forward.agent.Id, Text: t.limit(t.forward.comment)}
		}
	} else {
		p.People = &conv.MailPeople{To: normal(m.Addressees), Cc: normal(m.Cc)}
		if sender := normal([]receive.Address{m.From}); len(sender) > 0 && sender[0] != customer {
			p.People.From, p.People.FromName = sender[0], m.From.Name
		}
		if replyTo := normal([]receive.Address{m.ReplyTo}); len(replyTo) > 0 && replyTo[0] != customer {
			p.People.ReplyTo = replyTo[0]
		}
	}
	copies := t.others(p.People)
	if t.side != nil { // a reply to a third party must not go to the customer, nor the reverse
		copies = nil
	}
	blind := t.inBlindCopy(to)
	if blind || to != nil && to.Email != customer && slices.Contains(to.Copied, customer) {
		p.People.From, p.People.FromName, p.People.InCopy = customer, t.from.Name, true
		p.Note = blind || !t.wentTo(to.Email)
		copies, customer = slices.Insert(copies, 0, customer), to.Email
	}
	for _, a := range copies {
		if !p.Note && a != customer && !slices.Contains(p.People.Copies, a) && len(p.People.Copies) < conversation.MaxRecipients {
			p.People.Copies = append(p.People.Copies, a)
		}
	}
	t.hideTokens(p.People)
}

// hideTokens removes the tokens from reply addresses, because they say nothing to agents.
func (t *taken) hideTokens(p *conv.MailPeople) {
	derive := text.Derive(t.Service.Backend.Derive)
	for _, list := range [][]string{p.To, p.Cc} {
		for n, a := range list {
			_, ofConversation := derive.FromAddress(a)
			_, ofSide := derive.FindSide(a)
			plus, at := strings.LastIndexByte(a, '+'), strings.LastIndexByte(a, '@')
			if (ofConversation || ofSide) && 0 < plus && plus < at {
				list[n] = a[:plus] + a[at:]
			}
		}
	}
}

// others returns the addresses of an e-mail that can get a copy of a reply. None of them leads back to an inbox, as far as that can be known.
func (t *taken) others(p *conv.MailPeople) []string {
	c, recipients := t.Service.Backend.Config(), slices.Concat(p.To, p.Cc)
	ours := func(a string) bool { return c.OwnsAddress(a) || isList(t.mail.List, a) }
	if !slices.ContainsFunc(recipients, ours) { // it came by an alias: one in To, or one at the own domain
		recipients = slices.DeleteFunc(slices.Clone(p.Cc), func(a string) bool { return t.atOwnDomain(t.inbox, a) })
	}
	if p.ReplyTo != "" {
		recipients = slices.Insert(recipients, 0, p.ReplyTo)
	}
	return slices.DeleteFunc(recipients, func(a string) bool {
		return ours(a) || spelling.NoReply(a) || t.isFormSender(t.inbox, a) || slices.Contains(t.mail.DeliveredTo, a)
	})
}

// authorOf returns the people of a further message of the same e-mail: its author if that is not the customer, or nil.
func authorOf(p *conv.MailPeople) *conv.MailPeople {
	if !p.GetInCopy() {
		return nil
	}
	return &conv.MailPeople{From: p.From, FromName: p.FromName, InCopy: true}
}

// normal returns the valid addresses of a list in their normal form, each once, and as many as a message can have.
func normal(list []receive.Address) (all []string) {
	for _, a := range list {
		if address := spelling.Email(a.Address); centre.Address(address) && !slices.Contains(all, address) && len(all) < conversation.MaxRecipients {
			all = append(all, address)
		}
	}
	return all
}
