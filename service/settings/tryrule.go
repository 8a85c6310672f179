package settings

import (
	"cmp"
	"context"
	"errors"
	"sync/atomic"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/rules"
	"parley/gateway/protocol"
	"parley/index"
	"parley/internal/panics"
	"parley/internal/zone"
	"parley/service"
)

// Bounds of the trial of a rule.
const (
	triedConversations = 1000
	triedEvents        = 1000 // of each
	triedAtOnce        = 4
	triedExamples      = 20
	triedWithin        = 20 * time.Second
)

// errTrialTooCostly is returned for a conversation whose texts exceed the budget of patterns.
var errTrialTooCostly = errors.New("the patterns need too much time")

// tryRule replays the newest conversations that the caller sees, and tests the rule's conditions at each of its triggers.
func tryRule(ctx context.Context, x *service.Exec, b *protocol.Rule) (*protocol.TryRuleOK, *protocol.Error) {
	b.Name = cmp.Or(b.Name, "Trial") // the editor can try a rule before it has a name
	r, bad := readRule(b)
	if bad != nil {
		return nil, bad
	}
	self, _ := id.Parse(id.Rule, b.ID)
	r.Id, r.Off = self.Bytes(), false
	config, ok := x.Backend.Config(), &protocol.TryRuleOK{Examples: []protocol.RuleExample{}}
	if ok.Warnings, bad = checkRule(r, config); bad != nil {
		return nil, bad
	}
	if r.IsProactive() { // visits are not stored, so the pages on which chats began stand in for them
		r.On, r.AfterMs = rules.Trigger_STARTED, 0
		r.All = append(r.All, &rules.Condition{Field: "channel", Op: "is", Value: "web"})
	}
	ctx, cancel := context.WithTimeout(ctx, triedWithin)
	defer cancel()
	var views []*conv.View
	for v, err := range listing.All(&listing.Query{Viewer: x.Caller.ID.Bytes(), Readable: true}, func(q *listing.Query) (*listing.Page, bool) {
		return index.List.Ask(ctx, x.Backend, q)
	}) {
		if ok.Partial = err != nil; ok.Partial {
			break
		}
		if views = append(views, v); len(views) == triedConversations {
			break
		}
	}
	only := (&centre.Config{Settings: config.Settings, Queues: config.Queues, Attributes: config.Attributes, Rules: map[id.ID]*rules.Rule{self: r}}).Index()
	acted, failed := make([]time.Time, len(views)), make([]error, len(views))
	var next atomic.Int64
	var workers panics.Group
	for range triedAtOnce {
		workers.Go(func() {
			for i := next.Add(1) - 1; i < int64(len(views)); i = next.Add(1) - 1 {
				acted[i], failed[i] = tryOn(ctx, x, views[i], self, only)
			}
		})
	}
	workers.Wait()
	for i, v := range views {
		if failed[i] != nil {
			ok.Partial = true
			continue
		}
		if ok.Tried++; acted[i].IsZero() {
			continue
		}
		if ok.Matched++; ok.Matched <= triedExamples && x.Caller.Can(service.ConversationRead) {
			ok.Examples = append(ok.Examples, protocol.RuleExample{
				Conv: id.Format(id.Conversation, id.FromBytes(v.Id)), Number: v.Number, Name: conversation.Customer(v).Name, At: acted[i].UnixMilli(),
			})
		}
	}
	return ok, nil
}

// tryOn returns when a rule would first have acted on a conversation, or the zero time. config has no other rule.
func tryOn(ctx context.Context, x *service.Exec, v *conv.View, rule id.ID, config *centre.Config) (time.Time, error) {
	events, err := x.Backend.History(ctx, actors.History{Target: id.Ref{Kind: id.Conversation, ID: id.FromBytes(v.Id)}, Limit: triedEvents})
	if err != nil || len(events) == 0 {
		return time.Time{}, err
	}
	var customer conv.CustomerAttributes
	if config.TestsCustomers() {
		card, err := x.Backend.View(ctx, id.Ref{Kind: id.Contact, ID: id.FromBytes(v.Contact)})
		if err != nil {
			return time.Time{}, err
		}
		customer.Values, customer.Labels = card.(*ctc.View).Attributes, card.(*ctc.View).Labels
	}
	env := entity.Env{Config: config, Zone: zone.OrUTC, Now: x.Now()}
	if len(events) == triedEvents { // what followed is unknown
		env.Now = events[len(events)-1].At
	}
	var budget rules.Budget
	acted := conversation.Try(rule, events, &customer, env, &budget)
	if acted.IsZero() && len(budget.Skipped()) > 0 {
		return acted, errTrialTooCostly
	}
	return acted, nil
}
