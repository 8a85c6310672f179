package history

import (
	"crypto/sha256"
	"fmt"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/rules"
)

// The size of a large centre, which has 200,000 conversations a day.
const (
	largeAgents       = 5000
	agentsInQueue     = 25 // they are a team too
	queuesInInbox     = 20 // each is a topic
	dailyForEachAgent = 40 // conversations
	largeSupervisors  = 20
	largeLabels       = 50
	largeReasons      = 30
)

// The keys of a large centre's attributes.
const (
	reasonKey = "reason" // a choice
	refundKey = "refund" // a checkbox
)

// LargeCentre is the centre of the scenario history.
type LargeCentre struct{ Queues int }

// LargeCentreFor returns the centre for a history. It has its full size from 20,000 conversations on. A smaller history
// has fewer queues and agents, so that a short run does not spend its time on creating them.
func LargeCentreFor(conversations int) LargeCentre {
	return LargeCentre{Queues: max(min(conversations/4, largeAgents)/agentsInQueue, 2)}
}

// Span returns the time in which the centre has so many conversations.
func (c LargeCentre) Span(conversations int) time.Duration {
	daily := c.Queues * agentsInQueue * dailyForEachAgent
	return 24 * time.Hour / time.Duration(daily) * time.Duration(conversations)
}

// largeID returns the id of an object, which is the same in every run.
func largeID(kind string, n int) []byte {
	sum := sha256.Sum256(fmt.Appendf(nil, "parley bench: %s %d", kind, n))
	return sum[:len(id.ID{})]
}

// Commands returns the commands that create the centre, in stages. Those of one stage may run in any order.
func (c LargeCentre) Commands() [][]*cfg.Command {
	pool := &centre.Pool{Id: largeID("pool", 0), Name: "Large centre"}
	first := append(fieldCommands(), &cfg.Command{Body: &cfg.Command_PutPool{PutPool: pool}})
	var queues, members, groups []*cfg.Command
	var inbox *centre.Inbox
	for q := range c.Queues {
		queue := &centre.Queue{
			Id: largeID("queue", q), Name: fmt.Sprint("Queue ", q+1), Pool: pool.Id, ServiceLevelMs: 60_000,
		}
		queues = append(queues, &cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: queue}})
		if q%queuesInInbox == 0 {
			inbox = largeInbox(q/queuesInInbox, queue.Id)
			groups = append(groups, &cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}})
		}
		topic := &centre.Topic{Name: fmt.Sprint("Topic ", q%queuesInInbox+1), Queue: queue.Id}
		inbox.Topics = append(inbox.Topics, topic)
		team := &centre.Team{Id: largeID("team", q), Name: fmt.Sprint("Team ", q+1)}
		for n := range agentsInQueue {
			agent := largeAgent("agent", q*agentsInQueue+n, centre.Role_AGENT)
			agent.Queues = []*centre.Member{{Queue: queue.Id, Rank: 1}}
			members = append(members, &cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: agent}})
			team.Members = append(team.Members, agent.Id)
		}
		groups = append(groups, &cfg.Command{Body: &cfg.Command_PutTeam{PutTeam: team}})
	}
	for n := range largeSupervisors {
		supervisor := largeAgent("supervisor", n, centre.Role_SUPERVISOR)
		members = append(members, &cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: supervisor}})
	}
	return [][]*cfg.Command{first, queues, members, groups}
}

// largeInbox returns an inbox whose conversations close when they are resolved, so that no event lies in the future.
func largeInbox(n int, queue []byte) *centre.Inbox {
	return &centre.Inbox{
		Id: largeID("inbox", n), Name: fmt.Sprint("Inbox ", n+1), Queue: queue, Style: centre.Style_LIVE, Rating: true,
		CloseMessagingMs: time.Minute.Milliseconds(),
	}
}

func largeAgent(kind string, n int, role centre.Role) *centre.Agent {
	return &centre.Agent{
		Id: largeID(kind, n), Name: fmt.Sprint(kind, " ", n+1), Login: fmt.Sprint(kind, n+1), Role: role, Limit: -1,
	}
}

// fieldCommands creates the labels, the attributes and the SLA policies.
func fieldCommands() (commands []*cfg.Command) {
	for n := range largeLabels {
		label := &centre.Label{Id: largeID("label", n), Name: fmt.Sprint("Label ", n+1)}
		commands = append(commands, &cfg.Command{Body: &cfg.Command_PutLabel{PutLabel: label}})
	}
	reason := &centre.Attribute{Key: reasonKey, Name: "Reason", Type: centre.AttributeType_CHOICE}
	for n := range largeReasons {
		reason.Choices = append(reason.Choices, fmt.Sprint("Reason ", n+1))
	}
	refund := &centre.Attribute{Key: refundKey, Name: "Refund", Type: centre.AttributeType_CHECKBOX}
	for n, a := range []*centre.Attribute{reason, refund} {
		a.Id, a.Subject = largeID("attribute", n), centre.Subject_CONVERSATION
		commands = append(commands, &cfg.Command{Body: &cfg.Command_PutAttribute{PutAttribute: a}})
	}
	for n, policy := range []*rules.Rule{
		{Name: "live", FirstReplyMs: 120_000, NextReplyMs: 180_000, ResolveMs: 900_000},
		{Name: "ticket", FirstReplyMs: 1_200_000, ResolveMs: 3_600_000},
	} {
		policy.Id, policy.On = largeID("policy", n), rules.Trigger_POLICY
		policy.All = []*rules.Condition{{Field: "kind", Op: "is", Value: policy.Name}}
		commands = append(commands, &cfg.Command{Body: &cfg.Command_PutRule{PutRule: policy}, Create: true})
	}
	return commands
}
