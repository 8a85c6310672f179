package neighbours_test

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"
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

// The ports of servers lie below the ephemeral range. The kernel could give one of that range to
// another socket before its server has started.
const firstPort, portCount = 20_000, 10_000

var portsTried atomic.Int32

// freePorts returns n ports that are free on loopback, and that no other test has got.
func freePorts(t *testing.T, n int) []string {
	t.Helper()
	var ports []string
	for len(ports) < n {
		tried := int(portsTried.Add(1))
		if tried > portCount {
			t.Fatal("no port is free")
		}
		port := fmt.Sprint(firstPort + (os.Getpid()+tried)%portCount)
		l, err := net.Listen("tcp", "127.0.0.1:"+port)
		if err == nil {
			must(t, l.Close())
			ports = append(ports, port)
		}
	}
	return ports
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
