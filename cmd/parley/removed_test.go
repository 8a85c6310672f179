//go:build unix

package main

import (
	"context"
	"errors"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"parley/bench/fixture"
	"parley/client"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
)

// startCluster starts nodes with these names, and waits until three of them have every shard. The result includes a
// session of the first administrator.
func startCluster(t *testing.T, names ...string) (nodes map[string]*program, session string) {
	dir, nodes := t.TempDir(), map[string]*program{}
	conf := configFile(t, "peers: {replace_in: 1h}")
	args := []string{"--join", "", "--shards", "4"}
	for _, name := range names {
		nodes[name] = startProgram(t, "parley", filepath.Join(dir, name), append(args, "--name", name, "--config", conf)...)
		args = []string{"--join", nodes[names[0]].at.Gossip, "--keys", filepath.Join(dir, names[0], "keys")}
	}
	first := nodes[names[0]]
	eventually(t, "the cluster can lose a node", func() bool { return first.status(t).Safe })
	base, link, _ := strings.Cut(first.at.AdminURL, "/login#link=")
	session, err := fixture.Redeem(t.Context(), base, link)
	do(t, err)
	return nodes, session
}

// The leader of shard 0 is suspended while the others revoke a key. It continues when they are suspended themselves, so
// it cannot learn of the revocation.
func TestANodeThatIsCutOffRefusesCallers(t *testing.T) {
	testlevel.Proof(t)
	t.Parallel()
	nodes, session := startCluster(t, "a", "b", "c")
	ctx, name := t.Context(), ""
	eventually(t, "shard 0 has a leader", func() bool {
		name = nodes["a"].status(t).Shard0Leader
		return name != ""
	})
	alone := nodes[name]
	delete(nodes, name)
	var key protocol.CreateAPIKeyOK
	order := protocol.CreateAPIKey{Name: "Leaked", Role: "administrator"}
	do(t, client.REST(ctx, alone.at.URL, session, "create_api_key", order, &key))
	answers := func(code string) func() bool {
		return func() bool {
			refusal, refused := errors.AsType[*client.Error](client.REST(ctx, alone.at.URL, key.Token, "config", struct{}{}, nil))
			return refused && refusal.Code == code
		}
	}
	do(t, client.REST(ctx, alone.at.URL, key.Token, "config", struct{}{}, nil))
	page := newPersona(map[string]any{"role": "agent", "token": session})
	do(t, page.connect(ctx, alone.at.URL))
	defer page.conn.Close()
	signalOthers := func(s syscall.Signal) {
		for _, n := range nodes {
			do(t, n.process.Process.Signal(s))
		}
	}

	do(t, alone.process.Process.Signal(syscall.SIGSTOP))
	for _, n := range nodes {
		eventually(t, "the key is revoked", func() bool {
			return client.REST(ctx, n.at.URL, session, "revoke_api_key", protocol.OfAPIKey{ID: key.ID}, nil) == nil
		})
		break
	}
	signalOthers(syscall.SIGSTOP)
	do(t, alone.process.Process.Signal(syscall.SIGCONT))
	eventually(t, "the node refuses the key", answers(protocol.Busy))
	eventually(t, "the node has ended the session", func() bool {
		for _, n := range alone.status(t).Nodes {
			if n.Name == name && n.Load != nil {
				return n.Load.Clients == 0
			}
		}
		return false
	})
	status := string(runProgram(t, "parley", "cluster", "status", "--ops", alone.ops()))
	if !strings.Contains(status, "(unconfirmed on "+name+")") {
		t.Errorf("the status is\n%s", status)
	}
	runProgram(t, "parley", "cluster", "drain", name, "--undo", "--ops", alone.ops())
	if alone.ready(t) || !answers(protocol.Busy)() {
		t.Error("drain --undo has ended the refusal")
	}

	signalOthers(syscall.SIGCONT)
	eventually(t, "the node knows of the revocation", answers(protocol.NotSignedIn))
	eventually(t, "the node serves again", func() bool {
		return client.REST(ctx, alone.at.URL, session, "config", struct{}{}, nil) == nil && alone.ready(t)
	})
}

// The command is sent to the node that leaves, which has to answer before it ends.
func TestADecommissionedNodeEnds(t *testing.T) {
	testlevel.Proof(t)
	t.Parallel()
	nodes, _ := startCluster(t, "a", "b", "c", "d")
	d := nodes["d"]
	eventually(t, "d has its replicas", func() bool {
		s := d.status(t)
		return s.Safe && len(s.Nodes) == 4 && s.Nodes[3].Held > 0 && s.Rebalancing.Replicas == 0
	})
	runProgram(t, "parley", "cluster", "decommission", "d", "--ops", d.ops())

	ctx, cancel := context.WithTimeout(t.Context(), settleWithin)
	defer cancel()
	running := d.process
	d.process = nil
	context.AfterFunc(ctx, func() { _ = running.Process.Kill() })
	if err := running.Wait(); running.ProcessState.ExitCode() != exitRemoved {
		t.Fatalf("the node has ended with %v", err)
	}
	doctor := exec.CommandContext(ctx, "parley", "doctor", "--data", d.at.Data)
	if out, err := doctor.Output(); err == nil || !strings.Contains(string(out), "was decommissioned or replaced") {
		t.Errorf("doctor ends with %v: %s", err, out)
	}
	again := exec.CommandContext(ctx, running.Path, running.Args[1:]...)
	again.Args[0] = running.Args[0]
	if out, err := again.CombinedOutput(); again.ProcessState.ExitCode() != exitRemoved {
		t.Errorf("after a restart, it has ended with %v: %s", err, out)
	}
	if s := nodes["a"].status(t); len(s.Nodes) != 3 || s.Removed != 1 {
		t.Errorf("the status lists %+v", s.Nodes)
	}
}
