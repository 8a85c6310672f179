package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"golang.org/x/time/rate"

	"parley/cluster/backup"
	"parley/cluster/journal"
	"parley/internal/backoff"
	"parley/node/admin"
	"parley/node/keystore"
)

const (
	// recheckBackups is how often a node without a centre looks for backups.
	recheckBackups = 5 * time.Second
	// recheckInit is how often a node that is alone looks whether it may create a centre.
	recheckInit = 200 * time.Millisecond
	// initLasts is how long a request of parley init is valid. The command repeats its request, so a command that
	// has ended creates no centre later.
	initLasts = 3 * time.Second
)

// errNoInit is why a node does not create a centre unless an operator asks for it.
var errNoInit = errors.New("it has no data, and creates a centre only when it is told to. " +
	"For a new centre, run parley init with the --config or --data of this node. " +
	"If the node has lost its data, start it with --join and the address of another node, or restore a backup")

// initState is what a node that starts shares with the requests of parley init.
type initState struct {
	sync.Mutex
	status    admin.InitStatus
	refusal   error     // why the request needs --new-centre; nil: it does not
	until     time.Time // the end of the latest request
	newCentre bool      // the latest request has --new-centre
}

// initCentre answers parley init. A node that waits for a centre may create one for the next initLasts.
func (n *Node) initCentre(_ context.Context, r admin.OperatorRequest) (any, error) {
	s := &n.init
	s.Lock()
	defer s.Unlock()
	if s.status.Waiting == "" {
		return s.status, nil
	}
	if s.refusal != nil && !r.NewCentre {
		return nil, fmt.Errorf("nothing was created on this node: %w", s.refusal)
	}
	s.until = n.opts.Now().Add(initLasts)
	s.newCentre = r.NewCentre
	return s.status, nil
}

func (s *initState) setStatus(status admin.InitStatus) {
	s.Lock()
	defer s.Unlock()
	s.status = status
}

// foundingGuard keeps a node without data from creating an empty centre in place of one that was lost.
// The node writes only the operator's key meanwhile, so parley restore accepts the data folder. See DESIGN.md.
type foundingGuard struct {
	node   *Node
	keys   keystore.Keys
	places []*backupPlace
	next   time.Time // of the next search
	remind rate.Sometimes
}

// backupPlace is a location in which a lost centre may have left backups.
type backupPlace struct {
	location   string
	finder     backupFinder
	found      string // the newest backup there
	unreadable error  // of the last search
}

func (n *Node) newFoundingGuard(k keystore.Keys) *foundingGuard {
	g := &foundingGuard{node: n, keys: k, remind: rate.Sometimes{Interval: time.Minute}}
	for _, location := range []string{n.conf.Backup.Destination(), n.conf.LocalBackups()} {
		g.places = append(g.places, &backupPlace{location: location, finder: backupFinder{node: n}})
	}
	return g
}

// check returns the reason why the node must not create a centre now, or nil. It logs the reason from time to time.
func (g *foundingGuard) check(ctx context.Context) error {
	reason := g.objection(ctx)
	if reason != nil && ctx.Err() == nil {
		g.remind.Do(func() { g.node.log.Warn("this node waits for a centre", "reason", reason) })
	}
	return reason
}

