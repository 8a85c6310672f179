package bot_test

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"parley/engine/id"
	"parley/examples/bot/shopbot"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/commands"
)

func TestFromTheBotToAnAgentAndBack(t *testing.T) {
	inRig(t, func(r *rig) {
		conv := r.begin(1)
		hello := r.expect("conversation.started", "Hello", "conversation.bot_assigned")[1].Data
		if hello.Row.Status != "bot" || hello.Row.Bot.ID != r.bot.ID {
			t.Errorf("%+v", hello.Row)
		}
		answer := protocol.Send{Conv: conv, Text: "How can I help?", ReplyToSeq: hello.Seq}
		done[any](r, r.robin, "send", answer)
		r.refused(r.robin, "send", answer, "overtaken")
		r.refused(r.ana, "send", answer, protocol.Invalid)
		if got := r.history(r.customer, conv); !strings.Contains(got, `"from":{"kind":"bot","id":"`+r.bot.ID+`","name":"Robin"}`) {
			t.Errorf("the customer reads %s", got)
		}
		done[any](r, r.ana, "note", protocol.Send{Conv: conv, Text: "A regular"})
		if got := r.history(r.robin, conv); strings.Contains(got, "A regular") || !strings.Contains(got, "Hello") {
			t.Errorf("the bot reads %s", got)
		}
		r.expect()

		done[any](r, r.robin, "handover", protocol.Handover{Conv: conv, Summary: "Wants a refund"})
		told := r.expect("conversation.handed_over")[0].Data.Row
		if row := r.row(conv); row.Status != "new" || told.Summary != "" || row.Summary != "Wants a refund" || row.Handover != "bot" {
			t.Errorf("%+v", row)
		}
		if got := r.history(r.customer, conv); strings.Contains(got, "refund") || strings.Contains(got, "why") {
			t.Errorf("the customer reads %s", got)
		}
		done[any](r, r.customer, "send", protocol.Send{Conv: conv, Text: "Anybody?"})
		r.expect()
		r.refused(r.robin, "send", protocol.Send{Conv: conv, Text: "Yes"}, "not_with_bot")
		r.refused(r.robin, "history", protocol.History{Conv: conv}, protocol.NotFound)

		r.Connect(gatewaytest.Ana)
		done[any](r, r.ana, "pick", protocol.OfConv{Conv: conv})
		done[any](r, r.ana, "set_status", protocol.SetStatus{Conv: conv, Status: "bot"})
		r.expect("conversation.bot_assigned")
		done[any](r, r.ana, "set_status", protocol.SetStatus{Conv: conv, Status: "open"})
		if got := r.expect("conversation.handed_over")[0].Data; got.Why != "agent" || got.Row.Last != nil || r.row(conv).Owner.Name != "Ana" {
			t.Errorf("%+v", got)
		}
	})
}

func TestWhatABotsTokenAllows(t *testing.T) {
	inRig(t, func(r *rig) {
		conv := r.begin(1)
		allowed := strings.Fields("send stream history view label set_attributes resolve handover")
		other := "Bearer " + done[protocol.Credentials](r, r.admin, "put_bot", protocol.Bot{Name: "Other", URL: "http://other.test/"}).Token
		for _, c := range commands.Reference.All {
			switch r.after(20 * time.Millisecond); {
			case c.Kind == service.Session:
			case c.Name == "send":
				r.refused(other, c.Name, protocol.Send{Conv: conv, Text: "Hi"}, protocol.NotFound)
			case slices.Contains(allowed, c.Name):
				r.refused(other, c.Name, protocol.OfConv{Conv: conv}, protocol.NotFound)
			default:
				r.refused(r.robin, c.Name, nil, protocol.Forbidden)
			}
		}
		r.refused(r.robin, "label", protocol.Relabel{Contact: r.row(conv).Contact}, protocol.Forbidden)
		done[any](r, r.robin, "stream", protocol.Stream{Conv: conv, Text: "One mo"})

		self, _ := id.Parse(id.Bot, r.bot.ID)
		send := &protocol.Send{Conv: conv, Text: "From within"}
		_, err := r.App.Integrations.AsBot(r.t.Context(), self, "send", id.ID{1: 1}, send)
		if err != nil || r.row(conv).Last.From != "bot" {
			t.Errorf("%v, %+v", err, r.row(conv).Last)
		}
		if _, err := r.App.Integrations.AsBot(r.t.Context(), self, "list", id.ID{}, &protocol.List{}); err == nil {
			t.Error("a built-in bot lists conversations")
		}
	})
}

