package settings

import (
	"bytes"
	"cmp"
	"context"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/wire"
)

// holderOf returns a caller with a custom role.
func holderOf(r *centre.CustomRole) *service.Caller {
	return &service.Caller{Role: service.RoleOf(wire.RoleWord(r.Base)), CustomRole: r}
}

func putRole(_ context.Context, x *service.Exec, b *protocol.PutRole) (service.Plan, *protocol.Error) {
	o := &centre.CustomRole{}
	p, err := put(x, &centre.Roles, &b.ID, &b.RoleConfig, b.Expect, o, &cfg.Command{Body: &cfg.Command_PutRole{PutRole: o}})
	if err != nil || x.Loading {
		return p, err
	}
	old := x.Backend.Config().Roles[id.FromBytes(o.Id)]
	next := &centre.CustomRole{Base: o.Base, Scope: o.Scope, Permissions: o.Permissions, MaskContacts: o.MaskContacts}
	if b.Permissions == nil {
		next.Permissions = old.GetPermissions()
	}
	if b.MaskContacts == nil {
		next.MaskContacts = old.GetMaskContacts()
	}
	for _, name := range next.Permissions {
		named := service.FindPermission(name)
		if named == nil {
			return service.Plan{}, service.Invalid("permissions").Say("There is no permission %.60q. The command role_options lists them.", name)
		}
		if why := service.Misfit(next, named); why != "" {
			return service.Plan{}, service.Invalid("permissions").With("permission", name).Say("The permission %s %s.", name, why)
		}
	}
	return p, mayPutRole(x, old, next)
}

// mayPutAgent checks the agent before and after a change. It makes the command name the custom role that was checked, because this
// node's copy of the configuration may be old.
func mayPutAgent(x *service.Exec, next *centre.Agent, keepsCustomRole bool) *protocol.Error {
	if !x.Caller.Limited() || x.Caller.Covers(&service.Caller{Role: service.Administrator}) == nil {
		return nil
	}
	config := x.Backend.Config()
	old := config.Agent(id.FromBytes(next.Id))
	if keepsCustomRole {
		next.CustomRole = old.GetCustomRole()
	}
	if len(next.CustomRole) > 0 && config.Roles[id.FromBytes(next.CustomRole)] == nil {
		return protocol.NewError("unknown_reference")
	}
	if x.Caller.Key != nil && isProvisioning(old, next) {
		return nil
	}
	return cmp.Or(x.Caller.MayManage(old, config), x.Caller.MayManage(next, config))
}

// isProvisioning reports whether a change creates or maintains the account of an agent without giving its author a way to sign in. A new account
// has no password, and an existing one keeps its roles, its login and the address that gets its password resets. old is nil for a new one.
func isProvisioning(old, next *centre.Agent) bool {
	return next.Role == centre.Role_AGENT && (old == nil ||
		old.Role == next.Role && bytes.Equal(old.CustomRole, next.CustomRole) && old.Login == next.Login && (next.Email == "" || old.Email == next.Email))
}

// mayPutRole checks a role before and after a change. old is nil for a new one.
func mayPutRole(x *service.Exec, old, next *centre.CustomRole) *protocol.Error {
	config := x.Backend.Config()
	if author := config.Principal(x.Caller.ID); author != nil && next.Scope == centre.ScopeAll && !config.SeesAll(author) { // a Draft has no author
		return protocol.NewError(protocol.Forbidden).With("field", "scope").Say("Only somebody who sees all queues can give a role the scope all.")
	}
	return cmp.Or(x.Caller.Covers(holderOf(next)), x.Caller.Covers(holderOf(cmp.Or(old, next))))
}
