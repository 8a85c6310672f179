package centrefile_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"parley/node/nodetest"

	"golang.org/x/text/encoding/unicode"
)

func TestFaultsHaveTheirLines(t *testing.T) {
	const rule = "rules:\n  - name: R\n    on: started\n    actions:\n"
	const hours = "queues:\n  - name: A\n    hours:\n"
	nodetest.Bubble(t, func(t *testing.T) {
		r := exampleCentre(t)
		for _, tt := range []struct{ file, want string }{
			{"inboxes:\n  - name: A\n    style: live\n    queue: Suport", `4: unknown queue "Suport"; did you mean "Support"?`},
			{"queues:\n  - name: A\n    offer_ms: 5000\n    priorty: 1", "3: unknown key \"offer_ms\"; did you mean \"offer\"?\nc.yaml:4: unknown key \"priorty\"; did you mean \"priority\"?"},
			{"teams:\n  - name: A\n    members:\n      - adam\n      - marte", `5: unknown agent "marte"; did you mean "marta"?`},
			{"teams:\n  - name: A\n    members:\n      - marta\n      - adam\n      - Marta", `6: members has "Marta" twice`},
			{"teams:\n  - name: A\n    supervisors: [marta]", `3: team "A": A supervisor of a team needs the role`},
			{"queues:\n  - {name: HR, fallback: IT}\n  - {name: Sales, fallback: HT}", "2: unknown queue \"IT\"\nc.yaml:3: unknown queue \"HT\"; did you mean \"HR\"?"},
			{"queus: []", `1: unknown section "queus"; did you mean "queues"?`},
			{"labels:\n  - name: A\n---\n---\nlabels:\n  - name: a", `6: the label "a" is also at c.yaml:2`},
			{"labels:\n  - name: A\n    name: B", `3: mapping key "name" already defined`},
			{"labels:\n  - color: red", "2: name is missing"},
			{"labels:\n  - name: A\n    color: purple", "3: color is one of gray, "},
			{"labels:\n  - name: A\n    group: ${GROUP}", "3: the environment variable GROUP is not set"},
			{"labels:\n\t- name: A", "2: the line is indented with a tab"},
			{"labels:\n  - name: K\xf6ln", " line 2 is not valid UTF-8"},
			{"labels:", "1: labels is a list"},
			{"# nothing\n", " the file has no section"},
			{"- name: A", "1: a file consists of sections"},
			{"queues:\n  - name: A\n    offer: 30", `3: offer is a duration such as 30s, 5m, 2h or 7d, not "30"`},
			{"queues:\n  - name: A\n    offer: 1h", "3: offer is 5s to 5m, not 1h"},
			{"queues:\n  - name: A\n    priority: 0", "3: priority is 1 to 100, not 0"},
			{"queues:\n  - name: A\n    hours: {week: {mon: 9-17}}", `3: an entry of mon is a time such as "09:00-17:00", not "9-17"`},
			{hours + "      week:\n        mon: [09:00-17:00]\n        tue: [9:00-5:00]", `6: an entry of tue is a time such as "09:00-17:00" on the 24-hour clock, not "9:00-5:00"`},
			{hours + "      holidays:\n        - 2026-12-24\n        - 25.12.2026", `6: date is a date such as 2026-12-24, not "25.12.2026"`},
			{hours + "      holidays:\n        - {date: 2026-12-24, hours: 09:00-25:00}", `5: an entry of hours is a time such as`},
			{hours + "      holidays: [2026-12-24, 2026-12-24]", `3: queue "A": hours is missing or not allowed. Times are written as`},
			{hours + "      zone: Berlin", `4: zone is a name such as Europe/Berlin, not "Berlin"`},
			{"labels:\n  - name: A\n    group: The ${PARLEY_TOKEN}", "3: PARLEY_TOKEN is the key"},
			{"queues:\n  - name: A\n    offer: 9s\n    required_attributes: [nope]", `4: queue "A": required_attributes names something that does not exist.`},
			{"queues:\n  - name: A\n    overflow: [B]\n  - name: B\n    overflow: [A]", `3: queue "A": The overflow would lead in a circle`},
			{"queues:\n  - name: Köln\n    renamed_from: Support", `3: "Support" cannot be renamed, because the centre already has the queue "Köln"`},
			{"queues:\n  - {name: A, renamed_from: Support}\n  - {name: B, fallback: Support}", `3: the queue "Support" is renamed to "A": use the new name`},
			{"inboxes:\n  - name: A\n    style: live\n    queue: Support\n    brand: #fff", "5: brand has no value; a text that begins with # needs quotation marks"},
			{"agents:\n  - {name: Adam, login: adam, role: agent}", `2: agent "adam": `},
			{rule + "      - {do: note, value: Hi}\n      - {do: require_skill, value: Klingon}", `6: rule "R": No agent has the skill Klingon.`},
			{rule + "      - {do: assign, value: martha}", `5: unknown agent "martha"; did you mean "marta"?`},
			{"identity_keys:\n  - inbox: Shop\n    secret: hunter2", "3: secret is a secret, so it must name an environment variable"},
			{"identity_keys:\n  - inbox: Shop\n    keys: ${KEYS}", "3: the environment variable KEYS is not set"},
			{"bots:\n  - name: B\n    url: bot.test", `3: bot "B": The address cannot be used`},
		} {
			_, err := r.tryPlan(r.api, tt.file)
			if got := fmt.Sprint(err); !strings.HasPrefix(got, "c.yaml:"+tt.want) || strings.Count(got, "\n") != strings.Count(tt.want, "\n") {
				t.Errorf("%s\n got: %s\nwant: c.yaml:%s", tt.file, got, tt.want)
			}
		}
	})
}

