package moving

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"parley/client"
	"parley/engine/id"
	"parley/engine/redact"
	"parley/engine/spelling"
	"parley/gateway/protocol"
)

// objects creates what one record needs and the centre lacks. It keeps the first error that ends the import, and does nothing after it.
// Its methods return the id of an object, or "" if there is none.
type objects struct {
	*writer
	ctx context.Context
	err error

	nameTaken bool // this is why the centre has refused the last object
}

// put creates an object, and reports whether the centre has accepted it.
func (o *objects) put(plural, name, command string, body any) bool {
	if o.err == nil && !o.DryRun {
		var ok protocol.VersionOK
		err := o.centre.callOnce(o.ctx, command, body, &ok)
		refusal, refused := errors.AsType[*client.Error](err)
		o.nameTaken = refused && strings.HasSuffix(refusal.Code, "_taken")
		if why := refusedContent(err); why != "" {
			o.summary.count(plural, protocol.ImportRefused, 1)
			o.summary.problem("%s: %.60q: %s", plural, name, why)
			return false
		}
		o.err, o.version = err, max(o.version, ok.Version)
	}
	if o.err == nil {
		o.summary.count(plural, protocol.ImportCreated, 1)
	}
	return o.err == nil
}

func (o *objects) ensure(k id.Kind, plural, name string, body func(id string) any) string {
	if name == "" {
		return ""
	}
	key := nameKey(k.Prefix(), name)
	if _, known := o.ids[key]; !known {
		i := id.Format(k, newID())
		if !o.put(plural, name, "put_"+k.String(), body(i)) {
			i = ""
		}
		if o.ids[key] = i; o.nameTaken && o.err == nil {
			o.err = o.checkConcurrent(k, name)
		}
	}
	return o.ids[key]
}

// checkConcurrent returns an error if somebody else has created an object since the centre was read. Going on would leave that object
// out of teams and queues, and two imports of one source would both create inboxes and articles, whose names need not be unique.
func (o *objects) checkConcurrent(k id.Kind, name string) error {
	now := &writer{centre: o.centre}
	if err := now.readCentre(o.ctx); err != nil || now.ids[nameKey(k.Prefix(), name)] == "" {
		return err
	}
	return fmt.Errorf("the %s %.60q was created in the meantime: wait until any other import has ended", k, name)
}

// existing returns the id of an object, or else its name, which the centre then refuses.
func (o *objects) existing(k id.Kind, name string) string {
	return cmp.Or(o.ids[nameKey(k.Prefix(), name)], name)
}

func (o *objects) queue(name string) string {
	return o.ensure(id.Queue, "queues", name, func(i string) any { return protocol.Queue{ID: i, Name: name, Pool: o.pool} })
}

func (o *objects) inbox(name, queue string) string {
	return o.ensure(id.Inbox, "inboxes", name, func(i string) any {
		return protocol.InboxConfig{
			ID: i, Name: name, PublicName: o.namesOf(id.Inbox, name).public, Style: "messaging",
			Queue: o.queue(queue), Redact: &[]string{redact.Card},
		}
	})
}

func (o *objects) label(name string) string {
	return o.ensure(id.Label, "labels", name, func(i string) any { return protocol.Label{ID: i, Name: name} })
}

func (o *objects) attribute(a protocol.Attribute) {
	o.ensure(id.Attribute, "attributes", a.Key, func(i string) any {
		a.ID = i
		if a.Type == "choice" {
			o.choices[a.Key] = a.Choices
		}
		return a
	})
}

// agent gives a new account the lowest role, whichever it had in the source.
func (o *objects) agent(a Agent) string {
	return o.ensure(id.Agent, "agents", a.Login, func(i string) any {
		known := o.namesOf(id.Agent, a.Login)
		c := protocol.AgentConfig{
			ID: i, Login: spelling.Login(a.Login), Name: cmp.Or(a.Name, known.internal, a.Login),
			Alias: known.public, Role: "agent", Deactivated: a.Deactivated,
		}
		if address := spelling.Email(a.Email); spelling.IsEmail(address) {
			c.Email = &address
		}
		for _, queue := range idsOf(a.Queues, o.queue) {
			c.Queues = append(c.Queues, protocol.Member{Queue: queue})
		}
		return c
	})
}

// login creates a deactivated account for somebody of whom nothing else is known.
func (o *objects) login(login string) string { return o.agent(Agent{Login: login, Deactivated: true}) }

func (o *objects) team(t *Team) {
	o.ensure(id.Team, "teams", t.Name, func(i string) any {
		return protocol.TeamConfig{ID: i, Name: t.Name, Members: new(idsOf(t.Members, o.login))}
	})
}

func idsOf(names []string, find func(name string) string) []string {
	all := []string{}
	for _, name := range names {
		if i := find(name); i != "" && !slices.Contains(all, i) {
			all = append(all, i)
		}
	}
	return all
}

func (o *objects) response(r *CannedResponse) {
	if key := responseKey(r); o.responses[key] {
		delete(o.responses, key) // the centre refuses another record with this name, which reports it
		o.summary.count("canned responses", protocol.ImportUnchanged, 1)
		return
	}
	body := protocol.PutAnswer{CannedText: r.CannedText, Scope: "everyone"}
	if r.Queue != "" {
		body.Scope, body.Queue = "queue", o.queue(r.Queue)
	}
	for _, a := range r.Actions {
		switch a.Do {
		case "add_label", "remove_label":
			a.Value = o.label(a.Value)
		case "assign":
			a.Value = o.login(a.Value)
		case "transfer":
			a.Value = o.queue(a.Value)
		case "set_attribute":
			if o.setsRemovedChoice(a) { // the centre would refuse the whole response
				o.summary.problem("the canned response %.60q no longer sets %.160q, which is no choice", r.Short, a.Value)
				continue
			}
		}
		body.Actions = append(body.Actions, a)
	}
	o.put("canned responses", r.Short, "put_answer", body)
}

func (o *objects) setsRemovedChoice(a protocol.Action) bool {
	key, value, _ := strings.Cut(a.Value, "=")
	choices, isChoice := o.choices[key]
	return isChoice && value != "" && !slices.Contains(choices, value)
}

// namedBy creates what a conversation names.
func (o *objects) namedBy(c *Conversation, authors []Agent) {
	for _, a := range authors {
		o.agent(a)
	}
	o.queue(c.Queue)
	o.inbox(c.Inbox, c.Queue)
	o.login(c.Agent)
	for _, name := range slices.Concat(c.Labels, c.Customer.Labels) {
		o.label(name)
	}
	for _, e := range c.Events {
		o.queue(e.Queue)
		o.login(e.Agent)
		if e.By == "agent" {
			o.login(e.Author)
		}
	}
}
