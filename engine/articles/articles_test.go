package articles_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"parley/engine/articles"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/engine/stage"
)

var shop, bank, ana, sofia = stage.ID(1), stage.ID(2), stage.ID(11), stage.ID(12)

func newStage() *stage.Stage {
	return stage.New(articles.Type(), articles.Base, (&centre.Config{
		Inboxes: map[id.ID]*centre.Inbox{shop: {Id: shop.Bytes()}, bank: {Id: bank.Bytes()}},
		Agents:  map[id.ID]*centre.Agent{ana: {Id: ana.Bytes()}, sofia: {Id: sofia.Bytes(), Role: centre.Role_SUPERVISOR}},
	}).Index())
}

func put(a *art.Article) *art.Command {
	return &art.Command{Body: &art.Command_Put{Put: &art.Put{Article: a}}}
}

func suggest(text, language string, inbox id.ID) *art.Command {
	return &art.Command{Body: &art.Command_Suggest{Suggest: &art.Suggest{Text: text, Language: language, Inbox: inbox.Bytes()}}}
}

func find(query string, after []byte, limit uint32) *art.Command {
	return &art.Command{Body: &art.Command_Find{Find: &art.Find{Query: query, After: after, Limit: limit}}}
}

func remove(i []byte) *art.Command {
	return &art.Command{Body: &art.Command_Remove{Remove: &art.Remove{Id: i}}}
}

func counted(c ...*art.Counts) *art.Command {
	return &art.Command{Body: &art.Command_Count{Count: &art.Count{Counts: c}}}
}

// do sends a command that has to succeed.
func do(t *testing.T, s *stage.Stage, by event.Author, c *art.Command) *art.Reply {
	t.Helper()
	out, err := s.Command(by, c)
	if err != nil {
		t.Fatalf("%v: %v", c, err)
	}
	r, _ := out.Reply.(*art.Reply)
	return r
}

func titles(r *art.Reply) string {
	var all []string
	for _, f := range r.Found {
		all = append(all, f.Article.Title)
	}
	return strings.Join(all, " | ")
}

// base is what a small shop has written.
func base(t *testing.T) *stage.Stage {
	s := newStage()
	for _, a := range []*art.Article{
		{Title: "Returning an item", Text: "Send it back within 30 days. The label for the parcel is in your account.", Language: "en"},
		{Title: "Where is my order?", Text: "You have a link to the carrier in the e-mail about your order. Parcels take two to four days.", Language: "en"},
		{Title: "Changing your password", Text: "Open your account and choose a new password. We send a link if you have forgotten it.", Language: "en"},
		{Title: "Paying by invoice", Text: "You have 14 days after the parcel has arrived.", Language: "en"},
		{Title: "Artikel zurückgeben", Text: "Schicken Sie ihn innerhalb von 30 Tagen zurück. Das Etikett für das Paket ist in Ihrem Konto.", Language: "de"},
		{Title: "返品について", Text: "商品は30日以内に返品できます。", Language: "ja"},
		{Title: "Blocking a card", Text: "Call us at once, day and night, and have the number of your card at hand.", Language: "en", Inbox: bank.Bytes()},
	} {
		do(t, s, event.Agent(sofia), put(a))
	}
	return s
}

func TestSuggest(t *testing.T) {
	s := base(t)
	for _, c := range []struct{ text, language, want string }{
		{"Hi, can I return the jacket I bought last week?", "en-GB", "Returning an item"},
		{"hello where is my order 4711", "en", "Where is my order?"},
		{"I forgot my PASSWORD", "en", "Changing your password"},
		{"Ich möchte eine Jacke zurueckgeben oder zurückgeben", "de", "Artikel zurückgeben"},
		{"zurückgegebene Artikel", "de-AT", "Artikel zurückgeben"},
		{"返品したいです", "ja", "返品について"},
		{"my card was stolen", "en", ""},
		{"Hi", "en", ""},
		{"Do you have days?", "en", ""},
		{"I want to return an item", "de", ""},
		{"password", "", "Changing your password"},
		{"", "en", ""},
		{"🙂 ??? !!!", "en", ""},
		{"What is it that you can do for me?", "en", ""},
		{"pasword forgoten", "en", "Changing your password"},
		{strings.Repeat("password ", 1111), "en", "Changing your password"},
		{strings.Repeat("x", 10_000), "en", ""},
	} {
		if got := titles(do(t, s, event.System, suggest(c.text, c.language, shop))); got != c.want {
			t.Errorf("%.60q in %s: %q, want %q", c.text, c.language, got, c.want)
		}
	}
	if got := titles(do(t, s, event.System, suggest("how do I block my card?", "en", bank))); got != "Blocking a card" {
		t.Errorf("in the inbox of the article: %q", got)
	}
}

func TestFindAndCount(t *testing.T) {
	s := base(t)
	first := do(t, s, event.Agent(ana), find("account", nil, 1))
	if titles(first) != "Returning an item" || !first.More {
		t.Errorf("%v", first)
	}
	next := do(t, s, event.Agent(ana), find("account", first.Found[0].After, 1))
	if titles(next) != "Changing your password" || next.More {
		t.Errorf("%v", next)
	}
	i := next.Found[0].Article.Id
	do(t, s, event.System, counted(&art.Counts{Id: i, Suggested: 3, Solved: 1}, &art.Counts{Id: ana.Bytes(), Solved: 9}))
	do(t, s, event.System, counted(&art.Counts{Id: i, Suggested: 1}))
	do(t, s, event.Agent(sofia), put(&art.Article{Id: i, Title: "Passwords", Text: "x"}))
	if f := do(t, s, event.Agent(ana), find("passw", nil, 9)).Found; len(f) != 1 || f[0].Suggested != 4 || f[0].Solved != 1 {
		t.Errorf("%v", f)
	}
	if err := s.Check(); err != nil {
		t.Error(err)
	}
	do(t, s, event.Agent(sofia), remove(i))
	if got := titles(do(t, s, event.System, suggest("password", "", shop))); got != "" {
		t.Errorf("a removed article is suggested: %s", got)
	}
	if err := s.Check(); err != nil {
		t.Error(err)
	}
}

