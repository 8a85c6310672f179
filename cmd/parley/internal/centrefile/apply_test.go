package centrefile_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"parley/cmd/parley/internal/centrefile"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
	"parley/node/nodetest"
)

func TestAnEmptyCentreExportsWhatWasApplied(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := emptyCentre(t)
		if shown := r.apply(example(t)); strings.Contains(shown, "hunter2") {
			t.Errorf("the plan shows a secret:\n%s", shown)
		}
		equal(t, r.export(), example(t))
		for _, m := range r.node.Config().Mailboxes {
			equal(t, m.Smtp.Server.Password, "hunter2")
		}
	})
}

// changed is the example after changes that depend on each other.
func changed(t *testing.T) string {
	t.Helper()
	return edit(t, example(t),
		// The overflow is reversed, and a new queue takes the name that another gives up.
		"    overflow:\n      - {queue: Support, after: 90s}\n      - {queue: Billing, when: closed}\n", "",
		"    offer: 45s\n", "    overflow: [Köln]\n",
		"Billing", "Invoices",
		"  - name: Invoices\n    pool", "  - name: Billing\n  - name: Invoices\n    renamed_from: Billing\n    pool",
		// The only administrator gives up the role.
		"role: agent", "role: administrator", "login: adam\n    role: administrator", "login: adam\n    role: agent",
		"  - name: \"007\"\n", "", "    push:\n      secret: ${SHOP_PUSH_SECRET}\n      checked_by: mx.shop.example\n", "",
		"    limit: 0\n", "",
		"rules:\n", "rules:\n  - {name: First, on: rated, actions: [{do: note, value: Rated}]}\n")
}

func TestAnInterruptedApplyConverges(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		whole, interrupted := emptyCentre(t), emptyCentre(t)
		whole.prune, interrupted.prune = true, true
		for _, file := range []string{example(t), changed(t)} {
			writes := whole.plan(file).Writes()
			whole.apply(file)
			errLost := errors.New("the answer is lost")
			oneWrite := func(ctx context.Context, command string, body, ok any) error {
				err := interrupted.api(ctx, command, body, ok)
				if err == nil && (strings.HasPrefix(command, "put_") || strings.HasPrefix(command, "delete_")) {
					return errLost
				}
				return err
			}
			for run := 0; ; run++ {
				p, err := interrupted.tryPlan(oneWrite, file)
				if interrupted.must(err); p.Changes() == 0 {
					break
				}
				if err := p.Apply(t.Context(), func(int) {}); !errors.Is(err, errLost) || run > writes {
					t.Fatalf("run %d for %d writes: %v", run, writes, err)
				}
			}
			equal(t, interrupted.export(), whole.export())
		}
	})
}

func TestThePlanShowsEachChange(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := exampleCentre(t)
		before := r.node.Config()
		r.prune = true
		equal(t, r.apply(changed(t)), `+ queue "Billing"
~ queue "Invoices"
    name: Billing -> Invoices
~ queue "Köln"
    overflow: [{queue: Support, after: 90s}, {queue: Invoices, when: closed}] -> (not set)
~ queue "Support"
    offer: 45s -> (not set)
    overflow: (not set) -> [Köln]
~ agent "adam"
    role: administrator -> agent
~ agent "marta"
    role: agent -> administrator
    limit: 0 -> (not set)
~ mail account "Shop"
    push: {secret: (secret), checked_by: mx.shop.example} -> (not set)
+ rule "First"
    on: rated
    actions: [{do: note, value: Rated}]
+ policy "Invoices"
    all: [{field: queue, op: is, value: Invoices}]
    resolve: 2d
- label "007" (archived)
- policy "Billing"
! agent "marta" gains all permissions of the role administrator; access to all conversations
3 to create, 6 to change, 2 to remove.
`)
		for i, q := range before.Queues {
			if q.Name == "Billing" {
				equal(t, r.node.Config().Queue(i).Name, "Invoices")
			}
		}
	})
}

