package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors"
	"parley/actors/actornode"
	"parley/channel/mail/intake"
	"parley/channel/mail/send"
	"parley/channel/mail/text"
	"parley/cluster/feed"
	"parley/cluster/replica"
	"parley/cmd/parley/internal/mailing"
	"parley/config"
	"parley/engine/id"
	"parley/gateway"
	"parley/gateway/webpush"
	"parley/index/audit"
	"parley/index/list"
	"parley/index/report"
	"parley/index/search"
	"parley/internal/zone"
	"parley/ops"
	"parley/web"
)

// node is a running server: log, actors, gateway and the two listeners.
type node struct {
	conf          config.Config
	log           *slog.Logger
	replicas      *replica.Host
	actors        *actornode.Node
	feed          *feed.Feed
	conversations *list.Index
	reports       *report.Index
	texts         *search.Index
	audit         *audit.Index
	peers         *peers   // nil: this node is alone
	backups       *backups // nil: this node is alone
	gateway       *gateway.Gateway
	sender        *send.Sender
	checks        ops.Checks
	clients       net.Listener
	ops           net.Listener
	server        *http.Server
	stopOps       context.CancelFunc
	stopSweep     context.CancelFunc
	purgedBefore  [id.Shards]atomic.Uint64 // all nodes have purged the erasures before this log index
	retention     sync.WaitGroup
	intake        *intake.Intake
	stopMail      func()
	opsEnded      chan error
	page          atomic.Pointer[demoPage] // set by the demo
}

// stopWithin bounds each step of stopping, so that a client that does not read cannot keep a node running.
const stopWithin = 5 * time.Second

// Bounds of plain HTTP; they do not apply to a WebSocket after its upgrade. readWithin is a 25 MB file at 700 kbit/s.
const (
	readWithin = 5 * time.Minute
	idleWithin = time.Minute
)

// startNode starts each part after those that it needs: the listeners come first, because a taken port is the most common
// error and must not change the data folder; then the log, the actors that read it, and the gateway. Clients are accepted
// last.
//
// m is how the node finds the others of its cluster, nil for one that is alone.
func startNode(ctx context.Context, conf config.Config, clients, opsListener net.Listener, m *discovery, stderr io.Writer) (*node, error) {
	log, err := ops.NewLogger(stderr, conf.Log.Format, conf.Log.Level)
	if err != nil {
		return nil, err
	}
	slog.SetDefault(log)
	n := &node{conf: conf, log: log, clients: clients, ops: opsListener, opsEnded: make(chan error, 1)}
	registry := ops.NewRegistry(version)
	if err := n.startEngine(ctx, registry, m); err != nil {
		return nil, err
	}
	proxies, err := conf.TrustedProxies()
	if err != nil {
		return nil, err
	}
	n.gateway = gateway.New(gateway.Options{
		Backend: n.actors, UI: web.Handler(), Now: wallClock, Rand: rand.Reader, Limits: limits(conf), Logger: log, Registerer: registry, Version: version,
		OtherGateways: n.otherGateways(), ClusterGateways: n.clusterGateways(), Push: gateway.Push{Subscribed: n.actors.Subscribed, Services: webpush.ParseServices(conf.PushServices)},
		Proxies: proxies, Mail: mailing.Tests(n.sender), Format: text.HTML, Upgrading: func() bool { return n.clusterVersion() < uint32(newestVersion) },
	})
	if p := n.peers; p != nil {
		n.checks.Note("clock", p.members.Load().ClockOff)
		n.checks.Note("certificate", func() string { return renewal(p.keys.identity, wallClock()) })
		n.answerDrain()
		n.openBackups()
	}
	n.serveOps(registry)
	n.server = &http.Server{
		ReadHeaderTimeout: time.Duration(conf.Limits.Hello), ReadTimeout: readWithin, IdleTimeout: idleWithin, MaxHeaderBytes: 16 << 10,
		ErrorLog: slog.NewLogLogger(log.Handler(), slog.LevelDebug),
	}
	n.stopMail = func() {}
	if err := n.repeatErasures(ctx); err != nil { // operators can release an entity meanwhile; no client and no e-mail comes before
		return nil, errors.Join(fmt.Errorf("repeat the erasures since the backup: %w", err), n.stop())
	}
	n.stopMail = n.startMail(registry)
	n.server.Handler = n.pages() // one of them takes e-mail
	go func() {
		if err := n.server.Serve(clients); !errors.Is(err, http.ErrServerClosed) {
			log.Error("the server for clients has stopped", "err", err)
		}
	}()
	return n, nil
}

