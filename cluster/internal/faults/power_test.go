//go:build linux

package faults_test

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"
	"unsafe"

	"github.com/cockroachdb/pebble/v2/vfs"
	"golang.org/x/sys/unix"

	"parley/cluster/internal/sim"
	"parley/cluster/journal"
	"parley/internal/testlevel"
)

// powerRounds is the number of power cuts in a long run; -faults.power sets another one.
const powerRounds = 5

// TestFaultsPowerLoss cuts the power of all three nodes at once while clients write. The data is on a file system of its own
// that is shut down without flushing its journal, so that unsynced data is lost. Every acknowledged key is there after the
// restart.
func TestFaultsPowerLoss(t *testing.T) {
	rounds := *powerFlag
	if rounds == 0 && *roundsFlag >= manyRounds {
		rounds = powerRounds
	}
	if rounds == 0 {
		testlevel.Proof(t)
	}
	d := newLoopDisk(t)
	g := newGroupIn(t, "", d.mount)
	unix.Sync() // keys and settings of the nodes are not tested here
	var old []*load
	for i := range rounds {
		l := g.powerRound(d, *seedFlag+uint64(i))
		for _, l := range append(old, l) {
			if lost, doubled := g.check(l); lost+doubled > 0 {
				t.Errorf("round %d: %d lost, %d doubled of %d", i, lost, doubled, len(l.mu.acked))
			}
		}
		t.Logf("round %d: %d acknowledged", i, len(l.mu.acked))
		old = append(old, l)
	}
}

// The rounds detect nodes that acknowledge before the sync.
func TestFaultsPowerLossPlanted(t *testing.T) {
	if *powerFlag == 0 && *roundsFlag < manyRounds {
		testlevel.Proof(t)
	}
	d := newLoopDisk(t)
	g := newGroupIn(t, noSync, d.mount)
	g.settle = 2 * time.Second
	unix.Sync()
	for i := range uint64(powerRounds) {
		l := g.powerRound(d, *seedFlag+i)
		if lost, _ := g.check(l); lost > 0 {
			t.Logf("found in round %d: %d lost of %d", i+1, lost, len(l.mu.acked))
			return
		}
		for _, p := range g.nodes {
			if err := journal.CheckBlocked(vfs.Default, filepath.Join(p.config.Dir, "data")); errors.Is(err, journal.ErrBlocked) {
				t.Logf("found in round %d by node %s: %v", i+1, p.config.Name, err)
				return
			}
		}
	}
	t.Errorf("not found in %d rounds", powerRounds)
}

// powerRound writes, cuts the power of all nodes at once, and starts them again.
func (g *group) powerRound(d *loopDisk, seed uint64) *load {
	g.t.Helper()
	dice := sim.Rand(seed, "power")
	l := startLoad(g.controls(), sim.Rand(seed, "load"))
	g.until("every shard writes", func() bool { return g.allAcked(l, time.Time{}) })
	wait(time.Duration(200+dice.IntN(800)) * time.Millisecond)
	d.shutDown(g.t)
	l.end()
	for _, p := range g.nodes {
		p.kill()
	}
	d.remount(g.t)
	g.heal()
	return l
}

// loopDisk is a file system in a file.
type loopDisk struct{ image, mount string }

func newLoopDisk(t *testing.T) *loopDisk {
	t.Helper()
	if os.Geteuid() != 0 {
		t.Skip("needs root to mount a file system of its own")
	}
	dir := t.TempDir()
	d := &loopDisk{filepath.Join(dir, "image"), filepath.Join(dir, "disk")}
	must(t, os.WriteFile(d.image, nil, 0o600))
	must(t, os.Truncate(d.image, 1<<30))
	must(t, os.Mkdir(d.mount, 0o700))
	if out, err := exec.Command("mkfs.ext4", "-q", "-F", d.image).CombinedOutput(); err != nil {
		t.Skipf("this machine makes no file system: %v %s", err, out)
	}
	if err := d.attach(); err != nil {
		t.Skipf("this machine mounts no file: %v", err)
	}
	t.Cleanup(func() { _ = exec.Command("umount", d.mount).Run() }) // it may not be mounted any more
	return d
}

func (d *loopDisk) attach() error {
	if out, err := exec.Command("mount", "-o", "loop", d.image, d.mount).CombinedOutput(); err != nil {
		return fmt.Errorf("%w: %s", err, out)
	}
	return nil
}

// EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH: from now on nothing is written, not even the journal.
const (
	extShutdown = 0x8004587d
	noLogFlush  = 2
)

func (d *loopDisk) shutDown(t *testing.T) {
	t.Helper()
	f, err := os.Open(d.mount)
	must(t, err)
	flags := uint32(noLogFlush)
	_, _, errno := unix.Syscall(unix.SYS_IOCTL, f.Fd(), extShutdown, uintptr(unsafe.Pointer(&flags)))
	must(t, f.Close())
	if errno != 0 {
		t.Skipf("this system shuts no file system down: %v", errno)
	}
}

// remount mounts the file system again, as after a power cut.
func (d *loopDisk) remount(t *testing.T) {
	t.Helper()
	if out, err := exec.Command("umount", d.mount).CombinedOutput(); err != nil {
		t.Fatalf("umount: %v %s", err, out)
	}
	must(t, d.attach())
}
