package assistant

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/identity"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/idn"
	"parley/engine/redact"
	"parley/engine/spelling"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/backend"
)

// callTool records a call, or begins the verification that has to precede it. After that the model
// gets the same prompt again.
func (t *turn) callTool(ctx context.Context, call *Call) *protocol.Error {
	tool, now := t.bot.GetBot().GetAssistant().Tool(call.Step.Name), t.svc.Now().UnixMilli()
	if call.Step.Reason == "" && !tool.Public && !conversation.IsVerified(t.view, now) {
		step := &conv.Verify{}
		switch { // without an address, the question is repeated
		case t.view.Verification.GetAsked() == 0:
			step.Email = cmp.Or(t.view.Verification.GetEmail(), t.view.Email)
		case t.lastLineIsMasked():
			return t.handOverUnverified(ctx, "the inbox has masked their answer to the question for an address or a code")
		}
		return t.verify(ctx, step)
	}
	c := &conv.CallTool{
		ReplyToSeq: t.view.Bot.Latest, Name: call.Step.Name, Arguments: call.Arguments,
		Rejected: call.Step.Reason, Reasoning: call.Reasoning,
	}
	if c.Rejected == "" && tool.Changes {
		customer, err := t.svc.toolCustomer(ctx, t.view, conversation.VerifiedEmail(t.view.Verification, now))
		if err != nil {
			return service.Fault(err)
		}
		fingerprint := conversation.ToolFingerprint(t.svc.Backend.Derive, c.Name, c.Arguments)
		other, bad := t.svc.findTwin(ctx, t.view, customer.Email, func(other *conv.View) bool {
			state := conversation.UnsettledState(other, fingerprint, t.svc.Now().UnixMilli())
			return state != conv.ToolState_TOOL_UNSET
		})
		if bad != nil {
			return bad
		}
		c.UnsettledIn = other.GetNumber()
	}
	return t.command(ctx, &conv.Command{Body: &conv.Command_CallTool{CallTool: c}})
}

// verify takes a step of the verification, or hands the conversation over if no code can be sent.
func (t *turn) verify(ctx context.Context, step *conv.Verify) *protocol.Error {
	obstacle, err := t.countCode(ctx, step.Email)
	if err != nil {
		return err
	}
	if obstacle != "" {
		return t.handOverUnverified(ctx, obstacle)
	}
	step.ReplyToSeq = t.view.Bot.Latest
	err = t.command(ctx, &conv.Command{Body: &conv.Command_Verify{Verify: step}})
	inTime := conversation.AwaitsCode(t.view.Verification, t.svc.Now().UnixMilli())
	if err == nil && step.Code == conv.Verify_RIGHT && inTime && t.view.Email == "" {
		t.keepAddress(ctx)
	}
	return err
}

// keepAddress gives the address of the code to a customer who has none, as if they had left it in the
// chat. Agents can then answer after the customer has gone.
func (t *turn) keepAddress(ctx context.Context) {
	contact := id.Ref{Kind: id.Contact, ID: id.FromBytes(t.view.Contact)}
	update := &ctc.Command{Body: &ctc.Command_Update{Update: &ctc.Update{Email: t.view.Verification.Email}}}
	_, _ = t.svc.AskAs(ctx, event.Customer(contact.ID), contact, id.ID{}, update) // the tools work without it
}

func (t *turn) handOverUnverified(ctx context.Context, obstacle string) *protocol.Error {
	return t.handOver(ctx, "The customer has to be verified for a tool, but "+obstacle+".", "")
}

func (t *turn) lastLineIsMasked() bool {
	return len(t.History) > 0 && strings.ContainsRune(t.History[len(t.History)-1].Text, redact.Block)
}

// countCode counts a code for an address, if one is given, and returns why none can be sent, or "".
func (t *turn) countCode(ctx context.Context, email string) (obstacle string, _ *protocol.Error) {
	switch {
	case t.svc.Backend.Config().Mailboxes[t.inbox].GetSmtp() == nil:
		return "the inbox has no e-mail account that could send a code", nil
	case email == "":
		return "", nil
	case t.view.Verification.GetCodes() >= conversation.MaxCodes:
		return "the conversation has used all its codes", nil
	}
	mailbox := t.svc.Backend.Derive("verification address", []byte(spelling.WithoutTag(email)))
	key := service.HashedKey(fmt.Appendf(nil, "%x %d", t.view.Id, t.view.Bot.Latest))
	count := &idn.Command{Body: &idn.Command_CountCode{CountCode: &idn.CountCode{}}}
	_, err := t.svc.AskAsSystem(ctx, id.Ref{Kind: id.Identity, ID: mailbox}, key, count)
	if err != nil && err.Code == string(identity.ErrCodeLimit.Code) {
		return "the address has got too many codes today", nil
	}
	return "", err
}

