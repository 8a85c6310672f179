package bench

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	mathrand "math/rand/v2"
	"strings"

	"parley/engine/id"
	"parley/gateway/protocol"
)

// PerAgent is how many conversations one agent holds: the most that live-chat products allow.
const PerAgent = 20

// defaultLimit is how many conversations an agent may hold in a centre that sets no limit.
const defaultLimit = 4

// object is the body of a command.
type object = map[string]any

// Options describe where a run creates its objects.
type Options struct {
	API *API // of an administrator

	// Borrowed says that the centre is not the benchmark's own. Its settings then stay as they are, and the identifiers
	// are those of a load test: the server keeps such conversations from its rules and webhooks.
	Borrowed bool
	Webhooks bool // those of a borrowed centre get the events of the run
	Limit    int  // conversations that an agent should be able to hold
	Progress Progress
}

// Fixture is what a run creates in a centre: its own queues, inboxes and agents. Objects of one kind are numbered from 0.
// A borrowed centre keeps them archived, and a later run uses them again.
type Fixture struct {
	Options        // Limit is lower than asked for if a borrowed centre allows no more
	Name    string // begins the names of all objects

	// Exposed has the webhooks and rules that a cluster of 0.5.0 applies to the run, and that may reach real people.
	Exposed []string

	run      uint16
	salt     [16]byte      // of the identifiers in an own centre
	inboxIDs map[int]id.ID // those that earlier runs have left
	archives bool          // the cluster can archive inboxes
}

// Begin reserves a name and the first queue. After it has succeeded, Remove must be called.
func Begin(ctx context.Context, o Options) (*Fixture, error) {
	if o.Progress == nil {
		o.Progress = Quiet
	}
	f := &Fixture{Options: o}
	if !o.Borrowed {
		rand.Read(f.salt[:])
		f.Name = fmt.Sprintf("Bench %x", f.salt[:3]) // a centre refuses two queues with one name
		return f, f.raiseLimit(ctx)
	}
	if err := f.claim(ctx); err != nil {
		return nil, err
	}
	if err := f.inspect(ctx); err != nil {
		return nil, errors.Join(err, f.Remove(ctx))
	}
	return f, nil
}

// Notice says what a run leaves in a borrowed centre.
func (f *Fixture) Notice() string {
	return fmt.Sprintf("The closed conversations of this run will remain in the centre's lists and reports, "+
		"under the archived queues and deactivated agents named %q. They count in the figures of all queues.", f.Name)
}

// raiseLimit raises the limit of an own centre, if it is too low.
func (f *Fixture) raiseLimit(ctx context.Context) error {
	if f.Limit <= 1 {
		return nil
	}
	config := struct{ Settings object }{object{}}
	if err := f.API.Do(ctx, "config", object{}, &config); err != nil {
		return err
	}
	if stored, _ := config.Settings["limit"].(float64); int(stored) >= f.Limit {
		return nil
	}
	config.Settings["limit"] = max(f.Limit, PerAgent)
	return f.API.Do(ctx, "put_settings", config.Settings, nil)
}

// ID returns the identifier of the object with a number.
func (f *Fixture) ID(kind id.Kind, number int) string {
	if !f.Borrowed {
		sum := sha256.Sum256(fmt.Append(f.salt[:], kind, number))
		return id.Format(kind, id.FromBytes(sum[:16]))
	}
	if kind == id.Pool { // pools cannot be archived, and the parts of a test have to share them
		return id.Format(kind, id.ForLoadTest(false, 0, uint64(number)))
	}
	return id.Format(kind, id.ForLoadTest(f.Webhooks, f.run, uint64(number)))
}

// QueuesPerPool divides the numbers of queues among the pools, because a queue that is used again cannot change its pool.
const QueuesPerPool = 10_000

// PutQueue creates a queue, and with the first one its pool. settings and label may be empty.
func (f *Fixture) PutQueue(ctx context.Context, number int, label string, settings object) error {
	pool := number / QueuesPerPool
	if number%QueuesPerPool == 0 {
		if err := f.putPool(ctx, pool); err != nil {
			return err
		}
	}
	return f.API.Do(ctx, "put_queue", f.queueFields(number, label, settings), nil)
}

func (f *Fixture) putPool(ctx context.Context, number int) error {
	name := f.Name
	if f.Borrowed {
		name = fmt.Sprint("Load tests ", number+1)
	}
	return f.API.Do(ctx, "put_pool", object{"id": f.ID(id.Pool, number), "name": name}, nil)
}

func (f *Fixture) queueFields(number int, label string, settings object) object {
	fields := object{
		"id": f.ID(id.Queue, number), "name": f.label(number, label), "pool": f.ID(id.Pool, number/QueuesPerPool),
	}
	if f.Borrowed { // an earlier run may have set them
		fields["archived"] = false
		maps.Copy(fields, routingDefaults)
	}
	maps.Copy(fields, settings)
	return fields
}