// startEngine opens the data folder and waits until every shard has a leader, here or on another node, and the configuration
// is known.
func (n *node) startEngine(ctx context.Context, registry prometheus.Registerer, m *discovery) error {
	stop := func(err error) {
		if h := n.replicas; h != nil && n.peers != nil && h.Condemn(err) {
			n.log.Error("the data on this disk is damaged. The other nodes have all of it, so this node restarts as a new one and copies it from them")
		}
		fatal(n.log, err)
	}
	store, err := n.openLog(ctx, registry, m, stop)
	if err != nil {
		return err
	}
	if err := n.openIndexes(store); err != nil {
		return errors.Join(err, store.Close(), n.closePeers())
	}
	quit := func(err error) error { return errors.Join(err, n.closeIndexes(), store.Close(), n.closePeers()) }
	n.sender = send.New(send.Options{Now: wallClock, Zone: zone.OrUTC, ChatURL: n.conf.PublicURL, Logger: n.log})
	o := actornode.Options{
		Handlers:      []actors.Handler{n.sender.Handler()},
		Conversations: n.conversations,
		Reports:       n.reports,
		Texts:         n.texts,
		AuditLog:      n.audit,
		Purges:        n.purges,
		Types:         entityTypes(), Newest: uint32(newestVersion), ClusterVersion: n.clusterVersion,
		Now: wallClock, Rand: rand.Reader, Logger: n.log, Registerer: registry,
	}
	r := replica.Options{
		Store: store, Now: wallClock, Logger: n.log, Registerer: registry, Fatal: stop,
		ShardBatches: n.conf.Limits.ShardBatches, ShardBytes: int(n.conf.Limits.ShardBytes), NodeBytes: int(n.conf.Limits.NodeBytes),
	}
	if p := n.peers; p != nil {
		o.Calls, o.Pushes, r.Transport = p.calls, p.pushes, &p.transport
		r.Holders = p.holders
	}
	if n.actors, err = actornode.New(o); err != nil {
		return quit(err)
	}
	n.sender.Backend = n.actors
	r.Watcher = n.actors.Watcher()
	if n.replicas, err = replica.New(r); err != nil {
		return quit(err)
	}
	n.actors.Start(n.replicas)
	if err := n.openFeed(registry); err != nil {
		return errors.Join(err, n.stopEngine())
	}
	if n.peers != nil {
		n.answerPurged()
		if err := n.peers.bind(n.replicas, n.actors, n.feed.Status, time.Duration(n.conf.Peers.ReplaceIn)); err != nil {
			return errors.Join(err, n.stopEngine())
		}
	}
	if err := n.replicas.Start(); err != nil {
		return errors.Join(err, n.stopEngine())
	}
	n.feed.Start()
	if n.peers != nil {
		if err := n.peers.serving(n.replicas); err != nil {
			return errors.Join(err, n.stopEngine())
		}
	}
	opening, cancel := context.WithTimeout(ctx, readyWithin)
	defer cancel()
	if err := n.actors.Ready(opening); err != nil {
		return errors.Join(fmt.Errorf("open the shards: %w", err), n.stopEngine())
	}
	n.awaitVersion(opening)
	if v := n.clusterVersion(); v < uint32(newestVersion) {
		n.log.Info("the upgrade is not complete: features of the new release wait for parley cluster raise-version", "cluster_version", v, "newest", newestVersion)
	}
	var sweeping context.Context
	sweeping, n.stopSweep = context.WithCancel(context.Background())
	go n.sweepFiles(sweeping)
	n.retention.Go(func() { n.eraseExpired(sweeping) })
	n.checks.Add("shards", n.actors.Ready)
	n.checks.Add("journal", func(context.Context) error { return n.replicas.Stats().Failed })
	return nil
}

