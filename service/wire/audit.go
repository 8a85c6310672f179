package wire

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/cfg"
	"parley/gateway/protocol"
)

// entryKinds contains the names of the kinds of entries in the protocol.
var entryKinds = map[audit.EntryKind]string{audit.EntryKind_SETTINGS: "settings", audit.EntryKind_RIGHTS: "rights", audit.EntryKind_STATE: "state",
	audit.EntryKind_EXPORT: "export", audit.EntryKind_OBSERVED: "observed", audit.EntryKind_TAKE_OVER: "take_over", audit.EntryKind_INTERVENTION: "intervention",
	audit.EntryKind_REMOVAL: "removal", audit.EntryKind_DISPLAY: "display", audit.EntryKind_CONTENT: "content", audit.EntryKind_SIGN_IN: "sign_in", audit.EntryKind_BAN: "ban",
	audit.EntryKind_PANEL: "panel", audit.EntryKind_APPROVAL: "approval"}

var signInTypes = map[audit.SignIn_Type]string{audit.SignIn_WITH_PASSWORD: "signed_in", audit.SignIn_WITH_LINK: "signed_in_by_link", audit.SignIn_FAILED: "sign_in_failed",
	audit.SignIn_WITH_SSO: "signed_in_by_sso", audit.SignIn_SECOND_FACTOR_SET: "set_second_factor", audit.SignIn_SECOND_FACTOR_REMOVED: "removed_second_factor",
	audit.SignIn_PASSWORD_SET: "set_password", audit.SignIn_LINK_ISSUED: "issued_link"}

var setAsideTypes = map[audit.SetAside_Type]string{audit.SetAside_MAIL_ACCEPTED: "accepted_mail", audit.SetAside_MAIL_ERASED: "erased_mail",
	audit.SetAside_SENDER_ACCEPTED: "accepted_sender", audit.SetAside_SENDER_REMOVED: "removed_sender"}

var contentTypes = map[audit.Content_Type]struct {
	word string
	kind id.Kind
}{
	audit.Content_ARTICLE:  {"article", id.Articles},
	audit.Content_CATEGORY: {"article_category", id.Category},
	audit.Content_VIEW:     {"view", id.View},
	audit.Content_ANSWER:   {"answer", id.Answers},
}

var contentChanges = map[audit.Content_Change]string{
	audit.Content_CREATED:  "made",
	audit.Content_CHANGED:  "changed",
	audit.Content_DELETED:  "deleted",
	audit.Content_RESTORED: "restored",
}

// EntryKindOf parses the kind of an entry of the audit log.
func EntryKindOf(word string) (audit.EntryKind, bool) {
	for k, name := range entryKinds {
		if name == word {
			return k, true
		}
	}
	return 0, false
}

// AuditEntry returns an entry of the audit log without its cursor. Names are the present ones.
func AuditEntry(e *audit.Entry, c *centre.Config) protocol.AuditEntry {
	out := protocol.AuditEntry{At: e.At, Kind: entryKinds[e.Kind], By: protocol.AuditWho{Kind: "system"}}
	switch agent := id.FromBytes(e.By.GetId()); {
	case c.APIKeys[agent] != nil:
		program := Named(agent, c)
		out.By = protocol.AuditWho{Kind: "system", Name: program.Name, Program: &program}
	case e.By.GetKind() == event.Actor_AGENT:
		out.By = protocol.AuditWho{Kind: "agent", ID: id.Format(id.Agent, agent), Name: c.Agent(agent).GetName()}
	case e.By.GetKind() == event.Actor_OPERATOR:
		out.By.Kind = "operator"
	}
	if e.State != nil {
		agent, state := id.FromBytes(e.Entity), AgentState(e.State)
		out.Object = &protocol.AuditObject{Kind: centre.Agents.Kind, ID: id.Format(id.Agent, agent), Name: c.Agent(agent).GetName()}
		out.State = &state
	}
	if d := e.Deed; d != nil {
		addAction(&out, d, c)
	}
	if s := e.SignIn; s != nil {
		out.Did, out.Address, out.Attempts = signInTypes[s.Type], s.Address, int(s.Attempts)
		if agent := id.FromBytes(e.Entity); c.Agent(agent) != nil {
			out.Object = &protocol.AuditObject{Kind: centre.Agents.Kind, ID: id.Format(id.Agent, agent), Name: c.Agent(agent).Name}
		}
	}
	if b := e.Ban; b != nil {
		out.Did, out.Contact, out.Until = "banned", id.Format(id.Contact, id.FromBytes(e.Entity)), b.Until
		if b.Lifted {
			out.Did = "lifted_ban"
		}
	}
	if s := e.SetAside; s != nil {
		out.Did, out.Count, out.Conv = setAsideTypes[s.Type], int(s.Count), id.Format(id.Conversation, id.FromBytes(s.Conversation))
	}
	if e.Content != nil {
		of := contentTypes[e.Content.Type]
		out.Did = contentChanges[e.Content.Change]
		out.Changes = changedContent(e.Content)
		out.Object = &protocol.AuditObject{Kind: of.word, ID: id.Format(of.kind, id.FromBytes(e.Entity)), Name: e.Content.Name}
	}
	if e.After == nil {
		return out
	}
	out.New, out.Version = e.Before == nil, objectVersion(e.Version)
	out.Object, out.Changes = configChange(e.Before, e.After, c)
	if e.After.GetSecretKeysPut() != nil { // version 1 existed before, and the version says that the key has changed
		out.New = false
		return out
	}
	for _, name := range e.Secrets {
		out.Changes = append(out.Changes, protocol.AuditChange{Field: name, Secret: true})
	}
	return out
}

