package wire

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/contact"
	"parley/engine/id"
	"parley/engine/identity"
	"parley/engine/msg/ban"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/redact"
	"parley/gateway/protocol"
)

// UnarchivedCustomer is an archived customer as commands.
type UnarchivedCustomer struct {
	Card    *ctc.Import // without a conversation; the site's addresses are the first ones
	Ban     *ban.Ban    // without the contact; nil = none
	LeftOut []string    // as in Unarchived
}

// ReadCustomer converts a customer. The texts are masked as in the named inbox, or without one as in the inbox that masks the most.
func (n *ArchiveNames) ReadCustomer(a *protocol.ArchivedCustomer, inbox string) *UnarchivedCustomer {
	r := &archiveReader{ArchiveNames: n, inbox: n.Find(id.Inbox, inbox)}
	if r.inbox.IsZero() {
		for i, inbox := range n.config.Inboxes {
			if cmp.Or(slices.Compare(maskingRank(inbox), maskingRank(n.config.Inbox(r.inbox))), slices.Compare(i[:], r.inbox[:])) > 0 {
				r.inbox = i
			}
		}
	}
	name, _, err := contact.Clean(r.text("customer's name", a.Name, 200), "")
	if err != nil {
		r.leaveOut("the customer's name is left out, because it has control characters")
	}
	email, err := contact.NormaliseEmail(a.Email)
	if err != nil {
		r.leaveOut("the customer's e-mail address is left out, because it is not valid")
	}
	u := &UnarchivedCustomer{Card: &ctc.Import{Name: name, Email: email, Labels: r.labels(a.Labels), Attributes: r.values(centre.Subject_CONTACT, a.Attributes)}}
	identified := a.SiteID != "" || a.Verified || a.EmailVerified || len(a.Addresses) > 0 || a.Ban != nil || a.Entered
	if identified && r.supports("the customer's user id, verification, addresses and ban") {
		u.Card.Identified = r.identified(a)
		if b := a.Ban; b != nil {
			u.Ban = &ban.Ban{Name: name, Reason: cmp.Or(strings.TrimSpace(r.text("ban's reason", b.Reason, 500)), "Imported"), Until: b.Until, Range: b.Range}
		}
	}
	u.LeftOut = r.leftOut
	return u
}

// maskingRank orders inboxes by whether they mask card numbers, then by their numbers of kinds and of patterns.
func maskingRank(i *centre.Inbox) []int {
	return []int{min(0, slices.Index(i.GetRedact(), redact.Card)), len(i.GetRedact()), len(i.GetRedactPatterns())}
}

func (r *archiveReader) identified(a *protocol.ArchivedCustomer) *ctc.Identified {
	i := &ctc.Identified{SiteId: a.SiteID, Verified: a.Verified, EmailProven: a.EmailVerified}
	i.Entered = a.Entered && r.clusterVersion >= identity.EnteredSince
	if a.Entered && !i.Entered {
		r.leaveOut("the record is not exported and erased with the customer of its address, because that needs cluster version %d", identity.EnteredSince)
	}
	if !validExternalID(a.SiteID) {
		r.leaveOut("the customer's user id is left out, because it is too long or has control characters")
		i.SiteId, i.Verified = "", false
	}
	add := func(one *ctc.Address) {
		if len(i.Addresses) == contact.MaxAddresses {
			r.leaveOut("an address of the customer is left out, because there are more than %d", contact.MaxAddresses)
		} else if !slices.ContainsFunc(i.Addresses, func(o *ctc.Address) bool { return contact.SameAddress(o, one) }) {
			i.Addresses = append(i.Addresses, one)
		}
	}
	for _, name := range a.SiteInboxes {
		if inbox := r.Find(id.Inbox, name); inbox.IsZero() {
			r.leaveOut("the customer's sign-in to %.60q is left out, because there is no such inbox", name)
		} else if i.SiteId != "" {
			add(&ctc.Address{Channel: conv.Channel_WEB, Inbox: inbox.Bytes(), Id: i.SiteId})
		}
	}
	for _, from := range a.Addresses {
		if one := r.address(from); one != nil {
			add(one)
		} else {
			r.leaveOut("the customer's address in the channel %.60q is left out, because it is not valid or its inbox is unknown", from.Channel)
		}
	}
	return i
}

// address returns nil for an address that no message could have.
func (r *archiveReader) address(from protocol.ArchivedAddress) *ctc.Address {
	via := channel.Of(from.Channel)
	a := &ctc.Address{Channel: via.ID, Inbox: r.Find(id.Inbox, from.Inbox).Bytes(), Id: from.ID, Alias: from.Alias}
	switch {
	case via == channel.Email:
		a.Inbox, a.Alias = nil, ""
		a.Id, _ = contact.NormaliseEmail(from.ID) // one that is not valid becomes empty
	case via == channel.WhatsApp:
		a.Id, a.Alias = phoneDigits(a.Id), phoneDigits(a.Alias)
	case !via.Messaging || id.FromBytes(a.Inbox).IsZero():
		return nil
	}
	if a.Id == "" || !validExternalID(a.Id) || !validExternalID(a.Alias) {
		return nil
	}
	return a
}

func validExternalID(s string) bool {
	return len([]rune(s)) <= 255 && !strings.ContainsFunc(s, unicode.IsControl)
}

// phoneDigits returns a phone number as WhatsApp writes it, and a user id, which has letters, as it is.
func phoneDigits(s string) string {
	if strings.ContainsFunc(s, unicode.IsLetter) {
		return s
	}
	return strings.Join(strings.FieldsFunc(s, func(r rune) bool { return !unicode.IsDigit(r) }), "")
}
