package threenodes_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/internal/threenodes"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/gateway/live"
	"parley/gateway/live/livetest"
	"parley/gateway/protocol"
	"parley/internal/randtest"
	"parley/internal/testlevel"
	"parley/node/app"
	"parley/service"
)

// The people of the test are agents of threenodes. The one after them is an administrator.
const people, customers = 4, 6

// In these bodies, each word in capitals stands for a random object.
var (
	subscribed = []string{
		`list {}`, `list {} rows`, `list {"mine":true}`, `list {"unassigned":true} total`, `list {"owner":AGENT}`, `list {"owner":AGENT,"parked":true}`,
		`list {"queue":QUEUE,"limit":2} rows`, `list {"status":"new","sort":"unanswered"}`, `list {"ended":true} total`, `list {"ended":false,"sort":"due"}`,
		`list {"team":TEAM} rows`, `list {"contact":CONTACT}`, `list {"score":"bad"}`, `list {"labels":[LABEL]}`, `list {"returns_to":AGENT}`, `list {"deleted":true}`,
		`list {"figure":"answered","queue":QUEUE} total`, `report {"metric":"waiting","by":"queue","since":0,"until":4000000000000}`,
		`views {}`, `short_config {"part":"shared"}`, `short_config {"part":"own"}`, `agents {"ids":[AGENT]}`, `config {} version`, `card {"contact":CONTACT} contact`,
	}
	changes = []string{
		`assign {"conv":CONV,"agent":AGENT,"forced":true}`, `assign {"conv":CONV,"agent":AGENT,"forced":true}`, `unassign {"conv":CONV}`, `resolve {"conv":CONV}`,
		`transfer {"conv":CONV,"queue":QUEUE,"anyway":true}`, `set_status {"conv":CONV,"status":"pending"}`, `label {"conv":CONV,"add":[LABEL]}`,
		`delete {"conv":CONV}`, `restore {"conv":CONV}`, `erase {"conv":CONV}`, `edit_contact {"contact":CONTACT,"name":NAME}`,
		`start {"text":NAME}`, `send {"conv":CONV,"text":NAME}`, `rate {"conv":CONV,"score":"bad"}`, `note {"conv":CONV,"text":NAME}`,
		`put_view {"name":NAME,"shared":true}`, `put_label {"id":LABEL,"name":NAME}`, `put_queue {"id":QUEUE,"name":NAME,"pool":POOL}`,
		`put_member {"queue":QUEUE,"agent":AGENT}`, `put_member {"queue":QUEUE,"agent":AGENT,"gone":true}`,
		`put_team {"id":TEAM,"name":NAME,"members":[AGENT],"supervisors":[AGENT]}`,
		`put_agent {"id":AGENT,"name":NAME,"login":NAME,ROLE,"queues":[{"queue":QUEUE}]}`,
	}
	roles = []string{`"role":"agent"`, `"role":"supervisor","access":"all_queues"`, `"role":"supervisor","access":"own_queues"`}
)

// subscribedCentre is a cluster with a gateway on its first node.
type subscribedCentre struct {
	*threenodes.Node
	dice          *rand.Rand
	env           *service.Env
	conversations [customers]string // the latest of each customer
	shown         []shownResult
}

type shownResult struct {
	protocol.Subscribe
	viewer id.ID
	page   *livetest.Page
}

func TestSubscriptionsEqualTheirQueries(t *testing.T) {
	testlevel.Slow(t)
	for seed := range uint64(testlevel.Size(1, 3)) {
		threenodes.Run(t, threenodes.Options{Shards: 4, Seed: seed, Indexes: true}, func(cluster *threenodes.Cluster) {
			c := &subscribedCentre{Node: cluster.Nodes[0], dice: rand.New(rand.NewPCG(seed, 1))}
			c.Seed(people)
			product := app.New(app.Options{
				Backend: c.Actors, Senders: app.NewSenders(app.SenderOptions{}), Now: time.Now, Rand: randtest.New(1),
			})
			defer product.Close(context.Background())
			c.env = product.Env
			registry := live.New(c.env, nil)
			defer registry.Close()
			c.populate()
			c.subscribe(registry)
			accepted, steps := 0, testlevel.RaceSize(15, testlevel.Size(40, 80))
			for step := range steps {
				other := c.Nodes[1+step%2]
				if step%30 == 9 {
					other.Kill()
				} else if step%10 == 4 {
					c.HandOver(uint16(c.dice.IntN(4)), c.dice)
				}
				change := changes[c.dice.IntN(len(changes))]
				if c.change(change) {
					accepted++
				}
				if c.awaitEqual(fmt.Sprintf("seed %d, step %d, %s", seed, step, change)); other.Down() {
					other.Start()
					c.Settle()
				}
			}
			if accepted < steps/3 {
				c.T.Errorf("only %d changes were accepted", accepted)
			}
		})
	}
}

