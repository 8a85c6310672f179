// Package doctor checks whether a machine is ready to run a node, and reaches the services that it uses. It changes nothing except a probe file that it removes.
package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/engine/id"
	"parley/node/config"
	"parley/node/datadir"
	"parley/node/keystore"
	"parley/node/listen"
	"parley/node/ops/probe"
)

// Finding is the result of one check.
type Finding struct {
	Name   string  `json:"name"`
	Status Verdict `json:"status"`
	Detail string  `json:"detail"`
	Hint   string  `json:"hint,omitempty"` // what to do about it
}

// Verdict says whether a node can run.
type Verdict string

// The verdicts.
const (
	OK   Verdict = "ok"
	Warn Verdict = "warn" // it will run with a limitation
	Fail Verdict = "fail" // it will not run
)

// slowSync is the duration of a sync from which on people notice it: each message waits for one or two syncs.
const slowSync = 20 * time.Millisecond

// Examine makes all checks. Those of the folder come first, because the disk cannot be checked without it.
func Examine(ctx context.Context, c config.Config, now func() time.Time) []Finding {
	dir, folder := examineFolder(c.Data)
	findings := []Finding{folder}
	if folder.Status == OK {
		findings = append(findings, examineSpace(dir, c.Limits.DiskReserve), examineSync(dir, now))
	}
	services, err := askServices(ctx, c)
	running := err == nil || isLive(ctx, c)
	if running {
		c = withKeysOfNode(c)
	}
	findings = append(findings,
		examinePort(running, "port", "--port", c.Bind, c.Port, "tcp"),
		examinePort(running, "ops-port", "--ops-port", c.OpsBind, c.OpsPort, "tcp"),
		examinePort(running, "gossip", "--gossip-port", c.Peers.Bind, c.Peers.GossipPort, "tcp", "udp"),
		examinePort(running, "links", "--link-port", c.Peers.Bind, c.Peers.LinkPort, "tcp"),
		examinePublic(ctx, c),
		examineNodes(ctx, c, running),
		examineKeys(c, now()),
		examineClock(dir, now()),
		examineFiles(c.Limits.Connections),
		examineBackups(c),
	)
	findings = append(findings, examineNetwork(ctx, c, services)...)
	if empty, _ := datadir.Empty(c.Data); err != nil && !empty && folder.Status == OK {
		findings = append(findings, Finding{Name: "services", Status: Warn, Detail: "the mail servers, webhooks and other services of the centre were not tried", Hint: err.Error()})
	}
	return findings
}

// examineFolder returns the folder whose disk is checked: the data folder, or its nearest existing parent.
func examineFolder(data string) (string, Finding) {
	f := Finding{Name: "data", Status: OK, Detail: data}
	dir, err := filepath.Abs(data)
	if err != nil {
		return data, Finding{Name: "data", Status: Fail, Detail: err.Error()}
	}
	for {
		info, err := os.Stat(dir)
		if err == nil && !info.IsDir() {
			return dir, Finding{Name: "data", Status: Fail, Detail: dir + " is a file", Hint: "name a folder with --data"}
		}
		if err == nil {
			break
		}
		if !errors.Is(err, fs.ErrNotExist) || filepath.Dir(dir) == dir {
			return dir, Finding{Name: "data", Status: Fail, Detail: err.Error(), Hint: "name a folder with --data"}
		}
		f.Detail = data + " does not exist yet and will be created"
		dir = filepath.Dir(dir)
	}
	if err := journal.CheckBlocked(vfs.Default, data); err != nil {
		return dir, Finding{Name: "data", Status: Fail, Detail: err.Error()} // the error includes the remedy
	}
	if datadir.Removed(data) {
		return dir, Finding{
			Name: "data", Status: Fail, Detail: data + " is the folder of a node that was decommissioned or replaced",
			Hint: "delete it once the cluster is healthy. " +
				"To add this machine again, start the node with an empty folder and --join",
		}
	}
	probeFile, err := os.CreateTemp(dir, "write-probe-")
	if err != nil {
		return dir, Finding{Name: "data", Status: Fail, Detail: "not writable: " + err.Error(), Hint: "make the user that runs parley the owner of the folder"}
	}
	_ = probeFile.Close()
	if err := os.Remove(probeFile.Name()); err != nil {
		return dir, Finding{Name: "data", Status: Fail, Detail: err.Error()}
	}
	return dir, f
}

