package service_test

import (
	"slices"
	"testing"

	"parley/service"
	"parley/service/commands"
)

// A command that names an object says how access to it is checked, and has the field that the check reads.
func TestEveryRowDeclaresItsScope(t *testing.T) {
	fields := map[service.Scope][]string{
		service.OnConversation: {"Conv"}, service.OnContact: {"Contact"}, service.OnQueues: {"Queue", "Queues"},
		service.OnFollowed: {"Conv"}, service.OnAccount: {"Agent"}, service.OnSupervised: {"Agent"},
	}
	for _, c := range commands.Reference.All {
		has := func(name string) bool { _, ok := c.Body.FieldByName(name); return ok }
		if c.Scope == 0 && slices.ContainsFunc([]string{"Conv", "Contact", "Agent"}, has) {
			t.Errorf("%s names an object and has no scope", c.Name)
		}
		if wanted := fields[c.Scope]; wanted != nil && !slices.ContainsFunc(wanted, has) {
			t.Errorf("%s lacks the field %v of its scope", c.Name, wanted)
		}
		if c.Needs == service.AccountUse && has("Agent") && c.Scope != service.OnAccount && c.Also == nil {
			t.Errorf("%s needs no permission to act for another agent", c.Name)
		}
	}
}
