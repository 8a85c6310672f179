package member

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
	"golang.org/x/sync/semaphore"

	"parley/engine/id"
	"parley/internal/backoff"
	"parley/internal/pace"
)

// Intervals at which a node tries to reach lost nodes, and all seeds. memberlist itself never tries to reach a node again that
// was dead for half a minute, or any node when no other node is left.
const (
	retryEvery = 500 * time.Millisecond // until the first node has answered
	lookEvery  = 5 * time.Second
	seedsEvery = 6 // number of attempts
	// A node that restarts with another address is refused at first: the other nodes reserve its name for the old address until the
	// old process is found to be dead, and for DeadNodeReclaimTime after that. So it repeats its state a few times.
	againAfter = 1500 * time.Millisecond
	againTimes = 5 // number of attempts
)

// leaveWithin is the maximum time for sending a change, or the information that this node leaves.
const leaveWithin = 2 * time.Second

// Errors of Join.
var (
	ErrNobody    = errors.New("member: no node of the cluster answered")
	ErrOtherKey  = errors.New("member: another gossip key, or another cluster")
	ErrPortTaken = errors.New("member: the gossip port is taken")
)

// errOutvoted is returned when a majority of the known nodes has another gossip key, and no node has this one. A minority may be
// outdated itself, and the node with the right keys must not give up.
var errOutvoted = fmt.Errorf("%w", ErrOtherKey)

// Cluster is this node's membership in the cluster. Its methods are safe for concurrent use.
type Cluster struct {
	opts     Options
	register *registry
	list     *memberlist.Memberlist
	addr     string // of its gossip; memberlist's own copy cannot be read while it is updated
	cancel   context.CancelFunc
	done     sync.WaitGroup
	closing  sync.Once
	clock    atomic.Pointer[string] // the result of ClockOff

	// updating allows one update at a time: of two at once, memberlist may send the earlier one last. Its holder waits
	// for a timer, so it is not a sync.Mutex, whose waiters would stop the clock of synctest.
	updating *semaphore.Weighted
}

// Join starts to listen, and tries to reach the seeds. With Options.Must it returns when one of them has answered, with
// Options.Named when all of them were asked, and otherwise immediately. It continues to try to reach them in the background.
//
// Errors: those of Validate, ErrPortTaken, ErrNobody, ErrOtherKey, ErrNameTaken, ErrCopied, ErrTwoBirths, ErrOlder and
// ErrAbandoned, each with the remedy, and those of ctx.
func Join(ctx context.Context, opts Options) (*Cluster, error) {
	if err := opts.Validate(); err != nil {
		return nil, err
	}
	opts.EnsureDefaults()
	r := newRegister(opts.Self, opts.Now)
	d := &delegate{r: r, logger: opts.Logger}
	conf := opts.config()
	ring, err := memberlist.NewKeyring(opts.Accepted, opts.Key)
	if err != nil {
		return nil, fmt.Errorf("member: %w", err)
	}
	conf.Keyring = ring
	conf.Logger = newGossipLog(opts.Logger)
	conf.Delegate, conf.Events, conf.Alive, conf.Merge = d, d, d, d
	// memberlist's tickers count from this moment, and should fire when the node is awake anyway.
	if !backoff.Sleep(ctx, pace.Next(opts.Now(), conf.GossipInterval)) {
		return nil, ctx.Err()
	}
	list, err := memberlist.Create(conf)
	if err != nil {
		if strings.Contains(err.Error(), "address already in use") {
			return nil, fmt.Errorf("gossip port %d on %s is taken by another program: stop that program, or choose another port: %w", opts.Port, opts.Bind, ErrPortTaken)
		}
		return nil, fmt.Errorf("member: %w", err)
	}
	running, cancel := context.WithCancel(context.Background())
	c := &Cluster{opts: opts, register: r, list: list, addr: list.LocalNode().Address(), cancel: cancel}
	c.updating = semaphore.NewWeighted(1)
	if opts.Must || opts.Named {
		if err := c.joinFirst(ctx); err != nil {
			return nil, errors.Join(err, c.Close())
		}
	}
	c.done.Add(1)
	go c.reconnect(running)
	return c, nil
}