func examineSpace(dir string, reserve config.Bytes) Finding {
	free, err := probe.FreeBytes(dir)
	if err != nil {
		return Finding{Name: "space", Status: Warn, Detail: err.Error()}
	}
	f := Finding{Name: "space", Status: OK, Detail: fmt.Sprintf("%d MiB free, reserve %s", free>>20, reserve)}
	switch {
	case free < uint64(reserve):
		f.Status, f.Hint = Fail, "parley would refuse new commands with disk_full: free disk space, or lower limits.disk_reserve"
	case free < 4*uint64(reserve):
		f.Status, f.Hint = Warn, "below the reserve parley refuses new commands: free disk space soon"
	}
	return f
}

func examineSync(dir string, now func() time.Time) Finding {
	r, err := probe.Sync(dir, 50, now)
	if err != nil {
		return Finding{Name: "sync", Status: Fail, Detail: err.Error()}
	}
	p50, p99 := r.Quantile(0.5), r.Quantile(0.99)
	f := Finding{Name: "sync", Status: OK, Detail: fmt.Sprintf("fdatasync p50 %.2f ms, p99 %.2f ms of 50 writes",
		p50.Seconds()*1e3, p99.Seconds()*1e3)}
	if p50 > slowSync {
		f.Status, f.Hint = Warn, "every message waits for a sync of this disk: use a faster one, such as a local SSD"
	}
	return f
}

// examinePort tries to open a port on each of the networks. running tells that a node answers on the data folder.
func examinePort(running bool, name, flag, host string, port int, networks ...string) Finding {
	err := listen.Try(host, port, networks...)
	if running && errors.Is(err, syscall.EADDRINUSE) {
		return Finding{Name: name, Status: OK, Detail: net.JoinHostPort(host, strconv.Itoa(port)) + " is in use, as expected while the node runs"}
	}
	if errors.Is(err, syscall.EADDRNOTAVAIL) {
		return Finding{Name: name, Status: Fail, Detail: err.Error(), Hint: "this machine has no address " + host + ": give one of its addresses"}
	}
	if err != nil {
		return Finding{Name: name, Status: Fail, Detail: err.Error(), Hint: "choose another port with " + flag + ", or 0 for any free one"}
	}
	if port == 0 {
		return Finding{Name: name, Status: OK, Detail: "any free port on " + host}
	}
	return Finding{Name: name, Status: OK, Detail: net.JoinHostPort(host, strconv.Itoa(port)) + " is free"}
}

// reachWithin is how long a node has to answer.
const reachWithin = time.Second

// examineNodes connects to the nodes that this one knows: to their gossip, and to their links when the cluster uses the same
// ports everywhere. running tells that a node answers on the data folder.
func examineNodes(ctx context.Context, c config.Config, running bool) Finding {
	known, err := datadir.KnownNodes(c.Data)
	if err != nil {
		return Finding{Name: "nodes", Status: Warn, Detail: err.Error()}
	}
	var silent []string
	for _, gossip := range known {
		doors := []string{gossip}
		if host, port, err := net.SplitHostPort(gossip); err == nil && port == strconv.Itoa(c.Peers.GossipPort) {
			doors = append(doors, net.JoinHostPort(host, strconv.Itoa(c.Peers.LinkPort)))
		}
		for _, door := range doors {
			if !answers(ctx, door) {
				silent = append(silent, door)
			}
		}
	}
	if len(silent) > 0 {
		return Finding{Name: "nodes", Status: Warn, Detail: "no answer at " + strings.Join(silent, ", "),
			Hint: "check that these nodes run, and that firewalls between nodes allow the gossip port (TCP and UDP) and the link port (TCP)"}
	}
	f := Finding{Name: "nodes", Status: OK, Detail: fmt.Sprintf("all %d other known nodes answer", len(known))}
	if len(known) > 0 && !running && hasData(c.Data) { // a node learns of its removal only while it runs
		f.Status = Warn
		f.Hint = "this node does not run, and may have been replaced meanwhile: " +
			"check that parley cluster status on another node lists it"
	}
	return f
}

// answers reports whether a process serves a port. The kernel also accepts connections for a process that is frozen,
// so the process has to end a connection on which nothing is sent.
func answers(ctx context.Context, address string) bool {
	dialer := net.Dialer{Timeout: reachWithin}
	conn, err := dialer.DialContext(ctx, "tcp", address)
	if err != nil {
		return false
	}
	defer conn.Close()
	timer := time.AfterFunc(reachWithin, func() { _ = conn.Close() })
	defer timer.Stop()
	_ = conn.(*net.TCPConn).CloseWrite() // if that fails, so does the read
	_, err = io.Copy(io.Discard, conn)
	return !errors.Is(err, net.ErrClosed)
}

