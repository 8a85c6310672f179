package queue

import (
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// rerouteBatch is the number of conversations that are asked at once to leave a queue. A batch can have at most
// 256 effects.
const rerouteBatch = 200

// reroute informs waiting conversations that this queue has no members, or that it is closed or unstaffed and has an overflow for that: at
// most `most` of them, starting at position first. Each conversation decides where to wait instead. When it leaves, the next one is informed.
func (m *Machine) reroute(env *entity.Env, unstaffed bool, first, most int) (effects []entity.Send) {
	q := env.Config.Queue(env.Self.ID)
	overflows := unstaffed && q.OverflowsWhen(centre.Unstaffed) || q.OverflowsWhen(centre.Closed) && !env.Hours(env.Self.ID).OpenAt(env.Now)
	if env.Config.Served(env.Self.ID) && !overflows {
		return nil
	}
	i := 0
	for w := range m.All(env.Self.ID) {
		if i >= first+most {
			break
		}
		if i >= first {
			effects = append(effects, reroute(w.Conversation))
		}
		i++
	}
	return effects
}

func reroute(conversation id.ID) entity.Send {
	return entity.Send{Target: id.Ref{Kind: id.Conversation, ID: conversation}, Subject: conversation,
		Body: &conv.Command{Body: &conv.Command_Reroute{Reroute: &conv.Reroute{}}}}
}
