package bench

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
)

// ErrNotRemoved means that a run has left objects in a centre.
var ErrNotRemoved = errors.New("the queues and agents of the run are still in the centre; parley bench clean removes them")

// removePatience is how long the removal waits for a cluster that does not answer.
const removePatience = 20 * time.Second

// Remove ends the conversations of the run in a borrowed centre, and archives or deletes what it has created. It also
// does so after ctx has ended. Errors: ErrNotRemoved.
func (f *Fixture) Remove(ctx context.Context) error {
	if !f.Borrowed {
		return nil
	}
	api := &API{Gateways: f.API.Gateways, Token: f.API.Token, Patience: removePatience}
	c := cleaner{api: api, progress: f.Progress, removes: func(run uint16) bool { return run == f.run }}
	if err := c.clean(context.WithoutCancel(ctx)); err != nil {
		return fmt.Errorf("%w: %w", ErrNotRemoved, err)
	}
	return nil
}

// Clean is Remove for all runs, also those that go on. It returns how many objects and conversations it has changed.
func Clean(ctx context.Context, api *API, progress Progress) (int, error) {
	c := cleaner{api: api, progress: progress, removes: func(run uint16) bool { return run != 0 }}
	err := c.clean(ctx)
	return c.changed, err
}

// cleaner removes the objects of some runs.
type cleaner struct {
	api      *API
	progress Progress
	removes  func(run uint16) bool
	config   protocol.ConfigOK
	changed  int
}

func (c *cleaner) marked(identifier string) bool {
	run, _ := runOf(identifier)
	return c.removes(run)
}

