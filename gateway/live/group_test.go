package live

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/live/livetest"
	"parley/gateway/protocol"
	"parley/index"
	"parley/internal/seedtest"
	"parley/service"
	"parley/service/backend"
)

var (
	billing  = id.ID{1: 2, 15: 2}
	openRows = protocol.Subscribe{Cmd: "list", Body: []byte(`{"ended":false}`), Fields: []string{"rows", "total"}}
)

func (r *rig) putQueue(q id.ID, name string) {
	queue := &centre.Queue{Id: q.Bytes(), Name: name, Pool: gatewaytest.Pool.Bytes()}
	put := &cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: queue}}
	r.node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, put)
}

// addBilling adds a second queue with one member.
func (r *rig) addBilling() {
	r.putQueue(billing, "Billing")
	r.hire(255, billing)
}

// hire adds or replaces the agent with a number.
func (r *rig) hire(n byte, queues ...id.ID) id.ID {
	agent, name := id.ID{1: 9, 15: n}, fmt.Sprint("sam", n)
	a := &centre.Agent{Id: agent.Bytes(), Name: name, Login: name, Role: centre.Role_AGENT, Limit: -1}
	for _, q := range queues {
		a.Queues = append(a.Queues, &centre.Member{Queue: q.Bytes(), Rank: 1})
	}
	r.node.Put(a)
	return agent
}

func (r *rig) transfer(c, queue id.ID) {
	transfer := &conv.Transfer{Queue: queue.Bytes(), Anyway: true}
	r.node.Converse(event.Agent(gatewaytest.Sofia), c, &conv.Command{Body: &conv.Command_Transfer{Transfer: transfer}})
}

// isCurrent compares a page that has openRows with the answer of the command.
func (r *rig) isCurrent(agent id.ID, page *livetest.Page) {
	r.t.Helper()
	config := r.node.Config()
	x := &service.Exec{Env: r.env, Caller: new(service.PersonOf(config.Agent(agent), config))}
	answer, err := r.env.Table.Find("list").Await(r.t.Context(), x, &protocol.List{Ended: new(false)})
	if err != nil {
		r.t.Fatal(err)
	}
	list := answer.(*protocol.ListOK)
	want := livetest.Decoded(map[string]any{"rows": list.Rows, "total": list.Total})
	if got := page.Result(1); !reflect.DeepEqual(got, want) {
		r.t.Fatalf("%s has %v, want %v", config.Agent(agent).Name, got, want)
	}
}

func TestAgentsOfTheSameQueuesShareOneRead(t *testing.T) {
	inRig(t, nil, func(t *testing.T, r *rig) {
		pages := map[id.ID]*livetest.Page{}
		c := r.node.Begin(id.ID{1: 7}, "Cora", "Hello")
		for n := range byte(50) { // the list changes while they arrive
			agent := r.hire(n, gatewaytest.Queue)
			pages[agent] = r.open(agent, openRows)
			r.node.Write(c, fmt.Sprint("Hello ", n))
			time.Sleep(330 * time.Millisecond)
		}
		time.Sleep(5 * time.Second)
		before := r.reads()
		r.node.Note(id.ID{1: 9}, c, "I know her")
		time.Sleep(time.Second)
		if n := r.reads() - before; n != 1 {
			t.Errorf("%d reads for one change", n)
		}
		for agent, page := range pages {
			r.isCurrent(agent, page)
		}
	})
}

