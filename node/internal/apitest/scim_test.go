package apitest_test

import (
	"encoding/json"
	"fmt"
	"net/url"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

// The requests have the forms that Microsoft and Okta document, as collected in the test data of github.com/elimity-com/scim.
const (
	scimUser       = `{"schemas":["urn:ietf:params:scim:schemas:core:2.0:User"],`
	scimGroup      = `{"schemas":["urn:ietf:params:scim:schemas:core:2.0:Group"],`
	scimEnterprise = "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User"
)

type scimRig struct {
	*ssoRig
	apiKey string
}

func newSCIMRig(t *testing.T) *scimRig {
	t.Helper()
	return newSCIMRigWith(t, gatewaytest.Options{})
}

func newSCIMRigWith(t *testing.T, o gatewaytest.Options) *scimRig {
	t.Helper()
	r := &scimRig{ssoRig: newSSORig(t, o)}
	_, r.apiKey = r.program(t, protocol.CreateAPIKey{Name: "Directory", Role: "administrator", Permissions: []string{"sign_in.manage"}})
	r.settings.Mappings = append(r.leadsMapping(), protocol.GroupMapping{Group: "admins", Role: "administrator"})
	must[protocol.Empty](t, r.save())
	return r
}

// scim sends a request, checks the status and parts of the answer, and returns the id in it.
func (r *scimRig) scim(method, path, body string, status int, parts ...string) string {
	r.t.Helper()
	a := r.do(r.request(method, "/scim/v2/"+path, r.apiKey, []byte(body)))
	for _, part := range append(parts, "") {
		if a.status != status || !strings.Contains(string(a.body), part) || a.header.Get("Content-Type") != "application/scim+json" {
			r.t.Errorf("%s %s: %d %.600s, want %d %s", method, path, a.status, a.body, status, part)
		}
	}
	var resource struct{ ID string }
	_ = json.Unmarshal(a.body, &resource)
	return resource.ID
}

func (r *scimRig) patch(path, operations string, status int, parts ...string) {
	r.t.Helper()
	r.scim("PATCH", path, `{"schemas":["urn:ietf:params:scim:api:messages:2.0:PatchOp"],"Operations":[`+operations+`]}`, status, parts...)
}

func (r *scimRig) finds(kind, filter string, want int) {
	r.t.Helper()
	r.scim("GET", kind+"?excludedAttributes=members&filter="+url.QueryEscape(filter), "", 200, fmt.Sprintf(`"totalResults":%d`, want), `"Resources":[`)
}

func (r *scimRig) has(login, want string) {
	r.t.Helper()
	if got := r.granted(login); got != want {
		r.t.Errorf("%s has role, queues and teams %s, want %s", login, got, want)
	}
}

func TestSCIMAsEntraID(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSCIMRig(t)
		r.finds("Users", `userName eq "9f1c"`, 0)
		create := `{"schemas":["urn:ietf:params:scim:schemas:core:2.0:User","` + scimEnterprise + `"],"externalId":"object-1","userName":"Zoe_K","active":true,
			"emails":[{"primary":true,"type":"work","value":"zoe@example.org"}],"meta":{"resourceType":"User"},"roles":[],
			"name":{"formatted":"Zoe King","familyName":"King","givenName":"Zoe"},"` + scimEnterprise + `":{"department":"Sales","manager":{"value":"6"}}}`
		zoe := r.scim("POST", "Users", create, 201, `"userName":"Zoe_K"`, `"externalId":"object-1"`)
		r.finds("Users", `userName eq "zoe_k"`, 1)
		r.finds("Users/", `externalId eq "object-1"`, 1)
		r.patch("Users/"+zoe, `{"op":"Replace","path":"emails[type eq \"work\"].value","value":"new@example.org"},{"op":"Replace","path":"name.familyName","value":"Lee"},
			{"op":"Add","path":"`+scimEnterprise+`:manager","value":"7"},{"op":"Add","path":"title","value":"Lead"}`, 200, "new@example.org", "Zoe Lee")
		r.patch("Users/"+zoe, `{"op":"replace","value":{"name.givenName":"Zoey"}}`, 200, "Zoey Lee")
		if got := must[protocol.TokenOK](t, r.signIn(jwt.MapClaims{"oid": "object-1"})).Agent; got.ID != zoe {
			t.Errorf("signed in as %+v", got)
		}

		group, bo := r.scim("POST", "Groups", scimGroup+`"externalId":"leads","displayName":"Team leads","meta":{"resourceType":"Group"}}`, 201), id.Format(id.Agent, gatewaytest.Bo)
		r.finds("Groups", `displayName eq "Team leads"`, 1)
		r.patch("Groups/"+group, `{"op":"Add","path":"members","value":[{"$ref":null,"value":"`+zoe+`"},{"$ref":null,"value":"`+bo+`"}]}`, 200)
		r.patch("Groups/"+group, `{"op":"Remove","path":"members","value":[{"$ref":null,"value":"`+bo+`"}]},{"op":"Remove","path":"members","value":[]}`, 200)
		r.finds("Groups", `id eq "`+group+`" and members[value eq "`+zoe+`"]`, 1)
		r.has("zoe_k", "SUPERVISOR 1 1")
		r.has("bo", "AGENT 0 0")

		r.patch("Users/"+zoe, `{"op":"Replace","path":"active","value":"False"}`, 200)
		r.scim("GET", "Users/"+zoe, "", 200, `"active":false`)
		r.scim("DELETE", "Users/"+zoe, "", 204)
		r.scim("GET", "Users/"+zoe, "", 404)
		r.scim("GET", "Groups/"+group, "", 200, `"members":[]`)
		refusedWith(t, r.signIn(nil), "deactivated")
		r.scim("POST", "Users", create, 201, zoe, `"active":true`)
		r.has("zoe_k", "AGENT 0 0")
	})
}

