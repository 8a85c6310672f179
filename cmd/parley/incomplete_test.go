package main

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"parley/node/admin"
	"parley/node/datadir"
)

// A list to which a node has not contributed is no success, in any format.
func TestIncompleteListsFail(t *testing.T) {
	t.Parallel()
	ops := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/entity/quarantined" {
			_ = writeJSON(w, admin.QuarantinedList{Silent: []string{"c"}})
			return
		}
		_, _ = io.WriteString(w, `{"missing": [{"node": "c", "reason": "did not answer"}]}`)
	}))
	defer ops.Close()
	for _, command := range []string{"quarantined", "quarantined --json", "top", "top --json"} {
		var out strings.Builder
		args := strings.Fields("entity " + command + " --ops " + ops.URL)
		code := exitCode(run(t.Context(), args, &out, io.Discard), io.Discard)
		if code != 1 || out.Len() == 0 || strings.Contains(out.String(), "nothing is in quarantine") {
			t.Errorf("%s exits with %d and prints %q", command, code, &out)
		}
	}
}

func TestExitCodeOfSecretKeyStatus(t *testing.T) {
	t.Parallel()
	for unread, want := range map[int]int{0: 0, 3: 1} {
		ops := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			_ = writeJSON(w, admin.SecretKeyStatus{Version: 2, Unread: unread})
		}))
		defer ops.Close()
		data := t.TempDir()
		do(t, datadir.WriteOperator(data, datadir.Operator{Ops: ops.URL, Key: "key"}))
		for _, format := range []string{"--json=false", "--json"} {
			var out strings.Builder
			args := []string{"admin", "secret-key", "status", "--data", data, format}
			code := exitCode(run(t.Context(), args, &out, io.Discard), io.Discard)
			reassures := strings.Contains(out.String(), "No second factor")
			if code != want || out.Len() == 0 || unread > 0 && reassures {
				t.Errorf("with %d unread agents, %s exits with %d and prints %q", unread, format, code, &out)
			}
		}
	}
}
