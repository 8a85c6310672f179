package assistant

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/msg/conv"
	"parley/internal/openai"
	"parley/service/toolschema"
)

// Limits of the calls in a turn and in a prompt.
const (
	maxCalls   = 5    // since the customer's last message
	maxResults = 8000 // code points of all results; older ones are left out

	maxReasoning = 8000     // code points of one call
	maxSignature = 32 << 10 // bytes; a longer one is dropped
)

// Call is the call of a tool.
type Call struct {
	Step      *conv.ToolStep // the last one. A new call that is valid has no state
	Arguments string
	Result    string // the body of the answer

	Reasoning *conv.ModelReasoning // may be nil
}

// answered reports whether the tool has given a result, or a lookup has said why it has none.
func (c *Call) answered() bool {
	if c == nil {
		return false
	}
	return c.Step.State == conv.ToolState_TOOL_DONE || c.Step.Reason == conversation.ToolRefused && !c.Step.Changes
}

func (a *Assistant) tool(name string) *centre.Tool {
	return (&centre.Assistant{Tools: a.Tools}).Tool(name)
}

func (a *Assistant) functions() (all []openai.Tool) {
	for _, t := range a.Tools {
		all = append(all, openai.Tool{Name: t.Name, Description: t.Description, Parameters: json.RawMessage(t.Parameters)})
	}
	return all
}

// check returns a model's call, which is rejected unless it can be made.
func (a *Assistant) check(f *openai.Function, lines []Line) *Call {
	tool := a.tool(f.Name)
	written := MaskData(a.Masker, strings.ToValidUTF8(f.Arguments, "\uFFFD"))
	call := &Call{
		Step:      &conv.ToolStep{Name: shorten(f.Name, 100), Changes: tool.GetChanges()},
		Arguments: shorten(written, conversation.MaxToolArguments),
	}
	reject := func(reason string) *Call {
		call.Step.State, call.Step.Reason = conv.ToolState_TOOL_REJECTED, reason
		return call
	}
	if tool == nil {
		return reject(conversation.ToolNoSuchTool)
	}
	normal, err := toolschema.CheckArguments(tool.Parameters, f.Arguments)
	if err != nil {
		return reject(conversation.ToolInvalidArguments)
	}
	call.Arguments = MaskData(a.Masker, normal)
	if call.Arguments != normal { // the log would have other arguments than the model meant
		return reject(conversation.ToolMaskedArguments)
	}
	// The conversation checks this too, but knows no change from before cluster version 7.
	canonical := conversation.CanonicalArguments(normal)
	same := func(l Line) bool {
		return l.Call != nil && l.Call.Step.Name == f.Name && conversation.CanonicalArguments(l.Call.Arguments) == canonical &&
			(l.Call.Step.State == conv.ToolState_TOOL_DONE || l.Call.Step.State == conv.ToolState_TOOL_UNKNOWN)
	}
	if tool.Changes && (slices.ContainsFunc(lines, same) || slices.ContainsFunc(a.History, same)) {
		return reject(conversation.ToolRepeated)
	}
	return call
}

// reasoningOf returns what has to be stored with the call of an answer, or nil.
func reasoningOf(got *openai.Completion) *conv.ModelReasoning {
	r := &conv.ModelReasoning{Text: shorten(got.Reasoning, maxReasoning)}
	if len(got.Signature) <= maxSignature && utf8.Valid(got.Signature) {
		r.Signature = string(got.Signature)
	}
	if r.Text == "" && r.Signature == "" {
		return nil
	}
	return r
}

// textOrCall asks the model, and returns its text, its call, or neither if that is of no use. earlier
// has the calls of this turn, the newest first.
func (a *Assistant) textOrCall(
	ctx context.Context, r openai.Request, lines []Line, earlier []*Call,
) (text string, _ *Call, _ error) {
	got, err := a.Complete(ctx, r)
	if err != nil || len(a.Tools) == 0 { // without tools, the lines have no calls to count
		return got.Text, nil, err
	}
	if got.Call == nil && !callText.MatchString(got.Text) {
		return got.Text, nil, nil
	}
	if len(r.Tools) == 0 || len(earlier) >= maxCalls {
		return "", nil, nil
	}
	if got.Call != nil {
		call := a.check(got.Call, lines)
		call.Reasoning = reasoningOf(&got)
		if len(earlier) == 0 || !call.repeatsLookup(earlier[0]) {
			return "", call, nil
		}
	}
	// Without tools, a model that has meant a change could only claim it.
	meant := func(t *centre.Tool) bool { return t.Changes && strings.Contains(got.Text, t.Name) }
	if len(earlier) == 0 || slices.ContainsFunc(a.Tools, meant) {
		return "", nil, nil
	}
	r.Tools, r.Messages = nil, withResultsAsText(r.Messages)
	return a.textOrCall(ctx, r, lines, earlier)
}

