package org

import (
	"bytes"
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/rules"
	"parley/engine/template"
)

// Decide handles one change. The reply contains the version of the configuration with the change. A change without effect writes
// no event.
//
// Errors: entity.ErrInvalid (its detail is the field), entity.ErrForbidden, entity.ErrClusterVersion, and those in errors.go.
func (m *Machine) Decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	if in.Answered != nil || in.Wake {
		return entity.Outcome{}, nil
	}
	cmd, ok := in.Body.(*cfg.Command)
	if !ok {
		return entity.Outcome{}, entity.ErrUnknownCommand
	}
	if !m.may(in.By, cmd) {
		return entity.Outcome{}, entity.ErrForbidden
	}
	if p := cmd.GetProvision(); p != nil {
		return m.provision(p, cmd.Expect, env)
	}
	if _, resume := cmd.Body.(*cfg.Command_Resume); resume && !m.stored.Settings.GetPause().Active() {
		return entity.Outcome{Reply: &cfg.Reply{Version: m.head.Version}}, nil
	}
	c, err := m.changeOf(in.By, cmd, env)
	switch {
	case err != nil:
		return entity.Outcome{}, err
	case !c.object.ProtoReflect().IsValid():
		return entity.Outcome{}, entity.Invalid(c.settings.Kind)
	}
	m.complete(&c, cmd.Given)
	if err := m.valid(&c); err != nil {
		return entity.Outcome{}, err
	}
	if err := c.writable(env.ClusterVersion); err != nil {
		return entity.Outcome{}, err
	}
	out, err := m.put(&c, cmd)
	if c.row == rowQueue && m.stored.Queues[id.FromBytes(c.id)] == nil && err == nil {
		m.createFirstPool(&out)
		m.join(&out, in.By, c.id)
	}
	if i, ok := c.object.(*centre.Integration); ok && err == nil {
		m.putKeyOf(&out, i, cmd.TokenHash, in.By, env)
		m.replaceAgentAssistant(&out, i)
	}
	return out, err
}

// may reports whether the sender may make a change. Administrators, the cluster itself and its operator may make all changes.
func (m *Machine) may(by event.Author, cmd *cfg.Command) bool {
	switch by.Kind {
	case event.Actor_SYSTEM, event.Actor_OPERATOR:
		return true
	case event.Actor_AGENT:
		return administers(m.stored.Agents[by.ID]) || m.supervises(by.ID, cmd)
	case event.Actor_PROGRAM:
		if queue, ok := queueOf(cmd); ok && !m.stored.APIKeys[by.ID].Covers(queue) { // whatever its role is
			return false
		}
		return m.Config().IsAdministrator(by.ID) || m.supervises(by.ID, cmd)
	default:
		return false
	}
}

func administers(a *centre.Agent) bool {
	return a != nil && !a.Deactivated && a.Role == centre.Role_ADMINISTRATOR
}

// object is one object of the configuration.
type object interface {
	event.Message
	proto.Message
}

// change is an object that a command stores.
type change struct {
	row      byte
	id       []byte // nil: the centre's own settings
	settings *centre.Object
	object   object
}

