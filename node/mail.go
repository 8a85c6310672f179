package main

import (
	"github.com/prometheus/client_golang/prometheus"

	"parley/channel/mail/fetch"
	"parley/cmd/parley/internal/mailing"
	"parley/engine/id"
)

// startMail begins to receive e-mail. It returns what stops it.
func (n *node) startMail(registry prometheus.Registerer) (stop func()) {
	var fetcher *fetch.Fetcher
	n.intake, fetcher = mailing.Receive(mailing.Options{
		Backend: n.actors, Upload: int64(n.conf.Limits.Upload), Now: wallClock, Logger: n.log, Registerer: registry,
		Leads: func(inbox id.ID) bool { return n.replicas.Term(id.ShardOf(id.Mailbox, inbox)) != 0 },
	})
	n.checks.Note("mail", fetcher.Status)
	return mailing.Run(fetcher)
}
