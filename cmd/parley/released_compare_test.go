package main

import (
	"fmt"
	"reflect"
	"testing"

	"parley/client"
)

// compare reads all data again and checks that it includes the answers of the released program.
func (c *releasedCentre) compare(t *testing.T, base string) {
	t.Helper()
	ines := c.token(t, base, "ines")
	for _, v := range c.Customers {
		row, agents, public := c.read(t, base, ines, v)
		for _, field := range []string{"conv", "number", "contact", "inbox", "queue", "name", "email", "started_at", "score", "comment"} {
			if !reflect.DeepEqual(row[field], v.Row[field]) {
				t.Errorf("%s: %s is %v, was %v", v.Name, field, row[field], v.Row[field])
			}
		}
		for _, field := range []string{"kind", "subject", "labels", "attributes", "priority"} { // since 0.2.0
			if was, ok := v.Row[field]; ok {
				holds(t, v.Name+"."+field, was, row[field])
			}
		}
		// Timers that were due while no program was running have added events.
		holds(t, v.Name+", agents' history", v.Agents, agents[:min(len(agents), len(v.Agents))])
		holds(t, v.Name+", customer's history", v.Public, public[:min(len(public), len(v.Public))])
		for _, event := range v.Agents {
			for _, f := range filesOf(event) {
				c.download(t, base, ines, v.Conv, f)
			}
		}
		for _, event := range v.Public {
			for _, f := range filesOf(event) {
				c.download(t, base, v.auth(), v.Conv, f)
			}
		}
	}
	var config map[string]any
	do(t, client.REST(t.Context(), base, c.token(t, base, "lindiwe"), "config", map[string]any{}, &config))
	for key, was := range c.Config {
		if key != "version" { // counts changes
			holds(t, "config."+key, was, config[key])
		}
	}
	admin := c.token(t, base, "lindiwe")
	for _, read := range c.Reads {
		read.await(t, base, admin)
	}
	c.compareTickets(t, base, admin)
	for _, m := range c.Merges {
		m.awaitRows(t, base, admin)
	}
	if c.Version7 != nil {
		c.compareVersion7(t, base, admin)
	}
	if c.Keys != nil {
		c.compareSecretKey(t, base)
	}
}

// holds reports every field of want that got lacks or has with another value. Additional fields of got are ignored.
func holds(t *testing.T, at string, want, got any) {
	t.Helper()
	for _, difference := range differences(at, want, got) {
		t.Error(difference)
	}
}

func differences(at string, want, got any) (all []string) {
	switch want := want.(type) {
	case map[string]any:
		g, _ := got.(map[string]any)
		for key, value := range want {
			all = append(all, differences(at+"."+key, value, g[key])...)
		}
	case []any:
		g, _ := got.([]any)
		if len(g) != len(want) {
			return []string{fmt.Sprintf("%s has %d entries, had %d: %v", at, len(g), len(want), g)}
		}
		for i := range want {
			all = append(all, differences(fmt.Sprintf("%s[%d]", at, i), want[i], g[i])...)
		}
	case nil: // releases up to 0.3.0 sent null for some empty lists and maps, against their own schema
		if text := fmt.Sprint(got); got != nil && text != "[]" && text != "map[]" {
			return []string{fmt.Sprintf("%s is %v, was null", at, got)}
		}
	default:
		if want != got {
			return []string{fmt.Sprintf("%s is %v, was %v", at, got, want)}
		}
	}
	return all
}
