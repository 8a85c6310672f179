package auth

import (
	"math"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/msg/agt"
	"parley/service"
)

// A session that is in use is renewed up to renewParts times in its lifetime, each time with an event of the agent. A session
// therefore expires after its lifetime without use, or up to one part earlier. renewAgain is the delay before a renewal without
// effect is tried again.
const (
	renewParts = 12
	renewAgain = time.Minute
)

// Renew extends the session of a caller who uses it. It does not block and may be called at any rate. The agent's view shows
// the new end.
func (a *Auth) Renew(c *service.Caller) {
	now := a.Now()
	if c.Until == 0 || time.UnixMilli(c.Until).Sub(now) > a.TokenLife-a.TokenLife/renewParts {
		return
	}
	if c.Since > 0 && a.Backend.Config().CapSession(c.ID, c.Since, math.MaxInt64) <= c.Until {
		return
	}
	if _, ok := a.renewals.Take(string(c.TokenHash), now); !ok {
		return
	}
	a.Backend.Ask(actors.Ask{Target: c.Own(), By: event.System, Done: func(actors.Answer) {}, Body: &agt.Command{Body: &agt.Command_RenewToken{
		RenewToken: &agt.RenewToken{TokenHash: c.TokenHash, Until: c.Until, ValidMs: a.TokenLife.Milliseconds()}}}})
}
