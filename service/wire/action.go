package wire

import (
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/gateway/protocol"
)

// Actions returns actions as clients write them.
func Actions(all []*act.Action) (out []protocol.Action) {
	for _, a := range all {
		out = append(out, Action(a))
	}
	return out
}

// Action returns an action as clients write it.
func Action(a *act.Action) protocol.Action {
	out := protocol.Action{Do: protocol.Word(a.GetDo().String()), Value: a.GetStatus() + a.GetPriority() + a.GetText()}
	switch a.GetDo() {
	case act.Do_ADD_LABEL, act.Do_REMOVE_LABEL:
		out.Value = id.Format(id.Label, id.FromBytes(a.Id))
	case act.Do_ASSIGN:
		out.Value = id.Format(id.Agent, id.FromBytes(a.Id))
	case act.Do_NOTIFY:
		out.Value += id.Format(id.Agent, id.FromBytes(a.Id))
	case act.Do_TRANSFER:
		out.Value = id.Format(id.Queue, id.FromBytes(a.Id))
	}
	return out
}