func TestSCIMAsOkta(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSCIMRig(t)
		create := scimUser + `"userName":"zoe","name":{"givenName":"Zoe","familyName":"King"},"emails":[{"primary":true,"value":"zoe@example.org","type":"work"}],
			"displayName":"Zoe King","locale":"en-US","externalId":"00u1","groups":[],"password":"placeholder","active":true}`
		zoe := r.scim("POST", "Users", create, 201)
		r.scim("POST", "Users", create, 409, "uniqueness")
		r.scim("GET", "Users?startIndex=5&count=100", "", 200, `"totalResults":5`, zoe)
		r.scim("GET", "Users?startIndex=99", "", 200, `"Resources":[]`)
		r.scim("PUT", "Users/"+zoe, scimUser+`"id":"`+zoe+`","userName":"zoe","name":{"givenName":"Zoe","middleName":"M","familyName":"Lee"},"active":true,"groups":[]}`, 200, "Zoe Lee", "00u1")
		if got := must[protocol.TokenOK](t, r.signIn(jwt.MapClaims{"sub": "00u1"})).Agent; got.ID != zoe {
			t.Errorf("signed in as %+v", got)
		}
		group := "Groups/" + r.scim("POST", "Groups", scimGroup+`"displayName":"other","members":[]}`, 201)
		r.patch(group, `{"op":"replace","path":"members","value":[{"value":"`+zoe+`","display":"zoe"}]}`, 200)
		r.patch(group, `{"op":"replace","value":{"id":"1","displayName":"leads"}}`, 200)
		r.has("zoe", "SUPERVISOR 1 1")
		r.patch(group, `{"op":"remove","path":"members[value eq \"`+zoe+`\"]"}`, 200)
		r.has("zoe", "AGENT 0 0")
		for _, none := range []string{`,"members":[]`, `,"members":null`, ""} {
			r.scim("PUT", group, scimGroup+`"displayName":"leads","members":[{"value":"`+zoe+`"}]}`, 200, zoe)
			r.scim("PUT", group, scimGroup+`"displayName":"leads"`+none+`}`, 200, `"members":[]`)
		}

		ana, conv := "Bearer "+r.token(gatewaytest.Ana), r.Node.Begin(id.ID{1: 9}, "Cy", "Hello")
		r.Node.Connect(gatewaytest.Ana)
		r.Node.Assign(conv, gatewaytest.Ana)
		r.patch("Users/"+id.Format(id.Agent, gatewaytest.Ana), `{"op":"replace","value":{"active":false}}`, 200)
		refusedWith(t, r.call(ana, "account", protocol.Empty{}), "not_signed_in")
		time.Sleep(time.Second)
		if row := must[protocol.RowOK](t, r.call(r.admin, "view", protocol.OfConv{Conv: id.Format(id.Conversation, conv)})).Row; row.Owner != nil {
			t.Errorf("a second after the deactivation: %+v", row)
		}
	})
}

