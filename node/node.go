// Package node assembles a parley server from the other packages, and defines the order in which its parts start and stop. See DESIGN.md.
package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors/actornode"
	"parley/cluster/backup"
	"parley/cluster/cut"
	"parley/cluster/filestore"
	"parley/cluster/journal"
	"parley/cluster/replica"
	"parley/internal/cpushare"
	"parley/internal/outgoing"
	"parley/node/admin"
	"parley/node/app"
	"parley/node/config"
	"parley/node/core"
	"parley/node/keystore"
	"parley/node/listen"
	"parley/node/ops"
	"parley/privacy"
	"parley/service/admission"
	"parley/web"
)

// Node is a running server: log, actors, indexes, gateway, e-mail and the two listeners.
type Node struct {
	opts     Options
	conf     config.Config
	log      *slog.Logger
	core     *core.Core
	replicas *replica.Host
	queries  *cpushare.Scheduler
	actors   *actornode.Node
	peers    *peers // nil: this node is alone
	senders  *app.Senders
	app      *app.App
	admin    *admin.Server
	outgoing *outgoing.Client

	init       initState
	admission  *admission.Controller
	checks     ops.Checks
	probes     *ops.Probes
	server     *http.Server
	opsServer  *ops.Server
	registries []*ops.Registry
	stopOps    func() error
	stopSweep  context.CancelFunc
	stopMail   func()
	lastUnsent unsentCache
	purges     *privacy.Purges
	retention  sync.WaitGroup

	stopBackups func()
	stopTables  func()
	stopShipper func()
	stopSharing func()
	cutter      *cut.Cutter                    // nil: this node is alone
	shipper     atomic.Pointer[backup.Shipper] // nil without backup.continuous
	fileStore   *filestore.Store               // nil: attachments are kept on the nodes

	pauseVersion atomic.Uint64 // the node counts as paused while its configuration is older
	operatorKey  string        // proves access to the data folder; empty: operators cannot use the node's commands that need that
	keyPublished bool          // this process has written operatorKey into the data folder
}

// stopWithin bounds each step of stopping, so that a client that does not read cannot keep a node running.
const stopWithin = 5 * time.Second

// Bounds of plain HTTP; they do not apply to a WebSocket after its upgrade. readWithin is a 25 MB file at 700 kbit/s.
const (
	readWithin = 5 * time.Minute
	idleWithin = time.Minute
)

// Start starts a node and returns when it serves. Each part starts after those that it needs: the listeners come first, then the log, the actors
// that read it, and the gateway. Clients are served last. ctx bounds only the start.
func Start(ctx context.Context, o Options) (*Node, error) {
	o.ensureDefaults()
	n := &Node{opts: o, conf: o.Config, log: o.Logger, stopMail: func() {}, stopBackups: func() {}, stopShipper: func() {}, stopOps: func() error { return nil }}
	n.stopTables, n.stopSharing = func() {}, func() {}
	var m *discovery
	err := n.drawOperatorKey()
	if err != nil {
		return nil, errors.Join(err, closeListeners(o.Clients, o.Ops))
	}
	if o.Clustered {
		if m, err = n.listenForPeers(); err != nil {
			return nil, errors.Join(err, closeListeners(o.Clients, o.Ops))
		}
	}
	registry := ops.NewRegistry(o.Version)
	n.admission = admission.New(admission.Options{Now: o.Now, Logger: n.log, Registerer: registry})
	n.starting("it opens its data folder and looks for the other nodes")
	n.watchLog(registry)
	n.serveClients(n.budgetFiles(registry))
	n.serveOps()
	if err = n.start(ctx, registry, m); err == nil {
		return n, nil
	}
	n.withdrawOperatorKey()
	err = errors.Join(err, n.server.Close(), n.stopOps())
	if m != nil {
		err = errors.Join(err, closeListeners(m.listener))
	}
	return nil, errors.Join(err, closeListeners(o.Clients, o.Ops))
}

// closeListeners closes listeners that may be nil, or closed already by a part that has failed later.
func closeListeners(all ...net.Listener) (errs error) {
	for _, l := range all {
		if l == nil {
			continue
		}
		if err := l.Close(); !errors.Is(err, net.ErrClosed) {
			errs = errors.Join(errs, err)
		}
	}
	return errs
}

