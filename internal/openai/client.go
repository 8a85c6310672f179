// Package openai is a client for the chat completions and embeddings APIs of OpenAI, which most
// hosted and local model servers offer too.
// service/assistant/DESIGN.md says why it is not the official library.
package openai

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"parley/internal/backoff"
	"parley/internal/outgoing"
)

// Model is a model at a server.
type Model struct {
	URL  string // the base, such as https://api.openai.com/v1, or the whole address of the endpoint
	Name string
	Key  string // empty: the server needs none

	ExtraBody string // further fields of each request, which CheckExtraBody has accepted
}

// The roles of messages.
const (
	System    = "system"
	User      = "user"
	Assistant = "assistant"
	ToolRole  = "tool"
)

// Message is one message of a prompt.
type Message struct {
	Role    string `json:"role"`
	Content string `json:"content"`

	ToolCalls  []ToolCall `json:"tool_calls,omitempty"`   // of the assistant
	ToolCallID string     `json:"tool_call_id,omitempty"` // of a result

	Reasoning string `json:"reasoning_content,omitempty"` // as in Completion
}

// Request asks for the next message of the assistant.
type Request struct {
	Messages  []Message
	Tools     []Tool
	MaxTokens int // of the answer, with the model's reasoning

	Now func() time.Time
	// IdleTimeout is how long the model may write nothing: before its first token, with all retries, and between two tokens.
	IdleTimeout time.Duration
	// Progress is called whenever the model has written or reasoned, with the text so far that is known to be no reasoning. It may be nil.
	Progress func(text string)
}

// Completion is what a model has written.
type Completion struct {
	Text   string // without reasoning; empty after an error
	Tokens int    // of prompt and answer; an estimate if the server has reported none

	Call *Function // the first tool that the model has called; nil = none
	// Reasoning and Signature belong to Call. Some models need them back in later prompts.
	Reasoning string
	Signature json.RawMessage
}

// Client is safe for use from any goroutine. Its zero value is ready.
type Client struct {
	dialects sync.Map // by the address and the name of a Model
}

// Limits of a request.
const (
	maxRetries   = 2
	firstBackoff = 500 * time.Millisecond
	maxBody      = 16 << 20 // bytes; each token comes in a chunk of some hundred
)

// Complete asks a model and reads its answer. It repeats a request twice after the status 429, a fault of the server or of the network,
// unless the model has begun to write. The completion has the tokens that were used also after an error.
//
// Errors: *Error, and that of the context if it was cancelled.
func (c *Client) Complete(ctx context.Context, out *outgoing.Client, m Model, r Request) (Completion, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	idle := time.AfterFunc(r.IdleTimeout, func() { cancel(context.DeadlineExceeded) })
	defer idle.Stop()
	giveUp := r.Now().Add(r.IdleTimeout)
	stored := c.dialectOf(m)
	d, unsigned := stored, false

	for retries := 0; ; {
		s := stream{maxTokens: r.MaxTokens, mayThink: d.thinks || !d.answered, progress: func(text string) {
			idle.Reset(r.IdleTimeout)
			if r.Progress != nil {
				r.Progress(text)
			}
		}}
		sent := r
		sent.Messages = d.messages(r.Messages)
		err := s.request(ctx, out, m, d.body(m, &sent), r.Now)
		if err == nil {
			d.answered, d.thinks = true, d.thinks || s.thoughtUnmarked()
			if d != stored { // only now, because a refusal may have quoted the prompt
				c.dialects.Store(Model{URL: m.URL, Name: m.Name}, d)
			}
			return s.completion(&sent), nil
		}
		cutOff := ctx.Err() != nil // the server has the prompt, and may reason without showing it
		failed := explain(cmp.Or(context.Cause(ctx), err), m.Key)
		if next := d.after(failed); next != d {
			d = next
			continue
		}
		if failed.refusesSignature && !unsigned { // one of another model or key is not valid
			unsigned = true
			r.Messages = withSignatures(r.Messages, func(json.RawMessage) json.RawMessage { return nil })
			continue
		}
		if d.noReasoningWithTools && len(r.Tools) > 0 && (failed.refusesReasoning || failed.param == "reasoning_effort") {
			failed.Reason = "the model takes tools only in the Responses API, so choose another model"
		}
		wait := max(failed.retryAfter, backoff.Delay(firstBackoff, time.Minute, retries))
		if retries++; failed.temporary && s.written == 0 && retries <= maxRetries && wait < giveUp.Sub(r.Now()) && backoff.Sleep(ctx, wait) {
			continue
		}
		var used Completion
		if s.written > 0 || s.usage > 0 || cutOff {
			used.Tokens = s.tokens(&sent)
		}
		if errors.Is(context.Cause(ctx), context.Canceled) {
			return used, context.Canceled
		}
		return used, failed
	}
}

