package moving_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"parley/node/nodetest"
)

func TestZendeskTicketsOfAIAgentsArriveAndCountForTheBot(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, a := newRig(t), normalAccount(t, "Zendesk")
		const export = "/incremental/tickets/cursor"
		second := a[export]
		a[export] = http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
			if equal(t, req.FormValue("support_type_scope"), "all"); req.FormValue("cursor") == "" {
				fmt.Fprint(w, `{"after_cursor":"next"}`)
			} else {
				_ = json.NewEncoder(w).Encode(second)
			}
		})
		r.imports(a.zendesk(), "conversations: 3 created\n", "canned responses: 3 created")
		equal(t, r.outcomes(), "abandoned 0, by a bot 1, handed over 1, waited 20s")
		records := r.exported()
		has(t, records, `"text":"At nine"`, `Your street: Mühlenweg 3\nYour wish: A refund`, `[Location]\nThe station\nPlatz 1\n`, `"zendesk_8":"Gold plan, Tin plan"`, "name: Ida B",
			`"text":"Thank you","queue":"Billing team"`, `"text":"Thank you","queue":"Sales team"`)
		lacks(t, records, "Bergström")
	})
}

func TestZendeskCustomersAreTheSameCustomers(t *testing.T) {
	for _, verified := range []bool{true, false} {
		t.Run(fmt.Sprint("verified ", verified), func(t *testing.T) {
			nodetest.Bubble(t, func(t *testing.T) {
				r, a := newRig(t), normalAccount(t, "Zendesk")
				mia := a["/users/show_many"].(object)["users"].([]any)[0].(object)
				mia["verified"], mia["active"] = verified, true
				all := a["/incremental/users/cursor"].(object)
				all["users"] = append(all["users"].([]any), mia)
				r.imports(a.zendesk(), "customers: 1 created, 1 with conversations\n", "problems: 0")
				rows := r.rows() // on the website, by WhatsApp, by e-mail
				equal(t, r.signsIn("Zendesk", "user-17"), rows[0].Contact)
				equal(t, r.writesByWhatsApp("Zendesk", "", "4915550101", "Again by WhatsApp").Contact, rows[1].Contact)
				equal(t, r.mails("Help", "mia@example.org", "Again by e-mail").Contact, rows[2].Contact)
				equal(t, rows[0].Contact == rows[2].Contact, verified)
				equal(t, r.mails("Help", "sam@example.org", "Cheap pills").Conv, "")
			})
		})
	}
}

func TestAZendeskEndUserWhoHadALaterTicketWasAnAgent(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, a := newRig(t), normalAccount(t, "Zendesk")
		a["/incremental/tickets/cursor"].(object)["tickets"].([]any)[1].(object)["assignee_id"] = 30
		r.imports(a.zendesk(), "problems: 0")
		has(t, r.exported(), `"by":"agent","author":"zendesk-30","text":"I agree"`)
	})
}

func TestZendeskNamesAndLongTexts(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, a := newRig(t), normalAccount(t, "Zendesk")
		a["/groups"] = `{"groups":[{"id":5,"name":"Sales"},{"id":4,"name":"Sales"}]}`
		a["/macros"] = `{"macros":[{"title":"Gone","active":true,"restriction":{"type":"Group","id":9},"actions":[{"field":"comment_value","value":"For one group"}]},
			{"title":"Greet","active":true,"actions":[{"field":"comment_value","value":"{% if ticket.priority %}Hurry{% endif %}"}]}]}`
		a["/help_center/articles"] = object{"articles": []object{{"title": "Terms", "body": strings.Repeat("<p>Read all of this.</p>", 1500) + "<p>The end.</p>"}}}
		a["/incremental/tickets/cursor"].(object)["tickets"].([]any)[0].(object)["custom_fields"] = []object{{"id": 9, "value": strings.Repeat("Long. ", 200)}}
		r.imports(a.zendesk(), "teams: 2 created", `the macro "Gone" is left out`, `Liquid tags such as "{% if ticket.priority %}"`, "articles: 2 created",
			`conversation zendesk:zendesk.test/1: the attribute "zendesk_9" is shortened`, "problems: 3")
		records := r.exported()
		has(t, records, "name: Sales (2)", `"title":"Terms (2)"`, "The end.", `"zendesk_9":"Long. Long.`)
		equal(t, strings.Count(records, "Read all of this."), 1500)
	})
}
