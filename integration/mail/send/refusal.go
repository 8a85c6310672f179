package send

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/emersion/go-smtp"

	"parley/engine/centre"
	"parley/integration/mail/text"
)

// Answers that concern the account, although they come for one e-mail.
var (
	// accountStatus has the enhanced status codes: of the sender's address (1.7, 1.8), a sending limit (5.4.5 at Google, whose 4.4.5 is only a busy
	// server; 1.90 and 7.232 to 7.236 at Microsoft), the sign-in (7.8, 7.57, 7.139), the right to send as the address (7.60), a sender that is throttled
	// after repeated errors (2.251 to 2.255), and a blocked tenant (7.705, 7.708, 7.750).
	accountStatus = regexp.MustCompile(`^(5\.4\.5|[45]\.(1\.(7|8|90)|7\.(8|57|60|139|23[2-6]|705|708|750)|2\.25[1-5]))$`)
	// accountWords is what servers say beside a general code. Postfix refuses the sender and the client only when it gets the recipient.
	accountWords = regexp.MustCompile(`(?i)sender (address )?(is )?(rejected|refused|denied|not allowed|verify failed)|client host rejected|relay(ing)? (access )?(is )?(denied|not permitted|not allowed)|` +
		`unable to relay|authentication (is )?required|SendAsDenied|SubmissionQuota|OutboundSpam|(sending|daily|hourly) (\w+ ){0,2}(quota|limit)`)
	// rateWords is what servers say to a client that sends too fast, unless connectionWords shows that a new connection helps.
	rateWords       = regexp.MustCompile(`(?i)\brate\b|ratelimit|throttl|too (many|much) ((e-?)?mails?|messages|recipients from)`)
	connectionWords = regexp.MustCompile(`(?i)connection|session`)
	signInWords     = regexp.MustCompile(`(?i)too many login attempts`) // Gmail's
	recipientWords  = regexp.MustCompile(`(?i)recipient address`)
	addresses       = regexp.MustCompile(`[^\s<>]+@[^\s<>]+`)
)

// answer returns what the server has said, or nil.
func (f *failure) answer() *smtp.SMTPError {
	var said *smtp.SMTPError
	errors.As(f.err, &said)
	return said
}

// status returns the enhanced status code of an answer (RFC 3463).
func status(said *smtp.SMTPError) string {
	return fmt.Sprintf("%d.%d.%d", said.EnhancedCode[0], said.EnhancedCode[1], said.EnhancedCode[2])
}

// words returns the text of an answer without what may contain any word: addresses, and the answer of the recipient's
// server, which Postfix repeats if it verifies addresses.
func words(said *smtp.SMTPError) string {
	own, _, _ := strings.Cut(addresses.ReplaceAllString(said.Message, ""), " said: ")
	return own
}

// ofAccount reports whether the server has answered that the account cannot send at the moment, whatever the e-mail and its recipient are.
func (f *failure) ofAccount() bool {
	said := f.answer()
	if said == nil || f.step == stepConnect || f.step == stepEncrypt {
		return false
	}
	code, words := status(said), words(said)
	switch {
	case f.step == stepSignIn:
		return signInWords.MatchString(words)
	case f.rateLimited():
		return false
	case said.Code == 530, said.Code == 535, accountStatus.MatchString(code):
		return true
	case accountWords.MatchString(words): // a recipient's mailbox (x.2.x) has daily limits too
		return f.step != stepRecipient || said.EnhancedCode[1] != 2
	case f.step == stepSender: // only the size and the letters of the addresses depend on the e-mail
		return !said.Temporary() && code != "5.3.4" && code != "5.6.7"
	}
	// Exchange Online answers 554 5.2.2 if the sender's own mailbox is full.
	return (said.Code == 554 && code == "5.2.2" || said.Code == 553 && code == "5.7.1") && !recipientWords.MatchString(words)
}

// rateLimited reports whether the server has answered that e-mails come too fast. The status 4.2.x concerns only the
// mailbox of the recipient.
func (f *failure) rateLimited() bool {
	said := f.answer()
	if said == nil || !said.Temporary() || said.EnhancedCode[1] == 2 {
		return false
	}
	return rateWords.MatchString(words(said)) && !connectionWords.MatchString(words(said))
}

// tooManyConnections reports whether the server has answered that it serves no further connection.
func (f *failure) tooManyConnections() bool {
	said := f.answer()
	return said != nil && said.Temporary() && (said.Code == 432 || strings.Contains(strings.ToLower(words(said)), "connections"))
}

// knowsRecipient reports whether the server had been told anything that differs from one e-mail to the next.
func (f *failure) knowsRecipient() bool { return f.step == stepRecipient || f.step == stepContent }

// throttled reports whether the server asks to wait with all e-mails of the account.
func (f *failure) throttled() bool {
	said := f.answer()
	if said == nil || !said.Temporary() {
		return false
	}
	return !f.knowsRecipient() || said.Code == 421 || f.rateLimited() || f.tooManyConnections() || f.ofAccount()
}

// sameOnAnyConnection reports whether a new connection would get the same answer: it concerns the rate, or the
// recipient's address (x.1.x) or mailbox (x.2.x).
func (f *failure) sameOnAnyConnection() bool {
	said := f.answer()
	if said == nil {
		return false
	}
	subject := said.EnhancedCode[1]
	return f.rateLimited() || f.step == stepRecipient && (subject == 1 || subject == 2)
}

// final reports whether the server refuses the e-mail for good. An administrator mends certificates, passwords and the account, so after
// their failures the e-mail is tried again.
func (f *failure) final() bool {
	said := f.answer()
	return said != nil && !said.Temporary() && !f.ofAccount() && (f.step == stepSender || f.step == stepRecipient || f.step == stepContent)
}

// tooLarge reports whether the server refuses the e-mail because of its size. The code 552 with another status
// is also the answer to a file that the server's policy forbids.
func (f *failure) tooLarge() bool {
	if !f.final() || f.step != stepContent {
		return false
	}
	said := f.answer()
	return status(said) == "5.3.4" || status(said) == "5.2.3" || said.Code == 552 && said.EnhancedCode[1] <= 0
}

// ofAddress reports whether a final refusal says that the recipient's address is wrong. One by a policy (5.7.x) does not.
func (f *failure) ofAddress() bool {
	return f.final() && f.step == stepRecipient && f.answer().EnhancedCode[1] != 7
}

// withoutRecipient returns the failure without the addresses in the server's answer, except for that of the account.
func (f *failure) withoutRecipient(a *centre.Smtp) *failure {
	if f.answer() == nil {
		return f
	}
	said := *f.answer()
	said.Message = addresses.ReplaceAllStringFunc(said.Message, func(address string) string {
		if strings.EqualFold(address, text.ASCIIDomain(a.From)) {
			return address
		}
		return "…"
	})
	return &failure{f.step, &said}
}

// unusable reports whether other e-mails would fail in the same way: the server cannot be reached, does not answer, refuses the account,
// or asks to wait.
func (f *failure) unusable() bool {
	return f.step == stepConnect || f.step == stepEncrypt || f.step == stepSignIn || f.answer() == nil || f.ofAccount() || f.throttled()
}

// needsAdministrator reports whether the failure is unlikely to end by itself soon.
func (f *failure) needsAdministrator() bool {
	said := f.answer()
	return f.ofAccount() || f.step == stepSignIn && (said == nil || !said.Temporary())
}
