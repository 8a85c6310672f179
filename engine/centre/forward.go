package centre

import (
	"cmp"
	"slices"
	"strings"

	"parley/engine/spelling"
)

const defaultForwardRecipients = 200

// mailDomain reports whether s can follow the @ of an e-mail address.
func mailDomain(s string) bool { return Address("a@"+s) && !strings.Contains(s, "*") }

// DomainOf returns the part of an e-mail address after the @.
func DomainOf(address string) string { return address[strings.LastIndexByte(address, '@')+1:] }

// ForwardsTo reports whether the inbox allows e-mail to a third party. The address has its normal form.
func (i *Inbox) ForwardsTo(address string) bool {
	covers := func(allowed string) bool {
		normal := DomainOf(spelling.Email("a@" + allowed))
		return strings.HasSuffix("."+DomainOf(address), "."+normal)
	}
	return len(i.GetForwardDomains()) == 0 || slices.ContainsFunc(i.ForwardDomains, covers)
}

// HourlyRecipients returns to how many third parties one agent or program can write.
func (i *Inbox) HourlyRecipients() int {
	return cmp.Or(int(i.GetForwardRecipientsPerHour()), defaultForwardRecipients)
}