func TestAFailedRequestIsRepeatedInOrder(t *testing.T) {
	inRig(t, func(r *rig) {
		var requests atomic.Int32
		r.serves(func(w http.ResponseWriter, _ *http.Request) {
			if requests.Add(1)%3 != 0 {
				w.WriteHeader(http.StatusBadGateway)
			}
		})
		conv := r.begin(1)
		done[any](r, r.customer, "send", protocol.Send{Conv: conv, Text: "Again"})
		var seqs []uint64
		for _, q := range r.after(2 * time.Second) {
			seqs = append(seqs, q.Data.Seq)
		}
		if !slices.Equal(seqs, []uint64{1, 1, 1, 2, 2, 2, 3, 3, 3, 4, 4, 4}) || r.row(conv).Status != "bot" {
			t.Errorf("%v, %+v", seqs, r.row(conv))
		}
	})
}

func TestABrokenBotLosesItsConversations(t *testing.T) {
	for _, c := range []struct {
		name     string
		endpoint http.HandlerFunc
		after    time.Duration
		why      string
	}{
		{"it is silent", func(http.ResponseWriter, *http.Request) {}, 15 * time.Second, "timeout"},
		{"it never answers", func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }, 10100 * time.Millisecond, "failed"},
		{"it fails", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusGone) }, 6300 * time.Millisecond, "failed"},
	} {
		t.Run(c.name, func(t *testing.T) {
			inRig(t, func(r *rig) {
				r.serves(c.endpoint)
				conv := r.begin(1)
				done[any](r, r.customer, "send", protocol.Send{Conv: conv, Text: "Hello?"})
				if r.after(c.after - 50*time.Millisecond); r.row(conv).Status != "bot" {
					t.Fatalf("too early: %+v", r.row(conv))
				}
				later := r.after(100 * time.Millisecond)
				if row := r.row(conv); row.Status != "new" || row.Handover != c.why {
					t.Errorf("%+v", row)
				}
				later = append(later, r.after(5*time.Minute)...)
				if i := slices.IndexFunc(later, func(q request) bool { return q.Type == "conversation.handed_over" }); i < 0 || i != len(later)-1 {
					t.Errorf("the bot got %+v, want one handover at the end", later)
				}
			})
		})
	}
}

func TestARequestThatHangsIsRepeatedInTime(t *testing.T) {
	inRig(t, func(r *rig) {
		var requests atomic.Int32
		r.serves(func(_ http.ResponseWriter, req *http.Request) {
			if requests.Add(1) == 1 {
				<-req.Context().Done()
			}
		})
		r.begin(1)
		r.after(5050 * time.Millisecond)
		r.expect("conversation.started", "Hello", "conversation.bot_assigned")
	})
}

func TestABotHasTheRateLimitOfManyAgents(t *testing.T) {
	inRig(t, func(r *rig) {
		conv := r.begin(1)
		for range 1001 { // uses up the limit of chunks
			r.Post(r.robin, "stream", protocol.Stream{Conv: conv, Text: "One mo"})
		}
		for range 150 {
			done[any](r, r.robin, "view", protocol.OfConv{Conv: conv})
		}
	})
}

