package articles_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/articles"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

var (
	proposed   = protocol.CustomerQuestions{Kind: protocol.QuestionsProposed}
	unanswered = protocol.CustomerQuestions{Kind: protocol.QuestionsUnanswered}
)

// indexed is how long the search index may take for what was written.
const indexed = 2 * time.Minute

// wantQuestions compares a list with entries of the form "count text", in any order, and returns it.
func wantQuestions(t *testing.T, who *Client, q protocol.CustomerQuestions, want ...string) []protocol.CustomerQuestion {
	t.Helper()
	all := Do[protocol.CustomerQuestionsOK](who, "customer_questions", q).Questions
	var got []string
	for _, question := range all {
		got = append(got, fmt.Sprint(question.Count, " ", question.Text))
	}
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		t.Fatalf("%s: got %q, want %q", q.Kind, got, want)
	}
	return all
}

func TestApprovedQuestionFindsItsArticle(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		const question = "Can I swap these boots?"
		boss, article := r.As(service.Supervisor), writeArticle(r, protocol.Article{Title: "Returns"})
		conv := chatWithAna(r, 1, "hi")
		Do[any](r.Visitor(1), "send", protocol.Send{Conv: conv, Text: question})
		Do[any](r.As(service.Agent), "note", protocol.Send{Conv: conv, Text: "Is this customer a fraud?"})
		Do[any](r.As(service.Agent), "send", protocol.Send{Conv: conv, Article: article})
		Do[any](r.Visitor(2), "start", protocol.Start{Text: "Swap my boots"})
		r.Pass(time.Second)
		wantQuestions(t, boss, proposed, "1 "+question)
		r.Pass(indexed)
		wantQuestions(t, boss, unanswered, "1 Swap my boots")
		one, other := proposed, proposed
		one.Article, other.Article = article, writeArticle(r, protocol.Article{Title: "Invoices"})
		wantQuestions(t, boss, other)
		q := wantQuestions(t, boss, one, "1 "+question)[0]
		if q.Article != article || q.Title != "Returns" || q.Conv != conv {
			t.Errorf("%+v", q)
		}
		for _, bad := range []protocol.ApproveQuestion{
			{Question: "AAAA", Article: article, Text: question},
			{Question: q.ID, Article: article, Text: " "},
			{Question: q.ID, Article: article, Text: strings.Repeat("a", articles.MaxQuestion+1)},
			{Question: q.ID, Text: question},
		} {
			if a := boss.Call("approve_question", bad); a.Code() != protocol.Invalid {
				t.Errorf("%+v: %+v", bad, a.Error)
			}
		}
		for range 2 {
			Do[any](boss, "approve_question", protocol.ApproveQuestion{Question: q.ID, Article: article, Text: "Swap boots for a size up"})
		}
		stored := boss.Call("articles", protocol.FindArticles{Article: article}).String()
		if !strings.Contains(stored, `"questions":["Swap boots for a size up"]`) {
			t.Errorf("the article is %s", stored)
		}
		wantQuestions(t, boss, proposed)
		wantQuestions(t, boss, unanswered)
	})
}

func TestUnansweredQuestionsAreCountedAndDismissed(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		boss := r.As(service.Supervisor)
		writeArticle(r, protocol.Article{Title: "Changing your password"})
		ask := func(visitor int, text string) {
			Do[any](r.Visitor(byte(visitor+1)), "start", protocol.Start{Text: text})
			r.Pass(time.Second)
		}
		for n, text := range []string{
			"do you sell a gift card", "Gift cards?", "Do you sell gift cards?", "Hello", "Changing my password", "Is there parking?",
		} {
			ask(n, text)
		}
		q := wantQuestions(t, boss, unanswered, "3 Do you sell gift cards?", "1 Is there parking?")[0]
		if !slices.Equal(q.Similar, []string{"Gift cards?"}) {
			t.Errorf("the first question is %+v", q)
		}
		elsewhere := unanswered
		elsewhere.Inbox = id.Format(id.Inbox, gatewaytest.Other)
		wantQuestions(t, boss, elsewhere)

		Do[any](boss, "dismiss_question", protocol.DismissQuestion{Question: q.ID})
		ask(9, "Do you sell gift cards online?")
		wantQuestions(t, r.As(service.Administrator), unanswered, "1 Is there parking?")
		if r.Node.Keeps(articles.Base, "gift") {
			t.Error("the words of a dismissed question are stored")
		}
		Do[any](boss, "dismiss_question", protocol.DismissQuestion{Question: q.ID, Undo: true})
		wantQuestions(t, boss, unanswered, "4 Do you sell gift cards?", "1 Is there parking?")
	})
}

