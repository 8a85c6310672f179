package export

import (
	"strings"
	"testing"

	"parley/gateway/protocol"
)

// A page with every part shows each value and each text, in every language, and no value becomes markup.
func TestAPageShowsEverything(t *testing.T) {
	var given []string
	v := func(name string) string {
		given = append(given, "&lt;i&gt;"+name)
		return "<i>" + name
	}
	values := func(name string) []protocol.DataValue {
		return []protocol.DataValue{{Name: v(name), Value: v(name + " value")}, {Name: "Boxes", Value: 12345678.0}, {Name: "Member", Value: true}}
	}
	data := &protocol.CustomerData{
		Centre: v("centre"), Zone: "Europe/Berlin", LeftOut: 2, Erased: 1,
		Customer: protocol.DataRecord{
			Contact: "ctc_1", Name: v("name"), Email: v("email"), ExternalIDs: []string{"4917"}, SiteID: v("site id"), Since: 1, Labels: []string{v("label")}, Attributes: values("attribute"),
			EarlierNames: []string{v("earlier name")}, EarlierEmails: []string{v("earlier email")}, EarlierAttributes: values("earlier attribute"),
		},
		Records:  []protocol.DataRecord{{Relation: "merged", Name: v("merged")}, {Relation: "signed_in", Name: v("signed in")}, {Relation: "entered"}},
		SetAside: []protocol.DataSetAside{{At: 1, Email: "ann@example.org", Name: v("sender"), Subject: "Away", Preview: v("preview"), Size: 900}},
		Bans:     []protocol.DataBan{{Reason: v("reason"), Range: v("range"), Until: 1}, {EndedAt: 1}},
		Conversations: []protocol.DataConversation{{Kind: "live"}, {
			Kind: "ticket", EndedAt: 1, DeletedAt: 1, Inbox: v("inbox"), Queue: v("queue"), Name: v("given name"), Email: v("given email"), Subject: v("subject"), Topic: v("topic"),
			Page: v("page"), Language: v("language"), Consent: v("consent"), Labels: []string{v("its label")}, Attributes: values("answer"), EarlierAttributes: values("earlier answer"),
			Messages: []protocol.DataMessage{
				{From: "customer", Text: v("text"), Quoted: v("quoted"), Via: "email", Files: []protocol.File{{Name: v("file"), Type: v("type"), Size: 1500}, {Size: 6}}},
				{From: "agent", Name: v("agent"), Note: true, Deleted: true},
			},
			Ratings: []protocol.DataRating{{Score: "bad"}, {Score: "fine"}, {Score: "good", Comment: v("comment")}},
		}},
	}
	for _, language := range languages {
		raw, err := (Exporter{}).Page(data, language)
		page := string(raw)
		if err != nil || strings.Contains(page, "<i>") {
			t.Fatalf("%s: %v\n%s", language, err, page)
		}
		for _, want := range append(given, "12345678", "2 kB", " 6 B", "1970-01-01 01:00:00") {
			if !strings.Contains(page, want) {
				t.Errorf("%s: %s is missing", language, want)
			}
		}
		for key, text := range wordsOf(language) {
			if text == "" || !strings.Contains(page, text) {
				t.Errorf("%s: the text %s is missing", language, key)
			}
		}
	}
}
