// Package contactmask finds the contact details of customers in a text, and replaces them
// (docs/guides/roles.md). wire.Project decides which function applies to which field.
package contactmask

import (
	"cmp"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Placeholder replaces a contact detail.
const Placeholder = "•••"

var (
	// address is wider than a valid address, because it is also found in the answers of mail servers.
	address = regexp.MustCompile(`(?:"[^"]*"|[^\s<>(),;:@"]+)@[^\s<>(),;:@"]+`)
	phone   = regexp.MustCompile(`\+?\p{Nd}(?:[\p{Zs}\p{Pd}()./]{0,2}\p{Nd}){8,}`) // more digits than a date has
	handle  = regexp.MustCompile(`\B@[\pL\d_][\pL\d_.]*[\pL\d_]`)
)

// Text masks the e-mail addresses and phone numbers in a text, such as the name that a connector gives a customer.
func Text(s string) string {
	s = Addresses(s)
	if !strings.ContainsFunc(s, unicode.IsDigit) {
		return s
	}
	return phone.ReplaceAllLiteralString(s, Placeholder)
}

// Addresses masks the e-mail addresses in a text.
func Addresses(s string) string {
	if !strings.Contains(s, "@") {
		return s
	}
	return address.ReplaceAllLiteralString(s, Placeholder)
}

// Quote is Text for the quoted part of an e-mail. The text keeps its number of code points, because
// redact_message takes positions in it.
func Quote(s string) string {
	dots := func(found string) string { return strings.Repeat("•", utf8.RuneCountInString(found)) }
	return phone.ReplaceAllStringFunc(address.ReplaceAllStringFunc(s, dots), dots)
}

// Delivery is Text for the reason with which a channel has refused a reply. It also masks user
// names, and the customer's ids in that channel.
func Delivery(reason string, ids ...string) string {
	reason = handle.ReplaceAllLiteralString(Addresses(reason), Placeholder)
	for _, own := range ids {
		if own != "" {
			bare := regexp.QuoteMeta(cmp.Or(strings.TrimLeft(own, "@+"), own))
			reason = regexp.MustCompile("(?i)"+bare).ReplaceAllLiteralString(reason, Placeholder)
		}
	}
	return Text(reason)
}
