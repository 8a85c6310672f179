package privacy_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/actors"
	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/contact"
	"parley/engine/conversation"
	"parley/engine/entities"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/asd"
	"parley/engine/msg/ban"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/org"
	"parley/engine/sensitive"
	"parley/privacy/export"
	"parley/service/archive"
	"parley/service/backend"
	"parley/service/wire"
)

const (
	plain         = sensitive.Class_PLAIN
	freeText      = sensitive.Class_FREE_TEXT
	contactDetail = sensitive.Class_CONTACT_DETAIL
	personal      = sensitive.Class_PERSONAL
	secret        = sensitive.Class_SECRET
)

var config = (&centre.Config{Inboxes: map[id.ID]*centre.Inbox{anyID: {Redact: []string{"card"}}}}).Index()

// removes checks that a value had markers of some classes, and has lost them all.
func removes(t *testing.T, before, after any, classes ...sensitive.Class) {
	t.Helper()
	if had, has := markersIn(t, before, classes...), markersIn(t, after, classes...); len(had) == 0 || len(has) > 0 {
		t.Errorf("of %d markers, these are left: %v", len(had), has)
	}
}

// missing returns the fields of some classes whose markers a value has lost.
func missing(t *testing.T, before, after any, classes ...sensitive.Class) []string {
	has := markersIn(t, after, classes...)
	return slices.DeleteFunc(markersIn(t, before, classes...), func(name string) bool { return slices.Contains(has, name) })
}

func markedEvents(empty proto.Message) (all []event.Event) {
	for i, body := range marked(empty) {
		all = append(all, event.Event{Seq: uint64(i + 1), At: time.UnixMilli(1), By: event.Customer(anyID), Body: body.(event.Message)})
	}
	return all
}

func TestAnInboxMasksAllFreeTextAndNothingElse(t *testing.T) {
	var masked []proto.Message
	commands := append(marked[proto.Message](&conv.Command{}), marked[proto.Message](&ctc.Command{})...)
	for _, command := range commands {
		masked = append(masked, centre.Masked(config, anyID, command))
	}
	removes(t, commands, masked, freeText)
	if lost := missing(t, commands, masked, plain, contactDetail, personal); len(lost) > 0 {
		t.Errorf("masked too: %v", lost)
	}
}

func TestAMaskedRoleGetsNoContactDetail(t *testing.T) {
	view := marked(&conv.View{})[0]
	sent := []any{wire.RowOf(view, config), wire.Contact(marked(&ctc.View{})[0])}
	for _, e := range markedEvents(&conv.Event{}) {
		sent = append(sent, wire.Event(wire.ScopeOf(centre.MaskedReader, view, config), &e))
	}
	removes(t, sent, wire.Project(centre.MaskedReader, config, sent), contactDetail)
}

func TestErasedEventsKeepOnlyPlainText(t *testing.T) {
	for _, kind := range entities.Types() {
		before, after := markedEvents(kind.Event().(proto.Message)), markedEvents(kind.Event().(proto.Message))
		if kind.Redact == nil {
			if kept := markersIn(t, before, contactDetail); len(kept) > 0 {
				t.Errorf("the events of %s are never erased, but have %v", kind.Kind, kept)
			}
			continue
		}
		for _, e := range after {
			kind.Redact(e.Body)
		}
		removes(t, before, after, freeText, contactDetail, personal, secret)
		for _, lost := range missing(t, before, after, plain) {
			if !strings.HasPrefix(lost, "centre.Value.") { // it is erased whole
				t.Errorf("%s is erased too", lost)
			}
		}
	}
}

func TestAnErasedStateKeepsOnlyPlainText(t *testing.T) {
	for _, tt := range []struct {
		kind   entity.Type
		head   proto.Message
		erased event.Message
	}{
		{conversation.Type(), &conv.State{}, &conv.Event{Body: &conv.Event_Erased{Erased: &conv.Erase{}}}},
		{contact.Type(), &ctc.State{}, &ctc.Event{Body: &ctc.Event_Erased{Erased: &ctc.Erase{At: 1}}}},
	} {
		for _, head := range marked(tt.head) {
			stored, err := proto.Marshal(head)
			must(t, err)
			state := tt.kind.New()
			must(t, state.LoadHead(stored))
			state.Evolve(&event.Event{Seq: 1, At: time.UnixMilli(1), Body: tt.erased})
			removes(t, head, string(state.Head()), freeText, contactDetail, personal, secret)
		}
	}
}

