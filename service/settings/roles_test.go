package settings_test

import (
	"strings"
	"testing"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
)

func roleTemplates(admin *Client) []protocol.RoleConfig {
	return Do[protocol.RoleOptionsOK](admin, "role_options", protocol.Empty{}).Templates
}

// hireWithRole stores a role and sets its ID. It returns a new agent who has the role.
func hireWithRole(admin *Client, role *protocol.RoleConfig) id.ID {
	admin.T.Helper()
	role.ID = Do[protocol.VersionOK](admin, "put_role", role).ID
	rita := protocol.AgentConfig{Name: "Rita", Login: "rita", Role: role.Base, CustomRole: &role.ID}
	agent, err := id.Parse(id.Agent, Do[protocol.VersionOK](admin, "put_agent", rita).ID)
	admin.NoError(err)
	return agent
}

func TestReadyMadeRolesEraseNothing(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		for _, role := range roleTemplates(h.Agent(3)) {
			for _, name := range *role.Permissions {
				if strings.HasSuffix(name, ".erase") || name == "message.redact" {
					t.Errorf("%s has %s", role.Name, name)
				}
			}
		}
	})
}

func TestNobodyGrantsMoreThanTheyHave(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		role := func(name, base string, permissions ...string) protocol.RoleConfig {
			return protocol.RoleConfig{Name: name, Base: base, Scope: "all", Permissions: &permissions}
		}
		own := role("Personnel", "administrator", "agent.manage", "api_key.manage", "conversation.note")
		rita := hireWithRole(admin, &own)
		key := Do[protocol.CreateAPIKeyOK](admin, "create_api_key", protocol.CreateAPIKey{Name: "Personnel", Role: "administrator",
			Permissions: append([]string{"config.read", "contact.read", "conversation.read"}, *own.Permissions...)})
		auditor := Do[protocol.VersionOK](admin, "put_role", roleTemplates(admin)[0]).ID
		boss := id.Format(id.Agent, demo.People[3].ID)
		wider, emptied := role("Personnel", "administrator", "agent.manage", "audit.read"), role("Auditor", "administrator", "conversation.note")
		wider.ID, emptied.ID = own.ID, auditor
		for name, who := range map[string]*Client{"person": h.SignIn(rita), "key": h.WithToken(key.Token)} {
			less := Do[protocol.VersionOK](who, "put_role", role(name, "agent", "conversation.note")).ID
			hired := Do[protocol.VersionOK](who, "put_agent", protocol.AgentConfig{Name: name, Login: name, Role: "agent", CustomRole: &less}).ID
			Do[protocol.VersionOK](who, "put_agent", protocol.AgentConfig{ID: hired, Name: "Renamed", Login: name, Role: "agent"})
			Do[protocol.LinkOK](who, "issue_link", protocol.IssueLink{Agent: hired})
			for _, c := range []struct {
				cmd  string
				body any
			}{
				{"put_role", role("More", "agent", "conversation.reply")}, {"put_role", wider}, {"put_role", emptied},
				{"put_agent", protocol.AgentConfig{Name: "New", Login: "new", Role: "supervisor"}},
				{"put_agent", protocol.AgentConfig{ID: hired, Name: name, Login: name, Role: "agent", CustomRole: new("")}},
				{"put_agent", protocol.AgentConfig{Name: "New", Login: "new", Role: "administrator", CustomRole: &auditor}},
				{"put_agent", protocol.AgentConfig{ID: id.Format(id.Agent, rita), Name: "Rita", Login: "rita", Role: "administrator", CustomRole: new("")}},
				{"put_agent", protocol.AgentConfig{ID: boss, Name: "Boss", Login: "boss", Role: "agent", CustomRole: &less}},
				{"issue_link", protocol.IssueLink{Agent: boss}}, {"invite_agent", protocol.IssueLink{Agent: boss}},
				{"set_password", protocol.SetPassword{Agent: boss, Password: "a long enough password"}},
				{"create_api_key", protocol.CreateAPIKey{Name: "More", Role: "agent"}},
			} {
				if a := who.Call(c.cmd, c.body); a.Code() != protocol.Forbidden || a.Detail("permission") == nil {
					t.Errorf("%s %+v by a %s: %s", c.cmd, c.body, name, a.Body)
				}
			}
		}
	})
}

