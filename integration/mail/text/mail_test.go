package text_test

import (
	"net/mail"
	"regexp"
	"strings"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/integration/mail/text"
)

func posted(seq, pub uint64, by event.Author, text string, note bool) event.Event {
	return event.Event{Seq: seq, Pub: pub, At: time.Unix(1_700_000_000, 0), By: by, Body: &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: text, Note: note}}}}
}

// Notes and deleted messages have marks by which they would be found.
func TestOnlyWhatTheCustomerSees(t *testing.T) {
	agent, customer := event.Agent(id.ID{1}), event.Customer(id.ID{2})
	v := &conv.View{Name: "Anna", Deleted: []uint64{4}}
	c := &centre.Config{Agents: map[id.ID]*centre.Agent{{1}: {Name: "Marta"}}}
	all := text.Messages([]event.Event{
		posted(1, 1, customer, "Where is it?", false), posted(2, 0, agent, "SECRET-NOTE", true), posted(3, 2, agent, "SECRET-NOTE with a number", true),
		posted(4, 3, agent, "SECRET-DELETED", false), posted(5, 4, agent, "On its way", false),
	}, v, c)
	_, plain, html := (&text.Mail{Kind: text.Transcript, Messages: all, Name: "Anna"}).Content()
	for _, s := range []string{plain, html} {
		if strings.Contains(s, "SECRET") || !strings.Contains(s, "Marta, 2023-11-14 22:13") || !strings.Contains(s, "On its way") || strings.Index(s, "Where") > strings.Index(s, "On its") {
			t.Errorf("%s", s)
		}
	}
}

func TestMessagesHaveTheAliasAndThePublicName(t *testing.T) {
	inbox := id.ID{3}
	c := &centre.Config{
		Agents:  map[id.ID]*centre.Agent{{1}: {Name: "Marta", Alias: "Mia"}},
		Inboxes: map[id.ID]*centre.Inbox{inbox: {Name: "Shop 2", PublicName: "Nordlicht"}},
	}
	all := text.Messages([]event.Event{posted(1, 1, event.System, "Welcome", false), posted(2, 2, event.Agent(id.ID{1}), "Hello", false)}, &conv.View{Inbox: inbox.Bytes()}, c)
	if len(all) != 2 || all[0].Author != "Nordlicht" || all[1].Author != "Mia" {
		t.Errorf("%+v", all)
	}
}

func TestABotIsLabelledAndItsChoicesAreListed(t *testing.T) {
	e := posted(1, 1, event.Bot(id.ID{1}), "What for?", false)
	e.Body.(*conv.Event).GetPosted().Choices = []*conv.Choice{{Label: "A <b>refund", Value: "r-4711"}}
	_, plain, html := (&text.Mail{Kind: text.Transcript, Messages: text.Messages([]event.Event{e}, &conv.View{}, &centre.Config{})}).Content()
	if !strings.Contains(plain, "(bot), ") || !strings.Contains(plain, "What for?\n• A <b>refund") || !strings.Contains(html, "• A &lt;b&gt;refund") || strings.Contains(plain+html, "r-4711") {
		t.Errorf("%s\n%s", plain, html)
	}
	letter := text.Mail{Kind: text.Reply, Messages: text.Messages([]event.Event{e}, &conv.View{}, &centre.Config{})}
	if _, plain, _ := letter.Content(); !strings.HasSuffix(plain, "(bot)\n") {
		t.Error(plain)
	}
}

func TestOnlyAReplyWithoutAPersonIsAutoSubmitted(t *testing.T) {
	agent, rule := event.Agent(id.ID{1}), event.Rule(id.ID{2})
	for _, tt := range []struct {
		second event.Author
		want   bool
	}{{agent, false}, {rule, true}, {event.System, true}} {
		all := text.Messages([]event.Event{posted(1, 1, rule, "We have your message", false), posted(2, 2, tt.second, "Hello", false)}, &conv.View{}, &centre.Config{})
		data, err := (&text.Mail{Kind: text.Reply, Messages: all, From: "help@shop.example", To: "anna@example.org", ID: "a@b"}).Bytes()
		if got := strings.Contains(string(data), "Auto-Submitted: auto-generated"); err != nil || got != tt.want || all[1].Customer {
			t.Errorf("by %v: automatic %v, by the customer %v, %v", tt.second.Kind, got, all[1].Customer, err)
		}
	}
}

