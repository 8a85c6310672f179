package org

import (
	"bytes"
	"strings"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
)

// Limits of an assistant, in characters.
const (
	maxModelName    = 200
	maxModelKey     = 4000
	maxInstructions = 4000
	maxExtraBody    = 2000
)

// validAssistant checks the settings of an assistant. Errors: entity.ErrInvalid with the field.
func validAssistant(a *centre.Assistant) error {
	switch {
	case !text(a.Url, 1, maxIntegrationURL):
		return entity.Invalid("model.url")
	case !text(a.Model, 1, maxModelName):
		return entity.Invalid("model.name")
	case !validModelKey(a.Key):
		return entity.Invalid("model.key")
	case a.AnswerTokens() < centre.MinAnswerTokens || a.AnswerTokens() > centre.MaxAnswerTokens:
		return entity.Invalid("model.max_tokens")
	case !text(a.ExtraBody, 0, maxExtraBody):
		return entity.Invalid("model.extra_body")
	case !text(a.Instructions, 0, maxInstructions):
		return entity.Invalid("instructions")
	case a.MaxTurns < 0 || a.MaxTurns > centre.MaxTurns:
		return entity.Invalid("max_turns")
	case a.DailyTokens < 0 || a.DailyTokens > centre.MaxDailyTokens:
		return entity.Invalid("daily_tokens")
	}
	return validTools(a)
}

// validModelKey reports whether a key can be sent in a header.
func validModelKey(key string) bool {
	unprintable := func(r rune) bool { return r <= ' ' || r > '~' }
	return len(key) <= maxModelKey && !strings.ContainsFunc(key, unprintable)
}

// replaceAgentAssistant adds the event by which another assistant stops helping agents when i begins to.
func (m *Machine) replaceAgentAssistant(out *entity.Outcome, i *centre.Integration) {
	if !i.GetBot().GetAssistant().GetHelpsAgents() {
		return
	}
	for _, other := range m.Config().IntegrationsOf(id.Bot) {
		if other.GetBot().GetAssistant().GetHelpsAgents() && !bytes.Equal(other.Id, i.Id) {
			other = event.Clone(other)
			other.GetBot().Assistant.HelpsAgents = false
			out.Events = append(out.Events, entity.New{Body: &cfg.Event{Body: &cfg.Event_IntegrationPut{IntegrationPut: other}}})
			out.Reply = &cfg.Reply{Version: m.head.Version + uint64(len(out.Events))}
		}
	}
}
