package centrefile_test

import (
	"strings"
	"testing"

	"parley/engine/centre"
	"parley/node/nodetest"
)

func TestCustomRoles(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := exampleCentre(t)
		file := edit(t, example(t),
			"roles: []\n", "roles:\n  - name: Trainee\n    base: agent\n    scope: team\n    permissions: [conversation.reply]\n    mask_contacts: true\n",
			"    role: agent\n", "    role: agent\n    custom_role: Trainee\n")
		r.apply(file)
		equal(t, r.export(), file)
	})
}

func TestThePlanMarksEachGainOfRights(t *testing.T) {
	const file = `
settings: {name: Shop, open_conversations: false}
pools: [{name: All}]
queues: [{name: Sales}, {name: Billing}]
roles:
  - {name: Admin, base: agent, scope: own, mask_contacts: true, permissions: [conversation.note]}
agents:
  - {name: Tom, login: tom, role: agent, custom_role: Admin}
  - {name: Tim, login: tim, custom_role: Admin, role: agent}
  - {name: Ida, login: ida, role: agent, queues: [Sales]}
  - {name: Sue, login: sue, role: supervisor, access: own_queues, queues: [Billing]}
  - {name: Old, login: old, role: administrator, deactivated: true}
teams:
  - {name: North, members: [tom]}
  - {name: South, supervisors: [sue], archived: true}
`
	nodetest.Bubble(t, func(t *testing.T) {
		r := emptyCentre(t)
		r.apply(file)
		for _, tt := range []struct{ old, now, want string }{
			{"role: agent, custom_role: Admin", "role: administrator",
				`agent "tom" gains all permissions of the role administrator; unmasked contact details; access to all conversations`},
			{"role: agent, custom_role: Admin", "role: agent",
				`agent "tom" gains all permissions of the role agent; unmasked contact details`},
			{"mask_contacts: true, permissions: [", "permissions: [contact.edit, ",
				`agents "tim", "tom" gain the permissions contact.edit; unmasked contact details|` +
					`role "Admin" gains the permissions contact.edit; unmasked contact details`},
			{"scope: own", "scope: team", `agent "tom" gains access to the team "North"|role "Admin" gains the scope team`},
			{", deactivated: true", "",
				`agent "old" gains an active account; all permissions of the role administrator; access to all conversations`},
			{"access: own_queues, ", "", `agent "sue" gains access to all conversations`},
			{", archived: true", "", `agent "sue" gains the supervision of the team "South"`},
			{"open_conversations: false", "open_conversations: true", `agents "ida", "sue" gain access to all conversations`},
			{"queues: [Sales]", "queues: [Sales, Billing], email: ida@shop.example",
				`agent "ida" gains sign-in links at ida@shop.example; access to the queue "Billing"`},
			{", queues: [Sales]", "", ""}, // a queue without members is open to nobody else
			{"login: ida, role: agent", "login: eva, role: supervisor",
				`agent "eva" gains all permissions of the role supervisor; access to all conversations`},
			{"login: ida", "login: eva", ""},
			{"role: supervisor, access: own_queues", "role: agent", ""},
			{"permissions: [conversation.note]", "permissions: []", ""},
		} {
			var gains []string
			for line := range strings.SplitSeq(r.printed(r.plan(edit(t, file, tt.old, tt.now))), "\n") {
				if gain, ok := strings.CutPrefix(line, "! "); ok {
					gains = append(gains, gain)
				}
			}
			equal(t, strings.Join(gains, "|"), tt.want)
		}
	})
}

func TestARoleDoesNotBecomeTheFallbackByItsName(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := emptyCentre(t)
		r.apply("roles: [{name: No permissions, base: administrator, scope: all}]")
		if role := r.node.Config().Roles[centre.FallbackRole]; role != nil {
			t.Errorf("people without a group get %v", role)
		}
	})
}
