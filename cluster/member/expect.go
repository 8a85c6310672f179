package member

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"parley/engine/id"
	"parley/internal/backoff"
)

// questionCreate asks a node whether the sender may create the cluster. Its body contains the ids of the expected nodes.
const questionCreate = "create-cluster"

// logWaitEvery is how often a node logs why it waits for its cluster.
const logWaitEvery = 10 * time.Second

// rankPause is the difference between the pauses of two nodes that wait for their cluster.
const rankPause = retryEvery / 4

// Expected describes the first nodes of a cluster, which all start with the same arguments. See DESIGN.md.
type Expected struct {
	Seeds []string // one for each node
	// Discover is a name with the addresses of all nodes, which finds those that were added later; empty: none.
	Discover string
	// WasMember reports that this node's folder shows traces of a cluster. It then only joins one.
	WasMember bool
	// Permit is asked again and again while all expected nodes are without a cluster. As long as it returns an error,
	// this node does not create one, but agrees if another node wants to.
	Permit func(context.Context) error
	// Waiting is told after each attempt why the node still waits; nil: nobody is told.
	Waiting func(reason error)
}

// expectation is the state of Await.
type expectation struct {
	Expected
	c        *Cluster
	requests *PeerRequests
	agreed   atomic.Pointer[[]byte] // the body of the questionCreate that this node agrees to; nil: none
	rank     int                    // the position of this node among the expected ones, by name
	refused  map[string]time.Time   // since when each seed has refused this node without interruption
}

// errWaiting wraps the reasons why a node can neither join nor create its cluster yet.
var errWaiting = errors.New("not yet")

// Await is for a node without a store. It waits until one of the expected nodes belongs to a cluster, and returns the secret of
// that cluster. It returns the zero Secret if this node has to create the cluster: Expected.Permit allows it, and all expected
// nodes are without one and have agreed.
//
// Errors: ErrTwoBirths; ErrOtherKey and the other refusals of Join, if one lasts for Options.Within; those of ctx.
func (c *Cluster) Await(ctx context.Context, requests *PeerRequests, expected Expected) (Secret, error) {
	e := &expectation{Expected: expected, c: c, requests: requests, refused: map[string]time.Time{}}
	requests.Answer(questionCreate, e.answer)
	defer e.agreed.Store(nil)
	tell := rate.Sometimes{Interval: logWaitEvery}
	for {
		secret, err := e.try(ctx)
		if !errors.Is(err, errWaiting) {
			return secret, err
		}
		level := slog.LevelInfo
		if len(e.refused) > 0 {
			level = slog.LevelWarn
		}
		tell.Do(func() { c.opts.Logger.Log(ctx, level, "member: this node waits for its cluster", "reason", err) })
		if e.Waiting != nil {
			e.Waiting(err)
		}
		// Nodes that try at the same moment refuse each other, so each has another pause.
		if !backoff.Sleep(ctx, retryEvery+time.Duration(e.rank)*rankPause) {
			return Secret{}, ctx.Err()
		}
	}
}

// try makes one attempt of Await.
func (e *expectation) try(ctx context.Context) (Secret, error) {
	nodes, missing, err := e.contact()
	if err != nil {
		return Secret{}, err
	}
	if members := slices.DeleteFunc(slices.Clone(nodes), func(m Member) bool { return m.Birth == 0 }); len(members) > 0 {
		e.agreed.Store(nil) // before this node can have the key
		return e.join(ctx, members)
	}
	if missing == nil && e.Discover != "" {
		missing = e.discover()
	}
	err = cmp.Or(missing, e.mayCreate(nodes))
	if err != nil {
		e.agreed.Store(nil)
		return Secret{}, fmt.Errorf("%w: %w", errWaiting, err)
	}
	var ids []byte
	for _, m := range nodes {
		ids = append(ids, m.ID[:]...)
	}
	e.rank = slices.IndexFunc(nodes, func(m Member) bool { return m.ID == e.c.opts.Self.ID })
	e.agreed.Store(&ids)
	if err := e.Permit(ctx); err != nil {
		return Secret{}, fmt.Errorf("%w: %w", errWaiting, err)
	}
	e.agreed.Store(nil)                                        // of two nodes that try, the one that began later is refused by the other
	for _, m := range slices.Delete(nodes, e.rank, e.rank+1) { // gossip may be out of date, so each node is asked
		once, cancel := context.WithTimeout(ctx, leaveWithin)
		_, err := e.requests.Ask(once, m.ID, questionCreate, ids)
		cancel()
		if err != nil {
			e.agreed.Store(&ids)
			return Secret{}, fmt.Errorf("%w: %s has not agreed to a new cluster: %w", errWaiting, m.Name, err)
		}
	}
	return Secret{}, nil
}

