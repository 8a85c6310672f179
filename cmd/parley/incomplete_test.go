package main

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"parley/node/admin"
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
