package main

import (
	"path/filepath"
	"testing"

	"parley/engine/conversation"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
)

// A message of a released program is masked after the upgrade, and again when the backup from before the upgrade is restored.
func TestReleasedMessageIsMasked(t *testing.T) {
	t.Parallel()
	testlevel.Proof(t)
	eachRelease(t, messageIsMasked)
}

func messageIsMasked(t *testing.T, r releasedProgram) {
	c, dir, lists := readReleased(t, r), t.TempDir(), t.TempDir()
	folder, backup, restored := filepath.Join(dir, "centre"), filepath.Join(dir, "backup"), filepath.Join(dir, "new")
	unpack(t, r.file(releasedFolder), folder)
	unpack(t, r.file(releasedBackup), backup)
	start := func(data string) (_ *program, admin string) {
		n := startProgram(t, "parley", data)
		return n, c.token(t, n.at.URL, "lindiwe")
	}
	conv := c.Customers[0].Conv
	check := func(n *program, admin string) {
		t.Helper()
		holds(t, "the message", "The ▇▇▇▇▇▇ box is missing", at(at(readHistory(t, n.at.URL, admin, conv)[1], "body"), "text"))
		purged := releasedRead{Cmd: "erasures", Body: map[string]any{"redactions": true, "conv": conv}, OK: map[string]any{"erasures": []any{map[string]any{"done": true}}}}
		purged.await(t, n.at.URL, admin)
	}

	n, admin := start(folder)
	mask := releasedRead{Cmd: "redact_message", Body: map[string]any{"conv": conv, "seq": 2, "ranges": []protocol.TextRange{{Start: 4, End: 10}}}}
	if r.clusterVersion < conversation.RedactionSince {
		_, code := mask.send(t, n.at.URL, admin)
		holds(t, "the refusal before the upgrade", "cluster_version", code)
		runProgram(t, "parley", "cluster", "raise-version", "--ops", n.ops())
	}
	restCaller(t, n.at.URL)(admin, mask.Cmd, mask.Body)
	check(n, admin)
	runProgram(t, "parley", "backup", "erasures", "--ops", n.ops(), "--to", lists)
	n.stop(t)

	runProgram(t, "parley", "restore", backup, "--data", restored, "--name", "new", "--erasures", filepath.Join(lists, "erasures.ndjson"))
	n, admin = start(restored)
	check(n, admin)
	n.stop(t)
}