// withResultsAsText moves the calls of a prompt and their results into the last message of the user.
// A small model answers a result with another call for as long as its prompt has one to imitate.
// Each line of a result is quoted, so that none can pass for the customer's.
func withResultsAsText(messages []openai.Message) (plain []openai.Message) {
	var results strings.Builder
	for _, m := range messages {
		switch {
		case len(m.ToolCalls) > 0:
			f := m.ToolCalls[0].Function
			fmt.Fprintf(&results, "Result of %s %s:\n", f.Name, f.Arguments)
		case m.Role == openai.ToolRole:
			results.WriteString("> " + strings.ReplaceAll(m.Content, "\n", "\n> ") + "\n\n")
		default:
			plain = append(plain, m)
		}
	}
	last := &plain[len(plain)-1]
	last.Content = results.String() + last.Content
	return plain
}

func (c *Call) repeatsLookup(last *Call) bool {
	return !c.Step.Changes && c.Step.Name == last.Step.Name && c.Arguments == last.Arguments
}

// Result returns what the model reads as the result of a call that has ended.
func (a *Assistant) Result(c *Call) string {
	if c.Step.State == conv.ToolState_TOOL_UNKNOWN {
		return "It is not known whether this was done. A colleague checks it."
	}
	switch c.Step.Reason {
	case "":
		return cmp.Or(c.Result, "OK")
	case conversation.ToolTruncated:
		return c.Result + "\n(The rest of the result is left out.)"
	case conversation.ToolRefused:
		return fmt.Sprintf("Error %d: %s", c.Step.Status, c.Result)
	case conversation.ToolNoSuchTool:
		return "Error: there is no such tool."
	case conversation.ToolInvalidArguments:
		_, err := toolschema.CheckArguments(a.tool(c.Step.Name).GetParameters(), c.Arguments)
		if err == nil { // the tool was changed since
			return "Error: the arguments were not valid."
		}
		return "Error: the arguments are not valid: " + err.Error()
	case conversation.ToolMaskedArguments:
		return "Error: the arguments contain sensitive data, which cannot be passed on."
	case conversation.ToolCustomerChanged:
		return "Nothing was done, because the customer's identity has changed. Call the tool again."
	case conversation.ToolRepeated:
		return "Error: this change was sent before, and is not repeated."
	}
	if c.Step.State == conv.ToolState_TOOL_CANCELLED {
		return "Nothing was done, because the customer has not confirmed it."
	}
	return "Error: the tool has not answered."
}

// callMessages returns a call and its result for a prompt. n is unique in that.
func (a *Assistant) callMessages(c *Call, n int) (openai.ToolCall, openai.Message) {
	function := openai.Function{Name: c.Step.Name, Arguments: c.Arguments}
	if c.Step.Reason == conversation.ToolNoSuchTool {
		function.Name = "unknown_tool"
	}
	var byName map[string]json.RawMessage
	if json.Unmarshal([]byte(c.Arguments), &byName) != nil || byName == nil { // servers parse them for their template
		function.Arguments = "{}"
	}
	callID := fmt.Sprintf("call%05d", n) // Mistral requires nine letters and digits
	result := openai.Message{Role: openai.ToolRole, ToolCallID: callID, Content: a.Result(c)}
	signature := json.RawMessage(c.Reasoning.GetSignature())
	return openai.ToolCall{ID: callID, Type: "function", Function: function, Signature: signature}, result
}

// callsOfTurns returns the calls since the beginning of the customer's last turns, the newest first.
func callsOfTurns(lines []Line, turns int) (calls []*Call) {
	for i, l := range slices.Backward(lines) {
		if l.Call != nil {
			calls = append(calls, l.Call)
		}
		if l.Customer && i > 0 && !lines[i-1].Customer {
			turns--
		}
		if turns == 0 {
			break
		}
	}
	return calls
}

// hasResult reports whether a tool has answered in the customer's last turns. A result before a
// change that was not made does not count, because the model could claim that change.
func hasResult(lines []Line, turns int) bool {
	for _, c := range callsOfTurns(lines, turns) {
		if c.answered() || c.Step.Changes {
			return c.answered()
		}
	}
	return false
}

// wholeAddress matches a JSON string that is an address and nothing else.
var wholeAddress = regexp.MustCompile(`"https?:[^"\s]+"`)

// resultAddresses returns the addresses that the model may repeat, such as a tracking link. One
// inside a longer text does not count, because anybody may have written that text.
func resultAddresses(lines []Line) string {
	var all []string
	for _, l := range lines {
		if !l.Call.answered() {
			continue
		}
		for _, quoted := range wholeAddress.FindAllString(l.Call.Result, -1) {
			var address string
			if json.Unmarshal([]byte(quoted), &address) == nil && !strings.Contains(l.Call.Arguments, address) {
				all = append(all, address)
			}
		}
	}
	return " " + strings.Join(all, " ")
}