// joinFirst tries to reach the first other node. It returns without one if this node may be alone.
func (c *Cluster) joinFirst(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, c.opts.Within)
	defer cancel()
	for {
		err := c.ask(c.opts.Seeds)
		if err == nil && !c.alone() {
			return nil
		}
		if err == nil {
			err = fmt.Errorf("%s: this is the address of this node itself: %w", strings.Join(c.opts.Seeds, ", "), ErrNobody)
		}
		switch {
		case errors.Is(err, ErrTwoBirths), errors.Is(err, ErrOlder):
			return err
		case !c.opts.Must: // all nodes may be starting, an address may belong to another machine, or the last process of this node may not be known to be dead yet
			return nil
		case errors.Is(err, ErrOtherKey), errors.Is(err, ErrAbandoned):
			return err
		}
		if !backoff.Sleep(ctx, retryEvery) {
			return err
		}
	}
}

// ask joins the nodes that answer at the given addresses.
func (c *Cluster) ask(addrs []string) error {
	var full []string
	var unresolved error
	for _, a := range addrs {
		found, err := c.resolve(a)
		full, unresolved = append(full, found...), errors.Join(unresolved, err)
	}
	if len(full) == 0 {
		return unresolved
	}
	// memberlist reports no error if any address answers, so this node's own answer would hide the refusals of the others.
	if full = slices.DeleteFunc(full, func(addr string) bool { return addr == c.addr }); len(full) == 0 {
		return nil
	}
	c.register.mu.Lock()
	c.register.mu.trouble = nil
	c.register.mu.Unlock()
	slices.Sort(full)
	full = slices.Compact(full)
	_, err := c.list.Join(full)
	c.register.mu.Lock()
	trouble := c.register.mu.trouble
	c.register.mu.Unlock()
	if trouble != nil {
		return trouble
	}
	return explain(addrs, len(full)+1, err)
}

func (c *Cluster) withPort(addr string) string {
	if _, _, err := net.SplitHostPort(addr); err == nil || c.opts.Port == 0 {
		return addr
	}
	return net.JoinHostPort(strings.Trim(addr, "[]"), strconv.Itoa(c.opts.Port))
}

// explain adds the remedy to an error of memberlist, which can be identified only by its text. nodes counts those that were
// asked, and this one.
func explain(addrs []string, nodes int, err error) error {
	if err == nil {
		return nil
	}
	where, text := strings.Join(slices.Compact(slices.Sorted(slices.Values(addrs))), ", "), err.Error()
	switch {
	case strings.Count(text, "could decrypt") > nodes/2: // nodes of other clusters close the connection instead
		return fmt.Errorf("%s: the other nodes use another gossip key: this node has missed a phase of parley cluster rotate-keys, or is more than one phase ahead. "+
			"Copy ca.crt, gossip.key and its own two files of the cluster's phase to its folder of keys, and start it again. Keep its data folder: %w", where, errOutvoted)
	case strings.Contains(text, "could decrypt"), strings.Contains(text, "ncrypt"):
		return fmt.Errorf("%s: uses another gossip key: give both nodes keys of the same parley cluster init-keys. "+
			"If one has missed a phase of parley cluster rotate-keys, copy the current files to it and restart it with its data folder: %w", where, ErrOtherKey)
	case strings.Contains(text, "EOF"), strings.Contains(text, "reset by peer"), strings.Contains(text, "broken pipe"), strings.Contains(text, "closed pipe"):
		return fmt.Errorf("%s: closed the connection: check that this is the gossip port of a node of this cluster, with keys of the same parley cluster init-keys: %w", where, ErrOtherKey)
	}
	return fmt.Errorf("%s: no answer: check that a node runs there, and that its gossip port is reachable with TCP and UDP (%s): %w", where, strings.Join(strings.Fields(text), " "), ErrNobody)
}

func (c *Cluster) alone() bool {
	v, _ := c.register.view()
	for _, m := range v.Members {
		if m.Alive && m.Name != c.opts.Self.Name {
			return false
		}
	}
	return true
}

// reconnect tries to reach lost nodes, and the seeds if no other node is left, until the cluster is closed.
func (c *Cluster) reconnect(ctx context.Context) {
	defer c.done.Done()
	t := time.NewTimer(againAfter)
	defer t.Stop()
	refused := "" // the last reason for a refusal
	for n := 0; ; n++ {
		seeds := n <= againTimes || n%seedsEvery == 0 || c.alone()
		if addrs := c.missingAddrs(seeds); len(addrs) > 0 {
			err := c.ask(addrs)
			if seeds && errors.Is(err, errOutvoted) && c.opts.Abandoned != nil {
				c.opts.Abandoned(err)
			}
			switch was := refused; {
			case err == nil || errors.Is(err, ErrNobody):
				refused = ""
			default:
				refused = err.Error()
				if refused != was {
					c.opts.Logger.Warn("member: this node was refused by others", "err", err)
				}
			}
		}
		c.repeatDropped()
		if err := c.register.tooOld(); err != nil && c.opts.Older != nil {
			c.opts.Older(err)
		}
		if err := c.register.abandoned(); err != nil && c.opts.Abandoned != nil {
			c.opts.Abandoned(err)
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
			if n < againTimes {
				t.Reset(againAfter)
			} else {
				t.Reset(lookEvery)
			}
		}
	}
}