func TestRefusals(t *testing.T) {
	s, ok := newStage(), &art.Article{Title: "x", Text: "x"}
	for _, c := range []struct {
		name string
		by   event.Author
		cmd  *art.Command
		want string
	}{
		{"an agent writes", event.Agent(ana), put(ok), "forbidden"},
		{"a customer asks", event.Customer(ana), find("", nil, 1), "forbidden"},
		{"somebody unknown", event.Agent(stage.ID(99)), find("", nil, 1), "forbidden"},
		{"an agent counts", event.Agent(sofia), counted(&art.Counts{Id: ana.Bytes(), Solved: 1}), "forbidden"},
		{"the system writes", event.System, put(ok), "forbidden"},
		{"no title", event.Agent(sofia), put(&art.Article{Title: " ", Text: "x"}), "title"},
		{"a long title", event.Agent(sofia), put(&art.Article{Title: strings.Repeat("ä", 201), Text: "x"}), "title"},
		{"no text", event.Agent(sofia), put(&art.Article{Title: "x"}), "text"},
		{"a long text", event.Agent(sofia), put(&art.Article{Title: "x", Text: strings.Repeat("ä", 20_001)}), "text"},
		{"no language", event.Agent(sofia), put(&art.Article{Title: "x", Text: "x", Language: "English"}), "language"},
		{"an unknown inbox", event.Agent(sofia), put(&art.Article{Title: "x", Text: "x", Inbox: ana.Bytes()}), "inbox"},
		{"an unknown article", event.Agent(sofia), put(&art.Article{Id: ana.Bytes(), Title: "x", Text: "x"}), "not_found"},
		{"nothing to remove", event.Agent(sofia), remove(ana.Bytes()), "not_found"},
		{"nothing", event.Agent(sofia), &art.Command{}, "unknown_command"},
		{"no article", event.Agent(sofia), put(nil), "title"},
	} {
		if _, err := s.Command(c.by, c.cmd); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v, want %s", c.name, err, c.want)
		}
	}
	env := s.Env()
	env.ClusterVersion = 2
	if _, err := s.Machine.Decide(entity.Input{By: event.Agent(sofia), Body: put(ok)}, env); !errors.Is(err, entity.ErrClusterVersion) {
		t.Errorf("in a cluster of the previous version: %v", err)
	}
}

func TestFullKnowledgeBase(t *testing.T) {
	s := newStage()
	for n := range articles.MaxArticles {
		do(t, s, event.Agent(sofia), put(&art.Article{Title: fmt.Sprintf("Model m%d", n), Text: fmt.Sprintf("The model m%d is delivered with a cable.", n)}))
	}
	if _, err := s.Command(event.Agent(sofia), put(&art.Article{Title: "x", Text: "x"})); !errors.Is(err, articles.ErrTooMany) {
		t.Errorf("one more: %v", err)
	}
	if got := titles(do(t, s, event.System, suggest("Which cable is delivered with my m1234?", "en", shop))); got != "Model m1234" {
		t.Error(got)
	}
	do(t, s, event.Agent(sofia), put(&art.Article{Id: do(t, s, event.System, find("m7", nil, 1)).Found[0].Article.Id, Title: "Password", Text: "x"}))
	wantFirst(t, s, "my pasword", "Password")
}

func TestGolden(t *testing.T) {
	s := newStage()
	i := do(t, s, event.Agent(sofia), put(&art.Article{Title: "Returns", Text: "Within 30 days.", Language: "en", Inbox: shop.Bytes()})).Id
	j := do(t, s, event.Agent(sofia), put(&art.Article{Title: "Invoices", Text: "14 days."})).Id
	do(t, s, event.System, counted(&art.Counts{Id: i, Suggested: 3, Solved: 1}))
	do(t, s, event.Agent(sofia), remove(j))
	review := &art.ReviewQuestion{Keys: [][]byte{j}, Article: i, Text: "Can I swap it?"}
	do(t, s, event.Agent(sofia), &art.Command{Body: &art.Command_ReviewQuestion{ReviewQuestion: review}})
	shown := &art.Impressions{Counts: []*art.Impression{{Rule: i, Queue: j, Count: 7}}}
	do(t, s, event.System, &art.Command{Body: &art.Command_CountImpressions{CountImpressions: shown}})
	orders := do(t, s, event.Agent(sofia), putCategory(nil, "Orders", 0)).Id
	account := do(t, s, event.Agent(sofia), putCategory(nil, "Account", 1)).Id
	do(t, s, event.Agent(sofia), put(&art.Article{Title: "Tracking", Text: "By e-mail.", Category: orders, Questions: []string{"Where is it?"}}))
	do(t, s, event.Agent(sofia), removeCategory(account))
	do(t, s, event.System, counted(&art.Counts{Id: i, Helpful: 2, Unhelpful: 1}))
	do(t, s, event.Agent(sofia), addPicture([32]byte{1}))
	do(t, s, event.Agent(sofia), addPicture([32]byte{2}))
	do(t, s, event.Agent(sofia), putWithPicture([32]byte{1}))
	s.Advance(articles.UnusedPictureLife)
	s.Wake()
	s.Golden(t, "articles")
}
