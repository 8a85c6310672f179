package admin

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
	"parley/engine/answers"
	"parley/engine/articles"
	"parley/engine/bans"
	"parley/engine/entity"
	"parley/engine/erasures"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/engine/setaside"
	"parley/internal/panics"
)

// questionQuarantined asks a node for the quarantined entities that it leads.
const questionQuarantined = "entity-barred"

// answerWithin is how long the list of quarantined entities waits for one node.
const answerWithin = 2 * time.Second

var (
	errNoEntity    = errors.New("no such entity")
	errNothingToDo = errors.New("nothing to do")
)

// named are the kinds of entities that a command may name.
var named = []id.Kind{id.Conversation, id.Agent, id.Queue, id.Contact, id.Identity, id.Org, id.Answers, id.Articles, id.Bans, id.Mailbox, id.Erasures, id.SetAside, id.Resend, id.Usage}

// EntityRequest is the body of POST /entity and of the pages below it.
type EntityRequest struct {
	Kind   string `json:"kind"`
	ID     string `json:"id"`               // as clients know it, 32 hex digits, a conversation's number, an agent's login, a queue's name
	Effect uint64 `json:"effect,omitempty"` // of retry
	DryRun bool   `json:"dry_run,omitempty"`
}

// EntityResponse is the answer to an EntityRequest.
type EntityResponse struct {
	actors.EntityStatus
	Leader string `json:"leader,omitempty"`
	Status string `json:"status,omitempty"` // as its kind names it; empty while it is quarantined
	Done   string `json:"done,omitempty"`   // what was done, or would be

}

// QuarantinedEntity is an entity in quarantine.
type QuarantinedEntity struct {
	Entity string    `json:"entity"`
	Kind   string    `json:"kind"`
	Node   string    `json:"node,omitempty"`
	Why    string    `json:"why"`
	Since  time.Time `json:"since"`
}

// QuarantinedList is the answer of GET /entity/quarantined.
type QuarantinedList struct {
	Entities []QuarantinedEntity `json:"entities"`
	Silent   []string            `json:"silent,omitempty"` // nodes that are alive and did not answer
}

// entityPages adds the pages that show entities to operators, and release them from quarantine.
func (s *Server) entityPages() map[string]http.HandlerFunc {
	if s.opts.Cluster != nil {
		s.opts.Cluster.Requests.Answer(questionQuarantined, func(id.ID, []byte) ([]byte, error) { return json.Marshal(s.quarantinedHere()) })
	}
	page := func(do func(context.Context, EntityRequest, id.Ref) (EntityResponse, error)) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			var o EntityRequest
			if !readRequest(w, r, &o) {
				return
			}
			ref, err := s.resolve(r.Context(), o)
			var shown EntityResponse
			if err == nil {
				shown, err = do(r.Context(), o, ref)
			}
			if err != nil {
				writeError(w, entityError(o, err))
				return
			}
			writeJSON(w, shown)
		}
	}
	return map[string]http.HandlerFunc{
		"POST /entity": page(func(ctx context.Context, _ EntityRequest, r id.Ref) (EntityResponse, error) {
			return s.showEntity(ctx, r)
		}),
		"POST /entity/release":    page(s.releaseEntity),
		"POST /entity/retry":      page(s.retryEffect),
		"GET /entity/top":         s.topPage(),
		"GET /entity/quarantined": func(w http.ResponseWriter, r *http.Request) { writeJSON(w, s.quarantined(r.Context())) },
	}
}

// entityError adds the remedy to an error about an entity that does not exist or cannot be reached.
func entityError(o EntityRequest, err error) error {
	switch {
	case errors.Is(err, entity.ErrUnknownEntity):
		return fmt.Errorf("%w: %s %s. Give an id, as in the console's address or in the logs, a conversation's number, an agent's login or a queue's name", errNoEntity, o.Kind, o.ID)
	case errors.Is(err, actors.ErrNotHere), errors.Is(err, actors.ErrBusy), errors.Is(err, actors.ErrUnknown):
		return fmt.Errorf("the leader of the shard of %s %s does not answer: try again, and check parley cluster status: %w", o.Kind, o.ID, err)
	}
	return err
}