func TestSCIMFormsOfAChange(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSCIMRig(t)
		zoe := "Users/" + r.scim("POST", "Users", scimUser+`"userName":"zoe","active":"True"}`, 201)
		const deactivate = `,{"op":"Replace","path":"active","value":"False"}`
		for _, tt := range []struct{ operations, want string }{
			{`{"op":"replace","path":"emails[type eq \"work\"].value","value":"work@example.org"}`, "work@"},
			{`{"op":"add","path":"emails[type eq \"home\"].value","value":"home@example.org"}`, "work@"},
			{`{"op":"add","path":"emails[type eq \"work\"].primary","value":false}`, "work@"},
			{`{"op":"remove","path":"emails[value eq \"home@example.org\"]"}`, "work@"},
			{`{"op":"add","value":{"name.givenName":"Zoe","name.familyName":"Lee"}}`, "Zoe Lee"},
			{`{"op":"add","value":{"emails[type eq \"work\"].value":"new@example.org"}}`, "new@"},
			{`{"op":"Add","path":"externalId","value":"object-7"}`, "object-7"},
			{`{"op":"replace","value":{"active":"False"}}`, `"active":false`},
			{`{"op":"Replace","path":"addresses[type eq \"work\"].formatted","value":"Room 18"}` + deactivate, `"active":false`},
			{`{"op":"Add","path":"roles[primary eq \"True\"].value","value":"User"}` + deactivate, `"active":false`},
			{`{"op":"Remove","path":"` + scimEnterprise + `:manager"}` + deactivate, `"active":false`},
			{`{"op":"replace","value":{"` + scimEnterprise + `":{"manager":"7"},"active":false}}`, `"active":false`},
			{`{"op":"Add","path":"urn:ietf:params:scim:schemas:extension:Shop:2.0:User:desk","value":"7"}` + deactivate, `"active":false`},
			{`{"op":"replace","value":{"title":null,"active":false}}`, `"active":false`},
			{`{"op":"Add","path":"title","value":"Lead"}`, `"active":true`},
		} {
			r.patch(zoe, `{"op":"replace","path":"active","value":true}`, 200)
			r.patch(zoe, tt.operations, 200, tt.want)
		}
		r.patch(zoe, `{"op":"replace","path":"activ","value":false}`, 400, "invalidPath")
		r.scim("GET", "Users?startIndex=0&count=-1", "", 200, `"totalResults":5`)
	})
}

func TestSCIMMovesAnAuditorToAnotherGroup(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSCIMRig(t)
		r.auditorRole("No permissions") // the fallback is not found by its name
		r.settings.Mappings = append(r.settings.Mappings, protocol.GroupMapping{Group: "audit", CustomRole: r.auditorRole("Auditor")})
		must[protocol.Empty](t, r.save())
		members := `"members":[{"value":"` + id.Format(id.Agent, gatewaytest.Bo) + `"}]}`
		r.scim("DELETE", "Groups/"+r.scim("POST", "Groups", scimGroup+`"displayName":"audit",`+members, 201), "", 204)
		c := r.Node.Config()
		if role := c.CustomRoleOf(c.Agent(gatewaytest.Bo)); role.GetName() != "No permissions 2" || len(role.Permissions) > 0 {
			t.Errorf("without a group: %v", role)
		}
		r.scim("POST", "Groups", scimGroup+`"displayName":"leads",`+members, 201)
		r.has("bo", "SUPERVISOR 1 1")
	})
}

func TestSCIMFiltersOnComplexAttributes(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSCIMRig(t)
		zoe := r.scim("POST", "Users", scimUser+`"userName":"zoe","name":{"givenName":"Zoe"},"emails":[{"value":"zoe@example.org"}]}`, 201)
		group := r.scim("POST", "Groups", scimGroup+`"displayName":"Early","members":[{"value":"`+zoe+`"}]}`, 201)
		r.scim("POST", "Groups", scimGroup+`"displayName":"Late"}`, 201)
		for _, f := range []string{`members eq %q`, `members.value eq %q`, `members[value eq %q]`, `not (members eq %q)`, `id eq "` + group + `" and Members eq %q`} {
			r.finds("Groups", fmt.Sprintf(f, zoe), 1)
		}
		r.finds("Groups", `members eq "nobody"`, 0)
		r.finds("Users", `emails co "zoe@"`, 1)
		r.finds("Users", `name.givenName eq "Zoe"`, 1)
		r.finds("Groups", `members pr`, 1)
		r.finds("Users", `name pr and active eq true`, 5)
		r.finds("Users", `urn:ietf:params:scim:schemas:core:2.0:User:emails.value eq "zoe@example.org"`, 1)
	})
}

