package reports_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

// versions returns one field of each version in a history, read in pages of two.
func versions(t *testing.T, admin *Client, history, field string) (all []any) {
	t.Helper()
	for q := (protocol.Audit{History: history, Limit: 2}); ; {
		page := Do[protocol.AuditOK](admin, "audit", q)
		for _, e := range page.Entries {
			version, _ := e.Version.(map[string]any)
			all, q.After = append(all, version[field]), e.Cursor
		}
		if !page.More {
			return all
		}
	}
}

func TestHistoryHasTheWholeVersionsOfOneObject(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		admin := r.As(service.Administrator)
		config := Do[protocol.ConfigOK](admin, "config", protocol.Empty{})
		inbox, long := config.Inboxes[0], strings.Repeat("Hello ", 400)+"there"
		for _, greeting := range []string{long, "Hi", "Hey"} {
			r.Pass(time.Second)
			inbox.Greeting = greeting
			Do[protocol.VersionOK](admin, "put_inbox", inbox)
			config.Settings.Name = greeting[:2]
			Do[protocol.VersionOK](admin, "put_settings", config.Settings)
		}
		r.Pass(time.Second)
		Do[protocol.VersionOK](admin, "put_mail", protocol.PutMail{Inbox: inbox.ID, SMTP: &protocol.SMTP{
			Host: "mail.example", User: "shop", Password: "canary", From: "help@shop.example"}})

		if got, want := versions(t, admin, inbox.ID, "greeting")[:4], []any{nil, "Hey", "Hi", long}; fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("greetings, after the mailbox: %.40v", got)
		}
		if got := versions(t, admin, inbox.ID, "name")[1]; got != inbox.Name {
			t.Errorf("a field that has not changed: %v", got)
		}
		if got := fmt.Sprint(versions(t, admin, "settings", "name")[:3]); got != "[He Hi He]" {
			t.Errorf("names of the centre: %s", got)
		}
		if a := admin.Call("audit", protocol.Audit{History: inbox.ID}); strings.Contains(string(a.Body), "canary") {
			t.Errorf("a secret is in %s", a.Body)
		}
		if a := admin.Call("audit", protocol.Audit{}); strings.Contains(string(a.Body), `"version"`) {
			t.Error("the log itself has versions")
		}
		if got := versions(t, admin, id.Format(id.Queue, id.ID{3: 9}), "name"); got != nil {
			t.Errorf("an unknown queue: %v", got)
		}
		for field, q := range map[string]protocol.Audit{"history": {History: "Shop"}, "kind": {History: inbox.ID, Kind: "rights"}} {
			if a := admin.Call("audit", q); a.Code() != protocol.Invalid || !strings.Contains(string(a.Body), `"`+field+`"`) {
				t.Errorf("%s: %s", field, a.Body)
			}
		}
	})
}

func TestSignInHasAHistory(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		admin := r.As(service.Administrator)
		for _, role := range []string{"agent", "supervisor"} {
			r.Pass(time.Second)
			Do[protocol.Empty](admin, "put_sign_in", protocol.SignInSettings{SecondFactorRoles: []string{role}})
		}
		if got := fmt.Sprint(versions(t, admin, "sign_in", "second_factor_roles")); got != "[[supervisor] [agent]]" {
			t.Errorf("the roles: %s", got)
		}
	})
}

func TestDeletedRuleKeepsItsVersions(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		admin := r.As(service.Administrator)
		rule := Do[protocol.PutRuleOK](admin, "put_rule", json.RawMessage(`{"name":"VIP","on":"started","actions":[{"do":"set_priority","value":"high"}]}`))
		policy := Do[protocol.PutRuleOK](admin, "put_policy", json.RawMessage(`{"name":"Fast","first_reply_ms":60000}`))
		r.Pass(time.Second)
		Do[protocol.VersionOK](admin, "delete_rule", protocol.OfRule{ID: rule.ID})
		Do[protocol.VersionOK](admin, "delete_policy", protocol.OfRule{ID: policy.ID})
		for history, want := range map[string]string{"deleted_rules": rule.ID, "deleted_policies": policy.ID} {
			if got := Do[protocol.AuditOK](admin, "audit", protocol.Audit{History: history}).Entries; len(got) != 1 || got[0].Object.ID != want {
				t.Errorf("%s: %+v", history, got)
			}
		}
		if got := fmt.Sprint(versions(t, admin, rule.ID, "actions")); got != "[<nil> [map[do:set_priority value:high]]]" {
			t.Errorf("the rule: %s", got)
		}
		if got := fmt.Sprint(versions(t, admin, policy.ID, "first_reply_ms")); got != "[<nil> 60000]" {
			t.Errorf("the policy: %s", got)
		}
	})
}

func TestHistoryNeedsClusterVersion5(t *testing.T) {
	RunWith(t, gatewaytest.Options{Lists: true, ClusterVersion: 4}, func(t *testing.T, r *Centre) {
		if a := r.As(service.Administrator).Call("audit", protocol.Audit{History: "settings"}); a.Code() != "cluster_version" {
			t.Errorf("%s", a.Body)
		}
	})
}