// changeOf returns the object that a command stores. Errors: entity.ErrUnknownCommand, and those of the functions that it calls.
func (m *Machine) changeOf(by event.Author, cmd *cfg.Command, env *entity.Env) (change, error) {
	switch c := cmd.Body.(type) {
	case *cfg.Command_PutSettings:
		return change{rowSettings, nil, &centre.Centre, m.keepPause(c.PutSettings)}, nil
	case *cfg.Command_Pause:
		s, err := m.paused(c.Pause, env)
		return change{rowSettings, nil, &centre.Centre, s}, err
	case *cfg.Command_Resume:
		return change{rowSettings, nil, &centre.Centre, m.resumed(c.Resume, env)}, nil
	case *cfg.Command_RotateSecretKey:
		k, err := m.rotatedSecretKeys(c.RotateSecretKey, by, env)
		return change{rowSecretKeys, nil, &centre.SecretKeysObject, k}, err
	case *cfg.Command_EndOverlap:
		k, err := m.withoutOverlap(c.EndOverlap, by)
		return change{rowSecretKeys, nil, &centre.SecretKeysObject, k}, err
	case *cfg.Command_PutMember:
		a, err := m.placed(c.PutMember)
		return change{rowAgent, c.PutMember.GetAgent(), &centre.Agents, a}, err
	case *cfg.Command_PutAgent:
		a := m.withDeactivations(m.withoutArchivedQueues(c.PutAgent), env.ClusterVersion)
		return change{rowAgent, a.GetId(), &centre.Agents, a}, nil
	case *cfg.Command_ShutQueue:
		q, err := m.shut(c.ShutQueue, by, env)
		return change{rowQueue, c.ShutQueue.GetQueue(), &centre.Queues, q}, err
	case *cfg.Command_PutQueue:
		q, err := m.withPool(m.withOverride(c.PutQueue))
		return change{rowQueue, c.PutQueue.GetId(), &centre.Queues, q}, err
	case *cfg.Command_CreateApiKey:
		k, err := m.createdKey(c.CreateApiKey, by, env)
		return change{rowAPIKey, k.GetId(), &centre.APIKeys, k}, err
	case *cfg.Command_PutRule:
		r, err := m.placedRule(c.PutRule, cmd.Create, env.ClusterVersion)
		return change{rowRule, r.GetId(), &centre.Rules, r}, err
	case *cfg.Command_PutIntegration:
		i, err := m.placedIntegration(c.PutIntegration, cmd.Create)
		return change{rowIntegration, i.GetId(), &centre.Integrations, i}, err
	case *cfg.Command_ChangeIntegration:
		i, err := m.changedIntegration(c.ChangeIntegration, env)
		return change{rowIntegration, i.GetId(), &centre.Integrations, i}, err
	case *cfg.Command_RevokeApiKey:
		k, err := m.revokedKey(id.FromBytes(c.RevokeApiKey), env)
		return change{rowAPIKey, k.GetId(), &centre.APIKeys, k}, err
	}
	c, ok := objectOf(cmd)
	if !ok {
		return c, entity.ErrUnknownCommand
	}
	return c, nil
}

func objectOf(cmd *cfg.Command) (change, bool) {
	switch c := cmd.Body.(type) {
	case *cfg.Command_PutPool:
		return change{rowPool, c.PutPool.GetId(), &centre.Pools, c.PutPool}, true
	case *cfg.Command_PutInbox:
		return change{rowInbox, c.PutInbox.GetId(), &centre.Inboxes, c.PutInbox}, true
	case *cfg.Command_PutTeam:
		return change{rowTeam, c.PutTeam.GetId(), &centre.Teams, c.PutTeam}, true
	case *cfg.Command_PutRole:
		return change{rowRole, c.PutRole.GetId(), &centre.Roles, c.PutRole}, true
	case *cfg.Command_PutLabel:
		return change{rowLabel, c.PutLabel.GetId(), &centre.Labels, c.PutLabel}, true
	case *cfg.Command_PutAttribute:
		return change{rowAttribute, c.PutAttribute.GetId(), &centre.Attributes, c.PutAttribute}, true
	case *cfg.Command_PutIdentityKey:
		return change{rowIdentity, c.PutIdentityKey.GetId(), &centre.IdentityKeys, c.PutIdentityKey}, true
	case *cfg.Command_PutEmbeddings:
		return change{rowEmbeddings, nil, &centre.EmbeddingsObject, c.PutEmbeddings}, true
	case *cfg.Command_PutMailbox:
		return change{rowMailbox, c.PutMailbox.GetId(), &centre.Mailboxes, c.PutMailbox}, true
	default:
		return change{}, false
	}
}

func (c *change) event() *cfg.Event {
	e, o := &cfg.Event{}, c.object.ProtoReflect()
	for i := range eventBody.Fields().Len() {
		if f := eventBody.Fields().Get(i); f.Message() == o.Descriptor() {
			e.ProtoReflect().Set(f, protoreflect.ValueOfMessage(o))
		}
	}
	return e
}

