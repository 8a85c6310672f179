// Package entities lists the kinds of entities that a contact centre consists of.
package entities

import (
	"parley/engine/agent"
	"parley/engine/answers"
	"parley/engine/articles"
	"parley/engine/bans"
	"parley/engine/contact"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/erasures"
	"parley/engine/identity"
	"parley/engine/mailbox"
	"parley/engine/org"
	"parley/engine/queue"
	"parley/engine/resending"
	"parley/engine/setaside"
	"parley/engine/usage"
)

// Types returns the type of each kind.
func Types() []entity.Type {
	return []entity.Type{org.Type(), queue.Type(), agent.Type(), contact.Type(), identity.Type(), conversation.Type(), answers.Type(), bans.Type(), mailbox.Type(), articles.Type(), erasures.Type(), setaside.Type(),
		resending.Type(), usage.Type(),
	}
}