// resolve returns the entity that a request names.
func (s *Server) resolve(ctx context.Context, o EntityRequest) (id.Ref, error) {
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
	c := s.opts.Core.Actors.Config()
	switch k {
	case id.Conversation:
		if number, err := strconv.ParseUint(strings.TrimPrefix(o.ID, "#"), 10, 64); err == nil {
			return s.opts.Core.Actors.Find(ctx, number)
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
	case id.SetAside:
		if o.ID == "all" {
			return setaside.All, nil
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

func (s *Server) showEntity(ctx context.Context, r id.Ref) (e EntityResponse, err error) {
	if e.EntityStatus, err = s.opts.Core.Actors.EntityStatus(ctx, r); err != nil {
		return e, err
	}
	e.Leader = s.leaderName(e.Shard)
	if e.Quarantine == nil && e.Closed == "" {
		e.Status = s.statusOf(ctx, r)
	}
	return e, nil
}

// statusOf returns the entity's state in one word. It contains no text of a conversation.
func (s *Server) statusOf(ctx context.Context, r id.Ref) string {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	v, err := s.opts.Core.Actors.View(ctx, r)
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
func (s *Server) leaderName(shard uint16) string {
	if s.opts.Cluster == nil {
		return ""
	}
	leader, _ := s.opts.Cluster.Leader(shard)
	if s.opts.Replicas.Term(shard) != 0 {
		leader = s.opts.Cluster.Self
	}
	return s.nameOf(leader)
}

func (s *Server) nameOf(node id.ID) string {
	view, _ := s.opts.Cluster.Members.View()
	for _, m := range view.Members {
		if m.ID == node {
			return m.Name
		}
	}
	return ""
}

// releaseEntity releases an entity from quarantine.
func (s *Server) releaseEntity(ctx context.Context, o EntityRequest, r id.Ref) (EntityResponse, error) {
	e, err := s.showEntity(ctx, r)
	switch {
	case err != nil:
		return e, err
	case e.Quarantine == nil:
		return e, fmt.Errorf("%w: %s is not in quarantine. parley entity quarantined lists all entities that are", errNothingToDo, e.Entity)
	case o.DryRun:
		e.Done = "would be released from quarantine; its next command loads it again, and returns it to quarantine if the error is still there"
		return e, nil
	}
	out, err := s.opts.Core.Actors.Release(ctx, r)
	if err == nil && !out {
		err = fmt.Errorf("%w: %s is no longer in quarantine: its shard has moved, or somebody else has released it", errNothingToDo, e.Entity)
	}
	e.Done, e.Quarantine = "was released from quarantine", nil
	return e, err
}

// retryEffect sends a parked effect again.
func (s *Server) retryEffect(ctx context.Context, o EntityRequest, r id.Ref) (EntityResponse, error) {
	e, err := s.showEntity(ctx, r)
	if err != nil {
		return e, err
	}
	i := slices.IndexFunc(e.Effects, func(p actors.PendingEffect) bool { return p.Seq == o.Effect })
	switch {
	case i < 0:
		return e, fmt.Errorf("%w: %s has no unfinished effect %d. parley entity show %s %s lists them", errNothingToDo, e.Entity, o.Effect, o.Kind, o.ID)
	case e.Effects[i].State != "parked":
		return e, fmt.Errorf("%w: effect %d of %s is %s after %d tries: parley repeats it until it is answered", errNothingToDo, o.Effect, e.Entity, e.Effects[i].State, e.Effects[i].Tries)
	case o.DryRun:
		e.Done = fmt.Sprintf("effect %d would be sent to %s again", o.Effect, e.Effects[i].Target)
		return e, nil
	}
	again, err := s.opts.Core.Actors.RetryEffect(ctx, r, o.Effect)
	if err == nil && !again {
		err = fmt.Errorf("%w: effect %d of %s cannot be sent: %s", errNothingToDo, o.Effect, e.Entity, cmp.Or(e.Effects[i].Why, "it is no longer parked"))
	}
	e.Done = fmt.Sprintf("effect %d is sent to %s again", o.Effect, e.Effects[i].Target)
	return e, err
}

// quarantinedHere returns the quarantined entities that this node leads.
func (s *Server) quarantinedHere() []QuarantinedEntity {
	all := []QuarantinedEntity{}
	for r, b := range s.opts.Core.Actors.Quarantined() {
		all = append(all, QuarantinedEntity{Entity: r.String(), Kind: r.Kind.String(), Why: b.Why, Since: b.Since})
	}
	return all
}

// quarantined asks every node that is alive.
func (s *Server) quarantined(ctx context.Context) QuarantinedList {
	list := QuarantinedList{Entities: s.quarantinedHere()}
	if s.opts.Cluster != nil {
		s.quarantinedElsewhere(ctx, &list)
	}
	slices.SortFunc(list.Entities, func(a, b QuarantinedEntity) int { return cmp.Compare(a.Entity, b.Entity) })
	slices.Sort(list.Silent)
	return list
}

func (s *Server) quarantinedElsewhere(ctx context.Context, list *QuarantinedList) {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	for i := range list.Entities {
		list.Entities[i].Node = s.nameOf(s.opts.Cluster.Self)
	}
	var mu sync.Mutex
	var all panics.Group
	for _, m := range s.opts.Cluster.aliveOthers() {
		all.Go(func() {
			var theirs []QuarantinedEntity
			b, err := s.opts.Cluster.Requests.Ask(ctx, m.ID, questionQuarantined, nil)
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
