package member

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"parley/engine/id"
)

// Errors of admission. Their text includes the remedy.
var (
	ErrNameTaken = errors.New("member: a running node has this name")
	ErrCopied    = errors.New("member: two nodes use copies of one data folder")
	ErrTwoBirths = errors.New("member: another cluster that was created with the same keys")
	ErrReplaced  = errors.New("member: node was replaced")
	ErrOlder     = errors.New("member: an older parley than the cluster's version")
	ErrAbandoned = errors.New("member: the cluster was recovered without this node")
)

// registry stores the nodes, with one id per name and one name per id. It makes no calls to memberlist, so that memberlist may
// call it while holding its own lock.
type registry struct {
	now func() time.Time

	mu struct {
		sync.Mutex
		self     Info
		names    map[string]Member
		replaced map[id.ID]Member
		version  uint64
		changed  chan struct{} // closed at the next change
		trouble  error         // reason why the last merge was refused
		older    error         // set if this node does not support the cluster's version
		left     error         // set if a node of the recovered cluster was seen
	}
}

func newRegister(self Info, now func() time.Time) *registry {
	r := &registry{now: now}
	r.mu.self = self
	r.mu.names, r.mu.replaced = map[string]Member{}, map[id.ID]Member{}
	r.mu.changed = make(chan struct{})
	return r
}

// set changes what this node reports about itself.
func (r *registry) set(change func(*Info)) Info {
	r.mu.Lock()
	defer r.mu.Unlock()
	change(&r.mu.self)
	return r.mu.self
}

func (r *registry) self() Info {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.mu.self
}

// admit accepts or refuses a node by its id and name.
func (r *registry) admit(node id.ID, name string) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.judge(Info{ID: node, Name: name})
}

// judge is like admit, but also compares the fingerprints of the clusters; 0 means that there is none. The lock must be held.
func (r *registry) judge(i Info) error {
	self, node, name := r.mu.self, i.ID, i.Name
	if i.Birth != 0 && self.Birth != 0 && i.Birth != self.Birth {
		return r.checkLineage(i)
	}
	if node == self.ID && name != self.Name {
		return copied(name, self.Name)
	}
	if name == self.Name && node != self.ID {
		return fmt.Errorf("node %s has the name %s: give the new node another name with --name, and its own keys: %w", self.ID, name, ErrNameTaken)
	}
	if old, was := r.mu.replaced[node]; was {
		return fmt.Errorf("node %s, called %s, was replaced, and its replicas are on other nodes: start it with an empty data folder and --join: %w", node, old.Name, ErrReplaced)
	}
	for _, m := range r.mu.names {
		switch {
		case m.ID == node && m.Name != name:
			return copied(name, m.Name)
		case m.Name == name && m.ID != node && m.Alive:
			return fmt.Errorf("node %s has the name %s and is running at %s: stop it, or give the new node another name with --name: %w", m.ID, name, m.Gossip, ErrNameTaken)
		}
	}
	return nil
}

func copied(a, b string) error {
	return fmt.Errorf("%s uses the id of node %s, because one data folder is a copy of the other, or the node was renamed: start one of them with an empty folder, or with its old name: %w", a, b, ErrCopied)
}

// setVersion sets the cluster's version, which never decreases, and reports whether it has changed.
func (r *registry) setVersion(version int) (news bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	news = version > r.mu.self.Version
	r.mu.self.Version = max(r.mu.self.Version, version)
	return news
}

// version returns the cluster's version as far as this node knows; 0: unknown. The lock must be held.
func (r *registry) version() int {
	v := r.mu.self.Version
	for _, m := range r.mu.names {
		v = max(v, m.Version)
	}
	return v
}

// checkVersion refuses a node that does not support the cluster's version. The lock must be held.
func (r *registry) checkVersion(i Info) error {
	switch v, self := r.version(), r.mu.self; {
	case i.Version > self.Newest && self.Newest > 0:
		r.mu.older = TooOld(self.Name, self.Newest, i.Version)
		return r.mu.older
	case v > i.Newest && i.Newest > 0:
		return TooOld(i.Name, i.Newest, v)
	}
	return nil
}

// tooOld returns the reason why this node must stop because it does not support the cluster's version, or nil if it may continue.
func (r *registry) tooOld() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.mu.older
}

