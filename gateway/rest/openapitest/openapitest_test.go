package openapitest_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"parley/gateway/rest/openapitest"
)

// recorder keeps the failure of a check.
type recorder struct {
	testing.TB
	failure string
}

func (r *recorder) Errorf(format string, args ...any) { r.failure = fmt.Sprintf(format, args...) }

func TestServeFindsEachDifference(t *testing.T) {
	const event = `{"more":false,"events":[{"conv":"c","seq":1,"at":1,`
	for _, tt := range []struct {
		name, cmd, authorization, body string
		status                         int
		answer, want                   string
	}{
		{"no difference", "history", "Bearer t", `{"conv":"c"}`, 200, event + `"ev":"rated","body":{"score":"good"}}]}`, ""},
		{"a wrong word in an event", "history", "Bearer t", `{"conv":"c"}`, 200, event + `"ev":"rated","body":{"score":"great"}}]}`, "/events/0/body/score"},
		{"an unknown event", "history", "Bearer t", `{"conv":"c"}`, 200, event + `"ev":"praised","body":{}}]}`, "/events/0/ev"},
		{"an unknown field of an answer", "mute", "Bearer t", `{"conv":"c"}`, 200, `{"muted":true}`, "'muted' not allowed"},
		{"null for a list", "history", "Bearer t", `{"conv":"c"}`, 200, `{"more":false,"events":null}`, "got null"},
		{"a request without a required field", "mute", "Bearer t", `{"conv":""}`, 200, `{}`, "missing property 'conv'"},
		{"a caller who is not listed", "mute", "Visitor v", `{"conv":"c"}`, 200, `{}`, `authorization "visitor"`},
		{"an unknown status", "mute", "Bearer t", `{"conv":"c"}`, 201, `{}`, "no answer 201"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			req, got := httptest.NewRequest(http.MethodPost, "/api/v1/"+tt.cmd, strings.NewReader(tt.body)), &recorder{TB: t}
			req.Header.Set("Authorization", tt.authorization)
			openapitest.Serve(got, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				_, _ = io.Copy(io.Discard, r.Body)
				w.Header().Set("Content-Type", "application/json")
				w.Header().Set("X-Request-Id", "1")
				w.WriteHeader(tt.status)
				_, _ = io.WriteString(w, tt.answer)
			}), req)
			if !strings.Contains(got.failure, tt.want) || tt.want == "" && got.failure != "" {
				t.Errorf("got %q, want %q", got.failure, tt.want)
			}
		})
	}
}
