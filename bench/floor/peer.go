package floor

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gorilla/websocket"

	"parley/gateway/frame"
	"parley/gateway/protocol"
)

// peer is a client with its connection.
type peer struct {
	relay *relay
	ws    *websocket.Conn
	id    string
	write sync.Mutex
}

// talk is one conversation.
type talk struct {
	number          uint64
	id              string
	customer, agent *peer
	seq             uint64 // of the last event; only for the goroutine that writes to the disk, or without a disk under order
	order           sync.Mutex
	watchers        atomic.Pointer[[]*peer] // replaced under the relay's lock
}

// body has the fields that the relay needs of any command.
type body struct {
	Role  string `json:"role"`
	Token string `json:"token"`
	State string `json:"state"`
	Conv  string `json:"conv"`
	Text  string `json:"text"`
}

func (p *peer) read() {
	defer p.ws.Close()
	for {
		_, data, err := p.ws.ReadMessage()
		if err != nil {
			return
		}
		var r protocol.Request
		var b body
		if json.Unmarshal(data, &r) != nil || len(r.Body) > 0 && json.Unmarshal(r.Body, &b) != nil {
			return
		}
		p.serve(r, b)
	}
}

func (p *peer) serve(r protocol.Request, b body) {
	switch r.Cmd {
	case "hello":
		if p.id = "ctc_0"; b.Role == "agent" {
			p.id = b.Token
		}
		p.answer(r.ID, protocol.HelloOK{Now: time.Now().UnixMilli(), Self: protocol.Self{ID: p.id, Role: b.Role}})
	case "presence":
		if b.State == "accepting" {
			p.relay.mu.Lock()
			p.relay.agents = append(p.relay.agents, p)
			p.relay.mu.Unlock()
		}
		p.send(answer(r.ID, `{}`))
	case "open":
		p.relay.watch(b.Conv, p)
		p.send(answer(r.ID, `{}`))
	case "start":
		t := p.relay.start(p)
		if t == nil {
			p.answer(r.ID, map[string]any{})
			return
		}
		p.store(t, b.Text, func(uint64) {
			p.send(event(t, 1, "started", `{}`), answer(r.ID, fmt.Sprintf(`{"conv":%q,"seq":2}`, t.id)), message(t, 2, r.Key, b.Text))
			t.agent.send(payload(fmt.Sprintf(`{"ev":"row","body":{"row":{"conv":%q,"seq":2,"offer":"1","offered_to":{"id":%q}}}}`, t.id, t.agent.id)))
		})
	case "accept":
		p.tell(r, b, "assigned", fmt.Sprintf(`{"agent":{"id":%q}}`, p.id))
	case "resolve":
		p.tell(r, b, "closed", `{}`)
	case "send":
		t := p.relay.talk(b.Conv)
		if t == nil {
			return
		}
		p.store(t, b.Text, func(seq uint64) {
			said, other := message(t, seq, r.Key, b.Text), t.customer
			if p == other {
				other = t.agent
			}
			p.send(answer(r.ID, `{"seq":`+strconv.FormatUint(seq, 10)+`}`), said)
			other.send(said)
			if watchers := t.watchers.Load(); watchers != nil {
				for _, w := range *watchers {
					w.send(said)
				}
			}
		})
	default:
		p.send(answer(r.ID, `{}`))
	}
}

// watch has a peer get the further messages of a conversation.
func (r *relay) watch(id string, p *peer) {
	r.mu.Lock()
	defer r.mu.Unlock()
	t := r.talks[id]
	if t == nil {
		return
	}
	all := []*peer{p}
	if others := t.watchers.Load(); others != nil {
		all = slices.Concat(*others, all)
	}
	t.watchers.Store(&all)
}

// store writes a text to the disk, if there is one, and then calls done.
func (p *peer) store(t *talk, text string, done func(seq uint64)) {
	if p.relay.db != nil {
		p.relay.writes <- write{talk: t, text: text, done: done}
		return
	}
	t.order.Lock()
	defer t.order.Unlock()
	t.seq++
	done(t.seq)
}

// tell answers a command and sends its event to both sides.
func (p *peer) tell(r protocol.Request, b body, ev, body string) {
	t := p.relay.talk(b.Conv)
	if t == nil {
		return
	}
	p.store(t, ev, func(seq uint64) {
		told := event(t, seq, ev, body)
		p.send(answer(r.ID, `{}`), told)
		t.customer.send(told)
	})
}

func (p *peer) answer(re uint64, ok any) {
	encoded, err := json.Marshal(ok)
	if err != nil {
		panic(err)
	}
	p.send(answer(re, string(encoded)))
}

// send writes frames with one system call.
func (p *peer) send(frames ...[]byte) {
	all := frames[0]
	for _, f := range frames[1:] {
		all = append(all[:len(all):len(all)], f...)
	}
	p.write.Lock()
	defer p.write.Unlock()
	_, _ = p.ws.NetConn().Write(all) // the reader notices a connection that has ended
}

func payload(json string) []byte { return frame.Text([]byte(json)) }

func answer(re uint64, ok string) []byte {
	return payload(`{"re":` + strconv.FormatUint(re, 10) + `,"ok":` + ok + `}`)
}

func event(t *talk, seq uint64, ev, body string) []byte {
	return payload(`{"seq":` + strconv.FormatUint(seq, 10) + `,"ev":"` + ev + `","conv":"` + t.id + `","at":` + strconv.FormatInt(time.Now().UnixMilli(), 10) + `,"body":` + body + `}`)
}

func message(t *talk, seq uint64, key, text string) []byte {
	encoded, err := json.Marshal(text)
	if err != nil {
		panic(err)
	}
	return event(t, seq, "message", `{"key":"`+key+`","text":`+string(encoded)+`}`)
}
