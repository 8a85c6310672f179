package articles_test

import (
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/markup"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

func writeArticle(r *Centre, a protocol.Article) string {
	a.Text = "See your account."
	return Do[protocol.OfArticle](r.As(service.Supervisor), "put_article", protocol.PutArticle{Article: a}).Article
}

func changeShop(r *Centre, change func(*centre.Inbox)) {
	inbox := proto.CloneOf(r.Node.Config().Inbox(gatewaytest.Inbox))
	change(inbox)
	r.Configure(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}})
}

// chatWithAna starts a conversation of a visitor, and assigns it to the agent.
func chatWithAna(r *Centre, visitor byte, text string) string {
	name := Do[protocol.StartOK](r.Visitor(visitor), "start", protocol.Start{Text: text}).Conv
	c, err := id.Parse(id.Conversation, name)
	r.NoError(err)
	r.Node.Connect(gatewaytest.Ana)
	r.Node.Assign(c, gatewaytest.Ana)
	return name
}

func newestMessage(who *Client, conv string) (m protocol.PublicMessage) {
	type history struct {
		Events []struct {
			Ev   string
			Body struct {
				Text    string
				Article *protocol.ArticleCard
			}
		}
	}
	for _, e := range Do[history](who, "history", protocol.History{Conv: conv}).Events {
		if e.Ev == "message" {
			m.Text, m.Article = e.Body.Text, e.Body.Article
		}
	}
	return m
}

func TestArticleIsSentAsCardAndLink(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		r.App.Env.PublicURL = "https://chat.example/2468"
		changeShop(r, func(i *centre.Inbox) { i.RedactPatterns = []string{`\d{4}`} })
		agent, conv := r.As(service.Agent), chatWithAna(r, 1, "Hello")
		for _, title := range []string{"Returns", "Returns [EU]", "Orders at shop.example"} {
			article := writeArticle(r, protocol.Article{Title: title})
			send, key := protocol.Send{Conv: conv, Text: "For order 1234:", Article: article}, r.Key()
			sent := Must[protocol.SendOK](t, agent.CallKey(key, "send", send))
			url := "https://chat.example/2468/articles/" + id.Format(id.Inbox, gatewaytest.Inbox) + "/" + article
			for _, reader := range []*Client{agent, r.Visitor(1)} {
				m := newestMessage(reader, conv)
				if m.Article == nil || *m.Article != (protocol.ArticleCard{Article: article, Title: title, URL: url}) {
					t.Errorf("%s: card %+v", title, m.Article)
				}
				html := markup.Renderer{HTML: true}.Render(m.Text)
				if !strings.HasPrefix(m.Text, "For order ▇▇▇▇:\n\n") || !strings.Contains(html, `href="`+url+`"`) {
					t.Errorf("%s: text %q is shown as %s", title, m.Text, html)
				}
			}
			renamed := protocol.PutArticle{ID: article, Title: "Renamed", Text: "Text"}
			Do[protocol.OfArticle](r.As(service.Supervisor), "put_article", renamed)
			if again := Must[protocol.SendOK](t, agent.CallKey(key, "send", send)); again.Seq != sent.Seq {
				t.Errorf("a repetition has the seq %d, want %d", again.Seq, sent.Seq)
			}
		}
	})
}

func TestOnlyPublicArticlesAreSent(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		agent, conv := r.As(service.Agent), chatWithAna(r, 1, "Hello")
		send := func(a protocol.Article) protocol.Send {
			a.Title = "Returns"
			return protocol.Send{Conv: conv, Article: writeArticle(r, a)}
		}
		public := send(protocol.Article{})
		for name, a := range map[string]Answer{
			"draft":       agent.Call("send", send(protocol.Article{State: protocol.ArticleDraft})),
			"internal":    agent.Call("send", send(protocol.Article{State: protocol.ArticleInternal})),
			"other inbox": agent.Call("send", send(protocol.Article{Inbox: id.Format(id.Inbox, gatewaytest.Other)})),
			"no id":       agent.Call("send", protocol.Send{Conv: conv, Article: "x"}),
			"note":        agent.Call("note", public),
			"customer":    r.Visitor(1).Call("send", public),
		} {
			if a.Code() != protocol.Invalid || a.Detail("field") != "article" {
				t.Errorf("%s: %+v", name, a.Error)
			}
		}
		_, program := r.Program(protocol.CreateAPIKey{Name: "Shop", Role: "supervisor", Permissions: []string{"conversation.reply"}})
		Do[any](program, "send", public)
		public.Text = strings.Repeat("a", 9_990)
		if a := agent.Call("send", public); a.Code() != protocol.TextTooLong {
			t.Errorf("no room for the link: %+v", a.Error)
		}
	})
}

func TestCardGoesWithItsMessage(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		agent, boss, conv := r.As(service.Agent), r.As(service.Supervisor), chatWithAna(r, 1, "Hello")
		article := writeArticle(r, protocol.Article{Title: "Zebra"})
		send := func() uint64 {
			return Do[protocol.SendOK](agent, "send", protocol.Send{Conv: conv, Article: article}).Seq
		}
		Do[any](boss, "delete_message", protocol.OfMessage{Conv: conv, Seq: send()})
		title := []protocol.TextRange{{Start: 1, End: 6}}
		Do[any](boss, "redact_message", protocol.RedactMessage{Conv: conv, Seq: send(), Ranges: title})
		for _, reader := range []*Client{agent, r.Visitor(1)} {
			if a := reader.Call("history", protocol.History{Conv: conv}); strings.Contains(a.String(), "Zebra") {
				t.Errorf("the title is in %s", a)
			}
		}
		send()
		Do[any](boss, "erase", protocol.Erase{Conv: conv})
		r.Pass(time.Second)
		c, _ := id.Parse(id.Conversation, conv)
		if ref := (id.Ref{Kind: id.Conversation, ID: c}); r.Node.Keeps(ref, "Zebra") || r.Node.Keeps(ref, article) {
			t.Error("the card is stored after an erasure")
		}
	})
}

func TestArticleIsOnlyALinkBelowClusterVersion6(t *testing.T) {
	RunWith(t, gatewaytest.Options{ClusterVersion: 5}, func(t *testing.T, r *Centre) {
		agent, conv := r.As(service.Agent), chatWithAna(r, 1, "Hello")
		Do[any](agent, "send", protocol.Send{Conv: conv, Article: writeArticle(r, protocol.Article{Title: "Returns"})})
		if m := newestMessage(agent, conv); m.Article != nil || !strings.HasPrefix(m.Text, "[Returns](") {
			t.Errorf("%+v", m)
		}
	})
}
