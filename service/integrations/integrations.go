package integrations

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
	"parley/service"
	"parley/service/backend"
)

// defaultOverlap is the time for which a replaced secret stays in use.
const defaultOverlap = 24 * time.Hour

// PutIntegration plans to store i, which has everything but its id and secrets. given is the id that the caller has
// named, empty for a new integration. The answer is protocol.Credentials. The command must be blocking.
func (svc *Service) PutIntegration(
	ctx context.Context, x *service.Exec, given string, i *centre.Integration,
) (service.Plan, *protocol.Error) {
	i.Name, i.Url = strings.TrimSpace(i.Name), strings.TrimSpace(i.Url)
	if i.Url != "" {
		if err := svc.CheckURL(ctx, "url", i.Url); err != nil {
			return service.Plan{}, err
		}
	}
	cmd, ok := &cfg.Command{Body: &cfg.Command_PutIntegration{PutIntegration: i}, Create: given == ""}, &protocol.Credentials{}
	key := backend.SecretKey(x.Backend)
	if cmd.Create {
		i.Id, i.Salts = x.Derive("integration").Bytes(), &centre.Salts{Current: x.Derive("salt").Bytes(), KeyVersion: key.Tag()}
		ok.Secret = key.SigningSecret(i.Salts.Current)
		if i.KeyUse() != centre.KeyUse_PROGRAM {
			ok.Token = x.NewToken(i.Ref().ID)
			cmd.TokenHash = service.TokenHash(ok.Token)
		}
	} else {
		old, err := FindIntegration(x.Env, given, i.IDKind())
		if err != nil {
			return service.Plan{}, err
		}
		i.Id, ok.Secret = old.Id, key.SigningSecret(old.GetSalts().GetCurrent())
	}
	ok.ID = i.Ref().String()
	return service.Plan{Target: org.Self, Key: service.HashedKey(x.Key[:]), Body: cmd, OK: func(reply event.Message) any {
		ok.Version = service.VersionOK(reply).(*protocol.VersionOK).Version
		return ok
	}}, nil
}

// CheckURL refuses an address to which no request can be sent. It may block.
func (svc *Service) CheckURL(ctx context.Context, field, url string) *protocol.Error {
	if err := svc.Outgoing.Check(ctx, url); err != nil {
		return service.Invalid(field).Say("The address cannot be used: %s.", err)
	}
	return nil
}

// FindIntegration returns the integration named in a command's field id. It must be of one of the kinds, if any.
func FindIntegration(e *service.Env, given string, kinds ...id.Kind) (*centre.Integration, *protocol.Error) {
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
	return nil, service.Invalid("id")
}

func changeIntegration(c *cfg.ChangeIntegration) *cfg.Command {
	return &cfg.Command{Body: &cfg.Command_ChangeIntegration{ChangeIntegration: c}}
}

func rotateSecret(_ context.Context, x *service.Exec, b *protocol.RotateSecret) (service.Plan, *protocol.Error) {
	key := backend.SecretKey(x.Backend)
	next := &cfg.NewSecret{Salt: x.Derive("salt").Bytes(), KeyVersion: key.Tag(), OverlapMs: defaultOverlap.Milliseconds()}
	if b.OverlapMs != nil {
		next.OverlapMs = *b.OverlapMs
	}
	if next.OverlapMs < 0 || next.OverlapMs > centre.MaxOverlap.Milliseconds() {
		return service.Plan{}, service.Invalid("overlap_ms").Say("The overlap is between 0 and 30 days.")
	}
	i, err := FindIntegration(x.Env, b.ID)
	return service.Plan{Target: org.Self, Key: service.HashedKey(x.Key[:]), Body: changeIntegration(&cfg.ChangeIntegration{Id: i.GetId(), What: &cfg.ChangeIntegration_Secret{Secret: next}}),
		OK: func(event.Message) any {
			return &protocol.RotateSecretOK{Secret: key.SigningSecret(next.Salt)}
		}}, err
}

func rotateToken(_ context.Context, x *service.Exec, b *protocol.OfIntegration) (service.Plan, *protocol.Error) {
	i, err := FindIntegration(x.Env, b.ID, id.Bot, id.Channel)
	if err == nil && i.KeyUse() == centre.KeyUse_PROGRAM {
		err = service.Invalid("id").Say("This kind of channel has no token.")
	}
	token, cmd := x.NewToken(i.Ref().ID), changeIntegration(&cfg.ChangeIntegration{Id: i.GetId()})
	cmd.TokenHash = service.TokenHash(token)
	return service.Plan{Target: org.Self, Key: service.HashedKey(x.Key[:]), Body: cmd, OK: func(event.Message) any { return &protocol.RotateTokenOK{Token: token} }}, err
}

// deleteIntegration also finds one that is deleted, so that a repetition succeeds.
func deleteIntegration(_ context.Context, _ *service.Exec, b *protocol.OfIntegration) (service.Plan, *protocol.Error) {
	for _, kind := range []id.Kind{id.Webhook, id.Bot, id.Channel, id.Panel} {
		if i, err := id.Parse(kind, b.ID); err == nil {
			return service.Plan{Target: org.Self, Body: changeIntegration(&cfg.ChangeIntegration{Id: i.Bytes(), What: &cfg.ChangeIntegration_Delete{Delete: true}})}, nil
		}
	}
	return service.Plan{}, service.Invalid("id")
}
