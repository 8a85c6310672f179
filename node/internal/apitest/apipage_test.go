package apitest_test

import (
	"context"
	"errors"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"parley/actors/actornode"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
	"parley/node/nodetest"
)

// The commands of docs/integrate/api.md, as they stand there, lead from a centre that has only its administrator to an answered ticket.
func TestTheCallsOfTheAPIPage(t *testing.T) {
	testlevel.Program(t, "curl")
	testlevel.Program(t, "jq")
	t.Parallel()
	page, err := os.ReadFile("../../../docs/integrate/api.md")
	if err != nil {
		t.Fatal(err)
	}
	_, calls, _ := strings.Cut(string(page), "Without a browser")
	calls, _, _ = strings.Cut(calls, "## What a key can do")
	script := "set -euo pipefail\necho 4711 >label.txt\n"
	for line := range strings.Lines(calls) {
		if code, ok := strings.CutPrefix(line, "    "); ok {
			script += code
		}
	}
	script += `curl -s "$URL/api/v1/view" -H "$AUTH" -d '{"conv":"'"$CONV"'"}' >&2`

	empty := gatewaytest.Options{Seed: func(context.Context, *actornode.Node) error { return nil }}
	r := newRigWith(t, nodetest.Options{Node: empty})
	r.Put(&centre.Agent{Id: gatewaytest.Adam.Bytes(), Name: "Adam", Login: "adam", Role: centre.Role_ADMINISTRATOR})
	link := must[protocol.LinkOK](t, r.call("Bearer "+r.Token(gatewaytest.Adam, 0, time.Hour), "issue_link",
		protocol.IssueLink{Agent: id.Format(id.Agent, gatewaytest.Adam)}))
	server := httptest.NewServer(r.App.Gateway)
	defer server.Close()

	var view strings.Builder
	shell := exec.CommandContext(t.Context(), "bash", "-c", script)
	shell.Env, shell.Stderr = []string{"PATH=" + os.Getenv("PATH"), "URL=" + server.URL, "LINK=" + link.Link}, &view
	shell.Dir = t.TempDir()
	if out, err := shell.Output(); err != nil || strings.Contains(string(out), `"code"`) {
		t.Fatalf("%v\n%s%s", err, out, &view)
	}
	row := must[protocol.RowOK](t, answer{status: 200, body: []byte(view.String())}).Row
	if row.Kind != "ticket" || row.Status != "resolved" || row.Last == nil || row.Last.Text != "Your parcel arrives on Monday." {
		t.Errorf("the ticket is %s", &view)
	}
}

// The commands and the program of docs/integrate/go-client.md work in another module.
func TestTheProgramOfTheGoClientPage(t *testing.T) {
	testlevel.CI(t)
	t.Parallel()
	page, err := os.ReadFile("../../../docs/integrate/go-client.md")
	if err != nil {
		t.Fatal(err)
	}
	block := func(language string) string {
		_, code, _ := strings.Cut(string(page), "```"+language+"\n")
		code, _, _ = strings.Cut(code, "```")
		return code
	}
	clone, err := filepath.Abs("../../..")
	dir := filepath.Join(t.TempDir(), "orders")
	err = errors.Join(err, os.Mkdir(dir, 0o700), os.Symlink(clone, filepath.Join(dir, "../parley")), os.WriteFile(filepath.Join(dir, "main.go"), []byte(block("go")), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	r := newRig(t)
	key := must[protocol.CreateAPIKeyOK](t, r.call("Bearer "+r.Token(gatewaytest.Adam, 0, time.Hour), "create_api_key",
		protocol.CreateAPIKey{Name: "Orders", Role: "agent"}))
	server := httptest.NewServer(r.App.Gateway)
	defer server.Close()

	// The checksums of the clone save the questions to the checksum database.
	script := "set -e\ncp ../parley/go.sum .\n" + block("sh") + `go run . "$@"`
	shell := exec.CommandContext(t.Context(), "bash", "-c", script, "bash", server.URL, key.Token, id.Format(id.Inbox, gatewaytest.Inbox))
	shell.Dir = dir
	if out, err := shell.CombinedOutput(); err != nil || !strings.Contains(string(out), "stored ctc_") || !strings.Contains(string(out), "\nevent ") {
		t.Fatalf("%v\n%s", err, out)
	}
}