// start starts all parts. m is how the node finds the others of its cluster, nil for one that is alone.
func (n *Node) start(ctx context.Context, registry *ops.Registry, m *discovery) error {
	o := &n.opts
	proxies, err := n.conf.TrustedProxies()
	if err != nil {
		return err
	}
	allowed, err := n.conf.Outgoing.Allowed()
	if err != nil {
		return err
	}
	n.outgoing = outgoing.New(outgoing.Options{Network: o.Network, Allow: allowed, UserAgent: "parley/" + o.Version})
	restored, err := n.readRestoreNote()
	if err != nil {
		return err
	}
	var ui sync.WaitGroup
	defer ui.Wait()
	ui.Go(func() { web.Handler() }) // it reads its files once; later that would compete with the entities that load
	n.queries = n.queryScheduler(registry)
	if err := n.startCore(ctx, registry, m); err != nil {
		return err
	}
	n.startApp(registry, proxies)
	n.registerBackupMetrics(registry)
	n.starting("it prepares to serve clients")
	if n.peers != nil {
		n.watchHealth(registry)
	}
	n.continueDrain()
	n.startAdmin(registry)
	if err := n.pauseRestored(ctx, restored); err != nil {
		return errors.Join(fmt.Errorf("pause the restored centre: %w", err), n.Stop())
	}
	if note := n.pauseNote(); note != "" {
		n.log.Warn(note)
	}
	n.checks.Note("pause", n.pauseNote)
	close(n.opsServer.Started) // not earlier, because parley admin resume must find the pause
	if err := n.repeatRevocations(ctx); err != nil {
		return errors.Join(fmt.Errorf("repeat the revocations since the backup: %w", err), n.Stop())
	}
	if err := n.repeatErasures(ctx); err != nil { // operators can release an entity meanwhile; no client and no e-mail comes before
		return errors.Join(fmt.Errorf("repeat the erasures since the backup: %w", err), n.Stop())
	}
	if err := n.startBackups(registry); err != nil {
		return errors.Join(err, n.Stop())
	}
	if err := n.startTables(); err != nil {
		return errors.Join(err, n.Stop())
	}
	handler := n.clientHandler(registry)
	n.starting("")
	n.probes.Started(handler)
	n.shareClients()
	return nil
}

// serveClients answers the probes on the port for clients. All other requests wait until the node has started.
func (n *Node) serveClients(files listen.FileLimit) {
	n.probes = ops.NewProbes(&n.checks, n.opts.Now)
	n.server = &http.Server{
		Handler:           n.probes,
		ReadHeaderTimeout: time.Duration(n.conf.Limits.Hello), ReadTimeout: readWithin, IdleTimeout: idleWithin, MaxHeaderBytes: 16 << 10,
		ErrorLog: slog.NewLogLogger(n.log.Handler(), slog.LevelDebug),
	}
	// The gateway does not exist yet, but only work that it has refused makes the node overloaded.
	shed := func(request []byte) ([]byte, func(net.Conn)) { return n.app.Gateway.Shed(request) }
	go func() {
		if err := n.server.Serve(listen.Paced(n.opts.Clients, n.admission, shed, files)); !errors.Is(err, http.ErrServerClosed) {
			n.log.Error("the server for clients has stopped", "err", err)
		}
	}()
}

// startCore opens the data folder and waits until the shards have leaders, here or on another node, and the configuration
// is known.
func (n *Node) startCore(ctx context.Context, registry prometheus.Registerer, m *discovery) error {
	store, err := n.openLog(ctx, registry, m)
	if err != nil {
		return err
	}
	n.publishOperatorKey() // parley doctor must find a node that waits for its majority
	if err := n.openCore(store, registry); err != nil {
		if n.replicas == nil { // otherwise they have closed the store
			err = errors.Join(err, store.Close())
		}
		return errors.Join(err, n.closePeers())
	}
	if n.peers != nil {
		n.answerPurged()
		n.answerPaused()
		n.answerAttempts()
		n.answerCuts()
		if err := n.peers.bind(n.replicas, n.core, n.load); err != nil {
			return errors.Join(err, n.stopCore())
		}
	}
	if err := n.core.Start(); err != nil {
		return errors.Join(err, n.stopCore())
	}
	if n.peers != nil {
		if err := n.peers.serving(n.replicas); err != nil {
			return errors.Join(err, n.stopCore())
		}
	}
	started := n.opts.Now()
	if err := n.awaitShards(ctx); err != nil {
		return errors.Join(fmt.Errorf("open the shards: %w", err), n.stopCore())
	}
	n.awaitVersion(ctx)
	if v := n.clusterVersion(); v < uint32(n.opts.NewestVersion) {
		n.log.Info("the upgrade is not complete: features of the new release wait for parley cluster raise-version", "cluster_version", v, "newest", n.opts.NewestVersion)
	}
	var sweeping context.Context
	sweeping, n.stopSweep = context.WithCancel(context.Background())
	go n.sweepFiles(sweeping)
	n.watchFileStore(sweeping, registry)
	n.watchForeignBackups(sweeping, registry)
	n.retention.Go(func() { n.core.Eraser.RunRetention(sweeping) })
	n.addChecks(started)
	return nil
}

