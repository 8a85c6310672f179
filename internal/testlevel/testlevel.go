// Package testlevel tells a test how much it should do. Each level includes the tests of the one before: `make quick` passes
// -short, `make test` is the default, .ci/run sets PARLEY_CI=1, and `make proofs` sets PARLEY_PROOFS=1. Only tests may import
// this package.
//
// PARLEY_PROOFS is read before the tests start, where the test cache does not see it, so set it together with -count=1.
package testlevel

import (
	"os"
	"os/exec"
	"testing"
)

// Proofs reports whether tests run in the size of `make proofs`.
var Proofs = os.Getenv("PARLEY_PROOFS") != ""

// Size returns the number of rounds, or the like, for the current level.
func Size(everyday, proofs int) int {
	if Proofs {
		return proofs
	}
	return everyday
}

// RaceSize returns small under the race detector, and otherwise normal.
func RaceSize(small, normal int) int {
	if Race {
		return small
	}
	return normal
}

// Elsewhere skips a test that another command runs. tools/testreport recognises the message; any other skip fails the proofs.
func Elsewhere(t testing.TB, command string) {
	t.Helper()
	t.Skip("runs at another level: " + command)
}

// Slow skips a test under -short. Simulations, long searches and tests that start processes call it.
func Slow(t testing.TB) {
	t.Helper()
	if testing.Short() {
		Elsewhere(t, "make test")
	}
}

// InCI reports whether the level is that of .ci/run or higher.
func InCI() bool { return Proofs || os.Getenv("PARLEY_CI") != "" }

// CI leaves a test to .ci/run and the proofs.
func CI(t testing.TB) {
	t.Helper()
	if !InCI() {
		Elsewhere(t, ".ci/run, or PARLEY_CI=1")
	}
}

// Proof leaves a test to the proofs.
func Proof(t testing.TB) {
	t.Helper()
	if !Proofs {
		Elsewhere(t, "make proofs, or PARLEY_PROOFS=1")
	}
}

// Program returns the path of a program that tools/setup.sh installs. It calls CI, because `make test` needs no such program.
func Program(t testing.TB, name string) string {
	t.Helper()
	CI(t)
	for _, path := range []string{name, "/usr/sbin/" + name} {
		if found, err := exec.LookPath(path); err == nil {
			return found
		}
	}
	t.Fatalf("%s is not on the PATH: see \"Run the tests\" in development.md", name)
	return ""
}