// TooOld returns the error for a node that does not support the cluster's version.
func TooOld(name string, knows, cluster int) error {
	return fmt.Errorf("the cluster is at version %d, but the parley on %s supports only versions up to %d: install the same version of parley on %s as on the other nodes: %w", cluster, name, knows, name, ErrOlder)
}

// put stores what gossip has reported about a node.
func (r *registry) put(m Member) {
	r.mu.Lock()
	defer r.mu.Unlock()
	old, known := r.mu.names[m.Name]
	switch {
	case known && old.ID != m.ID && old.State == Joining:
		// A node without a store has no replicas to give up. It must not be refused from now on, because this report may be an
		// outdated one about its previous process, which it will correct.
	case known && old.ID != m.ID:
		old.Replaced, old.Alive = true, false
		r.mu.replaced[old.ID] = old
	case known && old.Alive == m.Alive && old.Run == m.Run:
		m.Since = old.Since
	}
	if m.Since.IsZero() {
		m.Since = r.now()
	}
	if known && old == m {
		return
	}
	r.mu.names[m.Name] = m
	r.notify()
}

// markLost records that a node has left or is dead.
func (r *registry) markLost(name string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if m, known := r.mu.names[name]; known && m.Alive {
		m.Alive, m.Since = false, r.now()
		r.mu.names[name] = m
		r.notify()
	}
}

// Record is the record of a node in the cluster's log.
type Record struct {
	ID           id.ID
	Name         string
	Link, Gossip string // its last addresses
	Zone         string // its last zone
	Newest       int    // newest cluster version that it supported; 0: unknown
	Replaced     bool
}

// Member returns the node as a member that has been gone since the given time.
func (k Record) Member(since time.Time) Member {
	return Member{
		ID: k.ID, Name: k.Name, Link: k.Link, Zone: k.Zone, Newest: k.Newest,
		State: Serving, Gossip: k.Gossip, Since: since, Replaced: k.Replaced,
	}
}

// addRecorded adds recorded nodes that gossip has not reported since this process was started.
func (r *registry) addRecorded(all []Record) {
	r.mu.Lock()
	defer r.mu.Unlock()
	changed := false
	for _, k := range all {
		m := k.Member(r.now())
		_, gone := r.mu.replaced[k.ID]
		now, seen := r.mu.names[k.Name]
		switch {
		case gone, k.ID == r.mu.self.ID:
		case k.Replaced && seen && now.ID == k.ID: // no other node with this name has replaced it
			now.Replaced, now.Alive = true, false
			r.mu.replaced[k.ID] = now
			delete(r.mu.names, k.Name)
			changed = true
		case k.Replaced:
			r.mu.replaced[k.ID] = m
			changed = true
		case !seen:
			r.mu.names[k.Name] = m
			changed = true
		}
	}
	if changed {
		r.notify()
	}
}

// notify signals a change. The lock must be held.
func (r *registry) notify() {
	r.mu.version++
	close(r.mu.changed)
	r.mu.changed = make(chan struct{})
}

// View is the membership as seen by one node.
type View struct {
	Version uint64   // increases with every change
	Members []Member // sorted by name, including this node; replaced nodes are at the end
}

func (r *registry) view() (View, <-chan struct{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	v := View{Version: r.mu.version, Members: sorted(r.mu.names)}
	v.Members = append(v.Members, sorted(r.mu.replaced)...)
	return v, r.mu.changed
}

func sorted[K comparable](set map[K]Member) []Member {
	return slices.SortedFunc(maps.Values(set), func(a, b Member) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), slices.Compare(a.ID[:], b.ID[:]))
	})
}

func nameTaken(i Info, gossip string, self Info) error {
	if i.ID == self.ID {
		return fmt.Errorf("a node with the id and name of this one is running at %s: if the data folder was copied, start this node with an empty one and its own name and keys; if the node has just moved, wait a few seconds: %w", gossip, ErrCopied)
	}
	return fmt.Errorf("node %s has the name %s and is running at %s: give this node another name with --name, and its own keys; if that node has just stopped, wait a few seconds: %w", i.ID, i.Name, gossip, ErrNameTaken)
}