// objection is check without the log. Its errors include the remedy.
func (g *foundingGuard) objection(ctx context.Context) error {
	n := g.node
	if !n.opts.NewCentre && !n.opts.Now().Before(g.next) {
		g.search(ctx)
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if restored, _ := journal.Exists(vfs.Default, n.conf.Data); restored {
		return errors.New("its data folder was filled meanwhile: restart this node with the keys of the restored cluster")
	}
	refusal := g.refusal()
	s := &n.init
	s.Lock()
	defer s.Unlock()
	s.refusal = refusal
	asked := n.opts.Now().Before(s.until)
	switch {
	case refusal != nil && !(asked && s.newCentre):
		return refusal
	case n.opts.AwaitInit && !asked:
		return errNoInit
	}
	return nil
}

// search looks for the backups of any cluster, because the keys of a single node are lost with its data folder.
func (g *foundingGuard) search(ctx context.Context) {
	for _, p := range g.places {
		found, err := p.finder.find(ctx, p.location, backup.Newest)
		p.unreadable = err
		if err == nil { // a store that fails after it has shown backups releases no node
			p.found = found
		}
	}
	g.next = g.node.opts.Now().Add(recheckBackups)
}

// refusal returns an error with the remedy if the last search has found backups.
func (g *foundingGuard) refusal() error {
	i := slices.IndexFunc(g.places, func(p *backupPlace) bool { return p.found != "" })
	if i < 0 {
		return nil
	}
	place, conf := g.places[i], g.node.conf
	first := "stop this node, and run"
	command := fmt.Sprintf("parley restore %s --until latest --data %s --name %s",
		place.location, conf.Data, g.keys.Identity.Name())
	if conf.Peers.Keys != "" {
		first = "stop all nodes, make NEW_KEYS with parley cluster init-keys, and run on one node"
		command += " --keys NEW_KEYS"
	}
	if g.node.opts.ConfigFile != "" {
		command += " --config " + g.node.opts.ConfigFile
	}
	if conf.Backup.Encrypted() {
		command += " --identity PRIVATE_KEY"
	}
	return fmt.Errorf("it has no data and creates no empty centre, because %s has backups, such as %s. "+
		"To get that centre back, %s: %s (see \"After the loss of all data\" in the manual). "+
		"To begin an empty centre instead, run parley init --new-centre", place.location, place.found, first, command)
}

// unchecked returns a warning if a place could not be searched, or "".
func (g *foundingGuard) unchecked() string {
	for _, p := range g.places {
		if p.unreadable != nil {
			return fmt.Sprintf("%s cannot be read, so it may have the backups of a lost centre: %v", p.location, p.unreadable)
		}
	}
	return ""
}

// listen lets parley init reach the node. Errors: journal.ErrForeign, and those of the file system.
func (g *foundingGuard) listen() error {
	n := g.node
	if err := journal.Prepare(vfs.Default, n.conf.Data); err != nil {
		return err
	}
	n.init.setStatus(admin.InitStatus{Waiting: "it looks for its centre"})
	n.publishOperatorKey()
	return nil
}

// tell shows operators why the node waits.
func (g *foundingGuard) tell(reason error) {
	g.node.starting(reason.Error())
	g.node.init.setStatus(admin.InitStatus{Waiting: reason.Error()})
}

// end records that the node waits no longer, because it creates a centre or joins one.
func (g *foundingGuard) end(creates bool) {
	n := g.node
	n.starting("it creates its data folder")
	status := admin.InitStatus{Created: creates}
	if creates {
		status.Warning = g.unchecked()
	}
	if status.Warning != "" {
		n.log.Warn("the centre is created without a check for backups", "reason", status.Warning)
	}
	n.init.setStatus(status)
}

// await waits until a node that is alone may create a centre. Errors: those of listen and of ctx.
func (g *foundingGuard) await(ctx context.Context) error {
	if err := g.listen(); err != nil {
		return err
	}
	for {
		reason := g.check(ctx)
		if reason == nil {
			g.end(true)
			return nil
		}
		g.tell(reason)
		if !backoff.Sleep(ctx, recheckInit) {
			return ctx.Err()
		}
	}
}

// warnOfNewCentre reminds operators of a node with data that Options.NewCentre has done its work.
func (n *Node) warnOfNewCentre() {
	if !n.opts.NewCentre {
		return
	}
	const note = "remove --new-centre or PARLEY_NEW_CENTRE: this centre exists, " +
		"and after a loss of all data the option would allow an empty one in its place"
	n.log.Warn(note)
	n.checks.Note("new-centre", func() string { return note })
}