// contact contacts the seeds, and returns the living nodes at their addresses, sorted by name. missing says why a seed has none.
// err is a refusal that has lasted too long.
func (e *expectation) contact() (nodes []Member, missing, err error) {
	byName := slices.ContainsFunc(e.Seeds, func(seed string) bool { return hasName(seed, e.c.opts.Self.Name) })
	for _, seed := range e.Seeds {
		addrs, problem := e.c.resolve(seed)
		if problem == nil && !slices.Contains(addrs, e.c.Addr()) {
			problem = e.c.ask(addrs)
		}
		if err := e.noteRefusal(seed, problem); err != nil {
			return nil, nil, err
		}
		view, _ := e.c.View()
		i := slices.IndexFunc(view.Members, func(m Member) bool { return m.Alive && slices.Contains(addrs, m.Gossip) })
		switch {
		case problem != nil:
		case i < 0:
			problem = fmt.Errorf("%s: no node advertises this address", seed)
		case slices.ContainsFunc(nodes, func(m Member) bool { return m.ID == view.Members[i].ID }):
			problem = fmt.Errorf("%s: --join names the node %s twice", seed, view.Members[i].Name)
		default:
			m := view.Members[i]
			nodes = append(nodes, m)
			if byName && !slices.Contains(addrs, e.c.withPort(seed)) && !hasName(seed, m.Name) { // DNS is out of date, and the address was reused
				problem = fmt.Errorf("%s: leads to a node with another name, %s", seed, m.Name)
			}
		}
		missing = errors.Join(missing, problem)
	}
	slices.SortFunc(nodes, func(a, b Member) int { return strings.Compare(a.Name, b.Name) })
	return nodes, missing, nil
}

// discover contacts the nodes that are not known yet, so that mayCreate sees them. Those that do not answer are left out.
func (e *expectation) discover() error {
	addrs, err := e.c.resolve(e.Discover)
	view, _ := e.c.View()
	addrs = slices.DeleteFunc(addrs, func(addr string) bool {
		return slices.ContainsFunc(view.Members, func(m Member) bool { return m.Alive && m.Gossip == addr })
	})
	if len(addrs) > 0 {
		_ = e.c.ask(addrs) // a pod has its address before its process runs
	}
	return err
}

// hasName reports whether the host name of a seed begins with the name of a node, as that of a pod does.
func hasName(seed, name string) bool {
	rest, found := strings.CutPrefix(strings.ToLower(seed), name)
	return found && (rest == "" || rest[0] == '.' || rest[0] == ':')
}

// noteRefusal returns an error if the seed has refused this node for Options.Within. A shorter refusal is no mistake: a name may
// still lead to the previous address of a node, and the previous process of this node may not be known to be dead yet.
func (e *expectation) noteRefusal(seed string, problem error) error {
	if problem == nil || errors.Is(problem, ErrNobody) {
		delete(e.refused, seed)
		return nil
	}
	now := e.c.opts.Now()
	if _, before := e.refused[seed]; !before {
		e.refused[seed] = now
	}
	if now.Sub(e.refused[seed]) < e.c.opts.Within {
		return nil
	}
	return fmt.Errorf("%s refuses this node. --join must name only the nodes of this cluster, and each cluster needs its own keys: %w", seed, problem)
}

// join fetches the secret from one of the expected nodes that belong to a cluster.
func (e *expectation) join(ctx context.Context, members []Member) (secret Secret, err error) {
	for _, m := range members[1:] {
		if m.Birth != members[0].Birth {
			return Secret{}, fmt.Errorf("%s and %s belong to different clusters: --join must name only the nodes of one, and each cluster needs its own keys: %w", members[0].Name, m.Name, ErrTwoBirths)
		}
	}
	for _, m := range members {
		if secret, err = keyFrom(ctx, e.requests, m); err == nil {
			return secret, nil
		}
	}
	return Secret{}, fmt.Errorf("%w: %w", errWaiting, err)
}

// mayCreate returns the reason why this node takes no part in creating a cluster with these nodes, or nil.
func (e *expectation) mayCreate(nodes []Member) error {
	view, _ := e.c.View()
	for _, m := range view.Members {
		if m.Birth != 0 && !m.Replaced {
			return fmt.Errorf("%s belongs to a cluster, but no node that --join names does", m.Name)
		}
	}
	switch {
	case e.WasMember:
		return errors.New("this node belonged to a cluster, and no node that --join names has its data. To begin a new cluster, remove the data folder")
	case !slices.ContainsFunc(nodes, func(m Member) bool { return m.ID == e.c.opts.Self.ID }):
		return errors.New("the nodes that --join names have not created it")
	}
	return nil
}

// answer answers questionCreate.
func (e *expectation) answer(_ id.ID, ids []byte) ([]byte, error) {
	if agreed := e.agreed.Load(); agreed == nil || !bytes.Equal(*agreed, ids) {
		return nil, errors.New("it does not wait for the same nodes: check that all have the same --expect and --join, and read its log")
	}
	return nil, nil
}
