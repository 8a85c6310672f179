package main

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"parley/internal/testlevel"
)

// Commands that root runs on the data folder of a service leave no files that the service cannot open.
func TestRootLeavesTheFilesToTheOwnerOfTheFolder(t *testing.T) {
	testlevel.CI(t)
	if os.Geteuid() != 0 {
		testlevel.Elsewhere(t, ".ci/run, as root")
	}
	t.Parallel()
	const service = 65532
	dir := t.TempDir()
	old, backups, data := filepath.Join(dir, "old"), filepath.Join(dir, "backups"), filepath.Join(dir, "data")
	n := startProgram(t, "parley", old, "--name", "a", "--join", "", "--shards", "2")
	runProgram(t, "parley", "backup", "create", "--to", backups, "--ops", n.ops(), "--data", old)
	n.kill(t)
	do(t, os.Mkdir(data, 0o700))
	do(t, os.Chown(data, service, service))

	for _, step := range []struct {
		command []string
		exit    int
	}{
		{[]string{"restore", backups, "--until", "latest"}, 0},
		{[]string{"recount"}, 0},
		{[]string{"cluster", "recover", "--dry-run"}, 1}, // it opens the log, and finds nothing to recover
	} {
		command := exec.CommandContext(t.Context(), "parley", append(step.command, "--data", data, "--name", "a")...)
		out, err := command.CombinedOutput()
		if command.ProcessState.ExitCode() != step.exit {
			t.Fatalf("%q: %v\n%s", step.command, err, out)
		}
		do(t, filepath.Walk(data, func(name string, info fs.FileInfo, err error) error {
			if err != nil {
				return err
			}
			if owner := info.Sys().(*syscall.Stat_t); owner.Uid != service || owner.Gid != service {
				t.Errorf("after %q, %s belongs to %d:%d", step.command, name, owner.Uid, owner.Gid)
			}
			return nil
		}))
	}
}
