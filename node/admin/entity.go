package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"parley/actors"
	"parley/cluster/feed"
	"parley/engine/answers"
	"parley/engine/articles"
	"parley/engine/bans"
	"parley/engine/entity"
	"parley/engine/erasures"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

// questionBarred asks a node for the quarantined entities that it leads.
const questionBarred = "entity-barred"

// barredWithin is how long the list of quarantined entities waits for one node.
const barredWithin = 2 * time.Second

var (
	errNoEntity = errors.New("no such entity")
	errNotSo    = errors.New("nothing to do")
)

// named are the kinds of entities that a command may name.
var named = []id.Kind{id.Conversation, id.Agent, id.Queue, id.Contact, id.Identity, id.Org, id.Answers, id.Articles, id.Bans, id.Mailbox, id.Erasures}

// entityRequest is the body of POST /entity and of the pages below it.
type entityRequest struct {
	Kind     string `json:"kind"`
	ID       string `json:"id"`                 // as clients know it, 32 hex digits, a conversation's number, an agent's login, a queue's name
	Effect   uint64 `json:"effect,omitempty"`   // of retry
	Consumer string `json:"consumer,omitempty"` // of retry, instead of an effect: the consumer whose deliveries are parked
	DryRun   bool   `json:"dry_run,omitempty"`
}

// entityAnswer is the answer to an entityRequest.
type entityAnswer struct {
	actors.EntityStatus
	Leader string `json:"leader,omitempty"`
	Status string `json:"status,omitempty"` // as its kind names it; empty while it is quarantined
	Done   string `json:"done,omitempty"`   // what was done, or would be

	Deliveries []feed.Held `json:"deliveries,omitempty"` // that failed, by consumer
}

// quarantinedEntity is an entity in quarantine.
type quarantinedEntity struct {
	Entity string    `json:"entity"`
	Kind   string    `json:"kind"`
	Node   string    `json:"node,omitempty"`
	Why    string    `json:"why"`
	Since  time.Time `json:"since"`
}

// quarantinedList is the answer of GET /entity/quarantined.
type quarantinedList struct {
	Entities []quarantinedEntity `json:"entities"`
	Silent   []string            `json:"silent,omitempty"` // nodes that are alive and did not answer
}

// entityPages adds the pages that show entities to operators, and release them from quarantine.
func (n *node) entityPages() map[string]http.HandlerFunc {
	if n.peers != nil {
		n.peers.requests.Answer(questionDeliveries, n.answerDeliveries)
		n.peers.requests.Answer(questionBarred, func(id.ID, []byte) ([]byte, error) { return json.Marshal(n.quarantinedHere()) })
	}
	page := func(do func(context.Context, entityRequest, id.Ref) (entityAnswer, error)) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			var o entityRequest
			if !order(w, r, &o) {
				return
			}
			ref, err := n.resolve(r.Context(), o)
			var shown entityAnswer
			if err == nil {
				shown, err = do(r.Context(), o, ref)
			}
			if err != nil {
				refuseOrder(w, entityError(o, err))
				return
			}
			tell(w, shown)
		}
	}
	return map[string]http.HandlerFunc{
		"POST /entity": page(func(ctx context.Context, _ entityRequest, r id.Ref) (entityAnswer, error) {
			return n.showEntity(ctx, r)
		}),
		"POST /entity/release":    page(n.releaseEntity),
		"POST /entity/retry":      page(n.retryEffect),
		"GET /entity/quarantined": func(w http.ResponseWriter, r *http.Request) { tell(w, n.quarantined(r.Context())) },
	}
}

// entityError adds the remedy to an error about an entity that does not exist or cannot be reached.
func entityError(o entityRequest, err error) error {
	switch {
	case errors.Is(err, entity.ErrUnknownEntity):
		return fmt.Errorf("%w: %s %s. Give an id, as in the console's address or in the logs, a conversation's number, an agent's login or a queue's name", errNoEntity, o.Kind, o.ID)
	case errors.Is(err, actors.ErrNotHere), errors.Is(err, actors.ErrBusy), errors.Is(err, actors.ErrUnknown):
		return fmt.Errorf("the leader of the shard of %s %s does not answer: try again, and check parley cluster status: %w", o.Kind, o.ID, err)
	}
	return err
}

