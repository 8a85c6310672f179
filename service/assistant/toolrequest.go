package assistant

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"
	"unicode"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/redact"
	"parley/gateway/protocol"
	"parley/internal/backoff"
	"parley/internal/outgoing"
	"parley/service/backend"
	"parley/service/integrations"
	"parley/service/wire"
)

// Limits of the requests for one call.
const (
	toolAttempts   = 3
	toolFirstRetry = 500 * time.Millisecond
	// toolRepeatedAfter is from which delay on another node may have made an attempt before.
	toolRepeatedAfter = 500 * time.Millisecond
	// toolDelay is how late a call is still sent. It covers a failover. The receiver of a later one
	// may have forgotten the key.
	toolDelay = 2 * time.Minute
)

// SendToolCall sends the running call of a conversation. It may be repeated, also on another node:
// the key is the same. It blocks for up to three requests.
//
// Errors: those of the backend and of the context, after which it has to be called again.
func (svc *Service) SendToolCall(ctx context.Context, bot *centre.Integration, v *conv.View) (*conv.ToolResult, error) {
	call := v.ToolCall
	due := time.UnixMilli(call.Since)
	late := svc.Now().Sub(due) > toolRepeatedAfter // before the reads and claims, which take time
	tool := bot.GetBot().GetAssistant().Tool(call.Name)
	customer, err := svc.toolCustomer(ctx, v, call.Email)
	if err != nil {
		return nil, err
	}
	// An earlier node may have sent the call, so the result of one that is not sent here is unknown.
	notSent := &conv.ToolResult{State: conv.ToolState_TOOL_UNKNOWN}
	// The original of a restored centre may have sent or declined it.
	fromBackup := call.At <= svc.Backend.Config().Settings.GetPause().GetSince()
	switch {
	case tool == nil || !bot.Active() || call.Arguments == "" || tool.Changes && !call.Changes:
		notSent.Reason = conversation.ToolRemoved
	case !tool.Public && !customer.Verified && !customer.EmailVerified:
		notSent.Reason = conversation.ToolCustomerChanged
	case svc.Now().Sub(due) > toolDelay || fromBackup:
		notSent.Reason = conversation.ToolInterrupted
	case len(call.Fingerprint) > 0:
		send, bad := svc.maySendChange(ctx, v, customer.Email)
		if bad != nil {
			return nil, bad
		}
		if !send {
			notSent.Reason = conversation.ToolRepeated
		}
	}
	if notSent.Reason != "" {
		return notSent, nil
	}
	result := svc.requestTool(ctx, bot, tool, svc.Masker(v), due, protocol.ToolRequestData{
		Key: toolKey(svc.callID(v)), Arguments: json.RawMessage(call.Arguments), Customer: *customer,
		Conversation: wire.PanelConversation(v, svc.Backend.Config()),
	})
	if late && tool.Changes && result.State == conv.ToolState_TOOL_FAILED { // another node's may have worked
		result.State = conv.ToolState_TOOL_UNKNOWN
	}
	return result, ctx.Err()
}

// toolCustomer returns the customer as a tool gets them. codeEmail is the address of the code that
// they have entered, or "".
//
// Errors: those of the backend.
func (svc *Service) toolCustomer(ctx context.Context, v *conv.View, codeEmail string) (*protocol.PanelCustomer, error) {
	unmerged := event.Clone(v)
	unmerged.Record = nil // an agent's merge proves nothing about the other record
	customer, err := ProvenCustomer(ctx, svc.Backend, unmerged)
	if err != nil {
		return nil, err
	}
	if codeEmail != "" {
		customer.Email, customer.EmailVerified = codeEmail, true
	}
	if !customer.EmailVerified { // a receiver could look up the orders of an address that anybody can type
		customer.Email = ""
	}
	return customer, nil
}

// callID identifies the open call of a conversation.
func (svc *Service) callID(v *conv.View) id.ID {
	return svc.Backend.Derive("tool call", fmt.Appendf(nil, "%x %d %d", v.Id, v.ToolCall.Id, v.ToolCall.At))
}

func toolKey(key id.ID) string { return "call_" + key.String() }

