package apitest_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/service"
)

// audited returns the entries of a kind since a time, the oldest first.
func audited(t *testing.T, r *rig, admin, kind string, since time.Time) []protocol.AuditEntry {
	t.Helper()
	a := r.call(admin, "audit", protocol.Audit{Kind: kind, Since: since.UnixMilli(), Limit: 200})
	if strings.Contains(string(a.body), "canary") {
		t.Errorf("a secret is in %s", a.body)
	}
	entries := must[protocol.AuditOK](t, a).Entries
	slices.Reverse(entries)
	return entries
}

// signInFrom sends a request without a session from an address, after a second.
func (r *rig) signInFrom(address, cmd, body string) answer {
	time.Sleep(time.Second)
	req := r.request(http.MethodPost, "/api/v1/"+cmd, "", []byte(body))
	req.Header.Set("Content-Type", "application/json")
	req.RemoteAddr = address + ":4000"
	return r.do(req)
}

func TestAuditHasSignIns(t *testing.T) {
	withLists(t, func(r *rig) {
		admin, ana := r.as(service.Administrator), id.Format(id.Agent, gatewaytest.Ana)
		time.Sleep(time.Second)
		begin := time.Now()
		must[protocol.Empty](t, r.call(admin, "set_password", protocol.SetPassword{Agent: ana, Password: "canary for Ana"}))
		r.signInFrom("192.0.2.1", "login", `{"login":"ana","password":"canary of another"}`)
		r.signInFrom("192.0.2.2", "login", `{"login":"canary for Ana","password":"ana"}`)
		token := must[protocol.TokenOK](t, r.signInFrom("192.0.2.3", "login", `{"login":"ana","password":"canary for Ana"}`)).Token
		time.Sleep(time.Second)
		link := fmt.Sprintf(`{"link":%q}`, must[protocol.LinkOK](t, r.call(admin, "issue_link", protocol.IssueLink{Agent: ana})).Link)
		r.signInFrom("192.0.2.4", "redeem", link)
		r.signInFrom("192.0.2.5", "redeem", link)
		time.Sleep(11 * time.Hour)
		must[protocol.ConfigOK](t, r.call("Bearer "+token, "config", protocol.Empty{})) // extends the session
		time.Sleep(time.Second)
		var got []string
		for _, e := range audited(t, r, admin, "", begin) {
			got = append(got, fmt.Sprint(gatewaytest.AuditLine(e), " ", e.Did, " ", e.Address, " ", e.Attempts))
		}
		want := []string{
			`sign_in Adam agent "Ana" new=false set_password  0`,
			`sign_in  agent "Ana" new=false sign_in_failed 192.0.2.1 1`,
			`sign_in  sign_in_failed 192.0.2.2 1`,
			`sign_in Ana agent "Ana" new=false signed_in 192.0.2.3 0`,
			`sign_in Adam agent "Ana" new=false issued_link  0`,
			`sign_in Ana agent "Ana" new=false signed_in_by_link 192.0.2.4 0`,
			`sign_in  agent "Ana" new=false sign_in_failed 192.0.2.5 1`,
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
		}
	})
}

// Each attempt comes from another address, so no delay stops them.
func TestFailedSignInsAreCountedInFewEntries(t *testing.T) {
	withLists(t, func(r *rig) {
		admin := r.as(service.Administrator)
		time.Sleep(time.Second)
		begin := time.Now()
		for n := range 1000 {
			r.signInFrom(fmt.Sprintf("10.0.%d.%d", n/250, n%250), "redeem", `{"link":"canary"}`)
		}
		time.Sleep(20 * time.Minute)
		entries, attempts := audited(t, r, admin, "sign_in", begin), 0
		for _, e := range entries {
			attempts += e.Attempts
		}
		if len(entries) != 7 || attempts != 1000 {
			t.Errorf("%d attempts in %d entries, want 1000 in 7", attempts, len(entries))
		}
	})
}