func TestAChangeAfterThePlanIsNotOverwritten(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		for _, file := range []string{
			"labels: [{name: Refund, color: blue}]", "rules: []", "bots: [{name: Robin, url: 'https://bot.test/'}]",
			"labels: [{name: '007', color: pink}, {name: Refund, color: blue}]", // the first write has no effect by then
		} {
			r := exampleCentre(t)
			r.prune = !strings.HasPrefix(file, "labels")
			p := r.plan(file)
			r.prune = false
			r.apply("labels: [{name: '007', color: pink}, {name: Refund, color: green}]")
			theirs := r.export()
			if err := p.Apply(t.Context(), func(int) {}); !errors.Is(err, centrefile.ErrChanged) {
				t.Errorf("%s: %v", file, err)
			}
			equal(t, r.export(), theirs)
		}
	})
}

func TestPrune(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t, gatewaytest.Seed)
		const file = "queues: [{name: Other}]\ninboxes: [{name: Shop, style: live, queue: Other}, {name: Help, style: live, queue: Other}]\n"
		r.prune = true
		early := r.plan(file)
		waits := r.node.Begin(id.ID{9: 1}, "Cy", "Hello?")
		synctest.Wait()
		const refusal = `the queue "Support" cannot be removed while customers wait in it (1 now): answer or transfer them first`
		_, err := r.tryPlan(r.api, file)
		equal(t, fmt.Sprint(err), "c.yaml: "+refusal)
		equal(t, fmt.Sprint(early.Apply(t.Context(), func(int) {})), refusal)
		_, err = r.tryPlan(r.api, "queues: [{name: Other}]")
		if !strings.Contains(fmt.Sprint(err), `the queue "Support" cannot be removed: An archived queue`) {
			t.Errorf("a queue to which inboxes lead: %v", err)
		}

		r.must(r.api(t.Context(), "resolve", protocol.OfConv{Conv: id.Format(id.Conversation, waits)}, &struct{}{}))
		r.prune = false
		if r.apply(file); r.node.Config().Queue(gatewaytest.Queue).Archived {
			t.Error("removed without --prune")
		}
		r.prune = true
		if r.apply(file); strings.Contains(r.export(), "Support") || r.node.Config().Served(gatewaytest.Queue) {
			t.Errorf("the queue is still there:\n%s", r.export())
		}
		r.prune = false
		_, err = r.tryPlan(r.api, "agents: [{name: Ana, login: ana, role: agent, queues: [Support]}]")
		if !strings.Contains(fmt.Sprint(err), "An archived queue cannot have members") {
			t.Errorf("a member of an archived queue: %v", err)
		}
		if r.apply("queues: [{name: Support}]"); r.node.Config().Queue(gatewaytest.Queue).Archived {
			t.Error("the queue does not come back")
		}
	})
}

func TestSecrets(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := exampleCentre(t)
		password := func() string { return slices.Collect(maps.Values(r.node.Config().Mailboxes))[0].Smtp.Server.Password }
		r.env["SHOP_SMTP_PASSWORD"] = "new"
		equal(t, r.apply(example(t)), "No changes.\n")
		equal(t, password(), "new")

		clear(r.env)
		if r.apply(edit(t, example(t), "from: help@", "from: team@")); !strings.Contains(r.export(), "SHOP_PUSH_SECRET") {
			t.Error("the push was removed")
		}
		equal(t, password(), "new")
		_, err := r.tryPlan(r.api, edit(t, example(t), "smtp.shop.example", "smtp.other.example", "model.test", "other.test"))
		equal(t, fmt.Sprint(err), "c.yaml:95: the environment variable SHOP_SMTP_PASSWORD is not set\nc.yaml:110: the environment variable ROBIN_MODEL_KEY is not set")

		const none = "mail_accounts: []\n\nidentity_keys: []\n"
		r.prune = true
		if r.apply(none); !strings.Contains(r.export(), none) {
			t.Errorf("after --prune:\n%s", r.export())
		}

		r.env["SHOP_SMTP_PASSWORD"] = "new"
		r.apply("mail_accounts: [{inbox: Shop, imap: {host: imap.shop.example, user: help, " +
			"password: '${SHOP_SMTP_PASSWORD}', checked_by: none}}]")
		r.useKey("supervisor")
		if _, err := centrefile.Export(t.Context(), r.api); err == nil {
			t.Error("a supervisor's key exports a part of the configuration")
		}
	})
}