// ProvenCustomer returns the customer as a panel gets them, without the attributes. It reads the card
// only if the site has signed something.
//
// Errors: those of the backend.
func ProvenCustomer(ctx context.Context, b backend.Backend, v *conv.View) (*protocol.PanelCustomer, error) {
	shown := conversation.Customer(v)
	card := &ctc.View{Id: shown.Contact, Name: shown.Name, Email: shown.Email}
	if v.Verified {
		switch stored, err := b.View(ctx, id.Ref{Kind: id.Contact, ID: id.FromBytes(shown.Contact)}); {
		case err == nil:
			card = stored.(*ctc.View)
		case !errors.Is(err, entity.ErrUnknownEntity):
			return nil, err
		}
	}
	c := wire.PanelCustomer(v, card)
	c.Attributes = nil
	return &c, nil
}

// requestTool repeats a request while its result is open. A customer waits for a lookup, so all its
// attempts share the time of one.
func (svc *Service) requestTool(
	ctx context.Context, bot *centre.Integration, tool *centre.Tool, masker *redact.Masker, due time.Time,
	data protocol.ToolRequestData,
) *conv.ToolResult {
	if !tool.Changes {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, integrations.SignedWithin)
		defer cancel()
	}
	data.Bot, data.Tool = bot.Ref().String(), tool.Name
	body := protocol.ToolRequest{Type: protocol.ToolCalled, Timestamp: wire.HookTime(due), Data: data}
	began := svc.Now()
	var result *conv.ToolResult
	for attempt := range toolAttempts {
		answer, err := svc.integrations.PostSigned(ctx, bot, tool.Url, data.Key, body)
		result = readToolAnswer(answer, err, masker)
		if result.State != conv.ToolState_TOOL_UNKNOWN {
			if attempt > 0 && result.State == conv.ToolState_TOOL_FAILED { // an earlier attempt may have worked
				result.State = conv.ToolState_TOOL_UNKNOWN
			}
			break
		}
		if attempt+1 == toolAttempts ||
			!backoff.Sleep(ctx, backoff.Delay(toolFirstRetry, integrations.SignedWithin, attempt)) {
			break
		}
	}
	if result.State == conv.ToolState_TOOL_UNKNOWN && !tool.Changes {
		result.State = conv.ToolState_TOOL_FAILED
	}
	result.TookMs = svc.Now().Sub(began).Milliseconds()
	return result
}

// readToolAnswer returns the result of one attempt.
func readToolAnswer(a *outgoing.Answer, err error, masker *redact.Masker) *conv.ToolResult {
	r := &conv.ToolResult{State: conv.ToolState_TOOL_UNKNOWN, Reason: conversation.ToolNoAnswer}
	if err != nil {
		r.Text = outgoing.Describe(err)
		return r
	}
	// The text is masked before it is cut, because half of a card number would not be recognized.
	text := []rune(MaskData(masker, resultText(a.Body)))
	r.Status, r.Text = int32(a.Status), string(text[:min(len(text), conversation.MaxToolResult)])
	switch {
	case a.OK() && a.BodyErr != nil && !errors.Is(a.BodyErr, outgoing.ErrTooLarge): // the connection broke
	case a.OK() && (a.BodyErr != nil || len(text) > conversation.MaxToolResult):
		r.State, r.Reason = conv.ToolState_TOOL_DONE, conversation.ToolTruncated
	case a.OK():
		r.State, r.Reason = conv.ToolState_TOOL_DONE, ""
	case a.Status >= 500, a.Status == http.StatusRequestTimeout, a.Status == http.StatusConflict,
		a.Status == http.StatusTooManyRequests: // 409 is the usual answer while the first attempt is running
		r.Reason = conversation.ToolServerError
	default:
		r.State, r.Reason = conv.ToolState_TOOL_FAILED, conversation.ToolRefused
	}
	return r
}

// resultText returns a body as valid text. Control characters become spaces, because numbers that
// run together would not be masked.
func resultText(body []byte) string {
	printable := func(r rune) rune {
		switch {
		case r == 0: // half of a character in UTF-16
			return -1
		case unicode.IsControl(r) && r != '\n' && r != '\t':
			return ' '
		}
		return r
	}
	text := strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(string(body))
	return strings.TrimSpace(strings.Map(printable, text))
}
