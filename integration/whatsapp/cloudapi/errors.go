package cloudapi

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"parley/internal/outgoing"
)

// Outcome says what an error means for the request.
type Outcome int

const (
	Failed  Outcome = iota // it had no effect, and a repetition would fail too
	Retry                  // it had no effect, and may succeed later
	Unknown                // the message may have been sent. The API has no idempotency key, so a repetition could double it
)

// Error is the error of a request.
type Error struct {
	Outcome Outcome
	Reason  string // whole sentences for agents and administrators
	code    int    // of the Graph API; 0 = none
	status  int    // of the HTTP answer; 0 = none
}

func (e *Error) Error() string { return e.Reason }

// OutcomeOf returns the outcome of an error of this package. For any other error it is Retry.
func OutcomeOf(err error) Outcome {
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Outcome
	}
	return Retry
}

var (
	errNotGraph       = &Error{Outcome: Unknown, Reason: "The answer is not one of the Graph API."}
	errAnswerTooLarge = &Error{Outcome: Unknown, Reason: "WhatsApp's answer is too large."}
)

func failed(format string, args ...any) *Error { return &Error{Reason: fmt.Sprintf(format, args...)} }

// repeatable returns the error of a request that sends no message, so that a repetition does no harm.
func repeatable(e *Error) error {
	switch {
	case e == nil:
		return nil
	case e.Outcome == Unknown:
		return &Error{Outcome: Retry, Reason: e.Reason}
	}
	return e
}

// untilTokenWorks returns an error of the access token as one to repeat, because an administrator can replace the token.
func untilTokenWorks(err error) error {
	if e, ok := errors.AsType[*Error](err); ok && slices.Contains([]int{190, 10, 200, 131005}, e.code) {
		return &Error{Outcome: Retry, Reason: e.Reason}
	}
	return err
}

func networkError(err error, connected bool) *Error {
	if errors.Is(err, outgoing.ErrTooLarge) {
		return errAnswerTooLarge
	}
	if connected {
		return &Error{Outcome: Unknown, Reason: "WhatsApp did not answer: " + outgoing.Describe(err) + "."}
	}
	e := &Error{Outcome: Retry, Reason: "WhatsApp was not reached: " + outgoing.Describe(err) + "."}
	if _, ok := errors.AsType[*outgoing.RefusedError](err); ok {
		e.Outcome = Failed
	}
	return e
}

// graphError is an error in an answer, a status or an incoming message.
type graphError struct {
	Code      int
	Title     string
	Message   string
	Transient bool                     `json:"is_transient"`
	Data      struct{ Details string } `json:"error_data"`
}

// answerError returns the error of an answer whose status is not 200.
func (c *Client) answerError(status int, body []byte) *Error {
	var answer struct{ Error *graphError }
	_ = json.Unmarshal(body, &answer) // a proxy's answer is not JSON, and a field of an unexpected type leaves the others usable
	e := failed("WhatsApp answered with the status %d.", status)
	if g := answer.Error; g != nil {
		if c.AccessToken != "" { // Meta quotes a malformed token
			g.Message = strings.ReplaceAll(g.Message, c.AccessToken, "…")
		}
		e = g.explain()
		if _, ok := known[g.Code]; ok {
			return e
		}
	}
	switch {
	case status >= 500:
		e.Outcome = Unknown
	case status == http.StatusTooManyRequests || answer.Error != nil && answer.Error.Transient:
		e.Outcome = Retry
	}
	return e
}

// explain returns the error with a reason of our own if the code is a common one, and with Meta's otherwise.
func (g graphError) explain() *Error {
	k, ok := known[g.Code]
	if !ok {
		k.reason = fmt.Sprintf("WhatsApp reports: %.300s", strings.TrimRight(cmp.Or(g.Data.Details, g.Message, g.Title, "no reason"), "."))
	}
	return &Error{Outcome: k.outcome, Reason: fmt.Sprintf("%s (error %d).", k.reason, g.Code), code: g.Code}
}

var known = map[int]struct {
	outcome Outcome
	reason  string
}{
	4:      {Retry, "The app has made too many requests"},
	80007:  {Retry, "The business account has made too many requests"},
	130429: {Retry, "The phone number is sending too many messages at once"},
	131056: {Retry, "Too many messages were sent to this customer in a short time"},
	131016: {Retry, "WhatsApp is temporarily unavailable"},
	133004: {Retry, "WhatsApp is temporarily unavailable"},
	131057: {Retry, "The business account is in maintenance"},

	190:    {Failed, "The access token is wrong or has expired"},
	10:     {Failed, "The access token lacks a permission"},
	200:    {Failed, "The access token lacks a permission"},
	131005: {Failed, "The access token lacks a permission"},
	368:    {Failed, "Meta has restricted the business account for violating its policies"},
	131031: {Failed, "Meta has locked the business account"},
	131042: {Failed, "The payment method of the business account does not work"},
	133010: {Failed, "The business phone number is not registered for the Cloud API"},
	131048: {Failed, "Meta limits the phone number because too many of its messages were reported as spam"},

	131047: {Failed, "More than 24 hours have passed since the customer's last message, so only a template can be sent"},
	131026: {Failed, "The customer cannot receive this message: the number may not use WhatsApp, or the app may be too old"},
	131030: {Failed, "A test number can only write to the recipients that are listed in the Meta app"},
	130497: {Failed, "The business account may not write to customers in this country"},
	131049: {Failed, "Meta has withheld the message because the customer gets many marketing messages"},
	131050: {Failed, "The customer has turned off marketing messages from this business"},
	131062: {Failed, "This message needs the customer's phone number, which is not known"},
	132000: {Failed, "The number of parameters does not match the template"},
	132001: {Failed, "The template does not exist in this language, or is not approved"},
	132005: {Failed, "The template is too long with these parameters"},
	132012: {Failed, "A parameter does not have the format that the template requires"},
	132015: {Failed, "Meta has paused the template because of its low quality"},
	132016: {Failed, "Meta has disabled the template because of its low quality"},
}