func (c *Client) dialectOf(m Model) dialect {
	known, _ := c.dialects.Load(Model{URL: m.URL, Name: m.Name})
	d, _ := known.(dialect)
	return d
}

// Estimate returns about how many tokens a prompt has in the form in which a model gets it.
func (c *Client) Estimate(m Model, r Request) int {
	r.Messages = c.dialectOf(m).messages(r.Messages)
	return r.Estimate()
}

// CheckExtraBody returns why a text cannot be the ExtraBody of a Model. It must be empty, or a JSON object without the fields on which the
// client depends.
func CheckExtraBody(text string) error {
	var fields map[string]json.RawMessage
	if text != "" && (json.Unmarshal([]byte(text), &fields) != nil || fields == nil) {
		return errors.New(`they are not a JSON object such as {"reasoning_effort": "none"}`)
	}
	for _, name := range []string{"model", "messages", "stream", "stream_options", "max_tokens", "max_completion_tokens", "n"} {
		if fields[name] != nil {
			return fmt.Errorf("parley decides the field %s itself", name)
		}
	}
	return nil
}

// endpoint returns the address of a path such as /embeddings at a server.
func endpoint(base, path string) (string, error) {
	u, err := url.Parse(base)
	if err != nil {
		return "", errors.New("the address is not a URL")
	}
	u.Path = cmp.Or(strings.TrimRight(u.Path, "/"), "/v1")
	u.Path = strings.TrimSuffix(u.Path, path) + path
	return u.String(), nil
}

// request makes one attempt.
func (s *stream) request(ctx context.Context, out *outgoing.Client, m Model, body []byte, now func() time.Time) error {
	resp, err := post(ctx, out, m, "/chat/completions", body, now)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	return s.read(resp.Body)
}

// post sends a request, and returns the answer if its status is 200.
func post(
	ctx context.Context, out *outgoing.Client, m Model, path string, body []byte, now func() time.Time,
) (*http.Response, error) {
	to, err := endpoint(m.URL, path)
	if err != nil {
		return nil, err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, to, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", "application/json")
	if m.Key != "" {
		req.Header.Set("Authorization", "Bearer "+m.Key)
	}
	resp, err := out.Do(req, maxBody)
	if err != nil {
		return nil, err
	}
	if resp.StatusCode != http.StatusOK {
		defer resp.Body.Close()
		return nil, refusal(resp, now())
	}
	return resp, nil
}

// bytesPerToken is too low for English and about right for other languages.
const bytesPerToken = 3

// Estimate returns about how many tokens the prompt of a request has.
func (r *Request) Estimate() (tokens int) {
	for _, m := range r.Messages {
		tokens += 4 + (len(m.Content)+len(m.Reasoning))/bytesPerToken
		for _, call := range m.ToolCalls {
			tokens += (len(call.Function.Name) + len(call.Function.Arguments)) / bytesPerToken
		}
	}
	for _, t := range r.Tools {
		tokens += (len(t.Name) + len(t.Description) + len(t.Parameters)) / bytesPerToken
	}
	return tokens
}