// hasData reports whether a node has created its log in a data folder.
func hasData(dir string) bool {
	exists, _ := journal.Exists(vfs.Default, dir)
	return exists
}

// withKeysOfNode takes the name and the folder of the keys from the running node, unless the settings have them.
func withKeysOfNode(c config.Config) config.Config {
	if node, err := datadir.ReadOperator(c.Data); err == nil {
		c.Name = cmp.Or(c.Name, node.Name)
		c.Peers.Keys = cmp.Or(c.Peers.Keys, node.Keys)
	}
	return c
}

// examineKeys checks this node's certificate.
func examineKeys(c config.Config, now time.Time) Finding {
	f := Finding{Name: "keys", Status: OK}
	k, err := keystore.Find(c, id.ID{}, false, now)
	switch {
	case err != nil:
		f.Status, f.Detail = Fail, err.Error() // the error includes the remedy
		return f
	case k.Unsaved() && hasData(c.Data):
		f.Status = Warn
		f.Detail = "the node has run before, but no certificate of " + k.Identity.Name() + " was found"
		f.Hint = "give the --keys and the --name with which the node is started"
		return f
	case k.Unsaved():
		f.Detail = "will be created at the first start"
		return f
	}
	ends := k.Identity.Ends()
	s := k.Summary()
	f.Detail = fmt.Sprintf("certificate of %s, valid until %s; authority %s and gossip key %s in %s", k.Identity.Name(), ends.Format(time.DateOnly), s.Authority.Uses, s.Gossip.Uses, k.Dir)
	if f.Hint = cmp.Or(keystore.RenewalNote(k.Identity, now), k.RotationNote()); f.Hint != "" {
		f.Status = Warn
	}
	if !now.Before(ends) {
		f.Status = Fail
	}
	return f
}

// examineClock checks whether the clock is earlier than the build of the program or the newest file of the folder, and
// whether the kernel reports that it is synchronised.
func examineClock(dir string, now time.Time) Finding {
	f := Finding{Name: "clock", Status: OK, Detail: now.Format(time.RFC3339)}
	written := time.Date(2026, 11, 1, 0, 0, 0, 0, time.UTC)
	if now.Before(written) {
		f.Status, f.Hint = Fail, "the clock is earlier than the release of this program: correct it"
		return f
	}
	entries, err := os.ReadDir(dir)
	if err == nil {
		for _, e := range entries {
			if info, err := e.Info(); err == nil && info.ModTime().After(now.Add(time.Minute)) {
				f.Status, f.Hint = Warn, e.Name()+" in the data folder has a date in the future: check the clock"
				return f
			}
		}
	}
	if synchronised, known := probe.ClockSynchronised(); known && !synchronised {
		f.Detail += ", not synchronised by a time service"
	}
	return f
}

// examineFiles compares the limit of open files with what connections and node may need.
func examineFiles(connections int) Finding {
	n, err := probe.OpenFiles()
	if err != nil {
		return Finding{Name: "files", Status: Warn, Detail: err.Error()}
	}
	f := Finding{Name: "files", Status: OK, Detail: fmt.Sprintf("%d may be open; limits.connections is %d", n, connections)}
	if need := connections + probe.NodeFiles; n < uint64(need) {
		f.Status, f.Hint = Warn, fmt.Sprintf("raise the limit of open files to %d (ulimit -n, LimitNOFILE=), or lower limits.connections", need)
	}
	return f
}

// examinePublic warns of a public address that only this machine can reach.
func examinePublic(ctx context.Context, c config.Config) Finding {
	host, err := listen.Resolve(ctx, "bind", c.Bind)
	if err == nil {
		c.Peers.Bind, err = listen.Resolve(ctx, "peers.bind", c.Peers.Bind)
	}
	if err == nil && c.Peers.Advertise != "" {
		c.Peers.Advertise, err = listen.Resolve(ctx, "peers.advertise", c.Peers.Advertise)
	}
	if err != nil {
		return Finding{Name: "public", Status: Fail, Detail: err.Error()}
	}
	bind := netip.MustParseAddr(host)
	url := listen.PublicURL(c, &net.TCPAddr{IP: bind.AsSlice(), Port: c.Port})
	f := Finding{Name: "public", Status: OK, Detail: "browsers use " + strings.TrimSuffix(url, ":0")}
	if bind.IsUnspecified() && strings.HasPrefix(url, "http://127.0.0.1:") {
		f.Status, f.Hint = Warn, "only this machine can reach that address: set public_url"
	}
	return f
}
