// Package openapitest checks the requests and answers of tests against the OpenAPI document.
//
// It is stricter than the document in one point: an answer may not have a field that the document lacks. It is more lenient in
// another: like the server, it reads null and "" in a request as a field that is left out.
package openapitest

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"

	"parley/gateway/protocol"
)

// Serve lets a gateway answer a request. The test fails if the answer differs from the document, or if the gateway accepts a request
// that does.
func Serve(t testing.TB, gateway http.Handler, r *http.Request) *httptest.ResponseRecorder {
	t.Helper()
	var sent bytes.Buffer
	if r.Body != nil {
		r.Body = struct {
			io.Reader
			io.Closer
		}{io.TeeReader(r.Body, &sent), r.Body}
	}
	w := httptest.NewRecorder()
	gateway.ServeHTTP(w, r)
	if _, pattern := load().routes.Handler(r); pattern != "" {
		if err := load().byPattern[pattern].check(r, sent.Bytes(), w); err != nil {
			t.Errorf("%s: %v", pattern, err)
		}
	}
	return w
}

func (op *operation) check(r *http.Request, sent []byte, w *httptest.ResponseRecorder) error {
	answer := cmp.Or(op.Responses[strconv.Itoa(w.Code)], op.Responses["default"])
	if answer.Ref != "" {
		answer = load().Components.Responses[path.Base(answer.Ref)]
	}
	for name, h := range answer.Headers {
		if h.Ref != "" {
			h = load().Components.Headers[path.Base(h.Ref)]
		}
		if h.Required && w.Header().Get(name) == "" {
			return fmt.Errorf("the answer lacks the header %s", name)
		}
	}
	kind, _, _ := mime.ParseMediaType(w.Header().Get("Content-Type"))
	if answer.Content[kind] == nil && answer.Content["*/*"] == nil {
		return fmt.Errorf("the OpenAPI document has no answer %d of the type %q", w.Code, kind)
	}
	if err := answer.Content[kind].check(w.Body.Bytes(), false); err != nil || w.Code >= http.StatusBadRequest {
		return err
	}
	word, _, _ := strings.Cut(strings.ToLower(r.Header.Get("Authorization")), " ")
	scheme := map[string]string{"bearer": "agent", "visitor": "customer"}[word]
	if len(op.Security) > 0 && !slices.ContainsFunc(op.Security, func(s map[string]any) bool { return s[scheme] != nil }) {
		return fmt.Errorf("the OpenAPI document does not allow the authorization %q", word)
	}
	return op.checkRequest(sent)
}

func (op *operation) checkRequest(body []byte) error {
	refusesParts := op.OperationID == "import_conversations" || op.OperationID == "import_customers" // in an answer with the status 200
	if refusesParts || len(body) == 0 && !op.RequestBody.Required {
		return nil
	}
	return op.RequestBody.Content["application/json"].check(body, true)
}

// Command checks the body of an accepted command and its answer. The document lacks the commands that only a WebSocket takes, so they pass.
func Command(name string, body, answer []byte) error {
	return errors.Join(Request(name, body), Answer(name, answer))
}

// Request checks the body of a command.
func Request(command string, body []byte) error {
	if op := load().byPattern["POST /api/v1/"+command]; op != nil {
		return op.checkRequest(body)
	}
	return nil
}

// Answer checks the answer of a command that has succeeded.
func Answer(command string, answer []byte) error {
	if op := load().byPattern["POST /api/v1/"+command]; op != nil {
		return op.Responses["200"].Content["application/json"].check(answer, false)
	}
	return nil
}

// Schema checks JSON that parley sends against a schema of the document, such as Event or Push.
func Schema(name string, data []byte) error { return validate(name, data, false) }

// Webhook checks the body of a request to a webhook, a bot or a connector.
func Webhook(body []byte) error {
	var h struct {
		Type string
		Data struct{ To any }
	}
	if err := json.Unmarshal(body, &h); err != nil {
		return err
	}
	if _, ok := h.Data.To.(string); ok {
		return Schema("HookChannelReply", body)
	}
	if h.Type == protocol.HookTest {
		return Schema("HookWebhookTest", body)
	}
	if h.Type == protocol.ToolCalled {
		return Schema("HookToolCalled", body)
	}
	return Schema("Hook", body)
}

// HasCommand reports whether the document has a command.
func HasCommand(name string) bool { return load().byPattern["POST /api/v1/"+name] != nil }