func addAction(out *protocol.AuditEntry, d *agt.AuditAction, c *centre.Config) {
	var of *agt.AuditAction_Conversation
	scope := &Scope{Reader: centre.AgentReader, Config: c}
	switch b := d.Body.(type) {
	case *agt.AuditAction_Exported:
		out.File = b.Exported
	case *agt.AuditAction_Forwarded:
		out.Did, of, out.Domains = "forwarded", b.Forwarded, b.Forwarded.Domains
	case *agt.AuditAction_CopiesAdded:
		out.Did, of, out.Domains = "added_copies", b.CopiesAdded, b.CopiesAdded.Domains
	case *agt.AuditAction_Observed:
		of = b.Observed
	case *agt.AuditAction_TakenOver:
		of = b.TakenOver
	case *agt.AuditAction_Resolved:
		out.Did, of = "resolved", b.Resolved
	case *agt.AuditAction_Merged:
		out.Did, of = "merged", b.Merged
	case *agt.AuditAction_Unmerged:
		out.Did, of = "unmerged", b.Unmerged
	case *agt.AuditAction_Transferred:
		out.Did, of, out.To = "transferred", b.Transferred, new(scope.queue(b.Transferred.To))
	case *agt.AuditAction_Assigned:
		out.Did, of, out.To = "assigned", b.Assigned, scope.agentOrNone(b.Assigned.To)
	case *agt.AuditAction_Deleted:
		out.Did, of = "deleted", b.Deleted
	case *agt.AuditAction_MessageDeleted:
		out.Did, of = "deleted_message", b.MessageDeleted
	case *agt.AuditAction_MessageRedacted:
		out.Did, of = "redacted_message", b.MessageRedacted
	case *agt.AuditAction_Restored:
		out.Did, of = "restored", b.Restored
	case *agt.AuditAction_Erased:
		out.Did, of = "erased", b.Erased
	case *agt.AuditAction_ErasedContact:
		out.Did, out.Contact = "erased", id.Format(id.Contact, id.FromBytes(b.ErasedContact))
	case *agt.AuditAction_PanelButton_:
		out.Object, out.Button, of = integrationObject(b.PanelButton.Panel, c), b.PanelButton.Button, b.PanelButton.Conversation
	case *agt.AuditAction_ToolReview_:
		out.Object, out.Tool, of = integrationObject(b.ToolReview.Bot, c), b.ToolReview.Tool, b.ToolReview.Conversation
		out.Did = "declined"
		if b.ToolReview.Approved {
			out.Did = "approved"
		}
	case *agt.AuditAction_DisplayMade:
		out.Did, out.Team = "made", b.DisplayMade
	case *agt.AuditAction_DisplayEnded:
		out.Did, out.Team = "ended", b.DisplayEnded
	}
	if of != nil {
		out.Conv, out.Number, out.Owner = id.Format(id.Conversation, id.FromBytes(of.Id)), of.Number, scope.agentOrNone(of.Owner)
	}
	if of.GetToNumber() != 0 {
		out.Into = &protocol.MergedConversation{Conv: conversationID(of.To), Number: of.ToNumber}
	}
	if m := d.GetMessageDeleted(); m != nil && c.Principal(id.FromBytes(m.Owner)) == nil { // the customer wrote it
		out.Owner = nil
	}
}