// missingAddrs returns the addresses of nodes that this node does not see.
func (c *Cluster) missingAddrs(seeds bool) (addrs []string) {
	if seeds {
		addrs = append(addrs, c.opts.Seeds...)
	}
	v, _ := c.register.view()
	for _, m := range v.Members {
		if !m.Alive && !m.Replaced && m.Gossip != "" && m.Name != c.opts.Self.Name {
			addrs = append(addrs, m.Gossip)
		}
	}
	return addrs
}

// View returns the current members, and a channel that is closed at the next change.
func (c *Cluster) View() (View, <-chan struct{}) { return c.register.view() }

// AddRecorded adds the nodes that are recorded in the cluster's log. The node tries to reach missing ones, and refuses replaced
// ones.
func (c *Cluster) AddRecorded(all []Record) { c.register.addRecorded(all) }

// SetVersion sets the cluster version that was read from the log, and informs the other nodes. The version never decreases.
func (c *Cluster) SetVersion(version int) {
	if c.register.setVersion(version) {
		c.announce()
	}
}

// SetUnindexed sets Info.Unindexed without waiting for anything. It has no effect while another change is being sent,
// so it has to be repeated.
func (c *Cluster) SetUnindexed(shards ShardSet) {
	if c.Self().Unindexed == shards || !c.updating.TryAcquire(1) {
		return
	}
	defer c.updating.Release(1)
	c.register.set(func(i *Info) { i.Unindexed = shards })
	_ = c.list.UpdateNode(time.Nanosecond) // its only error is the timeout, and the change is sent all the same
}

// announce sends what this node reports about itself, and waits for a short time until that is done. It is no error if
// that takes longer, as when the process stalls or the other nodes are dead: memberlist goes on sending the change.
func (c *Cluster) announce() {
	_ = c.updating.Acquire(context.Background(), 1) // it fails only when the context ends
	defer c.updating.Release(1)
	if err := c.list.UpdateNode(leaveWithin); err != nil {
		c.opts.Logger.Warn("member: the other nodes are informed late", "err", err)
	}
}

// repeatDropped announces this node again if memberlist has dropped its last change. memberlist does so without an
// error if it refutes a report about this node at the same moment.
func (c *Cluster) repeatDropped() {
	if c.register.announced() || !c.updating.TryAcquire(1) {
		return
	}
	defer c.updating.Release(1)
	_ = c.list.UpdateNode(time.Nanosecond) // its only error is the timeout
}

// Version returns the highest cluster version that any node has reported, or 0 if there is none.
func (c *Cluster) Version() int {
	c.register.mu.Lock()
	defer c.register.mu.Unlock()
	return c.register.version()
}

// Self returns what this node reports about itself.
func (c *Cluster) Self() Info { return c.register.self() }

// Addr returns the gossip address of this node.
func (c *Cluster) Addr() string { return c.addr }

// Admit accepts or refuses a node that connects; see link.Options.Admit.
func (c *Cluster) Admit(node id.ID, name string) error { return c.register.admit(node, name) }

// Set changes what this node reports about itself: State, Health, Skewed, Birth and Client. It waits for a short time until the change
// was sent. It fails only if the description of the node cannot be encoded.
func (c *Cluster) Set(change func(*Info)) error {
	if _, err := c.register.set(change).encode(); err != nil {
		return err
	}
	c.announce()
	return nil
}

// Leave informs the other nodes that this node leaves, so that they do not have to detect a failure, and closes the cluster. It
// has no effect after Close.
func (c *Cluster) Leave() error { return c.end(true) }

// Close stops without informing the other nodes, like a killed process. A second call has no effect.
func (c *Cluster) Close() error { return c.end(false) }

func (c *Cluster) end(goodbye bool) (err error) {
	c.closing.Do(func() {
		c.cancel()
		c.done.Wait()
		if goodbye {
			if err := c.list.Leave(leaveWithin); err != nil { // they may all be stopping too
				c.opts.Logger.Warn("member: the other nodes were not informed", "err", err)
			}
		}
		err = c.list.Shutdown()
	})
	return err
}
