package main

import (
	"cmp"
	"encoding/json"
	"flag"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"testing"

	"parley/internal/testlevel"
)

var release = flag.String("release", "", "folder with a release: installs its Debian package on this machine, and removes it")

// The Debian package works without the repository and without Go.
func TestDebianPackage(t *testing.T) {
	if *release == "" {
		testlevel.Elsewhere(t, ".ci/run, or -release DIR as root")
	}
	packages, err := filepath.Glob(filepath.Join(*release, "*_amd64.deb"))
	do(t, err)
	if len(packages) != 1 {
		t.Fatalf("packages: %v", packages)
	}
	succeeds(t, "dpkg", "--install", packages[0])
	t.Cleanup(func() { succeeds(t, "dpkg", "--purge", "parley") })
	succeeds(t, "/usr/bin/parley", "config", "check", "/etc/parley/parley.yaml")
	opensAnywhere(t, exec.Command("/usr/bin/parley"))
}

// So does the image, which contains nothing but the program.
func TestImage(t *testing.T) {
	if *release == "" {
		testlevel.Elsewhere(t, ".ci/run, or -release DIR as root")
	}
	images, err := filepath.Glob(filepath.Join(*release, "*-image.tar"))
	do(t, err)
	if len(images) != 1 {
		t.Fatalf("images: %v", images)
	}
	layout, root := t.TempDir(), t.TempDir()
	succeeds(t, "tar", "--extract", "--file", images[0], "--directory", layout)
	blobs, err := filepath.Glob(filepath.Join(layout, "blobs/sha256/*"))
	do(t, err)
	size := func(name string) int64 {
		info, err := os.Stat(name)
		do(t, err)
		return info.Size()
	}
	layer := slices.MaxFunc(blobs, func(a, b string) int { return cmp.Compare(size(a), size(b)) })
	succeeds(t, "tar", "--extract", "--gzip", "--file", layer, "--directory", root)
	do(t, os.Chmod(root, 0o755))
	program := exec.Command("/parley")
	program.SysProcAttr = &syscall.SysProcAttr{Chroot: root, Credential: &syscall.Credential{Uid: 65532, Gid: 65532}}
	program.Dir, program.Env = "/", []string{"TMPDIR=/tmp"}
	opensAnywhere(t, program)
}

// So does a program that was built in a clone and copied elsewhere.
func TestClone(t *testing.T) {
	if *release == "" {
		testlevel.Elsewhere(t, ".ci/run, or -release DIR as root")
	}
	root, err := filepath.Abs("../..")
	do(t, err)
	clone := filepath.Join(t.TempDir(), "clone")
	succeeds(t, "git", "clone", "--quiet", "--depth", "1", "file://"+root, clone)
	t.Setenv("CGO_ENABLED", "0") // like a release, whose pages are already built
	succeeds(t, "make", "--directory", clone, "build")
	program := filepath.Join(t.TempDir(), "parley")
	do(t, os.Rename(filepath.Join(clone, "bin/parley"), program))
	do(t, os.RemoveAll(clone))
	opensAnywhere(t, exec.Command(program))
}

// opensAnywhere runs the demo without Go and git in its path, and requests a page.
func opensAnywhere(t *testing.T, p *exec.Cmd) {
	t.Helper()
	p.Args = append(p.Args, "demo", "--json", "--port", "0", "--ops-port", "0")
	if p.Env == nil {
		p.Dir, p.Env = t.TempDir(), []string{"TMPDIR=" + t.TempDir()}
	}
	p.Stderr = os.Stderr
	out, err := p.StdoutPipe()
	do(t, err)
	do(t, p.Start())
	var at demoOutput
	if err := json.NewDecoder(out).Decode(&at); err != nil {
		t.Fatalf("the demo did not start: %v", err)
	}
	answer, err := http.Get(at.ShopURL)
	do(t, err)
	do(t, answer.Body.Close())
	if answer.StatusCode != http.StatusOK {
		t.Errorf("the shop: %s", answer.Status)
	}
	do(t, p.Process.Signal(os.Interrupt))
	do(t, p.Wait())
}

func succeeds(t *testing.T, program string, args ...string) {
	t.Helper()
	if out, err := exec.Command(program, args...).CombinedOutput(); err != nil {
		t.Fatalf("%s %v: %v\n%s", program, args, err, out)
	}
}