// AgentState returns a state of an agent.
func AgentState(s *audit.State) protocol.AgentState {
	return protocol.AgentState{From: s.At, State: presences[s.Presence], Reason: s.Reason}
}

func configChange(before, after *cfg.Event, c *centre.Config) (*protocol.AuditObject, []protocol.AuditChange) {
	object := func(o *centre.Object, of []byte, name string) *protocol.AuditObject {
		return &protocol.AuditObject{Kind: o.Kind, ID: id.Format(o.ID, id.FromBytes(of)), Name: name}
	}
	switch b := after.Body.(type) {
	case *cfg.Event_SettingsPut:
		changes := changedFields[protocol.Settings](&centre.Centre, before.GetSettingsPut(), b.SettingsPut)
		if to := b.SettingsPut.Pause; to != nil {
			changes = append(changes, protocol.AuditChange{Field: "outbound", From: outbound(before.GetSettingsPut().GetPause()), To: outbound(to)})
		}
		return &protocol.AuditObject{Kind: centre.Centre.Kind}, changes
	case *cfg.Event_PoolPut:
		return object(&centre.Pools, b.PoolPut.Id, c.Pools[id.FromBytes(b.PoolPut.Id)].GetName()), changedFields[protocol.Pool](&centre.Pools, before.GetPoolPut(), b.PoolPut)
	case *cfg.Event_QueuePut:
		changes := changedFields[protocol.Queue](&centre.Queues, before.GetQueuePut(), b.QueuePut)
		if from, to := before.GetQueuePut().GetOverride(), b.QueuePut.Override; from != nil || to != nil {
			changes = append(changes, protocol.AuditChange{Field: "by_hand", From: byHand(from), To: byHand(to)})
		}
		return object(&centre.Queues, b.QueuePut.Id, c.Queue(id.FromBytes(b.QueuePut.Id)).GetName()), changes
	case *cfg.Event_InboxPut:
		return object(&centre.Inboxes, b.InboxPut.Id, c.Inbox(id.FromBytes(b.InboxPut.Id)).GetName()), changedFields[protocol.InboxConfig](&centre.Inboxes, before.GetInboxPut(), b.InboxPut)
	case *cfg.Event_AgentPut:
		return object(&centre.Agents, b.AgentPut.Id, c.Agent(id.FromBytes(b.AgentPut.Id)).GetName()), changedFields[protocol.AgentConfig](&centre.Agents, before.GetAgentPut(), b.AgentPut)
	case *cfg.Event_TeamPut:
		return object(&centre.Teams, b.TeamPut.Id, c.Teams[id.FromBytes(b.TeamPut.Id)].GetName()), changedFields[protocol.TeamConfig](&centre.Teams, before.GetTeamPut(), b.TeamPut)
	case *cfg.Event_RolePut:
		return object(&centre.Roles, b.RolePut.Id, c.Roles[id.FromBytes(b.RolePut.Id)].GetName()), changedFields[protocol.RoleConfig](&centre.Roles, before.GetRolePut(), b.RolePut)
	case *cfg.Event_LabelPut:
		return object(&centre.Labels, b.LabelPut.Id, c.Labels[id.FromBytes(b.LabelPut.Id)].GetName()), changedFields[protocol.Label](&centre.Labels, before.GetLabelPut(), b.LabelPut)
	case *cfg.Event_AttributePut:
		return object(&centre.Attributes, b.AttributePut.Id, c.Attributes[id.FromBytes(b.AttributePut.Id)].GetName()), changedFields[protocol.Attribute](&centre.Attributes, before.GetAttributePut(), b.AttributePut)
	case *cfg.Event_IdentityKeyPut:
		return object(&centre.IdentityKeys, b.IdentityKeyPut.Id, c.Inbox(id.FromBytes(b.IdentityKeyPut.Id)).GetName()), nil
	case *cfg.Event_EmbeddingsPut:
		changes := changedEmbeddings(before.GetEmbeddingsPut(), b.EmbeddingsPut)
		return &protocol.AuditObject{Kind: centre.EmbeddingsObject.Kind}, changes
	case *cfg.Event_SecretKeysPut:
		return &protocol.AuditObject{Kind: centre.SecretKeysObject.Kind}, changedSecretKeys(before.GetSecretKeysPut(), b.SecretKeysPut)
	case *cfg.Event_SignInPut, *cfg.Event_ExternalAccountPut, *cfg.Event_GroupPut:
		return provisionChange(before, after, c)
	case *cfg.Event_IntegrationPut:
		return integrationObject(b.IntegrationPut.Id, c), changedIntegration(before.GetIntegrationPut(), b.IntegrationPut)
	case *cfg.Event_ApiKeyPut:
		if of := integrationObject(b.ApiKeyPut.Id, c); of != nil {
			return of, nil
		}
		return object(&centre.APIKeys, b.ApiKeyPut.Id, c.APIKeys[id.FromBytes(b.ApiKeyPut.Id)].GetName()), changedAPIKey(b.ApiKeyPut, c)
	case *cfg.Event_RulePut:
		return changedRule(before.GetRulePut(), b.RulePut, c)
	case *cfg.Event_MailboxPut:
		return object(&centre.Mailboxes, b.MailboxPut.Id, c.Inbox(id.FromBytes(b.MailboxPut.Id)).GetName()), changedMailbox(before.GetMailboxPut(), b.MailboxPut)
	}
	return nil, nil
}