func TestSCIMFiltersAsProvidersWriteThem(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSCIMRig(t)
		r.scim("POST", "Users", scimUser+`"userName":"SHOP\\ida","displayName":"Ida Müller","emails":[{"value":"ida@shop.example","type":"work","primary":true}]}`, 201)
		for _, f := range []string{
			`emails[type eq "work"].value eq "ida@shop.example"`, `emails.value eq "ida@shop.example"`, `userName eq "SHOP\\ida"`, `displayName eq "Ida M\u00fcller"`,
			`emails[primary eq true].value EQ "IDA@shop.example" and active eq true`, `emails[type eq "work"].value pr and userName sw "shop\\"`,
		} {
			r.finds("Users", f, 1)
		}
		r.finds("Users", `emails[type eq "work"].value eq "eva@shop.example"`, 0)
		for _, name := range []string{`CORP\Support`, `Team "A"`, `CORP\ucafe`, `[a].value pr`} {
			r.scim("POST", "Groups", scimGroup+fmt.Sprintf(`"displayName":%q}`, name), 201)
			r.finds("Groups", fmt.Sprintf(`displayName eq %q`, name), 1)
		}
	})
}

// A provider takes an empty result to mean that the account does not exist, and creates another.
func TestSCIMRefusesFiltersThatItCannotAnswer(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSCIMRig(t)
		for _, f := range []string{
			`title eq "Lead"`, `phoneNumbers[type eq "work"].value eq "1"`, `groups.value eq "1"`, `desks[value eq "1"]`, `emails.display eq "x"`,
			scimEnterprise + `:employeeNumber eq "7"`, `urn:shop:2.0:User:emails[value eq "x"]`, `meta.lastModified gt "2026-01-01T00:00:00Z"`,
			`name eq "Zoe"`, `name[givenName eq "Zoe"]`, `emails eq 1`, `userName eq null`, `active eq "true"`, `active co true`, `userName eq ana`,
			`userName eq "ana" or not (nickName pr)`, `emails[type eq "work" or type eq "home"].value eq "x"`,
		} {
			r.scim("GET", "Users?filter="+url.QueryEscape(f), "", 400, "invalidFilter")
		}
		r.scim("GET", "Groups?filter="+url.QueryEscape(`members.display eq "Ana"`), "", 400, "It can use displayName, externalId, id, members.value.")
		r.scim("GET", `Users?filter=userName+eq+%22a;b%22`, "", 400, "URL-encoded")
	})
}

func TestSCIMChoosesNameAndAddress(t *testing.T) {
	for _, version := range []uint32{4, 5} {
		t.Run(fmt.Sprint(version), func(t *testing.T) {
			nodetest.Bubble(t, func(t *testing.T) {
				r := newSCIMRigWith(t, gatewaytest.Options{ClusterVersion: version})
				user := scimUser + `"userName":"e1042@shop.example","name":{"formatted":"Eva Lind"},
				"emails":[{"value":"eva@web.example","type":"home"},{"value":"eva@shop.example","type":"work"}]}`
				eva := "Users/" + r.scim("POST", "Users", user, 201, `"formatted":"Eva Lind"`, `"value":"eva@shop.example"`)
				c := r.Node.Config()
				if stored := c.Accounts[id.FromBytes(c.ByLogin("e1042@shop.example").Id)].FormattedName; (stored != "") != (version == 5) {
					t.Errorf("cluster version %d has stored the formatted name %q", version, stored)
				}
				r.patch(eva, `{"op":"replace","path":"name.formatted","value":"Eva Berg"}`, 200, "Eva Berg")
				r.patch(eva, `{"op":"replace","path":"name","value":{"formatted":"Eva Berg","givenName":"Eva","familyName":"Holm"}}`, 200, "Eva Holm")
				r.patch(eva, `{"op":"add","path":"emails","value":[{"value":"eva@web.example","type":"home"}]}`, 200, "eva@shop.example")
				r.patch(eva, `{"op":"remove","path":"emails","value":[{"value":"eva@web.example"}]}`, 200, "eva@shop.example")
				r.patch(eva, `{"op":"add","path":"emails","value":[{"value":"a@shop.example","type":"work"},{"value":"b@shop.example","primary":true}]}`, 200, "b@shop.example")
			})
		})
	}
}

