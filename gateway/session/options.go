// Package session serves one client on one WebSocket: it reads requests, writes answers and events, and tracks what the client
// follows.
package session

import (
	"context"
	"io"
	"log/slog"
	"net/netip"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/engine/id"
	"parley/gateway/hub"
	"parley/gateway/live"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/limit"
)

// Limits are the limits for clients. Limits per address and per customer do not apply to loopback addresses.
type Limits struct {
	Frame       int           // bytes of a frame; see FrameBytes
	Text        int           // code points of a message
	FileBytes   int64         // bytes of one file
	Files       int           // files of one message
	OutBuffer   int           // bytes that may be queued for one slow client
	Hello       time.Duration // time from the connection to its hello
	Ping        time.Duration // silence after which a connection is pinged
	Dead        time.Duration // silence after which a connection is considered dead
	Connections int           // connections of this node
	PerAddress  int           // connections of customers from one address, and as many whose hello is not accepted yet
	Commands    int           // commands of one session per second, with a burst of twice as many
	Messages    float64       // messages of one customer per second
	Burst       int           // messages that a customer may send at once
	Reading     int           // commands of one session that may wait for disk or other nodes at the same time
	TooOld      uint64        // maximum number of events that a resumed conversation may be behind
}

// FrameBytes returns the size of the largest frame. A message of the maximum length always fits, even if its sender escapes each
// character as \uXXXX\uXXXX.
func (l *Limits) FrameBytes() int { return max(l.Frame, 12*l.Text+frameRest) }

// frameRest is the space for everything in a frame except the text, such as identifiers and file names.
const frameRest = 32 << 10

// DefaultLimits returns the limits of a gateway whose configuration does not change them.
func DefaultLimits() Limits {
	return Limits{
		Frame: 64 << 10, Text: 10_000, FileBytes: 25 << 20, Files: 10, OutBuffer: 256 << 10,
		Hello: 5 * time.Second, Ping: 25 * time.Second, Dead: 35 * time.Second,
		Connections: 10_000, PerAddress: 200, Commands: 50, Messages: 1, Burst: 20, Reading: 16, TooOld: 10_000,
	}
}

// Auth authenticates callers. All transports use the same implementation.
type Auth interface {
	// Visitor authenticates a customer by the secret that the customer's browser has generated. It may block.
	//
	// Errors: not_found (no such inbox), invalid, not_signed_in, identity_required, and those of the backend.
	Visitor(ctx context.Context, inbox, secret string) (service.Caller, *protocol.Error)
	// Browser returns the anonymous customer of a browser.
	//
	// Errors: not_found (no such inbox), invalid.
	Browser(inbox, secret string) (service.Caller, *protocol.Error)
	// SignIn signs in a browser as the customer whom a token of the site names. The conversations of former, the anonymous visitor that
	// the browser was, join that customer; zero: there was none. It may block.
	//
	// Errors: identity_invalid, identity_used, identity_joined, and those of the backend.
	SignIn(ctx context.Context, browser service.Caller, former id.ID, token string) (service.Caller, *protocol.Error)
	// ClaimsAny reports whether a condition holds for a contact that the hello of a customer names. It asks no entity.
	ClaimsAny(h *protocol.Hello, holds func(contact id.ID) bool) bool
	// Token authenticates an agent by a session token. It may block.
	//
	// Errors: not_signed_in, and those of the backend as translated by Fault.
	Token(ctx context.Context, token string) (service.Caller, *protocol.Error)
	// Renew extends an agent's session, because it is in use. It does not block.
	Renew(*service.Caller)
}

// Options are the options of a Server. Env, Hub, Auth and Rand have no default.
type Options struct {
	Env        *service.Env
	Hub        *hub.Hub
	Live       *live.Registry
	Auth       Auth
	Starts     *limit.Buckets[netip.Addr] // conversations that an address may start; shared with REST; nil: 20 a minute
	Rand       io.Reader                  // must be safe for concurrent use
	Limits     Limits
	Logger     *slog.Logger          // nil: messages are discarded
	Registerer prometheus.Registerer // nil: metrics are collected but not published
	Lanes      int                   // goroutines that decode frames; 0 = four times the number of processors
	Hellos     int                   // clients that are signed in at the same time, while others wait; 0 = 256
	Reconnect  time.Duration         // period over which clients reconnect after a drain; 0 = 5 s
	// OtherGateways returns the public URLs of the cluster's other running gateways, to which clients may connect. The URLs may have
	// a path. nil: there are none.
	OtherGateways func() []string
	// PageOrigins returns the origins, besides this gateway's own, whose pages belong to this cluster. A page can stay open longer
	// than the gateway that served it runs. nil: the origins of OtherGateways.
	PageOrigins func() []string
	// Epoch identifies the log. It is the same on all nodes, and changes with a restore or a recovery. nil: clients are not told.
	Epoch func() uint64
	// HasArticles reports whether an inbox has published articles. nil: no inbox has any.
	HasArticles func(ctx context.Context, inbox id.ID) bool
}

// StartsAMinute limits how many conversations an address may start.
func StartsAMinute(n int) *limit.Buckets[netip.Addr] {
	return &limit.Buckets[netip.Addr]{Rate: float64(n) / 60, Burst: n}
}
