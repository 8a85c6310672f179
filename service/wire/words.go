package wire

import (
	"maps"
	"slices"
	"strconv"

	"parley/engine/centre"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

// The names of the states of a conversation in the protocol.
var statuses, routes, activities = wordsOf[conv.Status](conv.Status_name), wordsOf[conv.Route](conv.Route_name), wordsOf[conv.Activity](conv.Activity_name)

// words contains the names of the values of an enum. It is no map, because each message needs dozens of them.
type words[E ~int32] []string

func wordsOf[E ~int32](generated map[int32]string) words[E] {
	all := make(words[E], slices.Max(slices.Collect(maps.Keys(generated)))+1)
	for n, name := range generated {
		all[n] = protocol.Word(name)
	}
	return all
}

// of returns the name of a value, or the number of one that only a newer release knows.
func (w words[E]) of(e E) string {
	if word := w.at(e); word != "" {
		return word
	}
	return strconv.Itoa(int(e))
}

// at returns the name of a value, or "" if it has none.
func (w words[E]) at(e E) string {
	if e < 0 || int(e) >= len(w) {
		return ""
	}
	return w[e]
}

// parse returns the value of a name.
func (w words[E]) parse(word string) (E, bool) {
	if n := slices.Index(w, word); n >= 0 && word != "" {
		return E(n), true
	}
	return 0, false
}

// presences contains the names of presences in the protocol.
var presences = map[agt.Presence]string{
	agt.Presence_OFFLINE: "offline", agt.Presence_ACCEPTING: "accepting", agt.Presence_NOT_ACCEPTING: "not_accepting",
	agt.Presence_BREAK: "break", agt.Presence_CALL: "call",
}

// PresenceOf parses a presence that an agent may choose. Offline is not one of them.
func PresenceOf(word string) (agt.Presence, bool) {
	for p, w := range presences {
		if w == word && p != agt.Presence_OFFLINE {
			return p, true
		}
	}
	return 0, false
}

var closeReasons = words[conv.CloseReason]{
	conv.CloseReason_BY_AGENT: "agent", conv.CloseReason_BY_CUSTOMER: "customer", conv.CloseReason_BY_TRIGGER: "trigger",
	conv.CloseReason_BY_TIMER: "timer", conv.CloseReason_ABANDONED: "abandoned", conv.CloseReason_BANNED: "banned",
	conv.CloseReason_TICKET: "ticket", conv.CloseReason_MAX_WAIT: "max_wait", conv.CloseReason_BY_BOT: "bot",
	conv.CloseReason_MERGED: "merged",
}

var kinds = words[conv.Kind]{conv.Kind_KIND_LIVE: "live", conv.Kind_KIND_TICKET: "ticket"}

// KindOf parses a kind.
func KindOf(word string) (conv.Kind, bool) { return kinds.parse(word) }

var scores = words[int32]{1: "bad", 2: "fine", 3: "good"}

// priorities contains the names of priorities. The normal priority has no name.
var priorities = words[int32]{1: "urgent", 2: "high", 4: "low"}

// PriorityOf parses a priority.
func PriorityOf(word string) (int32, bool) {
	p, ok := priorities.parse(word)
	return p, ok || word == "normal"
}

// ScoreOf parses a score.
func ScoreOf(word string) (int32, bool) { return scores.parse(word) }

// Score returns the word of a rating, which is empty for none.
func Score(score int32) string { return scores.at(score) }

func offerEnd(why conv.OfferEnd) string {
	if why == conv.OfferEnd_CONVERSATION_ENDED {
		return "ended"
	}
	return protocol.Word(why.String())
}

func how(h conv.How) string { return protocol.Word(h.String()) }

// publicHow returns how for customers, who are not told that an agent did not reply.
func publicHow(h conv.How) string {
	if h == conv.How_RELIEVED {
		h = conv.How_ACCEPTED
	}
	return how(h)
}

// RoleWord returns the name of an agent's role. An unset role counts as the role agent.
func RoleWord(r centre.Role) string {
	if r == centre.Role_ROLE_UNSET {
		r = centre.Role_AGENT
	}
	return protocol.Word(r.String())
}
