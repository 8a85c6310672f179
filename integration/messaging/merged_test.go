package messaging_test

import (
	"testing"
	"time"

	"parley/gateway/protocol"
)

func TestMessagesToAMergedConversationReachItsTarget(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		otherPhone := message("from another phone")
		otherPhone.From.ID = "43"
		source, target := r.receive(message("one")), r.receive(otherPhone)
		records := protocol.MergeContacts{Contact: r.row(target).Contact, With: r.row(source).Contact}
		done[any](r, "merge_contacts", records)
		merge := protocol.MergeConversations{Conv: source, Into: target}
		done[any](r, "merge_conversations", merge)
		r.expect(time.Second)

		later := message("two")
		later.Files = []protocol.InlineFile{file("a receipt")}
		r.receive(later)
		r.receive(later)
		r.expect(time.Second)
		r.expectMessages(target, "from another phone", "two")
		hash := r.events(target, "message")[1].Body.Files[0].Hash
		if w := r.get(r.admin, "/api/v1/files/"+target+"/"+hash); w.Body.String() != "a receipt" {
			t.Errorf("the file: %d %s", w.Code, w.Body)
		}
		r.reply(target, "Hello")
		if to := r.expect(time.Second, "Hello")[0].Data.To; to != "43" {
			t.Errorf("the reply goes to %s", to)
		}

		done[any](r, "unmerge_conversation", protocol.OfConv{Conv: source})
		r.receive(message("three"))
		r.expectMessages(source, "one", "two", "three")

		done[any](r, "merge_conversations", merge)
		r.reply(target, "Done")
		r.close(target)
		r.expectMessages(r.receive(message("four")), "four")
	})
}

// The customer was asked before the merge, so the answer counts for the source.
func TestAPressRatesAConversationThatWasMergedSince(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		r.askForRatings(nil)
		otherPhone := message("from another phone")
		otherPhone.From.ID = "43"
		source, target := r.resolve(r.answered(message("one"))), r.receive(otherPhone)
		buttons := r.expect(time.Second, question)[0].Data.Choices
		records := protocol.MergeContacts{Contact: r.row(target).Contact, With: r.row(source).Contact}
		done[any](r, "merge_contacts", records)
		done[any](r, "merge_conversations", protocol.MergeConversations{Conv: source, Into: target})

		r.receive(press("1", buttons[2]))
		r.expect(time.Second)
		r.expectRating(source, "closed", "good")
		r.expectMessages(target, "from another phone")

		done[any](r, "unmerge_conversation", protocol.OfConv{Conv: source})
		r.expect(time.Second)
		r.expectRating(source, "resolved", "good")
		r.expectRequests(source, "asked")
	})
}
