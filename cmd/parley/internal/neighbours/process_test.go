package neighbours_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"
)

// repository is the top folder of the repository.
const repository = "../../../.."

// patience limits each wait. It only ends a test that has failed, so it suits the slowest machine.
const patience = 5 * time.Minute

// server is a program that runs until the end of its test.
type server struct {
	name   string
	exited chan struct{}
}

// startServer starts cmd. If the test fails, it logs the end of the program's output.
func startServer(t *testing.T, cmd *exec.Cmd) *server {
	t.Helper()
	s := &server{name: filepath.Base(cmd.Path), exited: make(chan struct{})}
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	must(t, err)
	defer log.Close()
	cmd.Stderr = log
	if cmd.Stdout == nil {
		cmd.Stdout = log
	}
	must(t, cmd.Start())
	go func() {
		_ = cmd.Wait() // the output says why
		close(s.exited)
	}()
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		<-s.exited
		if t.Failed() {
			text, _ := os.ReadFile(log.Name())
			t.Logf("%s:\n%s", s.name, text[max(0, len(text)-4000):])
		}
	})
	return s
}

// await calls check until it returns nil. It fails early if the server exits.
func (s *server) await(t *testing.T, check func() error) {
	t.Helper()
	tick := time.Tick(200 * time.Millisecond)
	late := time.After(patience)
	for {
		err := check()
		if err == nil {
			return
		}
		select {
		case <-tick:
		case <-late:
			t.Fatalf("after %v: %v", patience, err)
		case <-s.exited:
			t.Fatalf("%s has exited: %v", s.name, err)
		}
	}
}

// tempFile returns the path of a new file with this text.
func tempFile(t *testing.T, name, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	must(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}

func readFile(t *testing.T, path ...string) []byte {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(path...))
	must(t, err)
	return text
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