func (f *Fixture) label(number int, label string) string {
	return strings.TrimSpace(fmt.Sprintf("%s.%d %.150s", f.Name, number+1, label))
}

// inboxSecretBits is the random part of an inbox's identifier. Whoever knows it can start conversations without limits.
const inboxSecretBits = 48

func (f *Fixture) inboxID(number int) string {
	if !f.Borrowed {
		return f.ID(id.Inbox, number)
	}
	if f.inboxIDs[number].IsZero() {
		secret := mathrand.Uint64N(1 << inboxSecretBits)
		f.inboxIDs[number] = id.ForLoadTest(f.Webhooks, f.run, uint64(number)<<inboxSecretBits|secret)
	}
	return id.Format(id.Inbox, f.inboxIDs[number])
}

// PutInbox creates an inbox that leads to a queue, and returns its identifier. settings and label may be empty.
func (f *Fixture) PutInbox(ctx context.Context, number, queue int, label string, settings object) (string, error) {
	inbox := f.inboxID(number)
	fields := object{
		"id": inbox, "name": f.label(number, label), "queue": f.ID(id.Queue, queue), "style": "live", "anonymous": true,
		"visitor_starts": 10_000, // a simulated customer starts one conversation after the other
	}
	if f.Borrowed {
		maps.Copy(fields, object{"address_starts": 10_000, "verified_only": false, "topics": []object{}})
	}
	if f.archives {
		fields["archived"] = false
	}
	maps.Copy(fields, settings)
	err := f.API.Do(ctx, "put_inbox", fields, nil)
	if CodeOf(err) == "cluster_version" {
		delete(fields, "visitor_starts")
		err = f.API.Do(ctx, "put_inbox", fields, nil)
	}
	return inbox, err
}

// AgentFields returns the body of put_agent for a member of some queues. settings replace the defaults, and may be nil.
func (f *Fixture) AgentFields(number int, settings object, queues ...int) object {
	agent := f.ID(id.Agent, number)
	members := []protocol.Member{}
	for _, q := range queues {
		members = append(members, protocol.Member{Queue: f.ID(id.Queue, q)})
	}
	fields := object{
		"id": agent, "name": fmt.Sprintf("Seat %05d", number+1), "login": agent, "role": "agent", "limit": f.Limit,
		"queues": members,
	}
	if f.Borrowed {
		maps.Copy(fields, object{"name": f.label(number, "agent"), "skills": []object{}, "access": "all_queues"})
	}
	maps.Copy(fields, settings)
	return fields
}

// Enrol creates so many agents from the result of AgentFields, and returns their session tokens.
func (f *Fixture) Enrol(ctx context.Context, count int, fields func(number int) object) ([]string, error) {
	tokens := make([]string, count)
	return tokens, forAll("creating agents", count, f.Progress, func(i int) error {
		var link, session struct{ Link, Token string }
		err := f.API.Do(ctx, "put_agent", fields(i), nil)
		if err == nil {
			err = f.API.Do(ctx, "issue_link", object{"agent": f.ID(id.Agent, i)}, &link)
		}
		if err == nil {
			err = f.API.doAs(ctx, "", "redeem", object{"link": link.Link}, &session)
		}
		tokens[i] = session.Token
		return err
	})
}

// Prepared is a queue with an inbox and agents.
type Prepared struct {
	Pool, Queue, Inbox string
	Tokens             []string // one for each agent
}

// Prepare creates a queue in an own centre. limit is the number of conversations that an agent may hold.
func Prepare(ctx context.Context, gateway, admin string, agents, limit int) (p Prepared, err error) {
	f, err := Begin(ctx, Options{API: &API{Gateways: []string{gateway}, Token: admin}, Limit: limit})
	if err == nil {
		p.Pool, p.Queue = f.ID(id.Pool, 0), f.ID(id.Queue, 0)
		err = f.PutQueue(ctx, 0, "", nil)
	}
	if err == nil {
		p.Inbox, err = f.PutInbox(ctx, 0, 0, "", nil)
	}
	if err == nil {
		p.Tokens, err = f.Enrol(ctx, agents, func(i int) object { return f.AgentFields(i, nil, 0) })
	}
	return p, err
}

// routingDefaults has the settings of a queue that a run may copy, each with the value that stands for its default.
var routingDefaults = object{
	"priority": 0, "strategy": "", "order": "", "rank_wait_ms": 0, "offer_ms": 0, "wrap_up_ms": 0, "misses": 0,
	"raise_after_ms": 0, "limit": 0, "exclude_ms": 0, "max_waiting": 0, "fallback": "", "overflow": []object{},
}
