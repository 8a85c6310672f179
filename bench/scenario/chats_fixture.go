package scenario

import (
	"context"
	"errors"
	"fmt"

	"github.com/google/uuid"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// object is the body of a command.
type object = map[string]any

// withFixture calls use with a fixture whose agents can hold so many conversations, and removes that afterwards. The
// reference relay has none.
func (c Chats) withFixture(ctx context.Context, limit int, use func(*fixture.Fixture) error) error {
	if c.Relay {
		return use(nil)
	}
	f, err := fixture.Begin(ctx, fixture.Options{
		API: &fixture.API{Gateways: c.Gateways(), Token: c.Token}, Borrowed: c.Borrowed, Webhooks: c.Webhook, OnlyOwnWebhook: c.Webhook, Limit: limit,
		Progress: c.Progress,
	})
	if err != nil {
		return err
	}
	if c.Borrowed {
		c.Progress(f.Notice(), 0, 0)
	}
	return errors.Join(use(f), f.Remove(ctx))
}

// putQueues creates queues, and returns an inbox for each. With rating, customers are asked for one at the end.
func putQueues(ctx context.Context, f *fixture.Fixture, count int, rating bool) (inboxes []string, err error) {
	inboxes = make([]string, count)
	for i := 0; i < count && err == nil; i++ {
		if err = f.PutQueue(ctx, i, "", nil); err == nil {
			inboxes[i], err = f.PutInbox(ctx, i, i, "", object{"rating": rating})
		}
	}
	return inboxes, err
}

// prepare fills the fixture. It returns the tokens of the agents, then of the supervisors and of the invited agents, and
// the inboxes that customers use in turn.
func (c Chats) prepare(ctx context.Context, f *fixture.Fixture) (tokens, inboxes []string, err error) {
	agents, _, supervisors, invited := c.staff()
	if c.Relay {
		for range agents + supervisors + invited {
			tokens = append(tokens, id.Format(id.Agent, id.ID(uuid.New())))
		}
		return tokens, []string{""}, nil
	}
	queues, skills := max(1, c.Queues), skillPlan{c.Skills, agents}
	if inboxes, err = putQueues(ctx, f, queues, c.Mixed); err != nil {
		return nil, nil, err
	}
	tokens, err = f.Enrol(ctx, agents+supervisors+invited, func(i int) object {
		fields := f.AgentFields(i, nil, i%queues)
		if i >= agents && i < agents+supervisors {
			fields["role"] = "supervisor"
		}
		var own []protocol.Skill
		for _, name := range skills.ofAgent(i) {
			own = append(own, protocol.Skill{Name: name, Level: 3})
			fields["skills"] = own
		}
		return fields
	})
	if err == nil && c.Skills > 0 {
		inboxes, err = skills.putInboxes(ctx, f, queues, c.Conversations)
	}
	if err == nil && c.Rules > 0 {
		err = c.createRules(ctx, f)
	}
	return tokens, inboxes, err
}

// MaxRules is the limit of Chats.Rules, as in the centre.
const MaxRules = 1000

// createRules creates rules on messages whose conditions never hold.
func (c Chats) createRules(ctx context.Context, f *fixture.Fixture) error {
	conditions := [][3]string{
		{"text", "contains", "voucher x%d"}, {"text", "matches", `(?i)claim-%d\b`}, {"email", "is", "customer%d@rules.example"}, {"page", "contains", "/offer/%d"},
	}
	return measure.ForAll("creating rules", c.Rules, c.Progress, func(i int) error {
		condition := conditions[i/2%len(conditions)]
		return f.API.Do(ctx, "put_rule", map[string]any{
			"id": f.ID(id.Rule, i), "name": fmt.Sprint(f.Name, ".", i+1), "on": []string{"customer_message", "agent_message"}[i%2],
			"all":     []map[string]string{{"field": condition[0], "op": condition[1], "value": fmt.Sprintf(condition[2], i)}},
			"actions": []map[string]string{{"do": "set_priority", "value": "high"}},
		}, nil)
	})
}
