package main

import (
	"path/filepath"
	"testing"

	"parley/bench/fixture"
	"parley/internal/testlevel"
)

// The logs of the nodes have no link that works after the first administrator has signed in.
func TestTheFirstSignInEndsTheLinksOfAllNodes(t *testing.T) {
	testlevel.CI(t)
	t.Parallel()
	dir := t.TempDir()
	a := startProgram(t, "parley", filepath.Join(dir, "a"), "--name", "a", "--join", "", "--shards", "2")
	join := func(name string) *program {
		return startProgram(t, "parley", filepath.Join(dir, name), "--name", name,
			"--join", a.at.Gossip, "--keys", filepath.Join(dir, "a", "keys"))
	}
	b := join("b")
	if b.at.AdminURL == "" {
		t.Fatal("b prints no link before the first sign-in")
	}
	_, err := fixture.Administrator(t.Context(), a.at.URL, a.at.AdminURL)
	do(t, err)
	if _, err := fixture.Administrator(t.Context(), b.at.URL, b.at.AdminURL); err == nil {
		t.Error("the link of b works after that of a was used")
	}
	if c := join("c"); c.at.AdminURL != "" {
		t.Error("c prints a link after the first sign-in")
	}
}
