//go:build linux

package chatfaults_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	"parley/internal/testlevel"
)

// built is the folder of the program that was built here, or empty.
var built string

// theProgram builds the program once.
func theProgram(t *testing.T) string {
	t.Helper()
	if program != "" {
		return program
	}
	dir, err := os.MkdirTemp("", "parley-chats")
	must(t, err)
	built = dir
	path := filepath.Join(dir, "parley")
	out, err := exec.Command("go", "build", "-race="+strconv.FormatBool(testlevel.Race), "-o", path, "parley/cmd/parley").CombinedOutput()
	if err != nil {
		t.Fatalf("build: %v\n%s", err, out)
	}
	program = path
	return path
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
