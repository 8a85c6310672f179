//go:build linux

package chatfaults_test

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"parley/bench/scenario"
	"parley/cluster/member"
	"parley/cluster/rebalancer"
)

// starve stops the process for four fifths of the time, until end is called.
func (n *node) starve() (end func()) {
	ctx, cancel := context.WithCancel(n.t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		for p := n.process.Process; ctx.Err() == nil; wait(50 * time.Millisecond) {
			_ = p.Signal(syscall.SIGSTOP) // upright reports a process that has ended
			wait(200 * time.Millisecond)
			_ = p.Signal(syscall.SIGCONT)
		}
	})
	return func() { cancel(); running.Wait() }
}

// inject has strace change some system calls of the process, until end is called.
func (n *node) inject(calls, change string) (end func()) {
	strace := exec.Command("strace", "-f", "-qq", "-o", os.DevNull, "-p", strconv.Itoa(n.process.Process.Pid), "-e", "trace="+calls, "-e", "inject="+calls+":"+change)
	strace.Stderr = n.log
	must(n.t, strace.Start())
	return func() {
		must(n.t, strace.Process.Signal(syscall.SIGTERM))
		_ = strace.Wait() // it reports the signal
	}
}

// degrade gives a node a fault, until end is called.
func (n *node) degrade(fault member.Fault) (end func()) {
	switch fault {
	case member.DiskSlow:
		return n.inject("fsync,fdatasync", "delay_exit=300ms")
	case member.DiskFull:
		return n.inject("statfs", "poke_exit=@arg2="+strings.Repeat("00", 40)) // up to f_bavail
	}
	return n.starve()
}

// untilStatus waits until a witness reports something about a node.
func (c *nodes) untilStatus(witness, of *node, what string, so func(rebalancer.Status, rebalancer.NodeStatus) bool) {
	c.t.Helper()
	var s rebalancer.Status
	var err error
	c.until(patience, of.name+" "+what, func() bool {
		s, err = c.status(witness)
		for _, n := range s.Nodes {
			if n.Name == of.name {
				return so(s, n)
			}
		}
		return false
	}, func() string { return fmt.Sprintf("%+v %v\n%s", s, err, of.log) })
}

// evict gives a node a fault until it has stepped aside.
func (c *nodes) evict(k *customerLoad, n, witness *node, fault member.Fault) {
	c.t.Helper()
	began, end := time.Now(), n.degrade(fault)
	c.checkEvicted(k, n, witness, fault, began)
	end()
	c.undoDrain(witness, n)
}

// checkEvicted checks that a node with a fault gives up its shards and clients, and that all conversations go on during the fault.
func (c *nodes) checkEvicted(k *customerLoad, n, witness *node, fault member.Fault, began time.Time) {
	c.t.Helper()
	c.untilStatus(witness, n, "leads nothing because of "+string(fault), func(s rebalancer.Status, n rebalancer.NodeStatus) bool {
		return n.Degraded == fault && n.State == "draining" && n.Leads == 0 && s.Led == s.Shards && !s.Safe
	})
	c.t.Logf("%s: %s leads nothing after %.1f s", fault, n.name, time.Since(began).Seconds())
	c.until(patience, "the clients have left", func() bool { return !k.uses(n) }, func() string { return n.name })
	if c.ask(n, http.MethodGet, "/readyz", nil, nil) == nil {
		c.t.Errorf("%s is ready", n.name)
	}
	k.lively(patience, time.Now())
}

// starveOthers checks that all conversations go on while only one node is healthy, and that it is not left with all the work.
func (c *nodes) starveOthers(k *customerLoad, healthy int) {
	c.t.Helper()
	sick := []*node{c.all[(healthy+1)%len(c.all)], c.all[(healthy+2)%len(c.all)]}
	for _, n := range sick {
		defer n.starve()()
	}
	for _, n := range sick {
		c.untilStatus(c.all[healthy], n, "is degraded and serves", func(s rebalancer.Status, n rebalancer.NodeStatus) bool {
			return n.Degraded == member.CPUStarved && n.State == "serving" && !s.Safe
		})
	}
	k.lively(patience, time.Now())
}

// rush has some hundred new customers at a time start conversations at these gateways, until end is called.
func (c *nodes) rush(k *customerLoad, gateways ...string) (end func()) {
	c.t.Helper()
	ctx, cancel := context.WithCancel(c.t.Context())
	surge := scenario.Surge{Preset: presetOn(gateways, k.token), Duration: time.Second}
	rates := make([]float64, 6)
	var running sync.WaitGroup
	for i := range rates {
		running.Go(func() {
			for ctx.Err() == nil {
				rate, _ := surge.MeasureCapacity(ctx) // customers of a killed node fail
				rates[i] = max(rates[i], rate)
			}
		})
	}
	return func() {
		cancel()
		if running.Wait(); rates[0] == 0 {
			c.t.Error("no customer of the rush got in")
		}
	}
}

// wantNoneDegraded checks that no node is degraded, or has been evicted in the last half minute.
func (c *nodes) wantNoneDegraded() {
	c.t.Helper()
	s, err := c.status(c.all[0])
	must(c.t, err)
	for _, n := range s.Nodes {
		if n.Degraded != "" {
			c.t.Errorf("%s has no fault of its own, and reports %s", n.Name, n.Describe())
		}
	}
}