func TestAliasesOfAliasesAreLimited(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		file := "x-0: &a0 [x, x]\n"
		for i := range 100 {
			file += fmt.Sprintf("x-%d: &a%[1]d [*a%[2]d, *a%[2]d]\n", i+1, i)
		}
		if _, err := (&rig{t: t}).tryPlan(nil, file); !strings.Contains(fmt.Sprint(err), "more than 5000000 values") {
			t.Error(err)
		}
	})
}

func TestFilesAsPeopleSaveThem(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, file := exampleCentre(t), example(t)
		utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(file)
		r.must(err)
		for name, text := range map[string]string{
			"BOM and CRLF": "\ufeff# Ours\r\n" + edit(t, file, "\n", "\r\n"),
			"pasted":       edit(t, file, "  ", "\u00a0\u00a0", "name: Shop", "name:\u00a0Shop", "ö", "o\u0308"),
			"UTF-16":       utf16,
			"documents":    "%YAML 1.2\n---\n" + edit(t, file, "\nqueues:", "\n---\n# Empty\n---\nqueues:", "  - name: Köln", "---\nqueues:\n  - name: Köln") + "...\n",
			"other words":  edit(t, file, "90s", "1m 30s", "2h", "120 min", "2d", "48 hours", "immediately", "0s", `"007"`, "007", "queue: Support", "queue: support"),
			"defaults":     edit(t, file, "    priority: 10\n", "    priority: 10\n    misses: 2\n    exclude: 1m\n    pull_only: no\n    nobody: wait\n"),
			"anchors":      "x-pool: &common {pool: Everybody, priority: 50}\n" + edit(t, file, "    pool: Everybody\n", "    <<: *common\n"),
			"no pool":      edit(t, file, "    pool: Everybody\n", ""),
		} {
			if p, err := r.tryPlan(r.api, text); err != nil {
				t.Errorf("%s: %v", name, err)
			} else if p.Changes() > 0 {
				t.Errorf("%s:\n%s", name, r.printed(p))
			}
		}
	})
}

func TestHoursAsPeopleTypeThem(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := emptyCentre(t)
		r.apply(`queues: [{name: A, hours: {week: {tue: ["9:00 - 17:00"], wed: [8.30–12.00, "22:00-6:00"]}, holidays: [2027-5-1, 2026-12-24]}}]`)
		got := r.export()
		for _, want := range []string{`tue: ["09:00-17:00"]`, `wed: ["08:30-12:00", "22:00-06:00"]`, `"2027-05-01"`} {
			if !strings.Contains(got, want) {
				t.Errorf("%s is not in\n%s", want, got)
			}
		}
	})
}

func TestVariablesInsideAValue(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := emptyCentre(t)
		r.env["SHOP"] = "Nordlicht"
		shown := r.apply("queues: [{name: \"${SHOP} support\"}]\ninboxes:\n  - name: Shop\n    style: live\n    queue: Nordlicht support\n" +
			"    greeting: Welcome to ${SHOP}, not $${SHOP} or ${OTHER}")
		if !strings.Contains(shown, "c.yaml:6: OTHER is not set, so ${OTHER} stays in the text") {
			t.Error(shown)
		}
		exported := r.export()
		if !strings.Contains(exported, "Welcome to Nordlicht, not $${SHOP} or $${OTHER}") || r.plan(exported).Changes() > 0 {
			t.Error(exported)
		}
	})
}

func TestTheExampleOfTheManual(t *testing.T) {
	page, err := os.ReadFile("../../../../docs/guides/centre-files.md")
	if err != nil {
		t.Fatal(err)
	}
	_, file, _ := strings.Cut(string(page), "```yaml\n")
	file, _, _ = strings.Cut(file, "```")
	nodetest.Bubble(t, func(t *testing.T) {
		if shown := emptyCentre(t).apply(file); !strings.Contains(shown, "7 to create, 1 to change") {
			t.Error(shown)
		}
	})
}