// What people enter can neither add headers nor links, nor close an element.
func TestValuesAreNeitherHeadersNorLinks(t *testing.T) {
	evil := "x\r\nBcc: victim@example.org\r\n\r\n<script>[a](https://evil.example)"
	for _, kind := range []text.Kind{text.Unread, text.Reply, text.Transcript, text.Test} {
		m := &text.Mail{Kind: kind, Inbox: evil, Subject: evil, Name: "**[Click](https://evil.example)**", From: "help@shop.example", To: "anna@example.org", ID: "a@b", Date: time.Unix(1, 0)}
		m.Template = "{name} {inbox}\n\n{subject}\n\n{messages}"
		data, err := m.Bytes()
		if err != nil {
			t.Fatal(err)
		}
		got, err := mail.ReadMessage(strings.NewReader(string(data)))
		if err != nil || got.Header.Get("Bcc") != "" || len(got.Header["Subject"]) != 1 {
			t.Errorf("%v %v", err, got.Header)
		}
		if _, _, html := m.Content(); strings.Contains(html, "<a ") || strings.Contains(html, "<script") {
			t.Errorf("%s", html)
		}
	}
}

// The answer to a ticket is answered by e-mail if that arrives, and otherwise in the chat.
func TestAnEmailSaysHowToGoOn(t *testing.T) {
	const page, reply = "https://shop.example/chat", "answer this e-mail"
	for _, c := range []struct {
		kind        text.Kind
		answers     bool
		page, reply bool
	}{{text.Reply, true, false, false}, {text.Reply, false, true, false}, {text.Unread, true, true, true}, {text.Unread, false, true, false}} {
		_, plain, html := (&text.Mail{Kind: c.kind, Answers: c.answers, Link: page}).Content()
		for _, s := range []string{plain, html} {
			if strings.Contains(s, page) != c.page || strings.Contains(s, reply) != c.reply {
				t.Errorf("%+v: %s", c, s)
			}
		}
	}
}

func TestAReplyToATicketIsALetter(t *testing.T) {
	const written = "Dear Greta,\n\n> Is it free?\n\nYes:\n\n- print the label\n- send it\n\nKind regards"
	m := &text.Mail{
		Kind: text.Reply, Name: "Greta", Signature: "Your shop", Answers: true,
		Messages: []text.Message{{
			Author: "Marta", Text: written,
			Files: []*conv.Attachment{{Name: "label.pdf", Size: 1}, {Name: "large.mp4", Size: 1 << 30}},
		}},
		Files: []text.File{{Name: "label.pdf", Data: []byte("x")}},
	}
	m.Links = map[*conv.Attachment]string{m.Messages[0].Files[1]: "https://chat.example/files/a"}
	const letter = written + "\nDownload large.mp4:\nhttps://chat.example/files/a\n"
	for template, want := range map[string]string{
		"": letter + "\nYour shop\n",

		"{hello}\n\n{messages}\n\n{answer}": "Hello Greta,\n\n" + letter +
			"\nTo reply, answer this e-mail.\n",
	} {
		m.Template = template
		_, plain, html := m.Content()
		linked := strings.Contains(html, `<a href="https://chat.example/files/a">Download large.mp4</a>`)
		if plain != want || !linked || strings.Contains(html, "Marta") || strings.Contains(html, "label.pdf") {
			t.Errorf("%q\n%s", plain, html)
		}
	}
}

func TestASignatureHasNoUnfilledVariable(t *testing.T) {
	m := &text.Mail{
		Kind: text.Reply, Name: "<b>Greta</b>", Inbox: "Shop", Number: 7,
		Template:  "Hi {{customer.name|there}}\n\n{messages}\n\n{signature}",
		Signature: "{{agent.name}} of {{inbox.name}}, {{queue.name|support}} {number}{{unknown}}",
		Messages:  []text.Message{{Author: "Marta", Text: "Write `{{agent.name}}`."}},
	}
	_, plain, html := m.Content()
	ends := strings.HasSuffix(plain, "Marta of Shop, support #7\n")
	if !ends || strings.Count(plain, "{{") != 1 || strings.Contains(html, "<b>") {
		t.Errorf("%q\n%s", plain, html)
	}
}

