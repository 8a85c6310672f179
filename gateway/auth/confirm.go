package auth

import (
	"bytes"
	"context"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
)

// freshFor is how long after signing in the present password is not required: an agent who has forgotten it signs in with a
// link and sets a new one.
const freshFor = 10 * time.Minute

// Confirm checks the present password before an agent replaces it, because somebody else may be using a page that was left
// open. next is the new password, encoded: a repeated command finds it in place and succeeds. token is the hash of the caller's
// token. It implements accounts.Options.Confirm.
// Errors: password_needed, wrong_password, rate_limited, busy, and those of the agent.
func (a *Auth) Confirm(ctx context.Context, agent id.ID, token []byte, present, next string) *protocol.Error {
	v, err := a.view(ctx, agent)
	if err != nil {
		return err
	}
	if v.GetPassword() == "" || v.Password == next {
		return nil
	}
	for _, t := range v.Tokens {
		if bytes.Equal(t.TokenHash, token) && a.Now().Sub(time.UnixMilli(t.Since)) < freshFor {
			return nil
		}
	}
	if present == "" {
		return protocol.NewError(protocol.PasswordNeeded)
	}
	right, err := a.check(ctx, "", a.Backend.Config().Agent(agent).GetLogin(), present, v.Password, true)
	if err == nil && !right {
		err = protocol.NewError(protocol.WrongPassword).Say("The present password is another one.")
	}
	return err
}
