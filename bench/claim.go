package bench

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"fmt"
	mathrand "math/rand/v2"
	"slices"
	"strings"

	"parley/engine/id"
	"parley/gateway/protocol"
)

// firstWithWebhooks is the number of the first run whose events webhooks get. Such runs have other identifiers.
const firstWithWebhooks = 1001

// runOf returns the run to which an object belongs, and its number there. The run is 0 for an object of the centre.
func runOf(identifier string) (run uint16, number uint64) {
	_, digits, _ := strings.Cut(identifier, "_")
	raw, _ := hex.DecodeString(digits) // anything else is the zero identifier
	if i := id.FromBytes(raw); i.OfLoadTest() {
		return i.LoadTestParts()
	}
	return 0, 0
}

// IsOfLoadTest reports whether a run has created the queue, inbox or agent with this identifier.
func IsOfLoadTest(identifier string) bool {
	run, _ := runOf(identifier)
	return run != 0
}

func nameOf(run uint16) string { return fmt.Sprint("Load test ", run) }

func isSet(flag *bool) bool { return flag != nil && *flag }

// ReadConfig returns the configuration without the agents.
func (a *API) ReadConfig(ctx context.Context) (config protocol.ConfigOK, err error) {
	return config, a.Do(ctx, "config", protocol.ReadConfig{Only: &protocol.OnlyAgents{}}, &config)
}

// claim takes the lowest number of a run whose first queue is archived or missing. The server refuses the change if
// another generator was faster.
func (f *Fixture) claim(ctx context.Context) error {
	if err := f.putPool(ctx, 0); err != nil {
		return err
	}
	for {
		config, err := f.API.ReadConfig(ctx)
		if err != nil {
			return err
		}
		f.chooseRun(&config)
		// Without a value of its own, the change could equal that of the other generator, and would succeed.
		claim := f.queueFields(0, "", object{"expect": config.Version, "reminder": rand.Text()})
		// It is not interrupted, because nobody would remove the queue.
		err = f.API.Do(context.WithoutCancel(ctx), "put_queue", claim, nil)
		if CodeOf(err) != "config_changed" {
			return err
		}
		f.Progress("waiting for other changes of the settings", 0, 0)
		pause(ctx, mathrand.N(leastAgain))
	}
}

func (f *Fixture) chooseRun(config *protocol.ConfigOK) {
	f.run = 1
	if f.Webhooks {
		f.run = firstWithWebhooks
	}
	inUse := func(q protocol.Queue) bool { return q.ID == f.ID(id.Queue, 0) && !isSet(q.Archived) }
	for slices.ContainsFunc(config.Queues, inUse) {
		f.run++
	}
	f.Name = nameOf(f.run)
	f.Limit = min(f.Limit, cmp.Or(int(config.Settings.Limit), defaultLimit))
	f.inboxIDs = map[int]id.ID{}
	for _, inbox := range config.Inboxes {
		if run, number := runOf(inbox.ID); run == f.run {
			f.inboxIDs[int(number>>inboxSecretBits)], _ = id.Parse(id.Inbox, inbox.ID) // runOf has read it
		}
	}
}

// inspect finds out whether the cluster knows load tests, and otherwise what in it could reach real people.
func (f *Fixture) inspect(ctx context.Context) error {
	_, err := f.PutInbox(ctx, 0, 0, "", object{"archived": true, "verified_only": true})
	if !cannotArchive(err) {
		f.archives = true
		return err
	}
	webhooks, rules, err := readAutomation(ctx, f.API)
	for _, w := range webhooks {
		if !w.Disabled && !f.Webhooks {
			f.Exposed = append(f.Exposed, fmt.Sprintf("the webhook %q", w.Name))
		}
	}
	for _, r := range rules {
		if r.reachesPeople() {
			f.Exposed = append(f.Exposed, fmt.Sprintf("the rule %q", r.Name))
		}
	}
	return err
}

// cannotArchive reports whether a cluster has refused the setting archived of an inbox because it is too old.
func cannotArchive(err error) bool {
	return CodeOf(err) == "cluster_version" || CodeOf(err) == protocol.Invalid
}

type webhook struct {
	ID, Name string
	Disabled bool
}

type rule struct {
	ID, Name string
	Off      bool
	All      []struct{ Field, Op string }
	Actions  []struct{ Do string }
}

// reachesPeople reports whether a rule could give a simulated conversation to a real agent, or notify one.
func (r rule) reachesPeople() bool {
	for _, c := range r.All {
		if c.Op == "is" && (c.Field == "inbox" || c.Field == "queue") {
			return false
		}
	}
	return !r.Off && slices.ContainsFunc(r.Actions, func(a struct{ Do string }) bool {
		return a.Do == "assign" || a.Do == "transfer" || a.Do == "notify"
	})
}

func readAutomation(ctx context.Context, api *API) ([]webhook, []rule, error) {
	var all struct {
		Webhooks []webhook
		Rules    []rule
	}
	err := api.Do(ctx, "webhooks", object{}, &all)
	if err == nil {
		err = api.Do(ctx, "rules", object{}, &all)
	}
	return all.Webhooks, all.Rules, err
}
