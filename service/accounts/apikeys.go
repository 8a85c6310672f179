package accounts

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/wire"
)

// createAPIKey derives id and token from the key of the command, so that a repetition returns them again. The log gets a hash of that
// key, because it also has the secret of the derivation.
func createAPIKey(_ context.Context, x *service.Exec, b *protocol.CreateAPIKey) (service.Plan, *protocol.Error) {
	var r service.Reader
	i := x.Derive("api key")
	token := x.NewToken(i)
	k := &centre.APIKey{Id: i.Bytes(), Name: strings.TrimSpace(b.Name), Until: b.Until, TokenHash: service.TokenHash(token),
		Role: service.Word(&r, "role", b.Role, service.StaffRoles), Permissions: slices.Compact(slices.Sorted(slices.Values(b.Permissions)))}
	k.Queues = r.IDs(id.Queue, "queues", slices.Compact(slices.Sorted(slices.Values(b.Queues))))
	switch {
	case r.Err != nil:
		return service.Plan{}, r.Err
	case b.Permissions != nil && len(b.Permissions) == 0:
		return service.Plan{}, service.Invalid("permissions").Say("The list of permissions is empty. Leave it out for all permissions of the role.")
	case b.Queues != nil && len(b.Queues) == 0:
		return service.Plan{}, service.Invalid("queues").Say("The list of queues is empty. Leave it out for all queues.")
	}
	newest := service.ConversationForward
	if x.Caller.Can(newest) && x.Backend.ClusterVersion() >= newest.Since {
		k.PermissionsVersion = newest.Since
	}
	if err := cmp.Or(checkPermissions(k), mayGrant(x, k)); err != nil {
		return service.Plan{}, err
	}
	return service.Plan{Target: org.Self, Key: service.HashedKey(x.Key[:]), Body: &cfg.Command{Body: &cfg.Command_CreateApiKey{CreateApiKey: k}},
		OK: func(event.Message) any { return &protocol.CreateAPIKeyOK{ID: id.Format(id.APIKey, i), Token: token} }}, nil
}

// checkPermissions refuses a key that names a permission which its role does not give to programs.
func checkPermissions(k *centre.APIKey) *protocol.Error {
	for _, name := range k.Permissions {
		switch p, err := service.FindPermission(name), service.Invalid("permissions"); {
		case p == nil:
			return err.Say("There is no permission %.60q. The command api_keys lists them.", name)
		case p.Personal:
			return err.With("permission", name).Say("Only people have the permission %s.", name)
		case p.AllQueues && len(k.Queues) > 0:
			return err.With("permission", name).Say("Only a key for all queues can have the permission %s.", name)
		case service.ProgramOf(k).Role < p.Role:
			return err.With("permission", name).Say("The permission %s needs the role %s.", name, p.Role)
		}
	}
	return nil
}

// mayGrant refuses a key that has a permission, a queue or a lifetime that the caller does not have.
func mayGrant(x *service.Exec, k *centre.APIKey) *protocol.Error {
	program, config, more := service.ProgramOf(k), x.Backend.Config(), protocol.NewError(protocol.Forbidden)
	for _, p := range service.Permissions {
		byAccount := p.Personal && x.Caller.Key == nil && program.Can(service.AgentManage) // the key could create an account that has it
		if (program.Can(p) || byAccount) && !x.Caller.Can(p) {
			return more.With("permission", p.Name).Say("A new key cannot have the permission %s, because its creator lacks it.", p.Name)
		}
	}
	hidden := func(queue []byte) bool { return !config.Sees(x.Caller.ID, id.FromBytes(queue)) }
	if !config.SeesAll(config.Principal(x.Caller.ID)) && (len(k.Queues) == 0 || slices.ContainsFunc(k.Queues, hidden)) {
		return more.With("field", "queues").Say("A new key can have only the queues that its creator sees. Name some of them.")
	}
	if until := x.Caller.Key.GetUntil(); until != 0 && (k.Until == 0 || k.Until > until) {
		return more.With("field", "until").With("until", until).Say("A new key cannot be valid for longer than the key that creates it.")
	}
	return nil
}

func (svc *Service) listAPIKeys(ctx context.Context, x *service.Exec, _ *protocol.Empty) (*protocol.APIKeysOK, *protocol.Error) {
	config, ok := x.Backend.Config(), &protocol.APIKeysOK{Keys: []protocol.APIKey{}}
	newest := func(a, b *centre.APIKey) int {
		return cmp.Or(cmp.Compare(b.CreatedAt, a.CreatedAt), bytes.Compare(a.Id, b.Id))
	}
	for _, k := range slices.SortedFunc(maps.Values(config.APIKeys), newest) {
		if !k.Valid() || k.Use != centre.KeyUse_PROGRAM {
			continue
		}
		key := wire.APIKey(k, config)
		var err *protocol.Error
		if key.LastUsedAt, err = svc.lastUse(ctx, id.FromBytes(k.Id)); err != nil {
			return nil, err
		}
		ok.Keys = append(ok.Keys, key)
	}
	for _, p := range service.Permissions {
		if !p.Personal {
			ok.Permissions = append(ok.Permissions, protocol.Permission{Name: p.Name, Role: p.Role.String(), Summary: p.Summary})
		}
	}
	return ok, nil
}

func revokeAPIKey(_ context.Context, _ *service.Exec, b *protocol.OfAPIKey) (service.Plan, *protocol.Error) {
	var r service.Reader
	return service.Plan{Target: org.Self, Body: &cfg.Command{Body: &cfg.Command_RevokeApiKey{RevokeApiKey: r.IDBytes(id.APIKey, "id", b.ID)}}}, r.Err
}