// openCore creates actors, replicas and indexes on a store. The indexes are stored beside the log that they are derived from.
func (n *Node) openCore(store *journal.Store, registry prometheus.Registerer) (err error) {
	o := &n.opts
	n.senders = n.newSenders(registry)
	a := actornode.Options{
		Handlers: n.senders.Handlers(),
		QueryCPU: n.queries, EntityBytes: int64(o.memoryShare(4, actornode.DefaultEntityBytes)),
		Types: o.Types, Newest: uint32(o.NewestVersion), ClusterVersion: n.clusterVersion,
		Now: o.Now, Rand: o.Rand, Logger: n.log, Registerer: registry,
	}
	r := replica.Options{
		Store: store, Now: o.Now, Logger: n.log, Registerer: registry, Fatal: n.fatal,
		ShardBatches: n.conf.Limits.ShardBatches, ShardBytes: int(n.conf.Limits.ShardBytes), NodeBytes: int(n.conf.Limits.NodeBytes),
	}
	if p := n.peers; p != nil {
		a.Calls, a.Pushes, r.Transport, r.Holders = p.Calls, p.Pushes, &p.Raft, p.holders
		r.Indexed, r.Running = p.indexed, p.running
	}
	if err := n.openFileStore(store, &r); err != nil {
		return err
	}
	n.purges = n.newPurges()
	n.core, err = core.New(core.Options{
		Purged: n.purges.Check,
		Actors: a,
		NewHost: func(w journal.Watcher) (_ core.Host, err error) {
			r.Watcher = w
			n.replicas, err = replica.New(r)
			return n.replicas, err
		},
		Indexes: &core.Indexes{
			Dir: filepath.Join(n.conf.Data, journal.IndexName), FS: o.FS, Log: fmt.Sprintf("%s %v", store.NodeID(), store.Lineage()),
			Lag: n.furthestLag, ListCache: int64(n.conf.Limits.ListCache),
		},
	})
	if err != nil {
		return err
	}
	n.actors = n.core.Actors
	n.senders.SetBackend(n.actors)
	n.purges.Log = n.replicas
	return nil
}

// furthestLag returns how many entries the furthest replica of the shards led here lacks. One that rebuilds its
// indexes lacks all, because it would have to begin again if the feed were trimmed meanwhile.
func (n *Node) furthestLag(shard uint16) (most uint64) {
	p, _ := n.replicas.Progress(shard)
	for _, r := range p.Replicas {
		if n.peers != nil && r.Active && !n.peers.indexed(shard, r.Node) {
			return p.Commit
		}
		most = max(most, r.Lag)
	}
	return most
}

// fatal ends the process after the log of this node has failed. The contents of the disk are then unknown, and nothing may
// be answered from memory.
func (n *Node) fatal(err error) {
	if h := n.replicas; h != nil && n.peers != nil && h.Condemn(err) {
		n.log.Error("the data on this disk is damaged. The other nodes have all of it, so this node restarts as a new one and copies it from them")
	}
	LogFailure(n.log, err)
	n.opts.Exit()
}

// LogFailure reports that the process ends because the log of its node has failed.
func LogFailure(log *slog.Logger, err error) {
	if errors.Is(err, journal.ErrBlocked) {
		log.Error("this node refuses its data folder and ends", "err", err)
		return
	}
	log.Error("the log of this node has failed and the process ends. Check the disk, then start the node again", "err", err)
}

