package wire

import (
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/protocol"
)

// objectVersion returns an earlier version of an object in the form in which clients read the present one. It returns nil for a deleted
// object, and for kinds that mostly consist of secrets, such as mailboxes.
func objectVersion(e *cfg.Event) any {
	switch b := e.GetBody().(type) {
	case *cfg.Event_SettingsPut:
		return objectOut[protocol.Settings](&centre.Centre, id.ID{}, b.SettingsPut)
	case *cfg.Event_QueuePut:
		return objectOut[protocol.Queue](&centre.Queues, id.FromBytes(b.QueuePut.Id), b.QueuePut)
	case *cfg.Event_InboxPut:
		return objectOut[protocol.InboxConfig](&centre.Inboxes, id.FromBytes(b.InboxPut.Id), b.InboxPut)
	case *cfg.Event_AgentPut:
		return objectOut[protocol.AgentConfig](&centre.Agents, id.FromBytes(b.AgentPut.Id), b.AgentPut)
	case *cfg.Event_TeamPut:
		return objectOut[protocol.TeamConfig](&centre.Teams, id.FromBytes(b.TeamPut.Id), b.TeamPut)
	case *cfg.Event_RolePut:
		return objectOut[protocol.RoleConfig](&centre.Roles, id.FromBytes(b.RolePut.Id), b.RolePut)
	case *cfg.Event_LabelPut:
		return objectOut[protocol.Label](&centre.Labels, id.FromBytes(b.LabelPut.Id), b.LabelPut)
	case *cfg.Event_AttributePut:
		return objectOut[protocol.Attribute](&centre.Attributes, id.FromBytes(b.AttributePut.Id), b.AttributePut)
	case *cfg.Event_RulePut:
		switch {
		case b.RulePut.Deleted:
			return nil
		case b.RulePut.IsPolicy():
			return Policy(b.RulePut)
		}
		return Rule(b.RulePut)
	case *cfg.Event_SignInPut:
		return SignIn(b.SignInPut)
	case *cfg.Event_IntegrationPut:
		return integrationVersion(b.IntegrationPut)
	}
	return nil
}

func integrationVersion(i *centre.Integration) any {
	switch {
	case i.Deleted:
		return nil
	case i.GetWebhook() != nil:
		return protocol.PutWebhook{ID: i.Ref().String(), Name: i.Name, Events: i.GetWebhook().Events, Notes: i.GetWebhook().Notes, Disabled: i.Disabled}
	case i.GetBot() != nil:
		return Bot(i)
	case i.GetPanel() != nil:
		return Panel(i)
	}
	return nil
}
