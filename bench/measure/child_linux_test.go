package measure

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"parley/internal/testlevel"
)

// The test starts itself as the benchmark, whose child inherits a pipe. The pipe ends when both processes have ended.
func TestAChildEndsWithAKilledBenchmark(t *testing.T) {
	testlevel.Slow(t)
	if os.Getenv("BENCH_TEST_PARENT") != "" {
		sleep := exec.Command("sleep", "60")
		sleep.Stdout = os.Stdout
		if _, err := StartChild("sleep", sleep); err != nil {
			t.Fatal(err)
		}
		fmt.Print("started")
		t.Fatal(syscall.Kill(os.Getpid(), syscall.SIGKILL))
	}
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	parent := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
	parent.Env, parent.Stdout = append(os.Environ(), "BENCH_TEST_PARENT=1"), w
	if err := parent.Run(); err == nil || !strings.Contains(err.Error(), "signal: killed") {
		t.Errorf("error: %v", err)
	}
	w.Close()
	if err := r.SetReadDeadline(time.Now().Add(20 * time.Second)); err != nil {
		t.Fatal(err)
	}
	if printed, err := io.ReadAll(r); err != nil || string(printed) != "started" {
		t.Errorf("%q, %v", printed, err)
	}
}

func TestAChildKeepsItsUser(t *testing.T) {
	process := &exec.Cmd{SysProcAttr: &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: 7}}}
	endWithThread(process)
	if user := process.SysProcAttr.Credential; user == nil || user.Uid != 7 {
		t.Errorf("user %+v", user)
	}
}