// changedSecretKeys returns a rotation or the end of its overlap. Both objects have only what was changed.
func changedSecretKeys(before, after *centre.SecretKeys) (changes []protocol.AuditChange) {
	if after.Version == 0 {
		return []protocol.AuditChange{{Field: "overlap_until", From: before.GetOverlapUntil()}}
	}
	changes = []protocol.AuditChange{{Field: "key_version", From: after.Version - 1, To: after.Version}}
	if after.OverlapUntil != 0 {
		changes = append(changes, protocol.AuditChange{Field: "overlap_until", To: after.OverlapUntil})
	}
	return changes
}

// outbound returns the state of e-mail and Web Push.
func outbound(p *centre.Pause) string {
	switch {
	case p.Active():
		return "paused"
	case p.GetWithhold():
		return "on_without_backup"
	}
	return "on"
}

func byHand(o *centre.Override) any {
	if o == nil {
		return nil
	}
	return protocol.ByHand{Open: o.Open, Until: o.Until, Say: o.Say}
}

// changedFields returns the settings that one of the objects has. Both have only what was changed. before may be nil.
func changedFields[T any](settings *centre.Object, before, after proto.Message) (changes []protocol.AuditChange) {
	from, to := objectOut[T](settings, id.ID{}, before), objectOut[T](settings, id.ID{}, after)
	was, is := before.ProtoReflect(), after.ProtoReflect()
	for n := range settings.Settings {
		s := &settings.Settings[n]
		change := protocol.AuditChange{Field: s.Name}
		if was.Has(descriptor(s, was)) {
			change.From = short(fieldOf(settings, reflect.ValueOf(from), n))
		}
		if is.Has(descriptor(s, is)) {
			change.To = short(fieldOf(settings, reflect.ValueOf(to), n))
		}
		if change.From != nil || change.To != nil {
			changes = append(changes, change)
		}
	}
	return changes
}

// maxChanged is how many bytes of a text the audit log shows.
const maxChanged = 1_000

func short(v reflect.Value) any {
	if v.Kind() == reflect.Pointer {
		v = v.Elem()
	}
	if v.Kind() != reflect.String || v.Len() <= maxChanged {
		return v.Interface()
	}
	end := maxChanged
	for !utf8.RuneStart(v.String()[end]) {
		end--
	}
	return v.String()[:end] + "…"
}

// changedMailbox returns the fields of an e-mail account that differ, such as smtp.host.
func changedMailbox(before, after *centre.Mailbox) (changes []protocol.AuditChange) {
	from, to := flat(mailbox(before)), flat(mailbox(after))
	all := maps.Clone(from)
	maps.Copy(all, to)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if from[name] != to[name] && name != "from" { // which is smtp.from
			changes = append(changes, protocol.AuditChange{Field: name, From: from[name], To: to[name]})
		}
	}
	return changes
}

// flat returns the values of an object in the protocol's format that are not objects themselves.
func flat(object any) map[string]any {
	out := map[string]any{}
	var walk func(prefix string, of map[string]any)
	walk = func(prefix string, of map[string]any) {
		for name, v := range of {
			if inner, ok := v.(map[string]any); ok {
				walk(prefix+name+".", inner)
				continue
			}
			out[prefix+name] = v
		}
	}
	var all map[string]any
	data, _ := json.Marshal(object) // has no error
	_ = json.Unmarshal(data, &all)
	walk("", all)
	return out
}
