package centrefile

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"parley/engine/id"
	"parley/engine/rules"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/commands"
)

// step is one write.
type step struct {
	change   *change
	command  string
	body     values
	versions uint64 // by which the configuration grows with it
}

// scheduler finds an order of the writes by trying them on a draft of the centre. A write that is refused is tried again after the others.
// So it needs no list of what depends on what, such as a topic on an agent's skill, or a role on a second administrator.
type scheduler struct {
	*Plan
	draft  *service.Draft
	exists map[string]bool   // the ids that the draft has
	bots   map[string]string // the ids that the draft has given to new bots, by those of the plan
	faults *Faults
}

// schedule makes the steps of the changes, or adds the faults that no order avoids.
func (p *Plan) schedule(ctx context.Context, centre *snapshot, faults *Faults) error {
	s := &scheduler{Plan: p, draft: service.NewDraft(commands.Reference), exists: map[string]bool{}, bots: map[string]string{}, faults: faults}
	for _, k := range kinds {
		for _, o := range centre.objects[k] {
			if s.exists[o.id] = true; len(p.changes) == 0 {
				continue
			}
			if refusal := s.draft.Load(ctx, k.put, marshal(o.body(nil))); refusal != nil {
				return fmt.Errorf("this version of parley cannot read the centre's %s: %w", p.title(o), refusal)
			}
		}
	}
	before := s.draft.Config()
	// New bots are first, because only the server knows whether it may send requests to their addresses. Secrets alone are last.
	turn := func(c *change) int { return slices.Index([]bool{c.isNewBot(), !c.secrets, true}, true) }
	pending := slices.SortedStableFunc(slices.Values(p.changes), func(a, b *change) int { return turn(a) - turn(b) })
	// Nobody can be given an archived role, so a role is archived after its holders are written.
	var roles []*change
	for _, c := range pending {
		if c.archivesRole() && s.write(ctx, c, c.now.with("archived", nil)) == nil {
			roles = append(roles, c)
		}
	}
	s.writeAll(ctx, slices.DeleteFunc(pending, func(c *change) bool { return slices.Contains(roles, c) }))
	s.writeAll(ctx, roles)
	p.gains = listGains(before, s.draft.Config())
	return ctx.Err()
}

func (s *scheduler) writeAll(ctx context.Context, pending []*change) {
	for len(pending) > 0 && ctx.Err() == nil {
		if !s.tryAll(ctx, pending) && !s.breakCycle(ctx, pending) && !s.explain(ctx, pending) {
			break
		}
		pending = slices.DeleteFunc(pending, func(c *change) bool { return c.done })
	}
	if len(pending) > 0 && len(*s.faults) == 0 { // otherwise these wait for a faulty object
		s.faults.add(s.position(pending[0]), "the %s cannot be written, because the objects to which it refers need it first", s.title(pending[0].object()))
	}
}

func (c *change) archivesRole() bool {
	return c.now != nil && c.now.kind.id == id.Role && c.now.retired() && (c.old == nil || !c.old.retired())
}

func (c *change) isNewBot() bool { return c.old == nil && c.now.kind.id == id.Bot }

// tryAll writes what the draft accepts, and reports whether there was any. Removals and secrets wait until nothing else is accepted.
func (s *scheduler) tryAll(ctx context.Context, pending []*change) (progress bool) {
	for _, group := range []func(*change) bool{
		func(c *change) bool { return !c.removal && !c.secrets }, func(c *change) bool { return c.removal },
		func(c *change) bool {
			return !slices.ContainsFunc(pending, func(other *change) bool { return !other.secrets })
		},
	} {
		for _, c := range pending {
			if group(c) && s.ready(c.now) && s.write(ctx, c, c.now) == nil {
				c.done, progress = true, true
			}
		}
		if progress {
			return true
		}
	}
	return false
}

// ready reports whether the draft has all that an object, which may be nil, refers to.
func (s *scheduler) ready(o *object) bool {
	ready := true
	if o != nil {
		o.kind.shape.eachReference(o.values, func(id string) { ready = ready && s.exists[id] })
	}
	return ready
}

// write runs the command that stores o, or deletes the object if o is nil, and adds it to the steps.
func (s *scheduler) write(ctx context.Context, c *change, o *object) *protocol.Error {
	k := c.object().kind
	next := step{change: c, command: k.delete, body: values{"id": c.object().id}}
	if o != nil {
		next.command, next.body = k.put, o.body(c.written)
	}
	if c.isNewBot() { // the server chooses its id
		delete(next.body, "id")
	}
	ok, versions, refusal := s.draft.Run(ctx, next.command, withIDs(next.body, s.bots))
	if refusal != nil {
		return refusal
	}
	if c.isNewBot() {
		s.bots[o.id] = ok.(*protocol.Credentials).ID
		advice := "If it is a program, get its token and secret in the settings."
		if o.values["tools"] != nil {
			advice = "Get the secret that signs the calls of its tools in the settings."
		}
		s.Notes = append(s.Notes, fmt.Sprintf("The %s is new. %s", s.title(o), advice))
	}
	if bot, isBot := ok.(*protocol.Credentials); isBot {
		for _, warning := range bot.Warnings {
			s.Notes = append(s.Notes, fmt.Sprintf("The %s may not work as intended. %s", s.title(o), warning))
		}
	}
	if rule, isRule := ok.(*protocol.PutRuleOK); isRule {
		for _, w := range rule.Warnings {
			switch rules.MistakeKind(w.Code) { // later writes may remove the cause of other warnings
			case protocol.CostlyRule:
				s.Notes = append(s.Notes, fmt.Sprintf("The %s is costly. %s", s.title(o), w.Message))
			case rules.Impossible, rules.Contradiction, rules.Slashes:
				s.Notes = append(s.Notes, fmt.Sprintf("The %s may not work as intended. %s", s.title(o), w.Message))
			}
		}
	}
	if s.exists[c.object().id], c.written, next.versions = true, o, versions; versions > 0 {
		c.effect, s.steps = true, append(s.steps, next)
	}
	return nil
}

