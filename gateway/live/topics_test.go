package live

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

func TestTheRatingsOfATeamAreReadOnlyWhenTheyMayHaveChanged(t *testing.T) {
	inRig(t, nil, func(t *testing.T, r *rig) {
		team, customer := id.ID{1: 5}, id.ID{1: 7}
		setMember := func(agent id.ID) {
			put := &cfg.Command_PutTeam{PutTeam: &centre.Team{Id: team.Bytes(), Name: "Days", Members: [][]byte{agent.Bytes()}}}
			r.node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, &cfg.Command{Body: put})
		}
		setMember(gatewaytest.Ana)
		time.Sleep(time.Second)
		body := fmt.Appendf(nil, `{"metric":"satisfaction","by":"queue","team":%q,"since":%d,"until":%d}`,
			id.Format(id.Team, team), time.Now().UnixMilli(), time.Now().Add(time.Hour).UnixMilli())
		page := r.open(gatewaytest.Sofia, protocol.Subscribe{Cmd: "report", Body: body, Fields: []string{"rows"}})
		time.Sleep(12 * time.Second)

		before := r.reads()
		c := r.node.Begin(customer, "Cora", "Hello")
		r.node.Connect(gatewaytest.Ana)
		r.node.Assign(c, gatewaytest.Ana)
		r.node.Answer(gatewaytest.Ana, c, "Hi")
		r.node.Converse(event.Customer(customer), c, &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
		r.node.Put(&centre.Agent{Id: id.ID{1: 9}.Bytes(), Name: "Sam", Login: "sam", Role: centre.Role_AGENT})
		time.Sleep(6 * time.Second)
		if n := r.reads() - before; n != 0 {
			t.Errorf("%d reads without a rating", n)
		}

		r.node.Converse(event.Customer(customer), c, &conv.Command{Body: &conv.Command_Rate{Rate: &conv.Rate{Score: 3}}})
		time.Sleep(time.Second)
		if got := fmt.Sprint(page.Result(1)); !strings.Contains(got, "count:1") {
			t.Errorf("after the rating, the page has %s", got)
		}
		setMember(gatewaytest.Bo)
		time.Sleep(6 * time.Second)
		r.shows(page, "map[rows:[]]")
	})
}

func TestAMessageCausesNoReadOfATotal(t *testing.T) {
	inRig(t, nil, func(t *testing.T, r *rig) {
		c := r.node.Begin(id.ID{1: 7}, "Cora", "Hello")
		page := r.open(gatewaytest.Sofia, total(`{"status":"open","kind":"live"}`))
		r.node.Connect(gatewaytest.Ana)
		r.node.Assign(c, gatewaytest.Ana)
		time.Sleep(5 * time.Second)
		r.shows(page, "map[total:1]")
		before := r.reads()
		r.node.Write(c, "Anybody there?")
		time.Sleep(5 * time.Second)
		if n := r.reads() - before; n != 0 {
			t.Errorf("%d reads", n)
		}
	})
}

// Changes reach a gateway up to half a second after a read can see them.
func TestAChangeThatAReadHasSeenCausesNoOther(t *testing.T) {
	inRig(t, nil, func(t *testing.T, r *rig) {
		r.open(gatewaytest.Ana, protocol.Subscribe{Cmd: "views"})
		r.node.Connect(gatewaytest.Ana)
		time.Sleep(5 * time.Second)
		customer, before := id.ID{1: 7}, r.reads()
		c := r.node.Begin(customer, "Cora", "Hello")
		r.node.Assign(c, gatewaytest.Ana)
		body := fmt.Appendf(nil, `{"contact":%q}`, id.Format(id.Contact, customer))
		page := r.open(gatewaytest.Ana, protocol.Subscribe{Cmd: "card", Body: body})
		time.Sleep(3 * time.Second)
		if n := r.reads() - before; n != 1 {
			t.Errorf("%d reads of a new card", n)
		}

		r.node.Converse(event.Customer(customer), c, &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
		time.Sleep(3 * time.Second)
		if got := fmt.Sprint(page.Result(1)); strings.Contains(got, "status:open") || !strings.Contains(got, "status:") {
			t.Errorf("after the end, the page has %s", got)
		}
	})
}
