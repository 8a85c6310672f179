package centrefile_test

import (
	"strings"
	"testing"

	"parley/node/nodetest"
)

func TestAFileWithoutCheckedByDoesNotEndTheChecks(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := exampleCentre(t)
		const account = "mail_accounts: [{inbox: Shop, imap: {host: imap.shop.example, checked_by: mx.shop.example}}]"
		r.apply(account)
		shown := r.apply(edit(t, account, "checked_by: mx.shop.example", "folder: Help"))
		if strings.Contains(shown, "checked_by") {
			t.Errorf("the plan is\n%s", shown)
		}
		contains(t, r.export(), "folder: Help", "checked_by: mx.shop.example")
	})
}