// startAdmin adds metrics and the pages for operators to the operations port.
func (n *Node) startAdmin(registry *ops.Registry) {
	onScrape := ops.NewEmptyRegistry() // reading these asks all nodes or shards, so selfcheck must not
	onScrape.MustRegister(n.actors.QueueMetrics())
	o := admin.Options{
		Core: n.core, Replicas: n.replicas, FileStore: n.fileStore, Erasures: n.core.Eraser.Erasures, Version: n.opts.Version, ClusterVersion: n.clusterVersion,
		Now: n.opts.Now, Rand: n.opts.Rand, Logger: n.log,
		Operator: admin.Operator{Key: n.operatorKey, Link: n.SignInLink, Pause: n.pauseStatus, Resume: n.resume, Services: services},
	}
	if p := n.peers; p != nil {
		n.checks.Note("clock", p.members.Load().ClockOff)
		n.checks.Note("certificate", func() string { return keystore.RenewalNote(p.keys.Identity, n.opts.Now()) })
		n.checks.Note("keys", p.keys.RotationNote)
		o.Cluster = &admin.Cluster{
			Self: p.node, Keys: p.keys, Members: p.members.Load(), Requests: p.requests, Rebalancer: p.rebalancer, Leader: p.Calls.Leader, Drain: n.drain,
			Leave:  n.leave,
			Status: n.status, Registerer: onScrape,
		}
	}
	n.admin = admin.New(o)
	n.registries = []*ops.Registry{registry, onScrape}
	n.opsServer.Metrics, n.opsServer.More = prometheus.Gatherers{registry, onScrape}, n.admin.Pages()
	for pattern, page := range n.opsServer.More {
		n.opsServer.More[pattern] = n.app.Gateway.Recovering(page).ServeHTTP
	}
}

// serveOps answers on the operations port, at first only with health and profiles.
func (n *Node) serveOps() {
	n.opsServer = &ops.Server{Checks: &n.checks, Log: n.log, Version: n.opts.Version, Token: n.conf.OpsToken, Started: make(chan struct{})}
	n.opsServer.Early = map[string]http.HandlerFunc{
		"POST " + admin.InitPath: admin.OperatorPage(n.operatorKey, n.initCentre),
		"POST " + admin.RunningPath: admin.OperatorPage(n.operatorKey, func(context.Context, admin.OperatorRequest) (any, error) {
			return struct{}{}, nil
		}),
	}
	if n.opts.Ops == nil {
		return
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- n.opsServer.Serve(ctx, n.opts.Ops) }()
	n.stopOps = sync.OnceValue(func() error {
		cancel()
		return <-ended
	})
}

// Addresses tells where a node is found.
type Addresses struct {
	URL    string `json:"url"`     // for browsers
	OpsURL string `json:"ops_url"` // empty without Options.Ops
	Gossip string `json:"gossip"`  // for --join of another node; empty unless the node is clustered
	Data   string `json:"data"`    // the data folder
}

// Addresses returns the addresses of the node.
func (n *Node) Addresses() Addresses {
	at := Addresses{URL: n.url(), Data: n.conf.Data}
	if n.opts.Ops != nil {
		at.OpsURL = listen.URL(n.opts.Ops.Addr())
	}
	if n.peers != nil {
		at.Gossip = n.peers.members.Load().Addr()
	}
	return at
}

func (n *Node) url() string { return listen.PublicURL(n.conf, n.opts.Clients.Addr()) }

// LocalURL returns the address of the node for clients on this machine, without a proxy.
func (n *Node) LocalURL() string { return listen.URL(n.opts.Clients.Addr()) }

// Core returns the actors and indexes, for programs that run a node in their own process.
func (n *Node) Core() *core.Core { return n.core }

// MetricFamilies describes the metrics of the node.
func (n *Node) MetricFamilies() ([]ops.Family, error) { return ops.Families(n.registries...) }

// Replicas returns the log.
func (n *Node) Replicas() *replica.Host { return n.replicas }

// Stop reports that the node is not ready, transfers the leadership of its shards, tells clients when to reconnect, refuses
// new commands, waits for those under way, and closes the log last, so that everything acknowledged is on disk.
func (n *Node) Stop() error {
	if n.peers != nil {
		n.peers.stopHealth() // a recovery must not undo the next steps
	}
	n.checks.Drain("the node is stopping")
	n.stopSharing()
	n.stopBackups()
	n.stopTables()
	n.admin.Close()
	n.withdrawOperatorKey()
	ctx, cancel := context.WithTimeout(context.Background(), stopWithin)
	defer cancel()
	if n.peers != nil {
		n.handOver(ctx)
	}
	n.stopMail()
	n.app.Close(ctx)
	err := n.server.Shutdown(ctx)
	if err != nil {
		err = n.server.Close()
	}
	n.stopShipper() // nothing is acknowledged any more, so a single node leaves nothing out
	return errors.Join(err, n.stopCore(), n.stopOps())
}

func (n *Node) stopCore() error {
	ctx, cancel := context.WithTimeout(context.Background(), stopWithin)
	defer cancel()
	if n.stopSweep != nil {
		n.stopSweep()
		n.retention.Wait()
	}
	defer n.outgoing.Close()
	return errors.Join(n.core.Shutdown(ctx), n.closePeers())
}

func (n *Node) closePeers() error {
	if n.peers == nil {
		return nil
	}
	return n.peers.close()
}