// The export of a centre consists of the answers about its settings.
func TestSecretsAreNeitherAuditedNorExported(t *testing.T) {
	var audited, exported []any
	var names []string
	events := markedEvents(&cfg.Event{})
	for _, e := range events {
		entry, kept := audit.Configured(&e, nil)
		audited, names = append(audited, entry, kept), append(names, entry.Secrets...)
		state := org.New()
		state.Evolve(&e)
		exported = append(exported, wire.Config(state.Config()))
	}
	removes(t, events, audited, secret)
	for released := range strings.FieldsSeq(
		`secret keys client_secret token url model.url model.key push.secret smtp.dkim_key
		smtp.password imap.oauth.refresh_token connector.whatsapp.access_token`) {
		if !slices.Contains(names, released) {
			t.Errorf("the audit log no longer names %s", released)
		}
	}
	exported = append(exported, wire.SignIn(marked(&centre.SignIn{})[0]), wire.APIKey(marked(&centre.APIKey{})[0], config))
	for _, i := range marked(&centre.Integration{}) {
		exported = append(exported, wire.Bot(i), wire.Panel(i))
		if i.GetConnector() != nil {
			exported = append(exported, wire.Channel(i))
		}
	}
	addresses := []string{"centre.Assistant.url", "centre.Integration.url", "centre.Tool.url"} // administrators edit them
	if got := markersIn(t, exported, secret); !slices.Equal(got, addresses) {
		t.Errorf("the settings have %v", got)
	}
}

// markedCustomer is a backend with one customer, of whom everything is stored.
type markedCustomer struct {
	backend.Backend
	Views    map[id.Kind]event.Message
	Events   map[id.Kind][]event.Event
	SetAside []*asd.Mail
}

func (markedCustomer) Config() *centre.Config { return config }
func (markedCustomer) ClusterVersion() uint32 { return entity.Version }
func (b markedCustomer) Ask(a actors.Ask) {
	a.Done(actors.Answer{Reply: &asd.Reply{Mails: b.SetAside}})
}

func (b markedCustomer) View(_ context.Context, ref id.Ref) (event.Message, error) {
	return b.Views[ref.Kind], nil
}

func (b markedCustomer) History(_ context.Context, h actors.History) ([]event.Event, error) {
	return b.Events[h.Target.Kind][h.After:], nil
}

// notExported has the sensitive fields that the export of a customer leaves out, by the reason.
var notExported = map[string]string{
	"copies of a record, which is exported unless it is somebody else's": `ban.Ban.name ctc.SignedIn.site_id ctc.Identified.site_id
		conv.KindSet.email conv.KindSet.name conv.Record.email conv.Record.name conv.SetContact.email conv.SetContact.name
		conv.Started.email conv.Started.name conv.View.email conv.View.name
		ctc.Follow.email ctc.Follow.name ctc.Merge.email ctc.Merge.name ctc.TakeOver.email ctc.TakeOver.name`,
	"copies of other exported text": `conv.Addition.excerpt conv.Banned.reason conv.BotState.summary conv.Invitation.note conv.Posted.template
		conv.KindSet.subject conv.Started.subject conv.Started.page conv.View.comment
		conv.ArticleCard.title conv.ArticleCard.url conv.ToolCall.arguments
		conv.ToolExcerpt.arguments conv.ToolExcerpt.result`,
	"copies of an address that the record or a message of the customer has": "conv.Verification.email conv.ToolCall.email conv.ToolStep.email",
	"what a model needs back, which nobody can read in parley":              "conv.ModelReasoning.text conv.ModelReasoning.signature",
	"headers of e-mails, which name other people": `conv.MailPeople.copies conv.Posted.mail_id
		conv.View.copied conv.View.copies conv.View.blind_copied`,
	"copies of the headers of side conversations": "conv.SideThread.subject conv.SideThread.to conv.SideThread.cc",
	"routing and delivery":                        "asd.Mail.detail conv.Delivery.detail conv.InvitationEnded.reason conv.Mail.detail conv.Mail.to",
	"configured text":                             "act.Action.text conv.Started.greeting",
}

func TestTheExportOfACustomerHasAllSensitiveText(t *testing.T) {
	stored := markedCustomer{
		Views:    map[id.Kind]event.Message{id.Conversation: marked(&conv.View{})[0], id.Contact: marked(&ctc.View{})[0], id.Bans: marked(&ban.View{})[0]},
		Events:   map[id.Kind][]event.Event{id.Conversation: markedEvents(&conv.Event{}), id.Contact: markedEvents(&ctc.Event{}), id.Bans: markedEvents(&ban.Event{})},
		SetAside: marked(&asd.Mail{}),
	}
	request := archive.ExportRequest{Contact: anyID, Reader: anyID, Notes: true, MayRead: func(*conv.View) (bool, error) { return true, nil }}
	data, err := export.Exporter{Backend: stored}.Collect(t.Context(), request)
	must(t, err)
	lacks := missing(t, stored, data, freeText, contactDetail, personal)
	for reason, fields := range notExported {
		for field := range strings.FieldsSeq(fields) {
			if i := slices.Index(lacks, field); i >= 0 {
				lacks = slices.Delete(lacks, i, i+1)
			} else {
				t.Errorf("%s is exported, or not stored; it is listed as: %s", field, reason)
			}
		}
	}
	if len(lacks) > 0 {
		t.Errorf("the export lacks %v", lacks)
	}
}
