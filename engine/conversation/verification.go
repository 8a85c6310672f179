package conversation

import (
	"encoding/binary"
	"fmt"
	"strings"
	"time"
	"unicode/utf8"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// This file verifies a customer who is not signed in, by a code that is sent to an address (F87).
// The proof holds for the assistant's tools only.

// Limits of the verification.
const (
	MaxCodes     = 3 // in a conversation
	maxCodeTries = 3
	codeValidFor = 10 * time.Minute
	verifiedFor  = 30 * time.Minute
)

// VerificationCode returns the six digits that a conversation has sent to an address at a time.
func VerificationCode(key centre.SecretKey, conversation id.ID, email string, sentAt int64) string {
	derived := key.Derive("verification code", fmt.Appendf(nil, "%s %d %s", conversation, sentAt, email))
	return fmt.Sprintf("%06d", binary.BigEndian.Uint64(derived[8:])%1_000_000)
}

// AwaitsCode reports whether the last code can still be entered. now is in unix milliseconds.
func AwaitsCode(v *conv.Verification, now int64) bool {
	unused := v.GetEmail() != "" && v.VerifiedAt == 0 && v.Tries < maxCodeTries
	return unused && now-v.SentAt <= codeValidFor.Milliseconds()
}

// IsVerified reports whether the customer may use tools that are not public.
func IsVerified(v *conv.View, now int64) bool {
	return v.Verified && channel.SignsIn(v.Channel) || VerifiedEmail(v.Verification, now) != ""
}

// VerifiedEmail returns the address whose code the customer has entered recently, or "".
func VerifiedEmail(v *conv.Verification, now int64) string {
	if v.GetVerifiedAt() == 0 || now-v.VerifiedAt > verifiedFor.Milliseconds() {
		return ""
	}
	return v.Email
}

// EnteredCode reports whether the customer has entered a code that was sent to the address that
// agents see, however long ago.
func EnteredCode(v *conv.View) bool {
	return v.Verification.GetVerifiedAt() != 0 && v.Verification.Email != "" &&
		v.Verification.Email == Customer(v).Email
}

// proof returns how the customer is verified. email is the address of their code, or "".
func (c *core) proof(email string) conv.ToolProof {
	switch {
	case email != "":
		return conv.ToolProof_PROOF_CODE
	case c.verified && channel.SignsIn(c.channel):
		return conv.ToolProof_PROOF_SIGN_IN
	}
	return conv.ToolProof_PROOF_NONE
}

// verify handles a step of the verification. The service has compared the code, and has counted a
// new one for its address.
//
// Errors: those of checkAssistantStep and askToVerify, ErrMailOff, entity.ErrInvalid.
func (d *draft) verify(c *conv.Verify) error {
	if err := d.checkAssistantStep(c.ReplyToSeq); err != nil {
		return err
	}
	step := &conv.VerificationStep{Kind: conv.VerificationStep_CODE_ASKED, Input: c.Input}
	switch {
	case !d.sendsMail():
		return ErrMailOff
	case c.Email != "":
		if !centre.Address(c.Email) || d.verification.GetCodes() >= MaxCodes {
			return entity.Invalid("email")
		}
		d.requestMail(&conv.Mail{Kind: conv.MailKind_CODE, To: c.Email}, d.env.Self.ID)
		return d.askToVerify(step, askCodeText)
	case !AwaitsCode(d.verification, d.now()):
		step.Kind = conv.VerificationStep_ADDRESS_ASKED
		if c.Code != conv.Verify_NONE {
			return d.askToVerify(step, codeExpiredText)
		}
		return d.askToVerify(step, askAddressText)
	case c.Code == conv.Verify_RIGHT:
		step.Kind = conv.VerificationStep_VERIFIED
		d.noteVerification(step, "The customer has entered the code that was sent to {address}.")
		d.continueTurn()
	case c.Code == conv.Verify_WRONG:
		step.Kind = conv.VerificationStep_CODE_WRONG
		if d.verification.Tries+1 < maxCodeTries {
			return d.askToVerify(step, codeWrongText)
		}
		d.noteVerification(step, "The last try of the code for {address} was wrong.")
		d.handOverWithFact("The customer is not verified: three codes were wrong.", unverifiedText)
	default:
		return d.askToVerify(step, askCodeText)
	}
	return nil
}

// askToVerify sends an automatic text to the customer.
//
// Errors: those of checkReply.
func (d *draft) askToVerify(step *conv.VerificationStep, text string) error {
	message := &conv.Posted{Text: d.withAddress(d.render(centre.CustomerReader, text)), Verification: step}
	if refusal := d.checkReply(message); refusal != nil {
		return refusal
	}
	d.emit(&conv.Event{Body: &conv.Event_Posted{Posted: message}})
	return nil
}

// awaitsVerification reports whether the last message is a question for an address or a code.
func (c *core) awaitsVerification() bool {
	return c.withBot() && c.verification != nil && c.verification.Asked == c.bot.Latest
}

// skipVerification lets the assistant go on for a customer who has signed in instead of answering.
// The new record has voided the code, so the step proves no address.
func (d *draft) skipVerification() {
	step := &conv.VerificationStep{Kind: conv.VerificationStep_VERIFIED}
	note := &conv.Posted{Text: "The customer has signed in, and needs no code.", Note: true, Verification: step}
	d.emitAs(&conv.Event{Body: &conv.Event_Posted{Posted: note}}, event.Bot(idOf(d.bot.Id)), id.ID{})
	d.continueTurn()
}

func (d *draft) noteVerification(step *conv.VerificationStep, text string) {
	// Roles that mask contact details do not get the address in Quoted.
	note := &conv.Posted{Text: d.withAddress(text), Quoted: d.verification.Email, Note: true, Verification: step}
	d.emit(&conv.Event{Body: &conv.Event_Posted{Posted: note}})
}

// withAddress fills in a hint at the address of the code. The address may come from the customer's
// record, which somebody who is not verified must not learn.
func (c *core) withAddress(text string) string {
	local, domain, _ := strings.Cut(c.verification.GetEmail(), "@")
	_, first := utf8.DecodeRuneInString(local)
	return strings.ReplaceAll(text, "{address}", local[:first]+"•••@"+domain)
}

// codeFailed hands over a customer who waits for a code that will not arrive.
func (d *draft) codeFailed(m *conv.Mail) {
	if d.withBot() && d.toolCall == nil && AwaitsCode(d.verification, d.now()) && d.verification.SentAt == m.At {
		d.handOverWithFact("The customer is not verified: the code could not be sent.", codeNotSentText)
	}
}

func (c *core) applyCodeMail(m *conv.Mail) {
	if m.State == conv.MailState_MAIL_REQUESTED {
		c.verification = &conv.Verification{Email: m.To, SentAt: m.At, Codes: c.verification.GetCodes() + 1}
	}
}

func (c *core) applyVerificationStep(step *conv.VerificationStep, seq uint64, at int64) {
	next := &conv.Verification{}
	if c.verification != nil {
		next = event.Clone(c.verification)
	}
	next.Asked = seq
	switch step.Kind {
	case conv.VerificationStep_CODE_WRONG:
		next.Tries++
	case conv.VerificationStep_VERIFIED:
		next.VerifiedAt, next.Asked = at, 0
	}
	c.verification = next
}

// voidVerification forgets the code and its proof if an event has changed who the customer is.
func (c *core) voidVerification(contact id.ID, email string) {
	otherAddress := c.email != email && c.email != c.verification.Email
	if c.contact != contact || otherAddress {
		c.verification = &conv.Verification{Codes: c.verification.Codes}
	}
}
