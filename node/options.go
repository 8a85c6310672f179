package node

import (
	"cmp"
	"io"
	"log/slog"
	"net"
	"net/http"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/engine/entities"
	"parley/engine/entity"
	"parley/integration/mail/send"
	"parley/internal/outgoing"
	"parley/node/app"
	"parley/node/config"
	"parley/node/ops"
	"parley/service/tracing"
)

// Options configures a Node. Config, Clients, Now, Rand and Logger are required.
type Options struct {
	Config  config.Config
	Network outgoing.Network // from Config.Outgoing; the caller reads the file of the authorities

	// Clients and Ops are the listeners for clients and for operators. The node owns them: it closes them when it stops, or fails to start. The caller
	// opens them, because a taken port is the most common error and must not change the data folder. Without Ops there are no pages for operators.
	Clients, Ops net.Listener

	// Clustered makes the node part of a cluster, which may have only this node. It then needs keys, and opens the ports of Config.Peers, whose Bind
	// and Advertise must be IP addresses. Join contains gossip addresses of the cluster; without any, an empty data folder creates a new cluster.
	Clustered bool
	Join      []string
	// Expect reports that Join names each of the first nodes of the cluster, which can create it only when all are without data. The node then waits for
	// the others as long as it takes.
	Expect   bool
	Discover string // as in member.Expected
	// AwaitInit keeps a node without data from creating a centre until parley init asks for one.
	AwaitInit bool
	// NewCentre lets the node create a centre although it finds backups.
	NewCentre bool
	// Drain is the DrainOrder of the previous node of this process, if no operator has asked for the restart.
	Drain DrainOrder
	// ConfigFile is the file that Config was read from, for the commands that messages suggest; empty: none.
	ConfigFile string

	Version       string        // of the program
	NewestVersion int           // the newest cluster version that the program supports; 0: entity.Version
	Types         []entity.Type // nil: entities.Types

	Memory int64 // bytes that the process may use, from which the sizes of its caches are derived; 0: no limit
	// OpenFiles is how many files the process may have open; 0: no limit.
	OpenFiles int

	Now    func() time.Time
	Rand   io.Reader // safe for use from several goroutines
	FS     vfs.FS    // for log and indexes of a node that is not clustered; nil: the machine's file system
	Logger *slog.Logger
	Traces tracing.Exporter // nil: traces are off
	// LogQueue is the writer of Logger, if that is a queue. The node reports the lines that it drops.
	LogQueue *ops.LogQueue

	// Exit ends the process when the node's log has failed, or its cluster refuses it. The reason was logged before. Exit must not return, and outside
	// of tests it must not panic, because the supervisor of an actor could recover. nil: panics.
	Exit func()
	// ExitRemoved is Exit for a node that was replaced or decommissioned, and that no restart can help. nil: Exit.
	ExitRemoved func()

	// Middleware wraps the handler for clients; nil: it is used as it is.
	Middleware func(http.Handler) http.Handler

	// Tests may change the options of these parts before they are used; nil: no change. The TLS configuration of the sender is also used for reading
	// mailboxes.
	Journal func(*journal.Options)
	App     func(*app.Options)
	Mail    func(*send.Options)
}

func (o *Options) ensureDefaults() {
	o.NewestVersion = cmp.Or(o.NewestVersion, entity.Version)
	if o.Types == nil {
		o.Types = entities.Types()
	}
	if o.Exit == nil {
		o.Exit = func() { panic("node: the node cannot continue; its log has the reason") }
	}
	if o.ExitRemoved == nil {
		o.ExitRemoved = o.Exit
	}
}

// changed returns options after a test has had the opportunity to change them.
func changed[O any](o O, change func(*O)) O {
	if change != nil {
		change(&o)
	}
	return o
}

// memoryShare returns one of n equal parts of the memory limit, but at least 4 MB and at most ceiling.
func (o *Options) memoryShare(n, ceiling int) int {
	if o.Memory == 0 {
		return ceiling
	}
	return int(min(max(o.Memory/int64(n), 4<<20), int64(ceiling)))
}

// reserve converts the configuration's zero, which means no reserve, to the journal's.
func reserve(bytes int64) int64 {
	if bytes == 0 {
		return -1
	}
	return bytes
}

// limits returns the limits for clients from the configuration.
func limits(c config.Config) app.Limits {
	l := app.DefaultLimits()
	l.Frame, l.Text, l.FileBytes, l.OutBuffer = int(c.Limits.Frame), c.Limits.Text, int64(c.Limits.Upload), int(c.Limits.OutBuffer)
	l.Hello, l.Ping, l.Dead = time.Duration(c.Limits.Hello), time.Duration(c.Limits.Ping), time.Duration(c.Limits.Dead)
	l.Connections, l.PerAddress, l.Commands = c.Limits.Connections, c.Limits.PerAddress, c.Limits.Commands
	l.StartsMinute, l.PagesMinute, l.Passwords = c.Limits.StartsMinute, c.Limits.PagesMinute, c.Limits.Passwords
	return l
}