// command sends a command that only assistants have.
func (t *turn) command(ctx context.Context, c *conv.Command) *protocol.Error {
	target := id.Ref{Kind: id.Conversation, ID: id.FromBytes(t.view.Id)}
	_, err := t.svc.AskAs(ctx, event.Bot(t.bot.Ref().ID), target, id.ID{}, c)
	return err
}

// enteredCode matches six digits, which may be written in two groups.
var enteredCode = regexp.MustCompile(`\b\d{3}[ -]?\d{3}\b`)

// namedCode matches "code" in the languages of the widget, at most one more word, and a code.
var namedCode = regexp.MustCompile(
	`(?i)(?:\b(?:code|c[oó]digo|kod)\b|رمز)[ :]*\pL*[ :]*(` + enteredCode.String() + `)`)

// maxRepliesBetween is how many messages of the model may stand between the question for an address
// and the address. After more, the customer has gone on without the verification.
const maxRepliesBetween = 2

// verificationInput returns the step for the last address or code in the customer's unanswered
// messages, or nil if they are for the model. Once the model has written since the question:
//   - an address counts if it is the whole message, within maxRepliesBetween or while a code is valid;
//   - a valid code counts if it is the whole message, or is called a code.
func (t *turn) verificationInput(events []event.Event) *conv.Verify {
	v := t.view.Verification
	if v == nil {
		return nil
	}
	replies := 0
	for _, e := range events {
		if e.Seq > v.Asked && e.By.IsBot() {
			replies++
		}
	}
	awaitsCode := conversation.AwaitsCode(v, t.svc.Now().UnixMilli())
	pending := v.Asked != 0 && v.Asked >= t.view.Bot.From && (replies <= maxRepliesBetween || awaitsCode)
	asked := pending && replies == 0
	takesCode := asked && v.Email != "" || awaitsCode
	mayChange := v.VerifiedAt != 0 && v.Email != "" && t.repliesToRefusal()
	for _, e := range slices.Backward(events) {
		if e.By.IsBot() || e.Seq < t.view.Bot.From {
			break
		}
		if !e.By.IsCustomer() || postedOf(&e) == nil {
			continue
		}
		text := conversation.OwnWords(postedOf(&e))
		address, code := addressIn(text), t.codeIn(text, asked)
		alone := len(strings.Fields(text)) == 1
		switch {
		case address != "" && (asked || pending && alone || mayChange && address != v.Email):
			return &conv.Verify{Input: e.Seq, Email: address}
		case takesCode && code != conv.Verify_NONE:
			return &conv.Verify{Input: e.Seq, Code: code}
		}
	}
	return nil
}

// repliesToRefusal reports whether the customer replies to the model's text about a refused lookup.
// They may have verified the wrong one of their addresses.
func (t *turn) repliesToRefusal() bool {
	for i, l := range slices.Backward(t.History) {
		if !l.Customer {
			return l.Call == nil && i > 0 && t.History[i-1].Call != nil && isRefusedLookup(t.History[i-1].Call.Step)
		}
	}
	return false
}

// addressLabel matches a label such as "E-mail:" and the character after it, but no scheme of a link.
var addressLabel = regexp.MustCompile(`^[\pL-]+[:：]([^/])`)

// addressIn returns the first e-mail address in a text, or "".
func addressIn(text string) string {
	for word := range strings.FieldsSeq(text) {
		word = addressLabel.ReplaceAllString(word, "$1")
		address := spelling.Email(strings.Trim(word, `<>()"',;:.!?`))
		if centre.Address(address) {
			return address
		}
	}
	return ""
}

// codeIn compares the code with the six digits that a text calls a code, or else with its first
// ones. Unless amongWords is set, those must be the whole text.
func (t *turn) codeIn(text string, amongWords bool) conv.Verify_Code {
	text = strings.TrimSpace(strings.Map(spelling.Digit, text))
	digits := enteredCode.FindString(text)
	named := namedCode.FindStringSubmatch(text)
	switch {
	case named != nil:
		digits = named[1]
	case digits == "" || !amongWords && digits != text:
		return conv.Verify_NONE
	}
	v, code := t.view.Verification, strings.NewReplacer(" ", "", "-", "").Replace(digits)
	for _, key := range backend.ValidSecretKeys(t.svc.Backend, t.svc.Now()) {
		if code == conversation.VerificationCode(key, id.FromBytes(t.view.Id), v.Email, v.SentAt) {
			return conv.Verify_RIGHT
		}
	}
	return conv.Verify_WRONG
}
