package apitest_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

func TestArchivedInbox(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		type object = map[string]any
		admin := "Bearer " + h.token(3)
		key, queue := id.Format(id.Inbox, id.ID{7}), id.Format(id.Queue, id.ID{7})
		customer := func(n byte) string { return "Visitor " + key + ":" + gatewaytest.Secret(n) }
		expect := func(code, who, cmd string, body any) answer {
			t.Helper()
			h.pass(time.Second) // for the list
			a := h.rest(cmd, body, "", who)
			if (a.status == http.StatusOK) != (code == "") || !strings.Contains(string(a.body), code) {
				t.Fatalf("%s: %d %s, want %q", cmd, a.status, a.body, code)
			}
			return a
		}
		pool := must[protocol.ConfigOK](t, expect("", admin, "config", object{})).Pools[0].ID
		putQueue := func(code string, archived bool) {
			t.Helper()
			expect(code, admin, "put_queue", object{"id": queue, "name": "Old shop", "pool": pool, "archived": archived})
		}
		putInbox := func(code string, archived bool) {
			t.Helper()
			expect(code, admin, "put_inbox", object{
				"id": key, "name": "Old shop", "queue": queue, "style": "live", "anonymous": true, "archived": archived,
				"proactive": "Can we help?",
			})
		}
		receiveMail := object{"inbox": key, "push": object{"secret": strings.Repeat("s", 32), "checked_by": "none"}}

		putQueue("", false)
		putInbox("", false)
		open := must[protocol.StartOK](t, expect("", customer(1), "start", object{"text": "Hello"}))
		putQueue("queue_archived", true)
		putInbox("inbox_archived", true)
		expect("", customer(1), "end", object{"conv": open.Conv})
		expect("", admin, "put_mail", receiveMail)
		putInbox("inbox_archived", true)
		expect("", admin, "put_mail", object{"inbox": key, "push": object{"secret": ""}})
		putInbox("", true)

		expect("unknown_inbox", customer(2), "start", object{"text": "Hello"})
		if _, hello := h.visitor(id.ID{7}, 2); !hello.Inbox.Archived {
			t.Error("the hosted page is not told that the inbox is archived")
		}
		expect("", customer(1), "history", object{"conv": open.Conv})
		expect("inbox_archived", admin, "put_mail", receiveMail)
		module := h.getPage("/widget-page.js?key=" + key)
		if got := module.Body.String(); !strings.Contains(got, "is archived") || !strings.Contains(got, "known ? keep(") {
			t.Errorf("the loader gets %s", got)
		}
		if got := h.getPage("/proactive.js?key=" + key).Body.String(); strings.Contains(got, "Can we help?") {
			t.Errorf("visitors are invited by %s", got)
		}

		putQueue("", true)
		putInbox("queue_archived", false)
	})
}
