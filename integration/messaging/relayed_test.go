package messaging_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"parley/gateway/protocol"
)

// mergeTwoSenders merges the conversation of the usual sender into that of another one.
func (r *rig) mergeTwoSenders() (source, target string, records protocol.MergeContacts) {
	other := message("of somebody else")
	other.From.ID, other.Files = "43", []protocol.InlineFile{file("a logo")}
	source, target = r.receive(message("one")), r.receive(other)
	records = protocol.MergeContacts{Contact: r.row(target).Contact, With: r.row(source).Contact}
	done[any](r, "merge_contacts", records)
	done[any](r, "merge_conversations", protocol.MergeConversations{Conv: source, Into: target})
	r.expect(time.Second)
	return source, target, records
}

func TestARelayedMessageQuotesTheTargetAndRenewsTheWindow(t *testing.T) {
	inRig(t, protocol.Capabilities{WindowMS: 60_000}, func(r *rig) {
		source, target, _ := r.mergeTwoSenders()
		r.reply(target, "Hello")
		later := message("two")
		later.ReplyTo = r.expect(time.Second, "Hello")[0].Data.ID
		r.expect(2 * time.Minute)
		r.receive(later)
		r.expect(time.Second)
		if got := r.events(target, "message")[2].Body.Additions; got[0].Excerpt != "Hello" {
			t.Errorf("the quotation: %+v", got)
		}
		done[any](r, "unmerge_conversation", protocol.OfConv{Conv: source})
		r.reply(source, "In time")
	})
}

func TestARelayedMessageIsExportedAndErasedWithItsSender(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		source, target, records := r.mergeTwoSenders()
		later := message("my diagnosis")
		later.Files = []protocol.InlineFile{file("a letter"), file("a logo")}
		r.receive(later)
		r.expect(time.Second)
		files := r.events(target, "message")[1].Body.Files
		done[any](r, "unmerge_conversation", protocol.OfConv{Conv: source})
		done[any](r, "separate_contacts", protocol.SeparateContacts{Contact: records.Contact, From: records.With})
		r.expect(time.Second)

		for contact, sender := range map[string]bool{records.With: true, records.Contact: false} {
			request := protocol.ExportContact{Contact: contact, Notes: true}
			data := string(done[json.RawMessage](r, "export_contact", request))
			if strings.Contains(data, "diagnosis") != sender || strings.Contains(data, "somebody else") == sender {
				t.Errorf("the export (of the sender: %v): %s", sender, data)
			}
		}

		done[any](r, "erase", protocol.Erase{Contact: records.With})
		r.expect(time.Minute)
		r.expectMessages(target, "of somebody else", "")
		for i, want := range []int{http.StatusNotFound, http.StatusOK} {
			if w := r.get(r.admin, "/api/v1/files/"+target+"/"+files[i].Hash); w.Code != want {
				t.Errorf("file %d: %d, want %d", i, w.Code, want)
			}
		}
	})
}
