package wire

import (
	"os"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// archived has the stored fields and events that exports keep, as events or as the present state. The tests of package moving import them.
const archived = `
	State.name State.email State.labels State.attributes State.email_proven State.verified State.site_id State.external State.receiving
	State.addresses State.ban_imported State.entered State.joined State.since
	Posted.text Posted.attachments Posted.note Posted.by Posted.via Posted.quoted Posted.doubt Posted.original_text Posted.to Posted.failed Posted.from
	Posted.additions Posted.side
	Posted.merged_from Posted.copy_of Posted.while_merged
	Event.merged Event.unmerged Event.merging Event.merge_failed Event.relayed
	Event.started Event.posted Event.queued Event.assigned Event.unassigned Event.transferred Event.bot_assigned Event.handed_over Event.kind_set
	Event.status_set Event.resolved Event.reopened Event.closed Event.rated Event.rating_request Event.labelled Event.attributes_set Event.priority_set Event.skills_set
	Event.muted Event.contact_set Event.banned Event.message_redacted`

// notArchived has the others, by the words with which the manual lists them as left out.
var notArchived = map[string]string{
	"merges of customers":                         "State.merged State.into State.maybe_same",
	"browsers":                                    "State.browsers State.device State.network Event.customer_connected Event.customer_disconnected Event.customer_left",
	"what was erased":                             "State.erased_at Event.erased",
	"deleted conversations and messages":          "Posted.deleted Event.message_deleted Event.deleted Event.restored",
	"the originals and headers of e-mails":        "Posted.mail_id Posted.people Posted.wants_email Event.original_kept Event.quoted",
	"how a reply was sent":                        "Posted.sent_by Posted.answer Posted.article Posted.mailed Posted.reply Event.reply_failed Posted.template Posted.keys Event.mail_planned Event.mail Event.delivery",
	"the times and notices of messaging channels": "Posted.sent_at Posted.notice",
	"buttons":           "Posted.choices Posted.value Posted.asks_rating Posted.detected_language",
	"article cards":     "Posted.article",
	"mentions in notes": "Posted.team_members",
	"calls of tools":    "Posted.tool Posted.verification Posted.reasoning",
	"offers":            "Event.offered Event.offer_ended Event.seeking Event.seek_ended Event.not_held Event.return_waits Event.owner_lost",
	"invitations":       "Event.invited Event.invitation_ended Event.joined Event.left",
	"links":             "Event.linked",
	"targets and other deadlines": `Event.targets_set Event.resolve_scheduled Event.resolve_cancelled Event.unattended Event.silence_timed Event.unread_checked
		Posted.reply_until Posted.awaits Posted.unread_at Posted.silent_until Event.source_updated`,
	"last asked for a rating": "State.rating_asked",
	"what rules have done":    "Event.rule_scheduled Event.rule_acted Event.action_refused Event.customer_attributes_set",
}

func TestWhatIsStoredIsExportedOrDocumentedAsLeftOut(t *testing.T) {
	manual, err := os.ReadFile("../../docs/guides/moving.md")
	if err != nil {
		t.Fatal(err)
	}
	_, leftOut, _ := strings.Cut(string(manual), "An export does not have:")
	leftOut, _, _ = strings.Cut(leftOut, "\n#")
	known := strings.Fields(archived)
	for words, fields := range notArchived {
		if known = append(known, strings.Fields(fields)...); !strings.Contains(leftOut, words) {
			t.Errorf("the manual does not say that exports lack %s", words)
		}
	}
	for _, m := range []proto.Message{&ctc.State{}, &conv.Posted{}, &conv.Event{}} {
		d := m.ProtoReflect().Descriptor()
		for i := range d.Fields().Len() {
			if name := string(d.Name() + "." + d.Fields().Get(i).Name()); !slices.Contains(known, name) {
				t.Errorf("%s is in no list: archive it, or add it to docs/guides/moving.md and to notArchived", name)
			}
		}
	}
}
