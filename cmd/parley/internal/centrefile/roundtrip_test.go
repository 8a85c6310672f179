package centrefile_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"
	"time"
	"uuid"

	"parley/cmd/parley/internal/centrefile"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
	"parley/node/nodetest"
)

// awkwardWords are names that files, YAML or the server give a meaning of their own.
var awkwardWords = []string{
	"Admin", "administrator", "Supervisor", "agent", "Kierownik", "supervisors", "assignee", "agent:assignee",
	"No permissions", "off", "no", "null", "~", "007", "1e3", "=1", "${X}", "$${X}", "a ${X}", "a, b", "a: b", "- a",
	"#a", "*a", "[a]", "a}", `"a"`, "'", " a ", "a\nb", "---", "e\u0301", "ΟΔΟΣ", "οδος",
	"@{agent:adam}", `@\{team:a}`, "https://REDACTED@a",
}

type fields = map[string]any

const namesOfAKind = 8

// populate creates objects of each kind through the API, and retires some. Consecutive seeds use all awkward words.
func populate(r *rig, seed int) {
	t, dice := r.t, rand.New(rand.NewPCG(uint64(seed), 0))
	oneOf := func(all []string) string { return all[dice.IntN(len(all))] }
	put := func(command string, body fields) string {
		var ok struct{ ID string }
		time.Sleep(time.Second / 10) // within the rate limit
		if err := r.api(t.Context(), command, body, &ok); err != nil {
			t.Fatalf("%s %q: %v", command, body, err)
		}
		return ok.ID
	}
	var retire []func()
	mentions := map[string]string{} // by id; a file keeps the id for a name with a brace or a line break
	create := func(kind, flag string, body func(name string) fields) (ids []string) {
		for n := range namesOfAKind {
			name := awkwardWords[(seed*namesOfAKind+n)%len(awkwardWords)]
			b := fields{"name": name}
			maps.Copy(b, body(name))
			b["id"] = put("put_"+kind, b)
			created := b["id"].(string)
			ids = append(ids, created)
			if !strings.ContainsAny(name, "}\n") {
				mentions[created] = " @" + created
			}
			if flag != "" && dice.IntN(4) == 0 {
				b[flag] = true
				retire = append(retire, func() { put("put_"+kind, b) })
			}
		}
		return ids
	}

	pool := put("put_pool", fields{"name": oneOf(awkwardWords)})
	served := put("put_queue", fields{"name": "Served: " + oneOf(awkwardWords), "pool": pool})
	queues := create("queue", "archived", func(string) fields { return fields{"pool": pool} })
	labels := create("label", "archived", func(string) fields { return fields{} })
	roles := create("role", "archived", func(string) fields {
		return fields{"base": "agent", "scope": "own", "mask_contacts": true}
	})
	agents := create("agent", "deactivated", func(name string) fields {
		return fields{
			"login": strings.ToLower(strings.TrimSpace(name)), "alias": oneOf(awkwardWords), "role": "agent",
			"custom_role": oneOf(append(roles, "")), "queues": []fields{{"queue": served, "rank": 1}},
			"skills": []fields{{"name": strings.Join(strings.Fields(name), " "), "level": 1}},
		}
	})
	teams := create("team", "archived", func(string) fields { return fields{"members": []string{oneOf(agents)}} })
	bot := put("put_bot", fields{"name": oneOf(awkwardWords), "url": "https://bot.test/"})
	create("inbox", "", func(name string) fields {
		return fields{"style": "live", "queue": served, "bot": bot, "topics": []fields{{"name": "a" + name + "z", "queue": served}}}
	})
	notified := agents
	create("rule", "", func(name string) fields {
		agent := notified[0]
		notified = notified[1:]
		return fields{
			"name": strings.ReplaceAll(name, "\n", " "), "on": "started",
			"all": []fields{{"field": "queue", "op": "is", "value": oneOf(queues)}},
			"actions": []fields{
				{"do": "add_label", "value": oneOf(labels)},
				{"do": "notify", "value": agent},
				{"do": "notify", "value": "supervisors"},
				{"do": "note", "value": name + mentions[agent] + mentions[oneOf(teams)]},
			},
		}
	})
	if seed%2 == 0 {
		put("delete_integration", fields{"id": bot})
	}
	for _, f := range retire {
		f()
	}
}

// An export changes nothing in its own centre, and makes another centre the same. So do the settings of a whole export.
func TestAnExportThatIsAppliedChangesNothing(t *testing.T) {
	testlevel.Slow(t)
	for seed := range testlevel.Size(len(awkwardWords)/namesOfAKind+1, 100) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			nodetest.Bubble(t, func(t *testing.T) {
				from := emptyCentre(t)
				populate(from, seed)
				checkRoundTrip(from, emptyCentre(t), false)
				checkRoundTrip(from, emptyCentre(t), true)
			})
		})
	}
}

func checkRoundTrip(from, to *rig, whole bool) {
	t := from.t
	export := func(r *rig) string {
		if !whole {
			return r.export()
		}
		file, err := centrefile.ExportAll(t.Context(), r.api)
		r.must(err)
		return string(file)
	}
	file := export(from)
	files, err := centrefile.Parse(centrefile.File{Content: []byte(file)})
	from.must(err)
	plan := func(r *rig) *centrefile.Plan {
		p, err := files.Plan(t.Context(), r.api, centrefile.Options{
			Prune: true, WholeValues: whole, Getenv: func(string) string { return "from the environment" },
			NewID: func() id.ID { return id.ID(uuid.New()) },
		})
		if err != nil {
			t.Fatalf("%v\n%s", err, file)
		}
		return p
	}
	equal(t, from.printed(plan(from)), "No changes.\n")
	to.must(plan(to).Apply(t.Context(), func(int) {}))
	equal(t, export(to), file)
}

func TestARuleOfAnOldExportKeepsNotifyingOneAgent(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := emptyCentre(t)
		r.apply(`
agents: [{name: Shared, login: supervisors, role: agent}]
rules: [{name: Late, on: started, actions: [{do: notify, value: "agent:supervisors"}]}]
`)
		var ok protocol.RulesOK
		r.must(r.api(t.Context(), "rules", protocol.Empty{}, &ok))
		if whom := ok.Rules[0].Actions[0].Value; !strings.HasPrefix(whom, id.Agent.Prefix()) {
			t.Errorf("the rule notifies %s", whom)
		}
		equal(t, r.printed(r.plan(edit(t, r.export(), `"agent:supervisors"`, "supervisors"))), "No changes.\n")
	})
}