func TestQuestionsGoWithTheirMessages(t *testing.T) {
	for _, list := range []protocol.CustomerQuestions{proposed, unanswered} {
		t.Run(list.Kind, func(t *testing.T) {
			Run(t, func(t *testing.T, r *Centre) {
				boss, article := r.As(service.Supervisor), writeArticle(r, protocol.Article{Title: "Returns"})
				changeShop(r, func(i *centre.Inbox) { i.Style = centre.Style_LIVE }) // resolving closes
				var convs, all []string
				for n, text := range []string{"Aardvark food?", "Badger traps?", "Camel rides?", "Dingo fence?", "Emu eggs?", "Ferret cage?"} {
					conv := chatWithAna(r, byte(n+1), text)
					if list == proposed {
						Do[any](r.As(service.Agent), "send", protocol.Send{Conv: conv, Article: article})
					}
					Do[any](r.As(service.Agent), "resolve", protocol.OfConv{Conv: conv})
					convs, all = append(convs, conv), append(all, "1 "+text)
				}
				r.Pass(indexed)
				wantQuestions(t, boss, list, all...)

				Do[any](boss, "erase", protocol.Erase{Contact: boss.Row(convs[0]).Contact})
				r.Pass(time.Second)
				Do[any](boss, "erase", protocol.Erase{Conv: convs[1]})
				Do[any](boss, "delete", protocol.OfConv{Conv: convs[2]})
				Do[any](boss, "delete_message", protocol.OfMessage{Conv: convs[3], Seq: 2})
				Do[any](boss, "redact_message", protocol.RedactMessage{Conv: convs[4], Seq: 2, Ranges: []protocol.TextRange{{End: 3}}})
				changeShop(r, func(i *centre.Inbox) { i.RedactPatterns = []string{"Ferret"} })
				wantQuestions(t, boss, list, "1 ▇▇▇ eggs?", "1 ▇▇▇▇▇▇ cage?")

				r.Skip(50 * time.Hour)
				changeShop(r, func(i *centre.Inbox) { i.RetentionDays = 1 })
				_, err := r.Node.Eraser.EraseExpired(t.Context())
				r.NoError(err)
				r.Pass(time.Second)
				wantQuestions(t, r.As(service.Administrator), list)
			})
		})
	}
}

func TestQuestionsFollowTheRoleOfTheEditor(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		Do[any](r.Visitor(1), "start", protocol.Start{Text: "Can you call +49 170 1234567 or mail kim@shop.example soon?"})
		r.Pass(indexed)
		const masked = "1 Can you call ••• or mail ••• soon?"
		wantQuestions(t, r.As(service.Administrator), unanswered, masked)
		editor := func(scope string) *Client {
			role := &centre.CustomRole{
				Id: id.ID{15: 1}.Bytes(), Name: "Editor", Base: centre.Role_SUPERVISOR, Scope: scope, MaskContacts: true,
				Permissions: []string{"article.edit"},
			}
			r.Configure(&cfg.Command{Body: &cfg.Command_PutRole{PutRole: role}})
			sofia := proto.CloneOf(r.Node.Config().Agent(gatewaytest.Sofia))
			sofia.CustomRole, sofia.Queues = role.Id, nil
			r.Node.Put(sofia)
			return r.SignIn(gatewaytest.Sofia)
		}
		wantQuestions(t, editor(centre.ScopeAll), unanswered, masked)
		other := Do[protocol.CustomerQuestionsOK](editor(centre.ScopeQueues), "customer_questions", unanswered)
		if len(other.Questions) > 0 || other.Total > 0 {
			t.Errorf("an editor of no queue gets %+v", other)
		}
		_, program := r.Program(protocol.CreateAPIKey{Name: "CMS", Role: "supervisor", Permissions: []string{"article.edit"}})
		if a := program.Call("customer_questions", unanswered); a.Code() != protocol.Forbidden {
			t.Errorf("a program that reads no conversations gets %s", a)
		}
	})
}