// field returns the field of the object that contains a setting. A test checks that every setting has a field.
func (c *change) field(s *centre.Setting) protoreflect.FieldDescriptor {
	return c.object.ProtoReflect().Descriptor().Fields().ByName(protoreflect.Name(s.Name))
}

// complete copies optional fields that the sender has not set from the current object. This has to be done here, because only the
// log determines which object is the current one. The command itself is not changed.
func (m *Machine) complete(c *change, given []string) {
	present := m.object(c.row, id.FromBytes(c.id)).ProtoReflect()
	if !present.IsValid() {
		return
	}
	if b, ok := c.object.(*centre.Mailbox); ok {
		c.object = b.Over(m.stored.Mailboxes[id.FromBytes(c.id)])
		return
	}
	var completed protoreflect.Message
	for i := range c.settings.Settings {
		s := &c.settings.Settings[i]
		f := c.field(s)
		if !s.Optional() || slices.Contains(given, s.Name) || c.object.ProtoReflect().Has(f) || !present.Has(f) {
			continue
		}
		if completed == nil {
			completed = proto.Clone(c.object).ProtoReflect()
		}
		completed.Set(f, present.Get(f))
	}
	if completed != nil {
		c.object = completed.Interface().(object)
	}
}

// writable refuses objects, fields and variables that are unknown to nodes of the cluster's version. Errors: entity.ErrClusterVersion.
func (c *change) writable(version uint32) error {
	if c.settings.Since > version || c.settings.NewerSetting(c.object, version) != "" {
		return entity.ErrClusterVersion
	}
	if i, _ := c.object.(*centre.Integration); i.GetBot().GetAssistant().Since() > version {
		return entity.ErrClusterVersion
	}
	embeddings, _ := c.object.(*centre.Embeddings)
	if version < 7 && embeddings.GetWaitMs() != 0 {
		return entity.ErrClusterVersion
	}
	mailbox, _ := c.object.(*centre.Mailbox)
	if version < centre.CheckedByNoneSince && mailbox.DeclinesChecks() {
		return entity.ErrClusterVersion
	}
	inbox, _ := c.object.(*centre.Inbox)
	if version < 4 && slices.ContainsFunc(inbox.GetTopics(), func(t *centre.Topic) bool { return len(t.Skills) > 0 }) {
		return entity.ErrClusterVersion
	}
	queue, _ := c.object.(*centre.Queue)
	texts := []string{inbox.GetGreeting(), inbox.GetHandoverText(), queue.GetGreeting(), queue.GetReminder()}
	rule, _ := c.object.(*rules.Rule)
	for _, a := range rule.GetActions() {
		texts = append(texts, a.GetText())
	}
	if slices.ContainsFunc(texts, func(text string) bool { return template.Since(text) > version }) {
		return entity.ErrClusterVersion
	}
	return nil
}

// put records an object unless an equal one is already stored. cmd.Expect is the version that the sender has read, or 0 for any. If
// there is a later version, the change is refused, so that nobody overwrites a change without having seen it.
func (m *Machine) put(c *change, cmd *cfg.Command) (entity.Outcome, error) {
	present := m.object(c.row, id.FromBytes(c.id))
	switch {
	case present.ProtoReflect().IsValid() && bytes.Equal(entity.EncodeRow(present), entity.EncodeRow(c.object)):
		return entity.Outcome{Reply: &cfg.Reply{Version: m.head.Version}}, nil
	case present.ProtoReflect().IsValid() && cmd.Create:
		return entity.Outcome{}, ErrIDTaken
	case cmd.Expect != 0 && cmd.Expect != m.head.Version:
		return entity.Outcome{}, ErrChanged
	}
	return entity.Outcome{Events: []entity.New{{Body: c.event()}}, Reply: &cfg.Reply{Version: m.head.Version + 1}}, nil
}
