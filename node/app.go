package node

import (
	"net/http"
	"net/netip"

	"github.com/prometheus/client_golang/prometheus"

	"parley/gateway/protocol"
	"parley/gateway/webpush"
	"parley/integration/mail"
	"parley/integration/mail/send"
	"parley/internal/zone"
	"parley/node/app"
	"parley/web"
)

// newSenders returns what executes the node's effects on other systems.
func (n *Node) newSenders(registry prometheus.Registerer) *app.Senders {
	o := &n.opts
	mailOptions := send.Options{
		TLS: o.Network.TLS, Proxy: o.Network.Proxy, ChatURL: n.conf.PublicURL, Clustered: o.Clustered,
		Now: o.Now, Zone: zone.OrUTC, Logger: n.log,
	}
	return app.NewSenders(app.SenderOptions{
		Outgoing: n.outgoing, Mail: changed(mailOptions, o.Mail), FileBytes: int64(n.conf.Limits.Upload),
		Paused: n.Paused, AskOthers: n.askAttempts,
		Now: o.Now, Rand: o.Rand, Logger: n.log, Registerer: registry,
	})
}

// startApp starts the services and the gateway, after the core.
func (n *Node) startApp(registry prometheus.Registerer, proxies []netip.Prefix) {
	o := &n.opts
	push := app.Push{
		Subscribed: n.subscribed,
		Services:   webpush.ParseServices(n.conf.PushServices),
		Client:     webpush.NewClient(o.Network),
	}
	n.app = app.New(changed(app.Options{
		Backend: n.actors, Senders: n.senders, UI: web.Handler(), Limits: limits(n.conf),
		Now: o.Now, Rand: o.Rand, Logger: n.log, Registerer: registry, Version: o.Version,
		PublicURL: n.url(), NoPublicURL: n.conf.PublicURL == "",
		Queries: n.queries, Admission: n.admission, Traces: o.Traces, NodeName: n.nodeName,
		Mail: mail.Accounts(n.senders.Mail, o.Rand), Push: push,
		PausedMail: n.pausedEffects, Unsent: n.unsent, NextChange: n.core.Feed.NextChange,
		OtherGateways: n.otherGateways(), ClusterGateways: n.clusterGateways(),
		Proxies: proxies, Epoch: n.core.Origin, ConfigConfirmed: n.configConfirmed,
	}, o.App))
	n.checks.Note("embeddings", n.app.Meaning.Warning)
}

// clientHandler starts to receive e-mail, and returns the handler of the port for clients.
func (n *Node) clientHandler(registry prometheus.Registerer) http.Handler {
	gateway := n.app.Gateway
	mux := http.NewServeMux()
	mux.Handle("/", gateway)
	mux.Handle("POST /mail/{inbox}", gateway.Recovering(n.startMail(registry)))
	mux.Handle(protocol.WhatsAppCallback, gateway.Recovering(n.senders.WhatsApp.Webhook(n.app.Channels)))
	handler := n.whileConfirmed(mux)
	if n.opts.Middleware != nil {
		return n.opts.Middleware(handler)
	}
	return handler
}