func TestEveryLanguageHasItsWords(t *testing.T) {
	seen := map[string]string{}
	for _, language := range []string{"en", "de-AT", "pl", "fr", "es", "ar"} {
		subject, plain, html := (&text.Mail{Language: language, Inbox: "Shop", Name: "Anna", Link: "https://shop.example/?a&b", Answers: true}).Content()
		if other := seen[subject]; other != "" || strings.ContainsAny(plain, "{}") || !strings.Contains(plain, "Anna") || !strings.Contains(html, "?a&amp;b") {
			t.Errorf("%s (like %s): %s\n%s", language, other, subject, plain)
		}
		seen[subject] = language
	}
}

func TestSenderSignatureAndLogoOfTheInbox(t *testing.T) {
	m := &text.Mail{Kind: text.Unread, Sender: "Nordlicht", From: "help@shop.example", To: "anna@example.org", ID: "a@b", Signature: "Regards from Kiel", Logo: "data:image/png;base64,TE9HTw=="}
	data, err := m.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	for want, n := range map[string]int{`From: "Nordlicht" <help@shop.example>`: 1, "Regards from Kiel": 2, "cid:logo": 1, "Content-Id: <logo>": 1, "TE9HTw": 1} {
		if strings.Count(strings.ReplaceAll(string(data), "=\r\n", ""), want) != n {
			t.Errorf("not %d times %q in\n%s", n, want, data)
		}
	}
}

func TestTheSubjectOfAReplyHasOneRe(t *testing.T) {
	for subject, want := range map[string]string{"Boots": "Re: Boots", "RE: Boots": "RE: Boots", "Refund": "Re: Refund"} {
		if got, _, _ := (&text.Mail{Kind: text.Reply, Subject: subject}).Content(); got != want {
			t.Errorf("%s: %s", subject, got)
		}
	}
}

func TestAttachmentsHaveAType(t *testing.T) {
	for kind, want := range map[string]string{"text/plain; charset=utf-8": "text/plain; charset=utf-8", "image/png": "image/png", "": "application/octet-stream"} {
		m := &text.Mail{Kind: text.Reply, From: "help@example.org", To: "anna@example.org", Files: []text.File{{Name: "März", Type: kind}}}
		raw, err := m.Bytes()
		if _, attachment, _ := strings.Cut(string(raw), "Content-Type: text/html"); err != nil || !strings.Contains(attachment, "Content-Type: "+want+"\r\n") {
			t.Errorf("%q: %v\n%s", kind, err, attachment)
		}
	}
}

func TestAReplyHasTheLanguageAndDirectionOfItsTicket(t *testing.T) {
	for _, tt := range []struct{ language, subject, reply, want string }{
		{"de-DE", "Stuhl", "Morgen", `(?s)^Re: Stuhl\n.*<div dir="ltr">.*Guten Tag Nora Falk,.*Antworten Sie einfach`},
		{"ar-SA", "سؤال", "غدا", `(?s)<div dir="rtl">.*مرحبًا.*<div dir="rtl" style`},
		{"he", "Chair", "**מחר**", `(?s)<div dir="ltr">.*Hello.*<div dir="rtl" style`},
		{"", text.NoSubject, "Tomorrow", `^Conversation #7 with Shop\n`},
	} {
		m := text.Mail{Kind: text.Reply, Language: tt.language, Name: "Nora Falk", Inbox: "Shop", Number: 7, Subject: tt.subject, Answers: true, Messages: []text.Message{{Text: tt.reply}}}
		m.Template = "{hello}\n\n{messages}\n\n{answer}"
		if subject, _, page := m.Content(); !regexp.MustCompile(tt.want).MatchString(subject + "\n" + page) {
			t.Errorf("%s: %s\n%s", tt.language, subject, page)
		}
	}
}
