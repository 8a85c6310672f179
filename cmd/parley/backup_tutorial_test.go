package main

import (
	"bufio"
	"bytes"
	"io"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"parley/bench/fixture"
	"parley/client"
	"parley/internal/testlevel"
)

// terminal runs the commands of a page in their order, as its reader does.
type terminal struct {
	t        *testing.T
	dir      string
	exports  string   // the lines that have set variables
	commands []string // those that have not run yet
}

// newTerminal reads the indented lines of a section. The nodes get free ports instead of the default ones.
func newTerminal(t *testing.T, page, heading string) *terminal {
	text, err := os.ReadFile(page)
	do(t, err)
	_, section, _ := strings.Cut(string(text), "\n## "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	term := &terminal{t: t, dir: t.TempDir()}
	term.exports = "export PARLEY_PORT=0 PARLEY_OPS_PORT=0 PARLEY_PEERS_GOSSIP_PORT=0 PARLEY_PEERS_LINK_PORT=0\n"
	for line := range strings.Lines(section) {
		switch command, indented := strings.CutPrefix(line, "    "); {
		case !indented:
		case strings.HasPrefix(command, "export "):
			term.exports += command
		default:
			term.commands = append(term.commands, command)
		}
	}
	return term
}

// next returns the next command, which must begin with prefix.
func (term *terminal) next(prefix string) *exec.Cmd {
	term.t.Helper()
	if len(term.commands) == 0 || !strings.HasPrefix(term.commands[0], prefix) {
		term.t.Fatalf("the page goes on with %q, not with %s", term.commands, prefix)
	}
	p := exec.CommandContext(term.t.Context(), "sh", "-c", term.exports+"exec "+term.commands[0])
	p.Dir = term.dir
	term.commands = term.commands[1:]
	return p
}

func (term *terminal) run(prefix string) string {
	term.t.Helper()
	out, err := term.next(prefix).CombinedOutput()
	if err != nil {
		term.t.Fatalf("%s: %v\n%s", prefix, err, out)
	}
	return string(out)
}

// serve starts a node, and reads what it prints until each of the texts has appeared.
func (term *terminal) serve(texts ...string) (n *program, printed []byte) {
	t := term.t
	n = &program{process: term.next("parley serve")}
	out, err := n.process.StdoutPipe()
	do(t, err)
	n.process.Stderr = n.process.Stdout
	do(t, n.process.Start())
	t.Cleanup(func() {
		if n.process != nil {
			_ = n.process.Wait() // the end of the test has killed it
		}
	})
	lines := bufio.NewReader(out)
	for _, text := range append(texts, "parley serves") {
		for !bytes.Contains(printed, []byte(text)) {
			line, err := lines.ReadBytes('\n')
			printed = append(printed, line...)
			if err != nil {
				t.Fatalf("the node has ended:\n%s", printed)
			}
		}
	}
	go func() { _, _ = io.Copy(io.Discard, lines) }()
	n.at.URL = string(regexp.MustCompile(`parley serves (\S+)`).FindSubmatch(printed)[1])
	return n, printed
}

func TestTutorialOfBackups(t *testing.T) {
	testlevel.CI(t)
	t.Parallel()
	term := newTerminal(t, "../../docs/operate/backup.md", "Ten minutes to a tested restore")
	n, printed := term.serve("#link=", "the scheduled backup is complete")
	token, err := fixture.Administrator(t.Context(), n.at.URL, string(regexp.MustCompile(`#link=\S+`).Find(printed)))
	do(t, err)
	do(t, client.REST(t.Context(), n.at.URL, token, "put_settings", map[string]any{"name": "Acme Support"}, nil))
	n.stop(t)

	term.run("rm")
	if out := term.run("parley backup list"); !strings.Contains(out, "restore --until accepts") {
		t.Errorf("the list has no times:\n%s", out)
	}
	term.run("parley restore")
	n, _ = term.serve("paused")
	var config struct{ Settings struct{ Name string } }
	do(t, client.REST(t.Context(), n.at.URL, token, "config", map[string]any{}, &config))
	if config.Settings.Name != "Acme Support" {
		t.Errorf("the restored centre is named %q", config.Settings.Name)
	}
	term.run("parley admin resume")
	n.stop(t)
	if len(term.commands) > 0 {
		t.Errorf("%q did not run", term.commands)
	}
}
