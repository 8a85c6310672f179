package app

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"net/netip"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors"
	"parley/engine/id"
	"parley/gateway"
	"parley/gateway/hub"
	"parley/gateway/webpush"
	"parley/internal/cpushare"
	"parley/service"
	"parley/service/admission"
	"parley/service/backend"
	"parley/service/tracing"
)

// Limits bound what clients may do.
type Limits struct {
	gateway.Limits
	// StartsHour is how many conversations one browser may start in an hour, half of them at once.
	// Loopback is not counted.
	StartsHour int
	Passwords  int           // passwords checked at the same time, 19 MiB each
	TokenLife  time.Duration // how long an unused session of an agent lasts
}

// DefaultLimits returns the limits of a node that is not configured otherwise.
func DefaultLimits() Limits {
	return Limits{Limits: gateway.DefaultLimits(), StartsHour: 20, Passwords: 2, TokenLife: 12 * time.Hour}
}

// Options configure an App. Backend, Senders, UI, Now and Rand are required.
type Options struct {
	Backend    backend.Backend
	Senders    *Senders
	UI         http.Handler // the built pages, without a policy
	Now        func() time.Time
	Rand       io.Reader             // for secrets and ids; safe for use from several goroutines
	Limits     Limits                // zero: DefaultLimits
	Logger     *slog.Logger          // nil: discarded
	Registerer prometheus.Registerer // nil: metrics are kept and not published
	Version    string

	PublicURL   string                // as in service.Env
	NoPublicURL bool                  // as in service.Env
	Queries     *cpushare.Scheduler   // as in service.Env
	Admission   *admission.Controller // nil: the App has its own
	Traces      tracing.Exporter      // nil: traces are off
	NodeName    func(id.ID) string    // as in tracing.Options

	ConfigConfirmed func(context.Context) bool // as in service.Env

	Mail       service.Mail                          // zero: e-mail accounts cannot be tested
	Push       Push                                  // zero: there are no notifications
	PausedMail func(context.Context) int             // as in settings.Options
	Unsent     func(context.Context) []actors.Unsent // as in integrations.Options
	NextChange func() <-chan struct{}                // as in integrations.Options

	OtherGateways   func() []string // as in gateway.Options
	ClusterGateways func() []string // as in gateway.Options
	Proxies         []netip.Prefix  // as in gateway.Options
	Epoch           func() uint64   // as in session.Options
	Faults          hub.Faults      // planted faults of tests
}

// Push configures notifications for agents who have no page open.
type Push struct {
	Subscribed func() []id.ID   // the agents whom this node notifies
	Services   webpush.Services // the hosts to which it may send
	Client     *http.Client     // nil: the notifier has its own
}

func (o *Options) ensureDefaults() {
	if o.Limits == (Limits{}) {
		o.Limits = DefaultLimits()
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Admission == nil {
		o.Admission = admission.New(admission.Options{Now: o.Now, Logger: o.Logger, Registerer: o.Registerer})
	}
}
