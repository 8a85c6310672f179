package node

import (
	"net/http"

	"github.com/prometheus/client_golang/prometheus"

	"parley/engine/id"
	"parley/integration/mail"
)

// startMail begins to read mailboxes, until stopMail is called. It returns the handler that takes e-mails over HTTP.
func (n *Node) startMail(registry prometheus.Registerer) http.Handler {
	sender := n.senders.Mail
	in, fetcher := mail.Receive(mail.Options{
		Backend: n.actors, Service: n.app.Channels, Upload: int64(n.conf.Limits.Upload),
		TLS: sender.TLS, OAuth: sender.OAuth, Now: n.opts.Now, Logger: n.log, Registerer: registry,
		Leads: func(inbox id.ID) bool {
			return !n.Paused() && n.replicas.Term(id.ShardOf(id.Mailbox, inbox, n.replicas.Shards())) != 0
		},
	})
	n.checks.Note("mail", func() string {
		sending, reading := sender.Status(n.actors.Unsent()), fetcher.Status()
		if sending != "" && reading != "" {
			return sending + "; " + reading
		}
		return sending + reading
	})
	n.checks.Note("ratings", sender.RatingStatus)
	stopReading := mail.Run(fetcher)
	n.stopMail = func() {
		stopReading()
		sender.CloseIdleConnections()
	}
	return in.Push()
}