func TestSSOLinksByTheUserNameThatSCIMHasSent(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, ana := newSCIMRig(t), id.Format(id.Agent, gatewaytest.Ana)
		as := func(subject, name string) answer {
			return r.signIn(jwt.MapClaims{"sub": subject, "preferred_username": name})
		}
		r.scim("PUT", "Users/"+ana, scimUser+`"userName":"Ana","active":true}`, 200) // as Okta takes an agent over
		r.scim("POST", "Users", scimUser+`"userName":"kim","externalId":"00u9"}`, 201)
		refusedWith(t, as("00u1", "ana"), "account_not_linked")
		r.settings.LinkByUserName = new(true)
		must[protocol.Empty](t, r.save())
		r.settings.LinkByUserName = nil // it stays
		must[protocol.Empty](t, r.save())

		refusedWith(t, as("00u2", "bo"), "account_not_linked")  // SCIM has not written the account
		refusedWith(t, as("00u2", "kim"), "account_not_linked") // SCIM has sent another id
		r.userinfo = jwt.MapClaims{"preferred_username": "ana"}
		if got := must[protocol.TokenOK](t, r.signIn(jwt.MapClaims{"sub": "00u1"})).Agent; got.ID != ana {
			t.Errorf("signed in as %+v", got)
		}
		refusedWith(t, as("00u2", "ana"), "account_not_linked")
	})
}

func TestSCIMRefusals(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSCIMRig(t)
		adam, bo := id.Format(id.Agent, gatewaytest.Adam), id.Format(id.Agent, gatewaytest.Bo)
		r.scim("DELETE", "Users/"+adam, "", 400, "last administrator")
		r.patch("Users/"+adam, `{"op":"replace","path":"active","value":false}`, 400, "last administrator")
		group := "Groups/" + r.scim("POST", "Groups", scimGroup+`"displayName":"admins","members":[{"value":"`+adam+`"},{"value":"`+bo+`"}]}`, 201)
		r.scim("DELETE", group, "", 400, "last administrator")
		r.has("bo", "ADMINISTRATOR 0 0")
		r.patch(group, `{"op":"add","path":"members","value":[{"value":"nobody"}]}`, 400, "not a user")
		many := strings.Repeat(`{"op":"remove","path":"members"},`, 6100) + "{}"
		r.patch(group, many, 413, "6101 operations")
		r.scim("PATCH", group, `{"operations":[`+many+`]} x`, 413, "6101 operations")
		r.scim("POST", "Groups", scimGroup+`"displayName":"Admins"}`, 409)
		r.scim("POST", "Users", scimUser+`"userName":"x","emails":[{"value":"no address"}]}`, 400, "email")
		r.scim("POST", "Users", scimUser, 400)
		_, r.apiKey = r.program(t, protocol.CreateAPIKey{Name: "Reports", Role: "supervisor"})
		r.scim("GET", "Users", "", 403)
		r.apiKey = ""
		r.scim("GET", "Users", "", 401)
	})
}

func TestSCIMChangesMoreAgentsThanFitIntoABatch(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, members := newSCIMRig(t), make([]string, 300)
		var all sync.WaitGroup
		for i := range members {
			all.Go(func() {
				members[i] = `{"value":"` + r.scim("POST", "Users", scimUser+fmt.Sprintf(`"userName":"u%d"}`, i), 201) + `"}`
			})
		}
		all.Wait()
		group := r.scim("POST", "Groups", scimGroup+`"displayName":"all","members":[`+strings.Join(members, ",")+`]}`, 201)
		r.settings.Mappings[0].Group = "all"
		must[protocol.Empty](t, r.save())
		for i := range members {
			r.has(fmt.Sprint("u", i), "SUPERVISOR 1 1")
		}
		r.scim("DELETE", "Groups/"+group, "", 204)
		for i := range members {
			r.has(fmt.Sprint("u", i), "AGENT 0 0")
		}
	})
}