func TestMovingARuleIsOneWrite(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := emptyCentre(t)
		file := func(names []string) string {
			text := "rules:\n"
			for _, name := range names {
				text += "  - name: " + name + "\n    on: rated\n    actions:\n      - {do: note, value: Rated}\n"
			}
			return text
		}
		names := []string{"A", "B", "C", "D"}
		r.apply(file(names))
		for i := range 12 { // until there is no number left between two rules
			names = slices.Insert(names[:3:3], 1, names[3])
			if writes := r.plan(file(names)).Writes(); i < 5 && writes != 1 {
				t.Errorf("%v: %d writes", names, writes)
			}
			if r.apply(file(names)); !strings.Contains(r.export(), file(names)) {
				t.Fatalf("%v:\n%s", names, r.export())
			}
		}
	})
}

func TestALargeCentre(t *testing.T) {
	queues, rules, agents := testlevel.Size(20, 200), testlevel.Size(50, 500), testlevel.Size(100, 5000)
	nodetest.Bubble(t, func(t *testing.T) {
		var file strings.Builder
		file.WriteString("queues:\n")
		for i := range queues {
			fmt.Fprintf(&file, "  - name: Q%d\n    fallback: Q%d\n", i, (i+1)%queues)
		}
		file.WriteString("agents:\n")
		for i := range agents {
			fmt.Fprintf(&file, "  - name: Agent %d\n    login: a%[1]d\n    role: agent\n    queues: [Q%d, Q%d]\n", i, i%queues, (i+7)%queues)
		}
		file.WriteString("rules:\n")
		for i := range rules {
			fmt.Fprintf(&file, "  - name: R%d\n    on: started\n    actions:\n      - {do: transfer, value: Q%d}\n", i, i%queues)
		}
		r := emptyCentre(t)
		if got, want := r.plan(file.String()).Writes(), queues+1+agents+rules; got != want {
			t.Errorf("%d writes, want %d", got, want)
		}
		if r.apply(file.String()); r.limited == 0 {
			t.Error("the rate limit was not reached")
		}
		equal(t, r.printed(r.plan(r.export())), "No changes.\n")
	})
}

func TestACostlyRuleIsAppliedWithANote(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := emptyCentre(t)
		file := "rules:\n  - name: Numbers\n    on: customer_message\n    actions: [{do: note, value: Found}]\n    any:\n" +
			strings.Repeat("      - {field: text, op: matches, value: '.{0,400}\\d{6}'}\n", 2)
		if notes := r.plan(file).Notes; len(notes) != 1 || !strings.Contains(notes[0], "Numbers") || !strings.Contains(notes[0], "180 ms") {
			t.Errorf("the notes are %q", notes)
		}
		if r.apply(file); !strings.Contains(r.export(), "Numbers") {
			t.Error("the rule is not stored")
		}
	})
}

func TestThePlanWarnsOfAConditionThatNeverMatches(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		notes := emptyCentre(t).plan(`rules:
  - {name: Key account, on: started, all: [{field: email, op: is, value: "@big.example"}], actions: [{do: set_priority, value: high}]}
`).Notes
		if len(notes) != 1 || !strings.Contains(notes[0], "Use contains for a domain") {
			t.Errorf("%q", notes)
		}
	})
}
