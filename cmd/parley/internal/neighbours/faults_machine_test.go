//go:build linux

package neighbours_test

import (
	"fmt"
	"os"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"parley/client"
	"parley/cluster/journal"
	"parley/gateway/protocol"
	parley "parley/node"
)

// startZones starts a node in each zone.
func (c *centre) startZones(zones ...string) {
	for _, zone := range zones {
		c.start(c.add(), "PARLEY_ZONE="+zone)
	}
	c.settle()
}

func loseOneOfThree(i *incident) {
	i.startZones("x", "y", "z")
	i.cause(func() { i.kill(i.members[2]) })
}

func loseTwoOfThree(i *incident) {
	i.startZones("x", "y", "y")
	i.cause(func() {
		i.kill(i.members[1])
		i.kill(i.members[2])
	})
}

func loseSite(i *incident) {
	to := "PARLEY_BACKUP_TO=" + i.path("backups")
	a := i.start(i.add(), to)
	i.settle() // which includes the first backup
	i.cause(func() {
		i.kill(a)
		must(i.t, os.RemoveAll(i.path("a")))
		i.launch(a, to)
	})
}

// loseDiskAndKeys has an operator who overrides the check for backups.
func loseDiskAndKeys(i *incident) {
	env := []string{"PARLEY_BACKUP_TO=" + i.path("backups"), "PARLEY_PEERS_KEYS="}
	a := i.start(i.add(), env...)
	i.settle()
	i.cause(func() {
		i.kill(a)
		must(i.t, os.RemoveAll(i.path("a")))
		i.launch(a, append(env, "PARLEY_NEW_CENTRE=true")...)
	})
}

func removeFolder(i *incident) {
	i.start(i.add())
	i.cause(func() { must(i.t, os.RemoveAll(i.path("a"))) })
}

// removeBackups is like the loss of a mount.
func removeBackups(i *incident) {
	i.start(i.add(), "PARLEY_BACKUP_TO="+i.path("backups"), "PARLEY_BACKUP_CONTINUOUS=true")
	i.settle()
	i.cause(func() { must(i.t, os.Rename(i.path("backups"), i.path("elsewhere"))) })
}

// restartWith is a fault that a single node gets from a setting.
func (i *incident) restartWith(setting string) {
	a := i.start(i.add())
	i.cause(func() {
		i.kill(a)
		i.launch(a, setting)
	})
}

func fillDisk(i *incident) { i.restartWith("PARLEY_LIMITS_DISK_RESERVE=1TiB") }

func almostFillDisk(i *incident) {
	var disk syscall.Statfs_t
	must(i.t, syscall.Statfs(i.dir, &disk))
	free := disk.Bavail * uint64(disk.Bsize)
	i.start(i.add(), fmt.Sprintf("PARLEY_LIMITS_DISK_RESERVE=%dMiB", free*3/4>>20))
	i.present()
}

func limitMemory(i *incident) { i.restartWith("GOMEMLIMIT=16MiB") }

func ageCertificate(i *incident) {
	i.centre = newCentre(i.t, "--lasts=240h")
	i.start(i.add())
	i.present()
}

// embedWithSyncDelay starts a node whose syncs take as long as the result says.
func (c *centre) embedWithSyncDelay() *atomic.Int64 {
	var delay atomic.Int64
	c.embed(func(o *parley.Options) {
		o.Journal = func(j *journal.Options) {
			j.FS = errorfs.Wrap(vfs.Default, errorfs.InjectorFunc(func(op errorfs.Op) error {
				if op.Kind == errorfs.OpFileSyncData && c.t.Context().Err() == nil {
					<-time.After(time.Duration(delay.Load()))
				}
				return nil
			}))
		}
	})
	return &delay
}

func slowDownDisk(by time.Duration) func(*incident) {
	return func(i *incident) {
		delay := i.embedWithSyncDelay()
		i.open()
		i.customersWrite(2 * time.Second)
		i.cause(func() { delay.Store(int64(by)) })
	}
}

// delayAcks makes every start of a conversation miss the objective for acknowledgements.
func delayAcks(i *incident) {
	delay := i.embedWithSyncDelay()
	i.open()
	i.cause(func() {
		delay.Store(int64(300 * time.Millisecond))
		i.customersWrite(250 * time.Millisecond)
	})
}

// overload lets more customers arrive than a node with a very slow disk can take.
func overload(i *incident) {
	delay := i.embedWithSyncDelay()
	i.open()
	hello := protocol.Hello{Role: "agent", Token: i.token}
	console, err := client.Dial(i.t.Context(), i.members[0].URL, hello, nil, func(client.Frame) {})
	must(i.t, err)
	defer console.Close()
	var commands atomic.Int32
	i.every(3*time.Second, func() {
		state := []string{"not_accepting", "accepting"}[commands.Add(1)%2]
		_ = console.Do(i.t.Context(), "presence", protocol.SetPresence{State: state}, nil) // only its time counts
	})
	i.cause(func() {
		delay.Store(int64(1200 * time.Millisecond))
		i.customersWrite(20 * time.Millisecond)
	})
}

// pause stops a node's process for some time.
func pause(m *member, length time.Duration) {
	_ = m.process.Process.Signal(syscall.SIGSTOP) // the status shows a process that has ended
	<-time.After(length)
	_ = m.process.Process.Signal(syscall.SIGCONT)
}

// starve lets a node run for a fifth of the time. Its syncs are slow too, but the disk must not be blamed.
func starve(i *incident) {
	a := i.start(i.add())
	i.open()
	i.customersWrite(500 * time.Millisecond)
	i.cause(func() { i.every(350*time.Millisecond, func() { pause(a, 280*time.Millisecond) }) })
}

func pauseInTurn(i *incident) {
	i.startZones("", "", "")
	turn := 0
	i.cause(func() {
		i.untilFound("min(increase(parley_replica_term_changes_total[15m])) > 45", func() {
			turn++
			pause(i.members[turn%3], 2*time.Second)
			<-time.After(time.Second)
		})
	})
}
