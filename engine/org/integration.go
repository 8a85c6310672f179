package org

import (
	"bytes"
	"cmp"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
)

// Limits of integrations.
const (
	maxIntegrationName = 100  // characters
	maxIntegrationURL  = 2000 // characters
)

// maxIntegrations is how many of each kind a centre may have. Every webhook can add an effect to a batch of the log.
var maxIntegrations = map[id.Kind]int{id.Webhook: 20, id.Bot: 100, id.Channel: 500, id.Panel: 10}

// placedIntegration returns an integration as it is stored. One that exists keeps its secrets.
//
// Errors: entity.ErrUnknownEntity, entity.ErrInvalid with the field, ErrIDTaken, ErrTooManyIntegrations.
func (m *Machine) placedIntegration(i *centre.Integration, create bool) (*centre.Integration, error) {
	self := id.FromBytes(i.GetId())
	old := m.stored.Integrations[self]
	switch {
	case i.IDKind() == 0 || i.Deleted:
		return nil, entity.Invalid("kind")
	case create && old == nil && (m.stored.Agents[self] != nil || m.stored.APIKeys[self] != nil || m.stored.Rules[self] != nil):
		return nil, ErrIDTaken
	case !create && (old == nil || old.Deleted || old.IDKind() != i.IDKind()):
		return nil, entity.ErrUnknownEntity
	case !text(i.Name, 1, maxIntegrationName):
		return nil, entity.Invalid("name")
	case !text(i.Url, 0, maxIntegrationURL):
		return nil, entity.Invalid("url")
	case old == nil && len(m.Config().IntegrationsOf(i.IDKind())) >= maxIntegrations[i.IDKind()]:
		return nil, ErrTooManyIntegrations
	}
	if old != nil {
		i = event.Clone(i)
		i.Salts = old.Salts
	}
	return i, m.validIntegration(i)
}

// validIntegration checks what only one kind of integration has. Errors: entity.ErrInvalid with the field.
func (m *Machine) validIntegration(i *centre.Integration) error {
	if i.GetPanel() != nil {
		return m.validPanel(i)
	}
	if i.GetConnector() != nil {
		return m.validConnector(i)
	}
	if i.GetBot() != nil {
		return validBot(i)
	}
	if w := i.GetWebhook(); w != nil && len(w.Events) == 0 {
		return entity.Invalid("events")
	}
	return nil
}

// changedIntegration returns an integration after a change of one of its parts. Errors: entity.ErrUnknownEntity.
func (m *Machine) changedIntegration(c *cfg.ChangeIntegration, env *entity.Env) (*centre.Integration, error) {
	old := m.stored.Integrations[id.FromBytes(c.GetId())]
	if old == nil || old.Deleted && !c.GetDelete() {
		return nil, entity.ErrUnknownEntity
	}
	i := event.Clone(old)
	switch what := c.What.(type) {
	case *cfg.ChangeIntegration_Delete:
		i = &centre.Integration{Id: i.Id, Name: i.Name, Deleted: true}
		kind := old.ProtoReflect().WhichOneof(old.ProtoReflect().Descriptor().Oneofs().ByName("kind"))
		i.ProtoReflect().Mutable(kind)
	case *cfg.ChangeIntegration_Secret:
		if !bytes.Equal(what.Secret.GetSalt(), i.GetSalts().GetCurrent()) {
			i.Salts = &centre.Salts{
				Current: what.Secret.GetSalt(), KeyVersion: what.Secret.GetKeyVersion(),
				Previous: i.GetSalts().GetCurrent(), PreviousUntil: env.Now.UnixMilli() + what.Secret.GetOverlapMs(),
			}
		}
	case *cfg.ChangeIntegration_Stop:
		if w := i.GetWebhook(); w != nil && i.Url == what.Stop.GetUrl() && !i.Disabled {
			i.Disabled, w.StoppedAt, w.StoppedWhy = true, env.Now.UnixMilli(), what.Stop.GetWhy()
		}
	}
	return i, nil
}

// putKeyOf adds the event that lets the API key of a bot or a channel follow its integration. tokenHash is empty if the token stays.
func (m *Machine) putKeyOf(out *entity.Outcome, i *centre.Integration, tokenHash string, by event.Author, env *entity.Env) {
	if i.KeyUse() == centre.KeyUse_PROGRAM {
		return
	}
	old := m.stored.APIKeys[id.FromBytes(i.Id)]
	k := &centre.APIKey{Id: i.Id, Role: centre.Role_AGENT, Use: i.KeyUse(), CreatedBy: by.ID.Bytes(), CreatedAt: env.Now.UnixMilli()}
	if old != nil {
		k = event.Clone(old)
	}
	k.Name, k.TokenHash = i.Name, cmp.Or(tokenHash, k.TokenHash)
	if i.Deleted && k.Valid() {
		k.RevokedAt = env.Now.UnixMilli()
	}
	if old != nil && bytes.Equal(entity.EncodeRow(old), entity.EncodeRow(k)) {
		return
	}
	out.Events = append(out.Events, entity.New{Body: &cfg.Event{Body: &cfg.Event_ApiKeyPut{ApiKeyPut: k}}})
	out.Reply = &cfg.Reply{Version: m.head.Version + uint64(len(out.Events))}
}
