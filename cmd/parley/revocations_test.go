package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"parley/bench/fixture"
	"parley/client"
	"parley/cluster/backup"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// A restored node refuses a key and an account that were revoked after its backup, from its first request on.
func TestRestoreRepeatsRevocations(t *testing.T) {
	t.Parallel()
	ctx, dir := t.Context(), t.TempDir()
	backups, data := filepath.Join(dir, "backups"), filepath.Join(dir, "new")
	old := startProgram(t, "parley", filepath.Join(dir, "old"), "--join", "", "--shards", "2")
	base, link, _ := strings.Cut(old.at.AdminURL, "/login#link=")
	session, err := fixture.Redeem(ctx, base, link)
	do(t, err)
	keys := map[string]*protocol.CreateAPIKeyOK{"leaked": {}, "kept": {}, "mistake": {}}
	for name, key := range keys {
		do(t, client.REST(ctx, base, session, "create_api_key", protocol.CreateAPIKey{Name: name, Role: "administrator"}, key))
	}
	leaver := map[string]any{"id": id.Format(id.Agent, id.ID{1}), "name": "Lea", "login": "lea", "role": "agent"}
	do(t, client.REST(ctx, base, session, "put_agent", leaver, nil))
	backUp := func() string {
		var made struct{ Name string }
		out := runProgram(t, "parley", "backup", "create", "--json", "--incremental",
			"--to", backups, "--ops", old.ops(), "--data", old.at.Data)
		do(t, json.Unmarshal(out, &made))
		return filepath.Join(backups, filepath.Base(made.Name))
	}
	earlier := backUp()
	for _, name := range []string{"leaked", "mistake"} {
		do(t, client.REST(ctx, base, session, "revoke_api_key", protocol.OfAPIKey{ID: keys[name].ID}, nil))
	}
	leaver["deactivated"] = true
	do(t, client.REST(ctx, base, session, "put_agent", leaver, nil))
	backUp()
	old.kill(t)

	out := string(runProgram(t, "parley", "restore", earlier, "--data", data))
	for _, want := range []string{`API key "leaked"`, `API key "mistake"`, `account "lea"`} {
		if !strings.Contains(out, want) {
			t.Errorf("no %s in:\n%s", want, out)
		}
	}
	list := filepath.Join(data, backup.RevocationsName)
	text, err := os.ReadFile(list)
	do(t, err)
	var edited string
	for line := range strings.Lines(string(text)) {
		if !strings.Contains(line, "mistake") {
			edited += line
		}
	}
	do(t, os.WriteFile(list, []byte(edited), 0o600))

	restored := startProgram(t, "parley", data)
	for name, key := range keys {
		err := client.REST(ctx, restored.at.URL, key.Token, "api_keys", struct{}{}, nil)
		if refused := err != nil; refused != (name == "leaked") {
			t.Errorf("the key %s: %v", name, err)
		}
	}
	var config protocol.ConfigOK
	do(t, client.REST(ctx, restored.at.URL, session, "config", struct{}{}, &config))
	if len(config.Agents) != 2 {
		t.Fatalf("agents: %+v", config.Agents)
	}
	for _, a := range config.Agents {
		if a.Deactivated != (a.Name == "Lea") {
			t.Errorf("%s is deactivated: %t", a.Name, a.Deactivated)
		}
	}
	if _, err := os.Stat(list); err == nil {
		t.Error("the list would be repeated at the next start")
	}
}
