package openai

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"time"

	"parley/internal/backoff"
	"parley/internal/outgoing"
)

// Error says why a request has failed.
type Error struct {
	Status int    // of an answer other than 200; 0 otherwise
	Reason string // in our words
	Detail string // in the server's words, without the key. It may quote the prompt, so it must not be logged or stored
	// OfNetwork is set if the reason may name the server's address.
	OfNetwork bool

	param      string // the field of the request that the server refuses
	temporary  bool
	retryAfter time.Duration

	refusesReasoning, missesReasoning, refusesSignature bool // the body matches the pattern of that name
}

// Error returns the reason.
func (e *Error) Error() string { return e.Reason }

// maxErrorBody is how many bytes of a refusal are read.
const maxErrorBody = 16 << 10

// exceededContext matches the type of llama.cpp's error and the code of OpenAI's.
var exceededContext = regexp.MustCompile(`"(?:exceed_context_size_error|context_length_exceeded)"`)

// refusal reads an answer with another status than 200.
func refusal(resp *http.Response, now time.Time) *Error {
	body, _ := io.ReadAll(io.LimitReader(resp.Body, maxErrorBody)) // the status is enough
	var c chunk
	_ = json.Unmarshal(body, &c) // a proxy answers with HTML
	e := &Error{Status: resp.StatusCode, Reason: fmt.Sprintf("the server answered with the status %d", resp.StatusCode), Detail: string(body)}
	if c.failed() {
		var about struct{ Param string }
		_ = json.Unmarshal(c.Error, &about) // the error may be a string
		e.Detail, e.param = c.errorText(), about.Param
	}
	if exceededContext.Match(body) { // only the reason is logged, and the status does not tell what to change
		e.Reason = "the prompt is longer than the context of the model"
	}
	if e.Status == http.StatusBadRequest { // a gateway has the provider's words outside of its message
		e.refusesReasoning = refusesReasoning.Match(body)
		e.missesReasoning = missesReasoning.Match(body)
		e.refusesSignature = refusesSignature.Match(body)
	}
	e.retryAfter = backoff.RetryAfter(resp.Header, now)
	e.temporary = e.Status >= 500 || e.Status == http.StatusTooManyRequests && !strings.Contains(string(body), "insufficient_quota")
	return e
}

// failed reports whether a chunk has an error.
func (c *chunk) failed() bool { return len(c.Error) > 0 && string(c.Error) != "null" }

// errorText returns the message of an error, which is an object or, at some servers, a string.
func (c *chunk) errorText() string {
	var object struct{ Message string }
	var text string
	_, _ = json.Unmarshal(c.Error, &object), json.Unmarshal(c.Error, &text) // at most one of them fits
	return cmp.Or(object.Message, text, string(c.Error))
}

// explain converts any failure of an attempt.
func explain(err error, key string) *Error {
	if e, ok := errors.AsType[*Error](err); ok {
		if key != "" {
			e.Detail = strings.ReplaceAll(e.Detail, key, "[key]")
		}
		e.Detail = fmt.Sprintf("%.500s", strings.TrimSpace(e.Detail))
		return e
	}
	if errors.Is(err, bufio.ErrTooLong) {
		err = outgoing.ErrTooLarge
	}
	_, refused := errors.AsType[*outgoing.RefusedError](err)
	return &Error{Reason: outgoing.Describe(err), OfNetwork: true, temporary: !refused && !errors.Is(err, outgoing.ErrTooLarge) && !errors.Is(err, context.DeadlineExceeded)}
}
