package main

import (
	"os/exec"
	"strings"
	"testing"

	"parley/internal/testlevel"
)

// The file system has a mount namespace of its own, so it disappears with the process. That needs root.
func TestAStartWithoutFreeSpaceEnds(t *testing.T) {
	testlevel.Proof(t)
	t.Parallel()
	const script = `mount -t tmpfs -o size=4k tmpfs "$0" && echo >"$0/other" &&
		exec parley serve --data "$0/data" --join '' --port 0 --ops-port 0 --gossip-port 0 --link-port 0`
	start := exec.CommandContext(t.Context(), testlevel.Program(t, "unshare"), "--mount", "sh", "-c", script, t.TempDir())
	if out, err := start.CombinedOutput(); start.ProcessState.ExitCode() != 1 || !strings.Contains(string(out), "is full: 0 MiB are free") {
		t.Errorf("%v: %s", err, out)
	}
}