func (c *subscribedCentre) populate() {
	c.Must(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: &centre.Agent{
		Id: threenodes.AgentRef(people).ID.Bytes(), Name: "Adam", Login: "adam", Role: centre.Role_ADMINISTRATOR}}})
	for agent := range people {
		c.Accepts(agent)
	}
	for n := range customers {
		c.conversations[n] = id.Format(id.Conversation, c.Starts(n).ID)
	}
	for _, change := range slices.Repeat(changes, 4) {
		if strings.HasPrefix(change, "put_") || strings.HasPrefix(change, "assign") {
			c.change(change)
		}
	}
}

func (c *subscribedCentre) subscribe(registry *live.Registry) {
	for person := range people {
		viewer, page := threenodes.AgentRef(person).ID, &livetest.Page{}
		client := registry.NewClient(viewer, page)
		for n, line := range subscribed {
			words := c.fill(line, c.dice.IntN(customers))
			b := protocol.Subscribe{Sub: uint32(n + 1), Cmd: words[0], Body: []byte(words[1]), Fields: words[2:]}
			if err := client.Subscribe(&b); err != nil {
				c.T.Fatalf("%s: %v", line, err)
			}
			c.shown = append(c.shown, shownResult{b, viewer, page})
		}
	}
}

func (c *subscribedCentre) fill(line string, customer int) []string {
	quoted := func(kind id.Kind, i id.ID) string { return `"` + id.Format(kind, i) + `"` }
	for strings.Contains(line, "AGENT") {
		line = strings.Replace(line, "AGENT", quoted(id.Agent, threenodes.AgentRef(c.dice.IntN(people)).ID), 1)
	}
	return strings.Fields(strings.NewReplacer(
		"QUEUE", quoted(id.Queue, []id.ID{threenodes.Queue.ID, threenodes.Named("sales")}[c.dice.IntN(2)]), "POOL", quoted(id.Pool, threenodes.Pool),
		"TEAM", quoted(id.Team, threenodes.Named("team")), "LABEL", quoted(id.Label, threenodes.Named("label")), "ROLE", roles[c.dice.IntN(len(roles))],
		"CONV", `"`+c.conversations[customer]+`"`, "CONTACT", quoted(id.Contact, threenodes.ContactRef(customer).ID), "NAME", fmt.Sprintf(`"n%d"`, c.dice.Uint32()),
	).Replace(line))
}

// change sends a command as the administrator or the customer, and reports whether it was accepted.
func (c *subscribedCentre) change(line string) bool {
	customer := c.dice.IntN(customers)
	words, who := c.fill(line, customer), c.caller(threenodes.AgentRef(people).ID)
	if slices.Contains([]string{"start", "send", "rate"}, words[0]) {
		who = &service.Caller{Role: service.Customer, ID: threenodes.ContactRef(customer).ID, Inbox: threenodes.Inbox}
	}
	answer, accepted := c.call(who, words[0], []byte(words[1])).(map[string]any)
	if started, ok := answer["conv"].(string); ok {
		c.conversations[customer] = started
	}
	return accepted
}

func (c *subscribedCentre) caller(agent id.ID) *service.Caller {
	config := c.Actors.Config()
	return new(service.PersonOf(config.Agent(agent), config))
}

// call returns the answer in the form of livetest.Page.Result.
func (c *subscribedCentre) call(who *service.Caller, cmd string, raw json.RawMessage) any {
	x, command := &service.Exec{Env: c.env, Caller: who, Key: c.Key()}, c.env.Table.Find(cmd)
	answer, err := command.Admit(x, raw)
	if err == nil {
		answer, err = command.Await(c.T.Context(), x, answer)
	}
	if err != nil {
		return err.Code
	}
	return livetest.Decoded(answer)
}

// awaitEqual waits until each subscription has equalled its query, for no longer than the pause of its command and an election.
func (c *subscribedCentre) awaitEqual(after string) {
	var sessions []actors.SessionPair
	for agent := range people {
		sessions = append(sessions, actors.SessionPair{Entity: threenodes.AgentRef(agent), Session: threenodes.AgentSession(agent)})
	}
	for began, left := time.Now(), slices.Clone(c.shown); len(left) > 0; {
		c.Actors.Beat(sessions)
		time.Sleep(1300 * time.Millisecond)
		left = slices.DeleteFunc(left, func(s shownResult) bool {
			want := c.call(c.caller(s.viewer), s.Cmd, s.Body)
			if answer, ok := want.(map[string]any); ok && len(s.Fields) > 0 {
				maps.DeleteFunc(answer, func(name string, _ any) bool { return name != s.Fields[0] })
			}
			got := s.page.Result(s.Sub)
			equal := reflect.DeepEqual(got, want)
			if waited := time.Since(began); !equal && (waited > 25*time.Second || waited > 12*time.Second && s.Cmd != "report") {
				c.T.Fatalf("%s: %s %s has\n%v\nwant\n%v", after, s.Cmd, s.Body, got, want)
			}
			return equal
		})
	}
}
