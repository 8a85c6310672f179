package conversation

import (
	"errors"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/msg/act"
	"parley/engine/msg/conv"
)

// MaxActions is how many actions a message can have.
const MaxActions = centre.MaxActions

// AttributeActionsSince is the cluster version from which the actions of a message can set attributes.
const AttributeActionsSince = 6

// postWithActions handles a message or a note and its actions in one decision (F42). An action that is malformed, or that the sender may
// not run, refuses all of it. Any other refusal of an action is recorded, and the others run.
//
// Errors: those of agentPost, entity.ErrClusterVersion, and with the action in the reply entity.ErrInvalid, ErrNotOwner, ErrNotMember and
// entity.ErrForbidden.
func (d *draft) postWithActions(who *centre.Agent, c *conv.PostWithActions) error {
	switch {
	case d.env.ClusterVersion < 4:
		return entity.ErrClusterVersion
	case d.env.ClusterVersion < AttributeActionsSince && slices.ContainsFunc(c.Actions, setsAttribute):
		return entity.ErrClusterVersion
	case len(c.Actions) > MaxActions:
		return entity.Invalid("actions")
	}
	if err := d.agentPost(who, c.Post); err != nil {
		return err
	}
	undo := c.ResolveAfterMs
	if slices.ContainsFunc(c.Actions, handsOver) {
		undo = 0 // a new assignee would cancel the resolution
	}
	for _, a := range inOrder(c.Actions) {
		if !d.wellFormed(a) {
			return becauseOf(a, entity.Invalid("actions"))
		}
		refusal := d.refusedByService(who, a, c.Refused)
		if refusal == nil {
			refusal = d.runAction(who, a, undo)
		}
		switch {
		case refusal == nil:
		case d.deniesSender(who, a, refusal):
			return becauseOf(a, refusal)
		default:
			d.actionRefused(a, refusal.Code)
		}
	}
	return nil
}

// wellFormed reports whether an action is complete and names something that exists. An agent who is deactivated exists: a canned response
// that assigns to that agent can still be sent. So can one that sets a choice which was removed later.
func (d *draft) wellFormed(a *act.Action) bool {
	if setsAttribute(a) {
		key, _, found := strings.Cut(a.Text, "=")
		return found && d.env.Config.Attribute(key).GetSubject() == centre.Subject_CONVERSATION
	}
	return d.env.Config.Can(a) || a.GetDo() == act.Do_ASSIGN && d.env.Config.Agent(idOf(a.Id)) != nil
}

func setsAttribute(a *act.Action) bool { return a.GetDo() == act.Do_SET_ATTRIBUTE }

// handsOver reports whether an action gives the conversation to an agent or a queue.
func handsOver(a *act.Action) bool {
	return a.GetDo() == act.Do_ASSIGN || a.GetDo() == act.Do_TRANSFER
}

// parks reports whether an action sets the status pending, on hold or snoozed.
func parks(a *act.Action) bool { return a.GetDo() == act.Do_SET_STATUS && isParked(statusOf(a)) }

func statusOf(a *act.Action) conv.Status {
	return conv.Status(conv.Status_value[strings.ToUpper(a.Status)])
}

// inOrder returns actions in the order in which they run: labels, attributes, priority and messages,
// then the status, then those that hand the conversation over, each group as given.
// The later groups can take the conversation from the sender, and an assignment takes effect only
// when the agent has answered.
func inOrder(actions []*act.Action) []*act.Action {
	group := func(a *act.Action) int {
		switch {
		case handsOver(a):
			return 2
		case a.GetDo() == act.Do_SET_STATUS:
			return 1
		}
		return 0
	}
	return slices.SortedStableFunc(slices.Values(actions), func(a, b *act.Action) int { return group(a) - group(b) })
}

// actionPriorities are the priorities of actions as in conv.Rank.
var actionPriorities = map[string]int32{"urgent": 1, "high": 2, "normal": 0, "low": 4}

