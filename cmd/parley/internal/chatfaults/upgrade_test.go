//go:build linux

package chatfaults_test

import (
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"parley/internal/testlevel"
)

// TestChatsUpgrade upgrades a cluster of the last release while people chat. In each mix of the two programs a node is
// killed, so that each takes over shards from the other.
func TestChatsUpgrade(t *testing.T) {
	if testlevel.Race {
		testlevel.Elsewhere(t, "make proofs PARTS=chats")
	}
	testlevel.Proof(t)
	release := buildLastRelease(t)
	c := prepareNodes(t, 3, nil, func(int) []string { return nil })
	for _, n := range c.all {
		n.release = release
		n.start("--join", c.all[0].at.Gossip)
	}
	c.settle()
	upgrade := func(node int) func() { return func() { c.all[node].release = "" } }
	raiseVersion := func() { c.run("cluster", "raise-version", "--ops", c.all[0].at.Ops) }
	steps := []struct {
		before func()
		fault  string
		node   int
	}{
		{upgrade(0), drained, 0},
		{func() {}, killed, 0},
		{upgrade(1), stopped, 1},
		{func() {}, killed, 2},
		{upgrade(2), drained, 2},
		{raiseVersion, killed, 1},
	}
	play(t, c, len(steps), func(k *customerLoad, i int, dice *rand.Rand) hit {
		steps[i].before()
		return c.strike(k, steps[i].fault, steps[i].node, dice)
	})
}

// buildLastRelease builds it from the history of the repository, and returns the path of the program.
func buildLastRelease(t *testing.T) string {
	releases, err := os.ReadDir("../../testdata/released")
	must(t, err)
	name, path := releases[len(releases)-1].Name(), filepath.Join(t.TempDir(), "parley")
	out, err := exec.Command("../../../../tools/released.sh", name, path).CombinedOutput()
	if err != nil {
		t.Fatalf("%s is not built: %v\n%s", name, err, out)
	}
	return path
}
