package explorer

import (
	"fmt"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

func (x *Explorer) verdictNumber(v verdict) uint32 {
	n, ok := x.verdictNumbers[v]
	if !ok {
		n = uint32(len(x.verdicts))
		x.verdicts = append(x.verdicts, v)
		x.verdictNumbers[v] = n
	}
	return n
}

func (x *Explorer) letterNumber(from, to int, subject id.ID, body event.Message) uint32 {
	lane := fmt.Sprint(from, to, subject)
	l, ok := x.lanes[lane]
	if !ok {
		l = uint32(len(x.lanes))
		x.lanes[lane] = l
	}
	key := lane + " " + string(encoded(body))
	n, ok := x.messageNumbers[key]
	if !ok {
		n = uint32(len(x.messages))
		sender := "distributor"
		if from >= 0 {
			sender = names[from]
		}
		x.messages = append(x.messages, message{from: from, to: to, lane: l, body: body, ignored: ignored(body), name: fmt.Sprintf("%s -> %s: %v", sender, names[to], body)})
		x.messageNumbers[key] = n
	}
	return n
}

// ignored reports whether the sender ignores the verdict on a message. Such a verdict arrives at once, because its time
// makes no difference.
func ignored(body event.Message) bool {
	switch m := body.(type) {
	case *que.Command:
		return m.GetAbandon() == nil && m.GetCheck() == nil && m.GetEnqueue().GetCheck() == nil
	case *agt.Command:
		return m.GetRelease() != nil || m.GetExpect() != nil
	case *conv.Command:
		return m.GetWithdraw() != nil || m.GetReroute() != nil || m.GetAgentGone() != nil
	}
	return false
}

func (x *Explorer) commandNumber(by event.Author, body event.Message) uint32 {
	key := fmt.Sprint(by.Kind, by.ID) + string(encoded(body))
	n, ok := x.commandNumbers[key]
	if !ok {
		n = uint32(len(x.commands))
		x.commands = append(x.commands, stepInput{by: by, body: body})
		x.commandNumbers[key] = n
	}
	return n
}
