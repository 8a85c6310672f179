package webhook_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/integration/webhook"
)

// The target stores only a reference, but programs get its message with the text.
func TestALaterMessageComesInTheSourceAndInTheTarget(t *testing.T) {
	inRig(t, webhook.Options{}, func(r *rig) {
		c, source := r.begin(1, "Hello")
		_, target := r.begin(2, "Hello again")
		record := func(n int) string { return id.Format(id.Contact, customer(n)) }
		done[any](r, "merge_contacts", protocol.MergeContacts{Contact: record(2), With: record(1)})
		done[any](r, "merge_conversations", protocol.MergeConversations{Conv: source, Into: target})
		types := []string{"message.created"}
		done[any](r, "put_webhook", protocol.PutWebhook{URL: "http://crm.test/hook", Events: types, Notes: true})
		r.after(time.Second)
		cursor := done[protocol.EventsOK](r, "events", protocol.ReadEvents{After: "now"}).Cursor

		r.Write(c, "Anybody?")
		var bodies []string
		for _, sent := range r.expect("Anybody?", "Anybody?") {
			bodies = append(bodies, string(sent.body))
		}
		for conv, mark := range map[string]string{source: `"notice":true`, target: `"merged_from_conv":"` + source} {
			if !slices.ContainsFunc(bodies, func(body string) bool {
				return strings.Contains(body, `"data":{"conv":"`+conv) && strings.Contains(body, mark)
			}) {
				t.Errorf("no event of %s has %s: %s", conv, mark, bodies)
			}
		}
		request := protocol.ReadEvents{After: cursor, Types: types, Notes: true}
		read := done[struct{ Events []struct{ ID string } }](r, "events", request).Events
		sent := strings.Join(bodies, "") // only the ids are compared, because a row is the state when it is read
		if len(read) != 2 || !strings.Contains(sent, read[0].ID) || !strings.Contains(sent, read[1].ID) {
			t.Errorf("the stream has %s, and the webhook got %s", read, bodies)
		}
	})
}