// resolve returns the entity that a request names.
func (n *node) resolve(ctx context.Context, o entityRequest) (id.Ref, error) {
	i := slices.IndexFunc(named, func(k id.Kind) bool { return k.String() == o.Kind })
	if i < 0 {
		var names []string
		for _, k := range named {
			names = append(names, k.String())
		}
		return id.Ref{}, fmt.Errorf("%w: %q is not a kind of entity; the kinds are %s", errNoEntity, o.Kind, strings.Join(names, ", "))
	}
	k := named[i]
	r := id.Ref{Kind: k}
	if k == id.Org {
		return r, nil // it exists
	}
	var err error
	if r.ID, err = id.Parse(k, k.Prefix()+"_"+strings.TrimPrefix(o.ID, k.Prefix()+"_")); err == nil {
		return r, nil
	}
	c := n.actors.Config()
	switch k {
	case id.Conversation:
		if number, err := strconv.ParseUint(strings.TrimPrefix(o.ID, "#"), 10, 64); err == nil {
			return n.actors.Find(ctx, number)
		}
	case id.Agent:
		if a := c.ByLogin(o.ID); a != nil {
			return id.Ref{Kind: k, ID: id.FromBytes(a.Id)}, nil
		}
	case id.Answers:
		if o.ID == "all" {
			return answers.Shared, nil
		}
		if a := c.ByLogin(o.ID); a != nil {
			return answers.Own(id.FromBytes(a.Id)), nil
		}
	case id.Articles:
		if o.ID == "all" {
			return articles.Base, nil
		}
	case id.Bans:
		if o.ID == "all" {
			return bans.All, nil
		}
	case id.Erasures:
		if o.ID == "all" {
			return erasures.Register, nil
		}
	case id.Queue:
		for i, q := range c.Queues {
			if q.Name == o.ID {
				return id.Ref{Kind: k, ID: i}, nil
			}
		}
	}
	return r, entity.ErrUnknownEntity
}

func (n *node) showEntity(ctx context.Context, r id.Ref) (s entityAnswer, err error) {
	if s.EntityStatus, err = n.actors.EntityStatus(ctx, r); err != nil {
		return s, err
	}
	s.Leader = n.leaderName(s.Shard)
	if d, err := n.deliveries(ctx, deliveriesRequest{Shard: s.Shard, Entity: r}); err == nil { // a leader with an older version does not answer this
		s.Deliveries = d.Held
	}
	if s.Quarantine == nil && s.Closed == "" {
		s.Status = n.statusOf(ctx, r)
	}
	return s, nil
}

// statusOf returns the entity's state in one word. It contains no text of a conversation.
func (n *node) statusOf(ctx context.Context, r id.Ref) string {
	ctx, cancel := context.WithTimeout(ctx, barredWithin)
	defer cancel()
	v, err := n.actors.View(ctx, r)
	if err != nil {
		return ""
	}
	switch v := v.(type) {
	case *conv.View:
		return fmt.Sprintf("#%d, %s", v.Number, strings.ToLower(v.Status.String()))
	case *agt.View:
		return fmt.Sprintf("%s, %d of %d units in use", strings.ToLower(v.Presence.String()), v.Workload, v.Limit)
	case *que.Digest:
		return fmt.Sprintf("%d waiting", v.Waiting)
	}
	return ""
}

// leaderName returns the name of a shard's leader as far as this node knows; empty on a node that is alone.
func (n *node) leaderName(shard uint16) string {
	if n.peers == nil {
		return ""
	}
	leader, _ := n.peers.calls.Leader(shard)
	if n.replicas.Term(shard) != 0 {
		leader = n.peers.node
	}
	return n.nameOf(leader)
}

func (n *node) nameOf(node id.ID) string {
	view, _ := n.peers.members.Load().View()
	for _, m := range view.Members {
		if m.ID == node {
			return m.Name
		}
	}
	return ""
}

// releaseEntity releases an entity from quarantine.
func (n *node) releaseEntity(ctx context.Context, o entityRequest, r id.Ref) (entityAnswer, error) {
	s, err := n.showEntity(ctx, r)
	switch {
	case err != nil:
		return s, err
	case s.Quarantine == nil:
		return s, fmt.Errorf("%w: %s is not in quarantine. parley entity quarantined lists all entities that are", errNotSo, s.Entity)
	case o.DryRun:
		s.Done = "would be released from quarantine; its next command loads it again, and returns it to quarantine if the error is still there"
		return s, nil
	}
	out, err := n.actors.Release(ctx, r)
	if err == nil && !out {
		err = fmt.Errorf("%w: %s is no longer in quarantine: its shard has moved, or somebody else has released it", errNotSo, s.Entity)
	}
	s.Done, s.Quarantine = "was released from quarantine", nil
	return s, err
}

