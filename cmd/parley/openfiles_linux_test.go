package main

import (
	"encoding/json"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"parley/internal/testlevel"
)

// startInShell starts a new centre after a command of the shell, with its log in a file or a pipe.
func startInShell(t *testing.T, before string, log *os.File) *program {
	t.Helper()
	script := before + ` && exec parley serve --json --data "$0" --name a --shards 2 --join '' ` +
		`--port 0 --ops-port 0 --gossip-port 0 --link-port 0`
	n := &program{process: exec.Command("sh", "-c", script, filepath.Join(t.TempDir(), "a"))}
	n.process.Stderr = log
	out, err := n.process.StdoutPipe()
	do(t, err)
	do(t, n.process.Start())
	t.Cleanup(func() {
		if n.process != nil {
			n.kill(t)
		}
	})
	do(t, json.NewDecoder(out).Decode(&n.at))
	return n
}

func TestANodeKeepsOpenFilesForItself(t *testing.T) {
	testlevel.CI(t)
	t.Parallel()
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	do(t, err)
	defer log.Close()
	n := startInShell(t, "ulimit -n 256 && export PARLEY_LIMITS_HELLO=1m", log)
	var last net.Conn
	for range 260 {
		last, err = net.Dial("tcp", strings.TrimPrefix(n.at.URL, "http://"))
		do(t, err)
		defer last.Close()
	}
	if answer, _ := io.ReadAll(last); !strings.HasPrefix(string(answer), "HTTP/1.1 503 ") {
		t.Fatalf("the last client gets %q", answer)
	}
	const warning = "the limit of 256 open files is too low, so the node accepts only 128 connections"
	status := string(runProgram(t, "parley", "cluster", "status", "--ops", n.ops()))
	if !strings.Contains(status, warning) {
		t.Errorf("the status is\n%s", status)
	}
	n.kill(t)
	logged, err := os.ReadFile(log.Name())
	do(t, err)
	if text := string(logged); !strings.Contains(text, warning) || strings.Contains(text, "too many open files") {
		t.Errorf("the log is\n%s", text)
	}
}
