package accounts

import (
	"context"
	"crypto/subtle"
	"encoding/hex"
	"errors"
	"strings"
	"sync"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/protocol"
	"parley/service"
)

// Program authenticates a program by the token of its API key. It blocks only if this node does not know the token.
// Errors: not_signed_in, with the reason if the token was valid once, and those of the backend.
func (svc *Service) Program(ctx context.Context, token string) (service.Caller, *protocol.Error) {
	rest := strings.TrimPrefix(token, service.APITokenPrefix)
	i, parseErr := id.Parse(id.APIKey, id.APIKey.Prefix()+"_"+rest[:min(len(rest), hex.EncodedLen(len(id.ID{})))])
	k := svc.keyOf(i, token)
	if k == nil && parseErr == nil { // another node may just have issued the token
		if err := service.SyncConfig(ctx, svc.Backend); err != nil {
			return service.Caller{}, err
		}
		k = svc.keyOf(i, token)
	}
	refused := protocol.NewError(protocol.NotSignedIn)
	switch {
	case k == nil:
		return service.Caller{}, refused.Say("This API key is not known. Check that the whole token was copied.")
	case !k.Valid():
		return service.Caller{}, refused.With("reason", "revoked").Say("This API key was revoked.")
	case k.Until != 0 && svc.Now().UnixMilli() >= k.Until:
		return service.Caller{}, refused.With("reason", "expired").Say("This API key has expired.")
	}
	svc.noteUse(i)
	return service.ProgramOf(k), nil
}

// keyOf returns an API key if the token is its own, and otherwise nil.
func (svc *Service) keyOf(key id.ID, token string) *centre.APIKey {
	k := svc.Backend.Config().APIKeys[key]
	if k == nil || subtle.ConstantTimeCompare([]byte(k.TokenHash), []byte(service.TokenHash(token))) != 1 {
		return nil
	}
	return k
}

// noteUseEvery is how often a node writes to the log that a key is in use. The entry goes to the key's own entity. In the configuration
// it would make a new version for every node and every console.
const noteUseEvery = 5 * time.Minute

// keyUses has the times at which this node has seen each API key.
type keyUses struct {
	sync.Mutex
	of map[id.ID]keyUse
}

type keyUse struct{ last, noted time.Time }

func (svc *Service) noteUse(key id.ID) {
	svc.keyUses.Lock()
	use := svc.keyUses.of[key]
	use.last = svc.Now()
	due := use.last.Sub(use.noted) >= noteUseEvery
	if due {
		use.noted = use.last
	}
	svc.keyUses.of[key] = use
	svc.keyUses.Unlock()
	if due {
		used := &agt.Command{Body: &agt.Command_NoteDeed{NoteDeed: &agt.AuditAction{Body: &agt.AuditAction_KeyUsed{KeyUsed: true}}}}
		svc.Backend.Ask(actors.Ask{Target: id.Ref{Kind: id.Agent, ID: key}, By: event.Program(key), Body: used, Done: func(actors.Answer) {}})
	}
}

// lastUse returns when a key was used last, in unix milliseconds, or 0 if it never was. A use on another node is up to noteUseEvery
// late. It may block.
func (svc *Service) lastUse(ctx context.Context, key id.ID) (at int64, _ *protocol.Error) {
	events, err := svc.Backend.History(ctx, actors.History{Target: id.Ref{Kind: id.Agent, ID: key}, Before: 1 << 62, Limit: 1})
	if err != nil && !errors.Is(err, entity.ErrUnknownEntity) {
		return 0, service.Fault(err)
	}
	if len(events) > 0 {
		at = events[0].At.UnixMilli()
	}
	svc.keyUses.Lock()
	defer svc.keyUses.Unlock()
	return max(at, svc.keyUses.of[key].last.UnixMilli()), nil
}