func TestAGroupNeverGetsAConversationOfOneMember(t *testing.T) {
	var noticed atomic.Bool
	noticed.Store(true)
	hook := func(kind actors.RequestKind) bool {
		for kind == index.Changes.Handler(nil).Kind && !noticed.Load() {
			time.Sleep(100 * time.Millisecond)
		}
		return true
	}
	inRig(t, hook, func(t *testing.T, r *rig) {
		defer noticed.Store(true)
		r.addBilling()
		c := r.node.Begin(id.ID{1: 7}, "Cora", "My diagnosis")
		r.node.Note(gatewaytest.Ana, c, "For billing")
		r.node.Begin(id.ID{1: 8}, "Dan", "Hello")
		ana := r.open(gatewaytest.Ana, openRows)
		time.Sleep(time.Second)
		bo := r.open(gatewaytest.Bo, openRows)
		time.Sleep(5 * time.Second)
		noticed.Store(false)
		time.Sleep(time.Second)
		r.transfer(c, billing)
		for n := range 20 { // each read chooses a member by chance
			r.putQueue(gatewaytest.Queue, fmt.Sprint("Support ", n)) // causes a read
			time.Sleep(2500 * time.Millisecond)
			if got := fmt.Sprint(bo.Result(1)); strings.Contains(got, "Cora") {
				t.Fatalf("Bo has %s", got)
			}
		}
		noticed.Store(true)
		time.Sleep(3 * time.Second)
		r.isCurrent(gatewaytest.Ana, ana)
		r.isCurrent(gatewaytest.Bo, bo)
	})
}

func TestAPageOfAnotherConfigurationIsPersonal(t *testing.T) {
	for version, want := range map[uint64]bool{0: true, 6: true, 7: false, 8: true} {
		pages := []event.Message{&listing.Page{WithinScopeAt: 7}, &listing.Page{WithinScopeAt: version}}
		if got := isPersonal(&backend.ReadSet{Answers: pages}, 7); got != want {
			t.Errorf("a page of version %d is personal: %v, want %v", version, got, want)
		}
	}
}

func TestAnOwnConversationElsewhereKeepsThePause(t *testing.T) {
	inRig(t, nil, func(t *testing.T, r *rig) {
		r.addBilling()
		c := r.node.Begin(id.ID{1: 7}, "Cora", "Hello")
		r.node.Note(gatewaytest.Ana, c, "For billing")
		r.transfer(c, billing)
		r.open(gatewaytest.Ana, total(`{"ended":false,"queue":%q}`, id.Format(id.Queue, gatewaytest.Queue)))
		for range 100 {
			r.node.Write(c, "Anybody there?")
			time.Sleep(200 * time.Millisecond)
		}
		if n := r.reads(); n > 11 {
			t.Errorf("%d reads in 20 s", n)
		}
	})
}

func TestPagesInGroupsEqualTheirCommands(t *testing.T) {
	for seed := range seedtest.Seeds(3) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			inRig(t, nil, func(t *testing.T, r *rig) { r.changeAtRandom(rand.New(rand.NewPCG(seed, 0))) })
		})
	}
}

// changeAtRandom changes conversations and memberships, and compares the pages of six agents from time to time.
func (r *rig) changeAtRandom(chance *rand.Rand) {
	queues := []id.ID{gatewaytest.Queue, billing}
	r.addBilling()
	pages := map[id.ID]*livetest.Page{}
	for n := range byte(6) {
		agent := r.hire(n, queues[n%2])
		pages[agent] = r.open(agent, openRows)
	}
	var all []id.ID
	for step := range byte(120) {
		if step%20 == 0 {
			all = append(all, r.node.Begin(id.ID{1: 7, 2: step}, "Cora", "Hello"))
		}
		c, n := all[chance.IntN(len(all))], byte(chance.IntN(6))
		agent, queue := id.ID{1: 9, 15: n}, id.FromBytes(r.node.Conversation(c).Queue)
		switch chance.IntN(6) {
		case 0:
			r.hire(n, queues[chance.IntN(2)])
		case 1:
			r.transfer(c, map[id.ID]id.ID{billing: gatewaytest.Queue, gatewaytest.Queue: billing}[queue])
		case 2:
			if r.node.Config().Sees(agent, queue) {
				r.node.Note(agent, c, "Seen")
			}
		case 3:
			time.Sleep(3 * time.Second)
			for agent, page := range pages {
				r.isCurrent(agent, page)
			}
		default:
			r.node.Write(c, fmt.Sprint("Line ", step))
		}
		time.Sleep(time.Duration(chance.IntN(900)) * time.Millisecond)
	}
}
