package fetch

import (
	"context"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
)

// renewEvery is how often the refresh tokens of accounts are used. One of Microsoft expires after 90 days without use, and an account may send
// nothing or stay connected for that long.
const renewEvery = 24 * time.Hour

// renewal identifies a configured refresh token.
type renewal struct {
	inbox id.ID
	token string
}

// renew uses the refresh tokens of the mailboxes that this node leads, when it has begun to lead them and then daily.
func (f *Fetcher) renew(ctx context.Context, c *centre.Config) {
	if c.Paused() {
		return
	}
	for inbox, m := range c.Mailboxes {
		for _, o := range [...]*centre.MailOAuth{m.GetSmtp().GetServer().GetOauth(), m.GetImap().GetServer().GetOauth()} {
			key := renewal{inbox, o.GetRefreshToken()}
			if o == nil || f.Now().Sub(f.renewed[key]) < renewEvery || !f.Leads(inbox) {
				continue
			}
			f.renewed[key] = f.Now()
			f.renewing.Go(func() {
				if err := f.OAuth.SignIn(ctx, f.Backend, inbox, o, func(string) error { return nil }); err != nil && ctx.Err() == nil {
					f.Logger.Warn("the refresh token of an e-mail account cannot be renewed", "inbox", id.Format(id.Inbox, inbox), "err", err)
				}
			})
		}
	}
}
