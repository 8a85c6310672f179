package explorer

import (
	"slices"

	"parley/engine/id"
	"parley/engine/msg/agt"
)

// step is a state that can follow another one.
type step struct {
	name string
	to   *globalState
}

// walk collects the steps from a state.
type walk struct {
	x   *Explorer
	w   *globalState
	out []step
}

func (x *Explorer) steps(w *globalState) []step {
	k := &walk{x: x, w: w}
	k.deliver()
	k.network()
	k.distribute()
	k.people()
	k.deadlines()
	return k.out
}

func (k *walk) add(name string, to *globalState) { k.out = append(k.out, step{name, to}) }

// apply lets one entity decide, in a copy of the state; nil when it refuses.
func (x *Explorer) apply(w *globalState, to int, in input) (*globalState, outcome) {
	out := x.decide(question{state: w.states[to], in: in, nextR: w.nextR})
	n := w.clone()
	n.states[to] = out.state
	n.nextR += out.usedR
	for _, l := range out.letters {
		n.lanes = append(n.lanes, delivery{letter: l})
	}
	return n, out
}

// receive delivers a message; the sender's copy stays.
func (x *Explorer) receive(w *globalState, letter uint32) (*globalState, uint32) {
	kind := byLetter
	if x.messages[letter].from < 0 {
		kind = bySystem
	}
	n, out := x.apply(w, x.messages[letter].to, input{kind: kind, number: letter})
	return n, out.verdict
}

// answer tells the sender the verdict.
func (x *Explorer) answer(w *globalState, p delivery) *globalState {
	n, _ := x.apply(w, x.messages[p.letter].from, input{kind: byAnswer, number: p.letter, verdict: p.verdict})
	return n
}

// deliver adds the arrival of the first message of each lane, or of its verdict.
func (k *walk) deliver() {
	x, w := k.x, k.w
	for i, p := range w.lanes {
		if !x.first(w, i) {
			continue
		}
		name := x.messages[p.letter].name
		if p.verdict != 0 {
			n := w.clone()
			n.lanes = slices.Delete(n.lanes, i, i+1)
			k.add("verdict on "+name, x.answer(n, p))
		} else {
			n, v := x.receive(w, p.letter)
			n.lanes[i].verdict = v
			if x.messages[p.letter].ignored {
				n.lanes = slices.Delete(n.lanes, i, i+1)
			}
			k.add("deliver "+name, n)
			if w.left.Late > 0 {
				n := n.clone()
				n.late = append(n.late, p.letter)
				n.left.Late--
				k.add("deliver, a copy stays: "+name, n)
			}
		}
		k.again(i, p, name)
	}
	for i, p := range w.parked {
		if p.verdict == 0 {
			n, v := x.receive(w, p.letter)
			n.parked[i].verdict = v
			if x.messages[p.letter].ignored {
				n.parked = slices.Delete(n.parked, i, i+1)
			}
			k.add("retry "+x.messages[p.letter].name, n)
			continue
		}
		n := w.clone()
		n.parked = slices.Delete(n.parked, i, i+1)
		k.add("verdict on retried "+x.messages[p.letter].name, x.answer(n, p))
	}
}

// again adds second deliveries of messages that were decided, with either verdict, and parked effects.
func (k *walk) again(i int, p delivery, name string) {
	x, w := k.x, k.w
	if p.verdict != 0 && w.left.Double > 0 {
		n, v := x.receive(w, p.letter)
		n.left.Double--
		k.add("deliver twice "+name, n)
		if v != p.verdict {
			n := n.clone()
			n.lanes[i].verdict = v
			k.add("deliver twice, later verdict: "+name, n)
		}
	}
	if w.left.Park > 0 {
		n := w.clone()
		n.left.Park--
		n.lanes = slices.Delete(n.lanes, i, i+1)
		n.parked = append(n.parked, delivery{letter: p.letter})
		k.add("park "+name, x.answer(n, delivery{letter: p.letter, verdict: x.parkedVerdict}))
	}
}

// network adds the faults of the network: messages of the distributor arrive, are lost or arrive twice, late copies arrive,
// and a restart loses the memory.
func (k *walk) network() {
	x, w := k.x, k.w
	for i, l := range w.soft {
		n, _ := x.receive(w, l)
		if w.left.Double > 0 {
			twice := n.clone()
			twice.left.Double--
			k.add("deliver, to come again: "+x.messages[l].name, twice)
		}
		n.soft = slices.Delete(n.soft, i, i+1)
		k.add("deliver "+x.messages[l].name, n)
		lost := w.clone()
		lost.soft = slices.Delete(lost.soft, i, i+1)
		k.add("lose "+x.messages[l].name, lost)
	}
	for i, l := range w.late {
		n, _ := x.receive(w, l)
		n.late = slices.Delete(n.late, i, i+1)
		k.add("late copy of "+x.messages[l].name, n)
	}
	if w.left.Restart > 0 {
		n := w.clone()
		n.left.Restart--
		n.soft = nil
		for i := range n.lanes {
			n.lanes[i].verdict = 0
		}
		for i := range n.parked {
			n.parked[i].verdict = 0
		}
		k.add("restart", n)
	}
}

// distribute adds requests of the distributor to any agent for any waiting conversation. This covers whatever a distributor
// believes that has just started or has an old state.
func (k *walk) distribute() {
	if k.w.left.Reserve == 0 {
		return
	}
	for c := range 2 {
		for _, q := range queueOf {
			e, waits := k.x.snapshots[k.w.states[q]].queue[refs[c].ID]
			if !waits || len(e.R) > 0 {
				continue
			}
			for _, a := range []int{agent0, agent1} {
				n := k.x.ask(k.w, c, a, q, e.N)
				n.left.Reserve--
				k.add("ask "+names[a]+" for "+names[c], n)
			}
		}
	}
}

// ask sends a Reserve with a new r.
func (x *Explorer) ask(w *globalState, c, a, q int, attempt uint64) *globalState {
	ticket := x.snapshots[w.states[c]].conv.Rank.GetTicket()
	n := w.clone()
	n.soft = append(n.soft, x.letterNumber(-1, a, id.ID{}, &agt.Command{Body: &agt.Command_Reserve{Reserve: &agt.Reserve{
		R: reservation(n.nextR).Bytes(), Conversation: refs[c].ID.Bytes(), N: attempt, Queue: refs[q].ID.Bytes(), LeaseMs: 30_000, Ticket: ticket,
	}}}))
	n.nextR++
	return n
}