// clean takes the steps in an order in which an interrupted one can be repeated.
func (c *cleaner) clean(ctx context.Context) error {
	c.progress("cleaning up", 0, 0)
	if err := c.api.Do(ctx, "config", object{}, &c.config); err != nil {
		return err
	}
	queues := slices.DeleteFunc(c.config.Queues, func(q protocol.Queue) bool { return !c.marked(q.ID) || isSet(q.Archived) })
	for _, step := range []func() error{
		func() error { return c.closeInboxes(ctx, queues) },
		func() error { return c.deleteAutomation(ctx) },
		func() error { return c.endConversations(ctx, queues) },
		func() error { return c.retirePeople(ctx) },
		func() error { return c.archiveQueues(ctx, queues) },
	} {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

// sendAll sends a command with each of the bodies.
func (c *cleaner) sendAll(ctx context.Context, stage, cmd string, bodies []any) error {
	if len(bodies) == 0 {
		return nil
	}
	c.changed += len(bodies)
	return forAll(stage, len(bodies), c.progress, func(i int) error { return c.api.Do(ctx, cmd, bodies[i], nil) })
}

func (c *cleaner) closeInboxes(ctx context.Context, queues []protocol.Queue) error {
	for _, inbox := range c.config.Inboxes {
		leadsHere := func(q protocol.Queue) bool { return q.ID == inbox.Queue }
		if !c.marked(inbox.ID) || isSet(inbox.Archived) || !slices.ContainsFunc(queues, leadsHere) {
			continue
		}
		c.changed++
		fields := object{
			"id": inbox.ID, "name": inbox.Name, "queue": inbox.Queue, "style": "live", "topics": []object{}, "archived": true,
		}
		err := c.api.Do(ctx, "put_inbox", fields, nil)
		if cannotArchive(err) {
			err = c.parkInbox(ctx, fields)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// parkInbox closes an inbox in a cluster of 0.5.0. It then admits nobody, and leads to a queue that all runs share.
func (c *cleaner) parkInbox(ctx context.Context, fields object) error {
	shared := id.ForLoadTest(false, 0, 0)
	queue := object{"id": id.Format(id.Queue, shared), "name": "Load tests, ended", "pool": id.Format(id.Pool, shared)}
	if err := c.api.Do(ctx, "put_queue", queue, nil); err != nil {
		return err
	}
	delete(fields, "archived")
	fields["queue"], fields["verified_only"] = queue["id"], true
	return c.api.Do(ctx, "put_inbox", fields, nil)
}

func (c *cleaner) deleteAutomation(ctx context.Context) error {
	webhooks, rules, err := readAutomation(ctx, c.api)
	if err != nil {
		return err
	}
	var ofWebhooks, ofRules []any
	for _, w := range webhooks {
		var run uint16 // the server chooses the identifier of a webhook, so its name is the mark
		_, err := fmt.Sscanf(w.Name, "Load test %d", &run)
		if err == nil && w.Name == nameOf(run)+WebhookSuffix && c.removes(run) {
			ofWebhooks = append(ofWebhooks, object{"id": w.ID})
		}
	}
	for _, r := range rules {
		if c.marked(r.ID) {
			ofRules = append(ofRules, object{"id": r.ID})
		}
	}
	return errors.Join(
		c.sendAll(ctx, "deleting webhooks", "delete_integration", ofWebhooks),
		c.sendAll(ctx, "deleting rules", "delete_rule", ofRules),
	)
}

// WebhookSuffix follows Fixture.Name in the name of a run's webhook.
const WebhookSuffix = " (parley bench)"

// endConversations resolves all open conversations. One may overflow to a queue that is done, so the last pass finds none.
func (c *cleaner) endConversations(ctx context.Context, queues []protocol.Queue) error {
	for late := time.Now().Add(removePatience); ; pause(ctx, leastAgain) {
		before, complete := c.changed, true
		for _, q := range queues {
			whole, err := c.endPage(ctx, q.ID)
			if err != nil {
				return err
			}
			complete = complete && whole
		}
		switch {
		case c.changed > before:
			late = time.Now().Add(removePatience)
		case complete:
			return nil
		case time.Now().After(late):
			return errors.New("the list of conversations is incomplete")
		}
	}
}

// endPage resolves the open conversations of a queue that the list has now. It reports whether that was complete.
func (c *cleaner) endPage(ctx context.Context, queue string) (complete bool, err error) {
	for more := true; more; {
		var page protocol.ListOK
		if err := c.api.Do(ctx, "list", protocol.List{Queue: queue, Ended: new(false), Limit: new(200)}, &page); err != nil {
			return false, err
		}
		var ended atomic.Int64
		err := forAll("", len(page.Rows), Quiet, func(i int) error {
			err := c.api.Do(ctx, "resolve", object{"conv": page.Rows[i].Conv}, nil)
			if CodeOf(err) == "conversation_ended" { // since the list was made
				return nil
			}
			ended.Add(1)
			return err
		})
		if err != nil {
			return false, err
		}
		c.changed += int(ended.Load())
		more, complete = page.More && ended.Load() > 0, !page.Partial && !page.More
		if more {
			c.progress("ending open conversations", 0, 0)
		}
	}
	return complete, nil
}

func (c *cleaner) retirePeople(ctx context.Context) error {
	var teams, labels, agents []any
	for _, t := range c.config.Teams {
		if c.marked(t.ID) && !isSet(t.Archived) {
			teams = append(teams, object{"id": t.ID, "name": t.Name, "members": []string{}, "supervisors": []string{}, "archived": true})
		}
	}
	for _, l := range c.config.Labels {
		if c.marked(l.ID) && !l.Archived {
			labels = append(labels, object{"id": l.ID, "name": l.Name, "archived": true})
		}
	}
	for _, a := range c.config.Agents {
		if c.marked(a.ID) && (!a.Deactivated || len(a.Queues) > 0) {
			agents = append(agents, object{
				"id": a.ID, "name": a.Name, "login": a.Login, "role": "agent", "skills": []object{}, "deactivated": true,
			})
		}
	}
	return errors.Join(
		c.sendAll(ctx, "archiving teams", "put_team", teams),
		c.sendAll(ctx, "archiving labels", "put_label", labels),
		c.sendAll(ctx, "deactivating agents", "put_agent", agents),
	)
}

// archiveQueues first ends the overflow between the queues. The first queue of a run is last, because it frees the name.
func (c *cleaner) archiveQueues(ctx context.Context, queues []protocol.Queue) error {
	var unlinked, others, firsts []any
	for _, q := range queues {
		fields := object{"id": q.ID, "name": q.Name, "pool": q.Pool, "overflow": []object{}, "fallback": ""}
		unlinked = append(unlinked, maps.Clone(fields))
		fields["archived"] = true
		if _, number := runOf(q.ID); number == 0 {
			firsts = append(firsts, fields)
		} else {
			others = append(others, fields)
		}
	}
	for _, bodies := range [][]any{unlinked, others, firsts} {
		if err := c.sendAll(ctx, "archiving queues", "put_queue", bodies); err != nil {
			return err
		}
	}
	c.changed -= len(unlinked)
	return nil
}
