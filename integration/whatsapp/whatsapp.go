// Package whatsapp is the kind of messaging channel that connects an inbox to Meta's WhatsApp Cloud API. See ../DESIGN.md.
package whatsapp

import (
	"cmp"
	"io"
	"log/slog"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/integration/whatsapp/cloudapi"
	"parley/internal/outgoing"
	"parley/service/backend"
)

// graphURL is the address of the Graph API for a channel that names none.
const graphURL = "https://graph.facebook.com/v25.0"

// parallelFiles is how many files a node keeps in memory for each direction.
const parallelFiles = 8

// Options configure a Channel. All fields but Registerer are required.
type Options struct {
	Backend    backend.Backend // may be set until the first use
	Client     *outgoing.Client
	FileBytes  int64       // largest incoming file
	Paused     func() bool // whether a restored centre must not contact other systems
	Now        func() time.Time
	Rand       io.Reader
	Logger     *slog.Logger
	Registerer prometheus.Registerer
}

// Channel serves all WhatsApp channels of a node. It implements messaging.Kind and channels.WhatsApp.
type Channel struct {
	Options
	received           *prometheus.CounterVec
	uploads, downloads chan struct{}
	mu                 struct {
		sync.Mutex
		unfinished map[string]*progress    // by the id of the reply
		swept      time.Time               // when old ones were last removed
		templates  map[id.ID]*templateList // by channel
	}
}

// New returns a Channel.
func New(o Options) *Channel {
	c := &Channel{Options: o, uploads: make(chan struct{}, parallelFiles), downloads: make(chan struct{}, parallelFiles)}
	c.received = promauto.With(o.Registerer).NewCounterVec(prometheus.CounterOpts{
		Name: "parley_whatsapp_webhooks_total", Help: "Webhooks from Meta, by result: stored, deferred, unknown_number, wrong_signature or invalid.",
	}, []string{"result"})
	c.mu.unfinished, c.mu.templates = map[string]*progress{}, map[id.ID]*templateList{}
	return c
}

// api returns the client for a channel's phone number.
func (c *Channel) api(channel *centre.Integration) *cloudapi.Client {
	w := channel.GetConnector().GetWhatsapp()
	return &cloudapi.Client{
		HTTP: c.Client, URL: cmp.Or(channel.Url, graphURL), AccountID: w.GetAccountId(), PhoneNumberID: w.GetPhoneNumberId(), AccessToken: w.GetAccessToken(),
	}
}
