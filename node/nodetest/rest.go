package nodetest

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"parley/client"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/gateway/rest/openapitest"
)

// Serve hands a request to the gateway, and checks both request and answer against the OpenAPI document.
// The request comes from another machine, so it has a rate limit.
func (r *Rig) Serve(req *http.Request) *httptest.ResponseRecorder {
	r.t.Helper()
	return openapitest.Serve(r.t, r.App.Gateway, req)
}

// Post sends a command over REST. authorization is the value of that header, and body may be nil.
func (r *Rig) Post(authorization, command string, body any) *httptest.ResponseRecorder {
	r.t.Helper()
	return r.post(r.t.Context(), authorization, command, body)
}

func (r *Rig) post(ctx context.Context, authorization, command string, body any) *httptest.ResponseRecorder {
	r.t.Helper()
	data, err := json.Marshal(body)
	if err != nil {
		r.t.Errorf("the body of %s: %v", command, err)
	}
	if body == nil {
		data = nil
	}
	req := httptest.NewRequestWithContext(ctx, http.MethodPost, "/api/v1/"+command, bytes.NewReader(data))
	req.Header.Set("Authorization", authorization)
	req.Header.Set("Content-Type", "application/json")
	return r.Serve(req)
}

// REST is client.REST without a socket. The message of a refusal is the whole answer.
func (r *Rig) REST(ctx context.Context, token, command string, body, ok any) error {
	w := r.post(ctx, "Bearer "+token, command, body)
	if w.Code == http.StatusOK {
		return json.Unmarshal(w.Body.Bytes(), ok)
	}
	refusal := &client.Error{}
	if err := json.Unmarshal(w.Body.Bytes(), refusal); err != nil {
		r.t.Errorf("the answer to %s: %v", command, err)
	}
	refusal.Message = w.Body.String()
	return refusal
}

// AdminKey creates an API key with the role of an administrator, and returns its token.
func (r *Rig) AdminKey(name string) string {
	r.t.Helper()
	adam := "Bearer " + r.Token(gatewaytest.Adam, 0, time.Hour)
	key := protocol.CreateAPIKey{Name: name, Role: "administrator"}
	return Done[protocol.CreateAPIKeyOK](r, adam, "create_api_key", key).Token
}

// Done sends a command over REST that has to succeed, and returns its result.
func Done[T any](r *Rig, authorization, command string, body any) T {
	r.t.Helper()
	w := r.Post(authorization, command, body)
	if w.Code != http.StatusOK {
		r.t.Fatalf("%s: %d %s", command, w.Code, w.Body)
	}
	return Decode[T](r.t, w)
}

// Decode returns the result of any request that has to succeed.
func Decode[T any](t testing.TB, w *httptest.ResponseRecorder) (ok T) {
	t.Helper()
	if w.Code >= http.StatusMultipleChoices || json.Unmarshal(w.Body.Bytes(), &ok) != nil {
		t.Fatalf("%d %s", w.Code, w.Body)
	}
	return ok
}