// runAction runs a well-formed action with the decision of the command that it equals. It returns the refusal of that command, which
// has changed nothing, or nil. The answer to the input stays as it is and waits for no verdict, so endSeek records an assignment that the
// agent refuses later. undoMs is for how long a resolution can be undone.
func (d *draft) runAction(who *centre.Agent, a *act.Action, undoMs int64) (refusal *entity.Refusal) {
	reply, await, acting := d.out.Reply, d.out.Await, d.acting
	d.acting = true
	err := d.decideAction(who, a, undoMs)
	d.acting, d.out.Reply, d.out.Await = acting, reply, await
	if err != nil && !errors.As(err, &refusal) {
		return entity.ErrInvalid
	}
	return refusal
}

func (d *draft) decideAction(who *centre.Agent, a *act.Action, undoMs int64) error {
	if d.in.By.IsRule() && d.resolveAt != 0 && (handsOver(a) || parks(a)) {
		return ErrEnded // it would cancel the agent's resolution
	}
	switch a.Do {
	case act.Do_ADD_LABEL:
		return d.label(&centre.LabelChange{Add: [][]byte{a.Id}})
	case act.Do_REMOVE_LABEL:
		return d.label(&centre.LabelChange{Remove: [][]byte{a.Id}})
	case act.Do_SET_ATTRIBUTE:
		v := d.env.Config.ParseValue(a.Text)
		if v == nil || d.env.Config.LosesDigits(a) {
			return entity.ErrInvalid
		}
		return d.setAttributes(&centre.ValueChange{Values: []*centre.Value{v}})
	case act.Do_SET_PRIORITY:
		return d.setPriority(who, &conv.SetPriority{Priority: actionPriorities[a.Priority]})
	case act.Do_SET_STATUS:
		status := statusOf(a)
		if d.in.By.IsRule() && status >= conv.Status_RESOLVED {
			d.endByRule(status)
			return nil
		}
		if status == conv.Status_RESOLVED {
			return d.resolve(who, &conv.Resolve{AfterMs: undoMs})
		}
		return d.setStatus(who, &conv.SetStatus{Status: status})
	case act.Do_ASSIGN:
		return d.assign(who, &conv.Assign{Agent: a.Id})
	case act.Do_TRANSFER:
		if d.starting != nil && d.status != conv.Status_CLOSED {
			return d.startIn(idOf(a.Id))
		}
		if d.in.By.IsRule() && d.env.Config.Serving(idOf(a.Id)) == d.queue {
			return nil // otherwise each run of the rule would take the conversation from its agent or its bot
		}
		return d.transfer(who, &conv.Transfer{Queue: a.Id})
	}
	return d.decideRuleAction(a)
}

// refusedByService returns the refusal of a transfer whose queue takes no conversations at the moment, or nil.
func (d *draft) refusedByService(who *centre.Agent, a *act.Action, refused []*conv.ActionRefused) *entity.Refusal {
	i := slices.IndexFunc(refused, func(r *conv.ActionRefused) bool { return proto.Equal(r.Action, a) })
	if i < 0 || d.mayTransfer(who) != nil { // transfer refuses the sender first
		return nil
	}
	return entity.Refuse(entity.Code(refused[i].Code), "")
}

// deniesSender reports whether a refusal means that the sender may not run the action.
func (d *draft) deniesSender(who *centre.Agent, a *act.Action, refusal *entity.Refusal) bool {
	if a.Do == act.Do_ASSIGN { // its ErrNotMember may be about the other agent
		return d.mayAssign(who) != nil
	}
	return refusal.Is(ErrNotOwner) || refusal.Is(ErrNotMember) || refusal.Is(entity.ErrForbidden)
}

// becauseOf adds the action to its refusal.
func becauseOf(a *act.Action, refusal *entity.Refusal) error {
	owner, _ := refusal.Reply.(*conv.Reply)
	return refusal.With(&conv.Reply{Action: a, Agent: owner.GetAgent()})
}

func (d *draft) actionRefused(a *act.Action, code entity.Code) {
	d.emit(&conv.Event{Body: &conv.Event_ActionRefused{ActionRefused: &conv.ActionRefused{Action: a, Code: string(code)}}})
}