// readyWithin is how long a node waits until all shards have a leader.
const readyWithin = 30 * time.Second

// reserve converts the configuration's zero, which means no reserve, to the journal's.
func reserve(bytes int64) int64 {
	if bytes == 0 {
		return -1
	}
	return bytes
}

func (n *node) serveOps(registry *prometheus.Registry) {
	ctx, cancel := context.WithCancel(context.Background())
	n.stopOps = cancel
	server := &ops.Server{Metrics: registry, Checks: &n.checks, Log: n.log, Version: version, More: n.opsPages()}
	go func() { n.opsEnded <- server.Serve(ctx, n.ops) }()
}

// url returns the address of the node for browsers.
func (n *node) url() string { return publicURL(n.conf, n.clients.Addr()) }

// ownURL returns the address of the node for this process, without a proxy.
func (n *node) ownURL() string { return "http://" + shown(n.clients.Addr()) }

// publicURL returns the address that browsers use: the configured one, otherwise the one on which the node listens.
// When it listens on every address of the machine, it is the one by which other nodes reach it.
func publicURL(conf config.Config, listens net.Addr) string {
	if conf.PublicURL != "" {
		return conf.PublicURL
	}
	tcp, ok := listens.(*net.TCPAddr)
	if peers, err := netip.ParseAddr(conf.Peers.Bind); ok && tcp.IP.IsUnspecified() && err == nil && !peers.IsLoopback() {
		return "http://" + netip.AddrPortFrom(peers, uint16(tcp.Port)).String()
	}
	return "http://" + shown(listens)
}

func (n *node) opsURL() string { return "http://" + shown(n.ops.Addr()) }

func shown(a net.Addr) string {
	tcp, ok := a.(*net.TCPAddr)
	if !ok {
		return a.String()
	}
	host := tcp.IP.String()
	if tcp.IP.IsUnspecified() {
		host = "127.0.0.1"
	}
	return net.JoinHostPort(host, strconv.Itoa(tcp.Port))
}

// stop reports that the node is not ready, transfers the leadership of its shards, tells clients when to reconnect, refuses
// new commands, waits for those under way, and closes the log last, so that everything acknowledged is on disk.
func (n *node) stop() error {
	n.checks.Drain("the node is stopping")
	if n.backups != nil {
		n.backups.coordinator.Close() // its pins would keep the log open
	}
	ctx, cancel := context.WithTimeout(context.Background(), stopWithin)
	defer cancel()
	if n.peers != nil {
		n.handOver(ctx)
	}
	n.stopMail()
	n.gateway.Close(ctx)
	err := n.server.Shutdown(ctx)
	if err != nil {
		err = n.server.Close()
	}
	err = errors.Join(err, n.stopEngine())
	n.stopOps()
	return errors.Join(err, <-n.opsEnded)
}

func (n *node) stopEngine() error {
	ctx, cancel := context.WithTimeout(context.Background(), stopWithin)
	defer cancel()
	if n.replicas == nil {
		return nil
	}
	if n.stopSweep != nil {
		n.stopSweep()
		n.retention.Wait()
	}
	if n.feed != nil {
		n.feed.Close()
	}
	err := n.actors.Drain(ctx)
	n.actors.Stop()
	return errors.Join(err, n.closeIndexes(), n.replicas.Close(), n.closePeers())
}

func (n *node) closePeers() error {
	if n.peers == nil {
		return nil
	}
	return n.peers.close()
}

// limits returns the gateway's limits from the configuration.
func limits(c config.Config) gateway.Limits {
	l := gateway.DefaultLimits()
	l.Frame, l.Text, l.FileBytes, l.OutBuffer = int(c.Limits.Frame), c.Limits.Text, int64(c.Limits.Upload), int(c.Limits.OutBuffer)
	l.Hello, l.Ping, l.Dead = time.Duration(c.Limits.Hello), time.Duration(c.Limits.Ping), time.Duration(c.Limits.Dead)
	l.Connections, l.PerAddress, l.Commands = c.Limits.Connections, c.Limits.PerAddress, c.Limits.Commands
	l.StartsMinute, l.Passwords = c.Limits.StartsMinute, c.Limits.Passwords
	return l
}