func TestAKeyProvisionsAgentsWithoutEnteringTheirAccounts(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		key := h.WithToken(Do[protocol.CreateAPIKeyOK](admin, "create_api_key",
			protocol.CreateAPIKey{Name: "Personnel", Role: "administrator", Permissions: []string{"agent.manage"}}).Token)
		tom := Do[protocol.VersionOK](key, "put_agent", []byte(`{"name":"Tom","login":"tom","role":"agent","email":"tom@shop.example"}`)).ID
		for _, c := range []struct{ fields, want string }{
			{`"login":"tom","role":"agent","email":"other@shop.example"`, protocol.Forbidden},
			{`"login":"other","role":"agent"`, protocol.Forbidden},
			{`"login":"tom","role":"supervisor"`, protocol.Forbidden},
			{`"login":"tom","role":"agent","email":"tom@shop.example","deactivated":true`, ""},
			{`"login":"tom","role":"agent"`, ""},
		} {
			if a := key.Call("put_agent", []byte(`{"id":"`+tom+`","name":"Tom Weber",`+c.fields+`}`)); a.Code() != c.want {
				t.Errorf("%s: %s", c.fields, a.Body)
			}
		}
		if a := key.Call("issue_link", protocol.IssueLink{Agent: tom}); a.Code() != protocol.Forbidden {
			t.Errorf("a link: %s", a.Body)
		}
	})
}

func TestInvalidRoles(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		own := roleTemplates(admin)[1]
		rita := hireWithRole(admin, &own)
		old := Do[protocol.VersionOK](admin, "put_role", protocol.RoleConfig{Name: "Old", Base: "agent", Scope: "own", Archived: new(true)}).ID
		auditor := Do[protocol.VersionOK](admin, "put_role", roleTemplates(admin)[0]).ID
		ids := strings.NewReplacer("ROLE", own.ID, "OLD", old, "AUDITOR", auditor, "SELF", id.Format(id.Agent, rita), "BOSS", id.Format(id.Agent, demo.People[3].ID))
		for _, c := range []struct{ cmd, body, want string }{
			{"put_role", `"base":"agent","scope":"own","permissions":["fly"]`, "no permission"},
			{"put_role", `"base":"agent","scope":"own","permissions":["report.read"]`, "needs the base supervisor"},
			{"put_role", `"base":"supervisor","scope":"team","permissions":["queue.manage"]`, "needs the scope"},
			{"put_role", `"base":"administrator","scope":"all","permissions":["integration.manage"]`, "needs conversation.reply"},
			{"put_role", `"base":"administrator","scope":"queues"`, "role_scope"},
			{"put_role", `"id":"ROLE","base":"agent","scope":"own","permissions":["panel.use"]`, "would reveal"},
			{"put_role", `"id":"ROLE","base":"supervisor","scope":"own"`, "role_base"},
			{"put_agent", `"id":"SELF","login":"rita","role":"supervisor"`, "role_base"},
			{"put_agent", `"login":"new","role":"agent","custom_role":"OLD"`, "unknown_reference"},
			{"put_agent", `"id":"BOSS","login":"boss","role":"administrator","custom_role":"AUDITOR"`, "last_administrator"},
		} {
			if a := admin.Call(c.cmd, []byte(`{"name":"New",`+ids.Replace(c.body)+`}`)); !strings.Contains(string(a.Body), c.want) {
				t.Errorf("%s %s: %s", c.cmd, c.body, a.Body)
			}
		}
		log := string(admin.Call("audit", protocol.Audit{Kind: "rights"}).Body)
		if !strings.Contains(log, `"mask_contacts"`) || !strings.Contains(log, `"custom_role"`) {
			t.Errorf("the audit log: %s", log)
		}
	})
}