// withoutCycles returns an object without the fields that refer to others of its kind, or to objects that the draft lacks.
func (s *scheduler) withoutCycles(o *object) *object {
	for _, f := range o.kind.shape.fields {
		f.eachReference(o.values[f.name], func(to string) {
			if !f.required && f.refers != id.Pool && (!s.exists[to] || strings.HasPrefix(to, o.kind.id.Prefix()) && !o.kind.ofInbox) {
				o = o.with(f.name, nil)
			}
		})
	}
	return o
}

// breakCycle writes a part of one object that others may wait for, such as one of two queues that are each other's fallback.
func (s *scheduler) breakCycle(ctx context.Context, pending []*change) bool {
	needed := map[string]bool{}
	for _, c := range pending {
		c.object().kind.shape.eachReference(c.object().values, func(id string) { needed[id] = true })
	}
	for _, isNew := range []bool{true, false} { // an object that is in use is changed twice only if nothing else helps
		for _, c := range pending {
			if c.removal || !needed[c.now.id] || c.now.kind.ofInbox || c.written != c.old || isNew != (c.old == nil) {
				continue
			}
			if part := s.withoutCycles(c.now); !reflect.DeepEqual(part, c.now) && s.ready(part) && s.write(ctx, c, part) == nil {
				return true
			}
		}
	}
	return false
}

// explain adds the faults of the changes that are refused, and reports whether there are any. The others wait for these.
func (s *scheduler) explain(ctx context.Context, pending []*change) (found bool) {
	for _, partly := range []bool{false, true} {
		for _, c := range pending {
			o := c.now
			if partly && o != nil {
				o = s.withoutCycles(o)
			}
			if !s.ready(o) || c.secrets && len(*s.faults) > 0 {
				continue
			}
			if refusal := s.write(ctx, c, o); refusal != nil {
				s.blame(ctx, c, o, refusal)
				c.done, found = true, true
			}
		}
		if found {
			return true
		}
	}
	return false
}

// blame adds the fault for a refusal, at the line of its field. If the refusal names none, it is the field without which the object is
// accepted. The object is then in the draft, so that those which refer to it are checked too.
func (s *scheduler) blame(ctx context.Context, c *change, o *object, refusal *protocol.Error) {
	path, _ := refusal.Details["field"].(string)
	if c.node == nil {
		s.faults.add(s.position(c), "the %s cannot be %s: %s", s.title(c.old), map[bool]string{true: "removed", false: "changed"}[c.removal], refusal.Message)
		return
	}
	for _, f := range o.kind.shape.fields {
		if (path == "" || path == f.name) && !f.required && o.values[f.name] != nil && s.write(ctx, c, o.with(f.name, nil)) == nil {
			path = f.name
			break
		}
	}
	at, n, field := c.node.position, c.node, o.kind.shape
	for part := range strings.SplitSeq(path, ".") {
		name, index, isEntry := strings.Cut(strings.TrimSuffix(part, "]"), "[") // as in tools[0]
		if field = field.field(name); field == nil {
			break
		}
		if i := slices.IndexFunc(n.pairs, func(p pair) bool { return p.key == field.key }); i >= 0 {
			at, n = n.pairs[i].position, n.pairs[i].value
		}
		i, _ := strconv.Atoi(index)
		if isEntry && field.form == list && i < len(n.items) {
			at, n, field = n.items[i].position, n.items[i], field.elem
		}
	}
	if i, ok := refusal.Details["index"].(int); ok && i < len(n.items) {
		at = n.items[i].position
	}
	message := refusal.Message
	switch {
	case field == nil:
	case field.form == secret && reference.MatchString(n.text) && s.options.Getenv(strings.Trim(n.text, "${}")) == "":
		message = fmt.Sprintf("the environment variable %s is not set", strings.Trim(n.text, "${}"))
	case refusal.Code == protocol.Invalid && message == refusal.Row().Message:
		message = strings.TrimSpace(fmt.Sprintf("%s is missing or not allowed. %s", field.key, field.hint()))
	case refusal.Code == "unknown_reference":
		message = field.key + " names something that does not exist. " + field.hint()
	}
	s.faults.add(at, "%s: %s", s.title(o), message)
}

// hint describes the values of a field.
func (s *shape) hint() string {
	switch {
	case s.name == "hours":
		return `Times are written as "09:00-17:00" and dates as 2026-12-24, each date once. The zone is a name such as Europe/Berlin.`
	case s.setting != nil && s.form == text && s.setting.Values() != "":
		return s.doc + " It has " + s.setting.Values() + "."
	case s.setting == nil && s.doc != "":
		return "(" + s.doc + ")"
	}
	return s.doc
}