// retryEffect sends a parked effect again.
func (n *node) retryEffect(ctx context.Context, o entityRequest, r id.Ref) (entityAnswer, error) {
	s, err := n.showEntity(ctx, r)
	if err != nil {
		return s, err
	}
	if o.Consumer != "" {
		return n.retryDeliveries(ctx, s, o, r)
	}
	i := slices.IndexFunc(s.Effects, func(p actors.PendingEffect) bool { return p.Seq == o.Effect })
	switch {
	case i < 0:
		return s, fmt.Errorf("%w: %s has no unfinished effect %d. parley entity show %s %s lists them", errNotSo, s.Entity, o.Effect, o.Kind, o.ID)
	case s.Effects[i].State != "parked":
		return s, fmt.Errorf("%w: effect %d of %s is %s after %d tries: parley repeats it until it is answered", errNotSo, o.Effect, s.Entity, s.Effects[i].State, s.Effects[i].Tries)
	case o.DryRun:
		s.Done = fmt.Sprintf("effect %d would be sent to %s again", o.Effect, s.Effects[i].Target)
		return s, nil
	}
	again, err := n.actors.RetryEffect(ctx, r, o.Effect)
	if err == nil && !again {
		err = fmt.Errorf("%w: effect %d of %s cannot be sent: %s", errNotSo, o.Effect, s.Entity, cmp.Or(s.Effects[i].Why, "it is no longer parked"))
	}
	s.Done = fmt.Sprintf("effect %d is sent to %s again", o.Effect, s.Effects[i].Target)
	return s, err
}

// retryDeliveries releases the parked deliveries of an entity.
func (n *node) retryDeliveries(ctx context.Context, s entityAnswer, o entityRequest, r id.Ref) (entityAnswer, error) {
	i := slices.IndexFunc(s.Deliveries, func(h feed.Held) bool { return h.Consumer == o.Consumer })
	switch {
	case i < 0:
		return s, fmt.Errorf("%w: %s has no failed deliveries of the consumer %q. parley entity show %s %s lists failed deliveries and effects", errNotSo, s.Entity, o.Consumer, o.Kind, o.ID)
	case s.Deliveries[i].State != "parked":
		return s, fmt.Errorf("%w: the deliveries of %s by %s are not parked: parley repeats them; they have failed %d times so far", errNotSo, s.Entity, o.Consumer, s.Deliveries[i].Tries)
	case o.DryRun:
		s.Done = fmt.Sprintf("%s would again deliver its events from %d on", o.Consumer, s.Deliveries[i].Seq)
		return s, nil
	}
	d, err := n.deliveries(ctx, deliveriesRequest{Shard: s.Shard, Entity: r, Release: o.Consumer})
	if err == nil && !d.Released {
		err = fmt.Errorf("%w: the deliveries of %s by %s are no longer parked", errNotSo, s.Entity, o.Consumer)
	}
	s.Done = fmt.Sprintf("%s delivers its events from %d on again", o.Consumer, s.Deliveries[i].Seq)
	return s, err
}

// quarantinedHere returns the quarantined entities that this node leads.
func (n *node) quarantinedHere() []quarantinedEntity {
	all := []quarantinedEntity{}
	for r, b := range n.actors.Quarantined() {
		all = append(all, quarantinedEntity{Entity: r.String(), Kind: r.Kind.String(), Why: b.Why, Since: b.Since})
	}
	return all
}

// quarantined asks every node that is alive.
func (n *node) quarantined(ctx context.Context) quarantinedList {
	list := quarantinedList{Entities: n.quarantinedHere()}
	if n.peers != nil {
		n.quarantinedElsewhere(ctx, &list)
	}
	slices.SortFunc(list.Entities, func(a, b quarantinedEntity) int { return cmp.Compare(a.Entity, b.Entity) })
	slices.Sort(list.Silent)
	return list
}

func (n *node) quarantinedElsewhere(ctx context.Context, list *quarantinedList) {
	ctx, cancel := context.WithTimeout(ctx, barredWithin)
	defer cancel()
	for i := range list.Entities {
		list.Entities[i].Node = n.nameOf(n.peers.node)
	}
	var mu sync.Mutex
	var all sync.WaitGroup
	for _, m := range n.peers.aliveOthers() {
		all.Go(func() {
			var theirs []quarantinedEntity
			b, err := n.peers.requests.Ask(ctx, m.ID, questionBarred, nil)
			if err == nil {
				err = json.Unmarshal(b, &theirs)
			}
			mu.Lock()
			defer mu.Unlock()
			if err != nil {
				list.Silent = append(list.Silent, m.Name)
			}
			for _, e := range theirs {
				e.Node = m.Name
				list.Entities = append(list.Entities, e)
			}
		})
	}
	all.Wait()
}