func TestAnOutdatedResolveIsRefused(t *testing.T) {
	inRig(t, func(r *rig) {
		conv := r.begin(1)
		done[any](r, r.customer, "send", protocol.Send{Conv: conv, Text: "Wait"})
		r.refused(r.robin, "resolve", protocol.Resolve{Conv: conv, ReplyToSeq: 2}, "overtaken")
		r.refused(r.admin, "resolve", protocol.Resolve{Conv: conv, ReplyToSeq: 2}, protocol.Invalid)
	})
}

func TestAConversationOfABotIsNotListedAsUnassigned(t *testing.T) {
	inRig(t, func(r *rig) {
		r.begin(1)
		waits := r.begin(2)
		done[any](r, r.customer, "request_agent", protocol.OfConv{Conv: waits})
		r.after(2 * time.Second)
		if got := done[protocol.ListOK](r, r.admin, "list", map[string]any{"unassigned": true}); got.Counts.Unassigned != 1 || got.Counts.All != 2 {
			t.Errorf("%+v", got)
		}
	})
}

func TestTheExampleReadsTypedText(t *testing.T) {
	inRig(t, func(r *rig) {
		r.serves((&shopbot.Bot{Parley: "http://parley.test", Secret: r.bot.Secret, Token: r.bot.Token, Client: &http.Client{Transport: r}}).ServeHTTP)
		conv := r.begin(1)
		write := func(text string) protocol.Row {
			r.after(time.Second)
			done[any](r, r.customer, "send", protocol.Send{Conv: conv, Text: text})
			r.after(time.Second)
			return r.row(conv)
		}
		if row := write("delivery"); row.Last.Text != "Orders arrive within three working days." {
			t.Errorf("%+v", row.Last)
		}
		if row := write("And #1002?"); !strings.HasPrefix(row.Last.Text, "Order 1002") {
			t.Errorf("%+v", row.Last)
		}
		if row := write("Where is order 4711?"); row.Handover != "bot" {
			t.Errorf("%+v", row)
		}
	})
}

func TestADeletedBot(t *testing.T) {
	inRig(t, func(r *rig) {
		conv := r.begin(1)
		done[any](r, r.robin, "send", protocol.Send{Conv: conv, Text: "Yes?"})
		before := r.inbox()
		done[any](r, r.admin, "delete_integration", protocol.OfIntegration{ID: r.bot.ID})
		r.refused(r.robin, "send", protocol.Send{Conv: conv, Text: "Yes?"}, protocol.NotSignedIn)
		done[any](r, r.customer, "send", protocol.Send{Conv: conv, Text: "My order"})
		if row := r.row(conv); row.Handover != "disabled" || row.Bot.Name != "Robin" || r.row(r.begin(2)).Status != "new" || *r.inbox().Bot != "" {
			t.Errorf("%+v", row)
		}
		done[any](r, r.admin, "put_inbox", before)
		done[any](r, r.admin, "put_inbox", r.inbox())
		r.refused(r.admin, "put_inbox", before, "unknown_reference")
	})
}

func TestConsolesKnowTheInboxesWithAnActiveBot(t *testing.T) {
	inRig(t, func(r *rig) {
		for disabled, want := range map[bool]int{false: 1, true: 0} {
			done[protocol.Credentials](r, r.admin, "put_bot", protocol.Bot{ID: r.bot.ID, Name: "Robin", URL: "http://bot.test/", Disabled: disabled})
			if got := done[protocol.ShortConfigOK](r, r.admin, "short_config", nil).Config.BotInboxes; len(got) != want {
				t.Errorf("disabled %v: %v", disabled, got)
			}
		}
	})
}

