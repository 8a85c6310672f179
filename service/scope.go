package service

import (
	"cmp"
	"context"
	"reflect"

	"parley/engine/id"
	"parley/gateway/protocol"
)

// Scope is the object that a command concerns, and so how the caller's access to it is checked. A command without one concerns the
// caller's own account or the whole centre, for which its permission is enough.
type Scope uint8

// checkScope checks the scopes that begin with On before the command's function runs.
const (
	// OnConversation requires that the caller may read the conversation in the field conv. It sets Exec.Target and Exec.Conv.
	OnConversation Scope = iota + 1
	// OnFollowed requires that the caller follows the conversation in the field conv. It sets Exec.Target and Exec.Follow.
	OnFollowed
	// OnContact requires access to the customer in the field contact, and sets Exec.Target to the record that remains after merges.
	// If the body has a field conv too, contact is optional, and the conversation checks as in ByEntity.
	OnContact
	// OnAccount requires that the field agent names the caller or somebody whom the caller may manage. It sets Exec.Target.
	OnAccount
	// OnSupervised requires that the caller supervises the agent in the field agent. It sets Exec.Target.
	OnSupervised
	// OnQueues requires that the caller sees the queues in the field queue or queues.
	OnQueues
	// OnAllQueues requires access to the conversations of all queues.
	OnAllQueues

	// ByEntity leaves the check to the entity, because it needs the current state, such as the queue after a transfer.
	ByEntity
	// BySession leaves the check to the session, which begins or ends to follow the conversation.
	BySession
	// ByResult is for a command that has to find its objects first. It leaves out or refuses those that the caller does not see.
	ByResult
)

// blocks reports whether checkScope reads an entity.
func (s Scope) blocks(body any) bool {
	return s == OnConversation || s == OnContact && fieldOf(body, "Contact").String() != ""
}

func fieldOf(body any, name string) reflect.Value {
	return reflect.ValueOf(body).Elem().FieldByName(name)
}

// checkScope decides whether the caller has access to the object of the command. Errors: invalid, not_found, forbidden, unknown_agent, and
// those of the backend.
func (x *Exec) checkScope(ctx context.Context, body any) *protocol.Error {
	var r Reader
	switch x.command.Scope {
	case OnConversation:
		if x.Target = r.Conv(fieldOf(body, "Conv").String()); r.Err == nil {
			x.Conv, r.Err = x.View(ctx, x.Target.ID)
		}
	case OnFollowed:
		if x.Target = r.Conv(fieldOf(body, "Conv").String()); r.Err == nil {
			if x.Follow = x.Followed(x.Target.ID); x.Follow == nil {
				return protocol.NewError(protocol.NotFound)
			}
		}
	case OnContact:
		name := fieldOf(body, "Contact").String()
		if conv := fieldOf(body, "Conv"); conv.IsValid() && name == "" {
			return nil
		} else if conv.IsValid() && conv.String() != "" {
			return Invalid("contact")
		}
		if contact := r.ID(id.Contact, "contact", name); r.Err == nil {
			x.Target, r.Err = x.mayReadContact(ctx, id.Ref{Kind: id.Contact, ID: contact})
		}
	case OnAccount, OnSupervised:
		return x.checkAgent(fieldOf(body, "Agent").String())
	case OnQueues:
		if one := fieldOf(body, "Queue"); one.IsValid() {
			return x.checkQueues("queue", one.String())
		}
		return x.checkQueues("queues", fieldOf(body, "Queues").Interface().([]string)...)
	case OnAllQueues:
		return x.NeedsAllQueues()
	}
	return r.Err
}

// checkAgent checks OnAccount and OnSupervised. People may leave out their own account, except in a command that needs agent.manage.
func (x *Exec) checkAgent(name string) *protocol.Error {
	var r Reader
	c, who, config := x.command, x.Caller, x.Backend.Config()
	x.Target = x.AgentOrSelf(&r, name)
	agent, forOthers := config.Agent(x.Target.ID), cmp.Or(c.Or, c.Needs)
	switch {
	case r.Err != nil, name == "" && (c.Scope == OnSupervised || c.Needs == AgentManage):
		return Invalid("agent")
	case x.Target.ID != who.ID && !who.Can(forOthers):
		return who.Lacks(forOthers)
	case agent == nil:
		return protocol.NewError("unknown_agent")
	case c.Scope == OnSupervised && !config.Supervises(who.ID, x.Target.ID):
		return protocol.NewError(protocol.Forbidden)
	case x.Target.ID != who.ID && forOthers == AgentManage:
		return who.MayManage(agent, config)
	}
	return nil
}

func (x *Exec) checkQueues(field string, names ...string) *protocol.Error {
	var r Reader
	config := x.Backend.Config()
	for _, name := range names {
		if queue := r.ID(id.Queue, field, name); config.Queue(queue) == nil || !config.Sees(x.Caller.ID, queue) {
			return cmp.Or(r.Err, protocol.NewError(protocol.NotFound))
		}
	}
	return nil
}

// AgentOrSelf reads the field agent of a command that people can use for themselves by leaving it out. A program must name an agent.
func (x *Exec) AgentOrSelf(r *Reader, agent string) id.Ref {
	if agent == "" && x.Caller.Key == nil {
		return x.Caller.Own()
	}
	return id.Ref{Kind: id.Agent, ID: r.ID(id.Agent, "agent", agent)}
}
