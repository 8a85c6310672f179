//go:build linux

package chatfaults_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"io"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"parley/internal/testport"
)

// node is one node of the cluster over several processes.
type node struct {
	t     *testing.T
	name  string
	dir   string // of the whole cluster: the node's data is in dir/name
	space *space // nil: this one
	ip    string
	port  string   // for clients; empty until the first start, or until it is reserved
	env   []string // more of it
	at    struct {
		URL    string `json:"url"`
		Ops    string `json:"ops_url"`
		Gossip string `json:"gossip"`
		Admin  string `json:"admin_url"`
	}
	release string // the program of its next start; empty: this build
	process *exec.Cmd
	ended   chan struct{} // closed when the process has ended; nil until somebody waits for that
	down    bool          // ended by the test
	log     *tail
}

// startWithin is how long a node may take to serve on a busy machine.
const startWithin = 90 * time.Second

// start starts the node and waits until it serves. join is --join with its value, for the first start.
func (n *node) start(join ...string) {
	n.t.Helper()
	n.serves(n.begin(join...))
}

// begin starts the node and returns the output in which it will report that it serves.
func (n *node) begin(join ...string) io.Reader {
	n.t.Helper()
	args := []string{"serve", "--json", "--name", n.name, "--data", filepath.Join(n.dir, n.name), "--keys", filepath.Join(n.dir, "keys"),
		"--bind", n.ip, "--ops-bind", n.ip, "--peer-bind", n.ip, "--log-level", "info",
		"--port", n.clientPort(), "--ops-port", n.portOf(n.at.Ops),
		"--gossip-port", n.portOf("//" + n.at.Gossip), "--link-port", "0"}
	n.ended, n.down = nil, false
	n.process = exec.Command(cmp.Or(n.release, theProgram(n.t)), append(args, join...)...)
	n.process.Env = append(os.Environ(), "PARLEY_LIMITS_PING=2s", "PARLEY_LIMITS_DEAD=8s", "PARLEY_LIMITS_PER_ADDRESS=100000", "PARLEY_LIMITS_STARTS_MINUTE=1000000",
		"PARLEY_LOG_FORMAT=json", "PARLEY_PEERS_REBALANCE_CLIENTS=false") // the tests choose the nodes of their clients
	n.process.Env = append(n.process.Env, n.env...)
	n.process.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	n.process.Stderr = n.log
	out, err := n.process.StdoutPipe()
	must(n.t, err)
	if n.space == nil {
		must(n.t, n.process.Start())
	} else {
		must(n.t, n.space.run(n.process.Start))
	}
	return out
}

// serves waits for this report.
func (n *node) serves(out io.Reader) {
	n.t.Helper()
	late := time.AfterFunc(startWithin, func() { _ = n.process.Process.Kill() })
	defer late.Stop()
	err := json.NewDecoder(out).Decode(&n.at)
	n.ended = make(chan struct{})
	go func(p *exec.Cmd, ended chan struct{}) {
		_, _ = io.Copy(io.Discard, out)
		_ = p.Wait()
		close(ended)
	}(n.process, n.ended)
	if err != nil {
		n.t.Fatalf("node %s does not serve: %v\n%s", n.name, err, n.log)
	}
}

// kill ends the process at once, even if it is paused or does not serve yet.
func (n *node) kill() {
	n.down = true
	_ = n.process.Process.Signal(syscall.SIGKILL)
	if n.ended == nil {
		_ = n.process.Wait()
		return
	}
	<-n.ended
}

// stop ends the process with SIGTERM.
func (n *node) stop() {
	n.t.Helper()
	n.down = true
	_ = n.process.Process.Signal(syscall.SIGTERM)
	select {
	case <-n.ended:
		if code := n.process.ProcessState.ExitCode(); code != 0 {
			n.t.Errorf("node %s ended with %d\n%s", n.name, code, n.log)
		}
	case <-time.After(startWithin):
		n.t.Fatalf("node %s does not end\n%s", n.name, n.log)
	}
}

func (n *node) pause() { n.signal(syscall.SIGSTOP) }

func (n *node) goOn() { n.signal(syscall.SIGCONT) }

func (n *node) signal(s syscall.Signal) {
	n.t.Helper()
	must(n.t, n.process.Process.Signal(s))
}

// gone reports whether a process that served has ended.
func (n *node) gone() bool {
	select {
	case <-n.ended:
		return true
	default:
		return false
	}
}

func (n *node) clientPort() string {
	if n.port == "" {
		n.port = n.portOf(n.at.URL)
	}
	return n.port
}

// portOf returns the port of a URL, or a free one if there is none yet.
func (n *node) portOf(of string) string {
	u, err := url.Parse(of)
	if err != nil || u.Port() == "" {
		return testport.Reserve(n.t)
	}
	return u.Port()
}

// tail keeps the end of a process's output.
type tail struct {
	mu struct {
		sync.Mutex
		b []byte
	}
	file *os.File // the whole output, to be read after a failure
}

const tailBytes = 8 << 10

func (l *tail) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.file != nil {
		_, _ = l.file.Write(p)
	}
	l.mu.b = append(l.mu.b, p...)
	if len(l.mu.b) > 2*tailBytes {
		l.mu.b = bytes.Clone(l.mu.b[len(l.mu.b)-tailBytes:])
	}
	return len(p), nil
}

func (l *tail) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return string(l.mu.b)
}

// load returns the load of the machine.
func load() string {
	said, _ := os.ReadFile("/proc/loadavg")
	one, _, _ := strings.Cut(string(said), " ")
	return one
}