func TestPutBot(t *testing.T) {
	inRig(t, func(r *rig) {
		for _, b := range []protocol.Bot{
			{Name: "No address"}, {URL: "http://bot.test/"}, {Name: "FTP", URL: "ftp://bot.test/"},
			{Name: "Hasty", URL: "http://bot.test/", TimeoutMS: 999}, {Name: "Slow", URL: "http://bot.test/", TimeoutMS: 1 << 62},
		} {
			r.refused(r.admin, "put_bot", b, protocol.Invalid)
		}
		changed := protocol.Bot{ID: r.bot.ID, Name: "Robyn", URL: "http://bot.test/v2", TimeoutMS: 2000}
		again := done[protocol.Credentials](r, r.admin, "put_bot", changed)
		if all := done[protocol.BotsOK](r, r.admin, "bots", nil).Bots; len(all) != 1 || all[0] != changed || again.Secret != r.bot.Secret || again.Token != "" {
			t.Errorf("%+v, %+v", all, again)
		}
		conv := r.begin(1)
		if r.after(2 * time.Second); r.row(conv).Handover != "timeout" {
			t.Errorf("%+v", r.row(conv))
		}
	})
}

// The example bot serves four customers, and the reports count them for the bot alone.
func TestTheExampleAndTheReports(t *testing.T) {
	inRig(t, func(r *rig) {
		since := time.Now().UnixMilli()
		example := &shopbot.Bot{Parley: "http://parley.test", Secret: r.bot.Secret, Token: r.bot.Token, Client: &http.Client{Transport: r}}
		r.serves(func(w http.ResponseWriter, req *http.Request) { example.ServeHTTP(w, req) })
		press := func(conv, value string) {
			r.after(time.Second)
			events := done[struct{ Events []protocol.Event }](r, r.customer, "history", protocol.History{Conv: conv}).Events
			done[any](r, r.customer, "send", map[string]any{"conv": conv, "choice": protocol.Chosen{Seq: events[len(events)-1].Seq, Value: value}})
			r.after(time.Second)
		}
		conv := r.begin(1)
		if press(conv, "returns"); r.row(conv).Last.Text != "Returns are free for 60 days." {
			t.Errorf("%+v", r.row(conv).Last)
		}
		press(conv, "done")
		done[any](r, r.customer, "rate", protocol.Rate{Conv: conv, Score: "good"})
		conv = r.begin(2)
		if press(conv, "other"); r.row(conv).Summary == "" {
			t.Errorf("%+v", r.row(conv))
		}
		done[any](r, r.customer, "request_agent", protocol.OfConv{Conv: conv})
		conv = r.begin(3)
		done[any](r, r.customer, "request_agent", protocol.OfConv{Conv: conv})
		conv = r.begin(4)
		done[any](r, r.customer, "end", protocol.OfConv{Conv: conv})

		r.after(5 * time.Second)
		for query, want := range map[[2]string]string{
			{"bot_resolved", "agent"}: "Robin 2/4", {"bot_resolved", "reason"}: "bot 1/4, customer 1/4, timer 0/4", {"bot_handovers", "reason"}: "bot 1, customer 1",
			{"bot_satisfaction", "queue"}: "Support 1/1", {"satisfaction", "queue"}: "", {"abandoned", "queue"}: "", {"resolution", "queue"}: "", {"first_response", "queue"}: "",
		} {
			got := map[string]bool{}
			for _, row := range done[protocol.ReportOK](r, r.admin, "report", protocol.Report{Metric: query[0], By: query[1], Since: since, Until: since + 60_000}).Rows {
				line := fmt.Sprint(cmp.Or(row.Name, row.Key), " ", row.Count)
				if row.Of != nil {
					line += fmt.Sprint("/", *row.Of)
				}
				got[line] = true
			}
			if got := strings.Join(slices.Sorted(maps.Keys(got)), ", "); got != want {
				t.Errorf("%v: %q, want %q", query, got, want)
			}
		}

		unsigned := httptest.NewRecorder()
		example.ServeHTTP(unsigned, httptest.NewRequestWithContext(r.t.Context(), http.MethodPost, "/", strings.NewReader("{}")))
		if unsigned.Code != http.StatusUnauthorized {
			t.Errorf("an unsigned request: %d", unsigned.Code)
		}
	})
}
