package service

import (
	"context"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/gateway/protocol"
)

// integrations are the commands that webhooks, bots, channels and panels have in common.
var integrations = []*Command{
	ask[protocol.RotateSecret, protocol.RotateSecretOK](Command{Name: "rotate_secret", Needs: integrationManage,
		Summary: "Replace the secret with which the requests to a webhook, a bot, a channel or a panel are signed."}, rotateSecret),
	ask[protocol.OfIntegration, protocol.RotateTokenOK](Command{Name: "rotate_token", Needs: integrationManage,
		Summary: "Replace the token of a bot or a channel. The previous one is refused at once."}, rotateToken),
	ask[protocol.OfIntegration, protocol.Empty](Command{Name: "delete_integration", Needs: integrationManage,
		Summary: "Delete a webhook, a bot, a channel or a panel, and revoke its token."}, deleteIntegration),
}

// The time for which a replaced secret stays in use.
const (
	defaultOverlap = 24 * time.Hour
	maxOverlap     = 30 * 24 * time.Hour
)

// putIntegration plans to store i, which has everything but its id and secrets. given is the id that the caller has named, empty for a
// new integration. The answer is protocol.Credentials. The command must be blocking.
func (x *Exec) putIntegration(ctx context.Context, given string, i *centre.Integration) (plan, *protocol.Error) {
	i.Name, i.Url = strings.TrimSpace(i.Name), strings.TrimSpace(i.Url)
	if i.Url != "" {
		if err := x.checkURL(ctx, "url", i.Url); err != nil {
			return plan{}, err
		}
	}
	cmd, ok := &cfg.Command{Body: &cfg.Command_PutIntegration{PutIntegration: i}, Create: given == ""}, &protocol.Credentials{}
	if cmd.Create {
		i.Id, i.Salts = x.derive("integration").Bytes(), &centre.Salts{Current: x.derive("salt").Bytes()}
		ok.Secret = centre.Secret(x.Backend.Derive, i.Salts.Current)
		if i.KeyUse() != centre.KeyUse_PROGRAM {
			ok.Token = x.newToken(i.Ref().ID)
			cmd.TokenHash = tokenHash(ok.Token)
		}
	} else {
		old, err := x.integration(given, i.IDKind())
		if err != nil {
			return plan{}, err
		}
		i.Id, ok.Secret = old.Id, centre.Secret(x.Backend.Derive, old.GetSalts().GetCurrent())
	}
	ok.ID = i.Ref().String()
	return plan{target: org.Self, key: hashedKey(x.Key[:]), body: cmd, ok: func(reply event.Message) any {
		ok.Version = versionOK(reply).(*protocol.VersionOK).Version
		return ok
	}}, nil
}

// checkURL refuses an address to which no request can be sent. It may block.
func (e *Env) checkURL(ctx context.Context, field, url string) *protocol.Error {
	if err := e.Outgoing.Check(ctx, url); err != nil {
		return invalid(field).Say("The address cannot be used: %s.", err)
	}
	return nil
}

// integration returns the integration that a command names in its field id. It must be of one of the kinds, or of any if none is given.
func (e *Env) integration(given string, kinds ...id.Kind) (*centre.Integration, *protocol.Error) {
	if len(kinds) == 0 {
		kinds = []id.Kind{id.Webhook, id.Bot, id.Channel, id.Panel}
	}
	for _, kind := range kinds {
		parsed, err := id.Parse(kind, given)
		if err != nil {
			continue
		}
		if i := e.Backend.Config().Integration(id.Ref{Kind: kind, ID: parsed}); i != nil {
			return i, nil
		}
		return nil, protocol.NewError(protocol.NotFound).Say("There is no such %s.", kind)
	}
	return nil, invalid("id")
}

func changeIntegration(c *cfg.ChangeIntegration) *cfg.Command {
	return &cfg.Command{Body: &cfg.Command_ChangeIntegration{ChangeIntegration: c}}
}

func rotateSecret(_ context.Context, x *Exec, b *protocol.RotateSecret) (plan, *protocol.Error) {
	next := &cfg.NewSecret{Salt: x.derive("salt").Bytes(), OverlapMs: defaultOverlap.Milliseconds()}
	if b.OverlapMs != nil {
		next.OverlapMs = *b.OverlapMs
	}
	if next.OverlapMs < 0 || next.OverlapMs > maxOverlap.Milliseconds() {
		return plan{}, invalid("overlap_ms").Say("The overlap is between 0 and 30 days.")
	}
	i, err := x.integration(b.ID)
	return plan{target: org.Self, key: hashedKey(x.Key[:]), body: changeIntegration(&cfg.ChangeIntegration{Id: i.GetId(), What: &cfg.ChangeIntegration_Secret{Secret: next}}),
		ok: func(event.Message) any {
			return &protocol.RotateSecretOK{Secret: centre.Secret(x.Backend.Derive, next.Salt)}
		}}, err
}

func rotateToken(_ context.Context, x *Exec, b *protocol.OfIntegration) (plan, *protocol.Error) {
	i, err := x.integration(b.ID, id.Bot, id.Channel)
	if err == nil && i.KeyUse() == centre.KeyUse_PROGRAM {
		err = invalid("id").Say("This kind of channel has no token.")
	}
	token, cmd := x.newToken(i.Ref().ID), changeIntegration(&cfg.ChangeIntegration{Id: i.GetId()})
	cmd.TokenHash = tokenHash(token)
	return plan{target: org.Self, key: hashedKey(x.Key[:]), body: cmd, ok: func(event.Message) any { return &protocol.RotateTokenOK{Token: token} }}, err
}

// deleteIntegration also finds one that is deleted, so that a repetition succeeds.
func deleteIntegration(_ context.Context, _ *Exec, b *protocol.OfIntegration) (plan, *protocol.Error) {
	for _, kind := range []id.Kind{id.Webhook, id.Bot, id.Channel, id.Panel} {
		if i, err := id.Parse(kind, b.ID); err == nil {
			return plan{target: org.Self, body: changeIntegration(&cfg.ChangeIntegration{Id: i.Bytes(), What: &cfg.ChangeIntegration_Delete{Delete: true}})}, nil
		}
	}
	return plan{}, invalid("id")
}
