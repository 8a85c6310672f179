package openai

import (
	"encoding/json"
	"net/http"
	"regexp"
	"slices"
	"strings"
)

// dialect is what a client has learnt about a model.
type dialect struct {
	noMaxTokens, noStream, noStreamOptions bool // it has refused the parameter
	answered                               bool
	thinks                                 bool // an answer has begun with reasoning that only its closing tag marks

	noReasoningWithTools bool // OpenAI since GPT-5.4
	needsReasoning       bool // DeepSeek, with each earlier message of the assistant
	needsSignature       bool // Gemini since version 3, with each earlier call
}

// noSignature is what Gemini accepts for a call that it has not signed.
const noSignature = `{"google":{"thought_signature":"skip_thought_signature_validator"}}`

// What servers say when they refuse a request with tools.
var (
	refusesReasoning = regexp.MustCompile(`(?i)tools with reasoning_effort`)
	missesReasoning  = regexp.MustCompile(`(?i)reasoning_content.{0,60}(?:passed back|missing)|missing.{0,5}reasoning_content`)
	refusesSignature = regexp.MustCompile(`(?i)thought.?signature`)
)

// body encodes a request. It has no temperature, because reasoning models refuse all but their default.
func (d dialect) body(m Model, r *Request) []byte {
	body := map[string]any{"model": m.Name, "messages": r.Messages, "stream": !d.noStream}
	var extra map[string]json.RawMessage
	_ = json.Unmarshal([]byte(m.ExtraBody), &extra) // it fails only for the empty text
	for name, value := range extra {
		body[name] = value
	}
	if len(r.Tools) > 0 {
		body["tools"] = r.Tools
		if d.noReasoningWithTools {
			body["reasoning_effort"] = "none"
		}
	}
	if d.noMaxTokens {
		body["max_completion_tokens"] = r.MaxTokens
	} else {
		body["max_tokens"] = r.MaxTokens // some local servers ignore the newer name, and would have no limit
	}
	if !d.noStream && !d.noStreamOptions {
		body["stream_options"] = map[string]bool{"include_usage": true}
	}
	encoded, _ := json.Marshal(body) // these types always encode
	return encoded
}

// messages returns a prompt with the reasoning and the signatures that the model needs. Others get
// no reasoning, because it fills their context and some refuse the field.
func (d dialect) messages(prompt []Message) []Message {
	prompt = withSignatures(prompt, func(signature json.RawMessage) json.RawMessage {
		if d.needsSignature && len(signature) == 0 {
			return json.RawMessage(noSignature)
		}
		return signature
	})
	for i := range prompt {
		switch m := &prompt[i]; {
		case !d.needsReasoning:
			m.Reasoning = ""
		case m.Role == Assistant && m.Reasoning == "":
			m.Reasoning = " " // some models take the empty text for none
		}
	}
	return prompt
}

// withSignatures returns a copy of a prompt in which the signature of each call is replaced.
func withSignatures(prompt []Message, replace func(json.RawMessage) json.RawMessage) []Message {
	prompt = slices.Clone(prompt)
	for i := range prompt {
		calls := slices.Clone(prompt[i].ToolCalls)
		for n := range calls {
			calls[n].Signature = replace(calls[n].Signature)
		}
		prompt[i].ToolCalls = calls
	}
	return prompt
}

// after returns the dialect that avoids an error.
func (d dialect) after(e *Error) dialect {
	if e.Status != http.StatusBadRequest && e.Status != http.StatusUnprocessableEntity {
		return d
	}
	d.noMaxTokens = d.noMaxTokens || strings.Contains(e.Detail, "max_tokens") && strings.Contains(e.Detail, "max_completion_tokens")
	d.noStream = d.noStream || e.param == "stream" // OpenAI streams some models only for verified organizations
	d.noStreamOptions = d.noStreamOptions || strings.Contains(e.Detail, "stream_options")
	d.noReasoningWithTools = d.noReasoningWithTools || e.refusesReasoning
	d.needsReasoning = d.needsReasoning || e.missesReasoning
	d.needsSignature = d.needsSignature || e.refusesSignature
	return d
}
