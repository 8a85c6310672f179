package cloudapi

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"reflect"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/channel"
	meta "parley/integration/whatsapp/whatsapptest"
	"parley/internal/outgoing"
	"parley/internal/outgoing/outgoingtest"
)

func clientOf(t *testing.T, h http.Handler) *Client {
	return &Client{
		HTTP: outgoingtest.Client(t, h), URL: "http://graph.test/" + meta.Version,
		AccountID: meta.AccountID, PhoneNumberID: meta.PhoneNumberID, AccessToken: meta.AccessToken,
	}
}

// sendAll returns the messages that the server accepts for the contents.
func sendAll(t *testing.T, to string, contents ...Content) []meta.Sent {
	t.Helper()
	server := meta.New(t)
	c := clientOf(t, server)
	for _, content := range contents {
		if _, err := c.Send(t.Context(), to, content, "ref"); err != nil {
			t.Fatal(err)
		}
	}
	return server.Sent()
}

func TestTextGoesToNumbersAndUserIDs(t *testing.T) {
	for to, sent := range map[string]string{"4915155501": "+4915155501", "DE.1001": "DE.1001"} {
		want := []meta.Sent{{ID: "wamid.out1", To: sent, Reference: "ref", Type: "text", Content: `{"body":"Hello","preview_url":true}`}}
		if got := sendAll(t, to, Text("Hello")...); !reflect.DeepEqual(got, want) {
			t.Errorf("%+v", got)
		}
	}
}

func TestLongTextIsSplitBetweenWords(t *testing.T) {
	sent := sendAll(t, "491", Text(strings.Repeat("größer ", 1000))...)
	if len(sent) != 2 || strings.Count(sent[0].Content+sent[1].Content, "größer") != 1000 {
		t.Errorf("%d messages", len(sent))
	}
}

func TestChoices(t *testing.T) {
	const long = "I would like to return the parcel"
	tests := []struct {
		text   string
		labels []string
		want   []string // a part of each message
	}{
		{"Well?", []string{"Yes", "No", "Later"}, []string{`{"reply":{"id":"2","title":"Later"},"type":"reply"}]},"body":{"text":"Well?"},"type":"button"}`}},
		{"Well?", []string{"A", "B", "C", "D"}, []string{`{"action":{"button":"Choose","sections":[{"rows":[{"id":"0","title":"A"}`}},
		{"Well?", []string{"A", "A"}, []string{`"type":"list"`}},
		{"Well?", []string{long}, []string{`{"description":"` + long + `","id":"0","title":"I would like to return …"}`}},
		{strings.Repeat("a", 1025), []string{"Yes"}, []string{`"body":"aaa`, `"body":{"text":"Choose"}`}},
		{strings.Repeat("a", 1025) + "\n\nWell?", []string{"Yes"}, []string{`aaa"`, `"body":{"text":"Well?"}`}},
		{"", []string{"Yes"}, []string{`"body":{"text":"Choose"}`}},
	}
	for _, tt := range tests {
		var choices []Choice
		for i, label := range tt.labels {
			choices = append(choices, Choice{fmt.Sprint(i), label})
		}
		sent := sendAll(t, "491", Choices(tt.text, choices, "Choose")...)
		if len(sent) != len(tt.want) {
			t.Fatalf("%v: %+v", tt.labels, sent)
		}
		for i, want := range tt.want {
			if !strings.Contains(sent[i].Content, want) {
				t.Errorf("%v: %s lacks %s", tt.labels, sent[i].Content, want)
			}
		}
	}
}

func TestOutcomes(t *testing.T) {
	says := func(status int, body string) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(status)
			_, _ = io.WriteString(w, body)
		}
	}
	tests := []struct {
		name   string
		answer http.HandlerFunc
		want   Outcome
		reason string
	}{
		{"window", meta.Error(400, 131047, "Re-engagement message"), Failed, "only a template can be sent (error 131047)."},
		{"rate", meta.Error(400, 131056, "Pair rate limit hit"), Retry, "Too many messages"},
		{"unavailable", meta.Error(500, 131016, "Service unavailable"), Retry, "temporarily"},
		{"new code", meta.Error(400, 139999, "Not on Sundays."), Failed, "WhatsApp reports: Not on Sundays (error 139999)."},
		{"quoted token", meta.Error(400, 100, "Bad "+meta.AccessToken), Failed, "Bad … (error"},
		{"internal error", meta.Error(500, 131000, "Something went wrong"), Unknown, "Something went wrong"},
		{"proxy", says(504, "<html>"), Unknown, "status 504"},
		{"proxy's limit", says(429, ""), Retry, "status 429"},
		{"redirect", says(302, ""), Failed, "status 302"},
		{"another server", says(200, "<html>"), Unknown, "not one of the Graph API"},
		{"no id", says(200, "{}"), Unknown, "not one of the Graph API"},
		{"endless", says(200, strings.Repeat(" ", maxAnswer+1)), Unknown, "too large"},
		{"timeout", func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }, Unknown, "no answer in time"},
		{"broken connection", func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }, Unknown, "connection ended"},
	}
	for _, tt := range tests {
		synctest.Test(t, func(t *testing.T) {
			server := meta.New(t)
			server.Script(tt.answer)
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			_, err := clientOf(t, server).Send(ctx, "491", Text("Hello")[0], "ref")
			if err == nil || OutcomeOf(err) != tt.want || !strings.Contains(err.Error(), tt.reason) || len(server.Sent()) > 0 {
				t.Errorf("%s: outcome %d: %v", tt.name, OutcomeOf(err), err)
			}
		})
	}
}

func TestAMessageThatDidNotLeaveIsRepeated(t *testing.T) {
	c := clientOf(t, nil)
	c.HTTP = outgoing.New(outgoing.Options{Transport: &http.Transport{DialContext: func(context.Context, string, string) (net.Conn, error) {
		return nil, errors.New("connection refused")
	}}})
	if _, err := c.Send(t.Context(), "491", Text("Hello")[0], "ref"); err == nil || OutcomeOf(err) != Retry {
		t.Error(err)
	}
}

func TestUpload(t *testing.T) {
	tests := []struct {
		file       File
		want       string
		caption    bool
		uploadedAs string
	}{
		{File{"a.png", "image/png", []byte("picture")}, "image", true, "image/png"},
		{File{"a.png", "image/png", make([]byte, maxImage+1)}, "document", true, "image/png"},
		{File{"a.webp", "image/webp", []byte("picture")}, "document", true, "image/webp"},
		{File{"a.mp3", "audio/mpeg", []byte("sound")}, "audio", false, "audio/mpeg"},
		{File{"a.m4a", "audio/x-m4a", []byte("sound")}, "audio", false, "audio/mp4"},
		{File{`Größe "1".pdf`, "", []byte("text")}, "document", true, "application/pdf"},
	}
	server := meta.New(t)
	c := clientOf(t, server)
	for i, tt := range tests {
		content, err := c.Upload(t.Context(), tt.file)
		if err != nil {
			t.Fatal(err)
		}
		content.Caption("Look")
		if _, err := c.Send(t.Context(), "491", content, "ref"); err != nil {
			t.Fatal(err)
		}
		if got := server.Sent()[i]; got.Type != tt.want || got.File.Type != tt.uploadedAs || got.File.Name != tt.file.Name || got.File.Data != string(tt.file.Data) || strings.Contains(got.Content, "Look") != tt.caption {
			t.Errorf("%s: %s %s", tt.file.Name, got.Type, got.Content)
		}
	}
}

// What the conversation accepts in a reply can be uploaded, and nothing else is tried.
func TestTypesOfFiles(t *testing.T) {
	c := clientOf(t, meta.New(t))
	for _, one := range append([]string{"image/gif", "image/heic", ".zip", ""}, channel.WhatsApp.FileTypes...) {
		f := File{Name: "a" + strings.ToUpper(one), Type: one, Data: []byte("content")}
		if _, err := c.Upload(t.Context(), f); (err == nil) != channel.WhatsApp.Takes(f.Name, f.Type) || err != nil && OutcomeOf(err) != Failed {
			t.Errorf("%s: %v", one, err)
		}
	}
}

func TestAnExpiredAddressIsReplaced(t *testing.T) {
	server, expired := meta.New(t), 3
	c := clientOf(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/attachments/") && expired > 0 {
			expired--
			http.NotFound(w, r)
			return
		}
		server.ServeHTTP(w, r)
	}))
	stored := server.Store(meta.File{Type: "image/png", Data: "picture"})
	if _, err := c.Download(t.Context(), stored, 7); err == nil || OutcomeOf(err) != Retry {
		t.Errorf("after two expired addresses: %v", err)
	}
	if data, err := c.Download(t.Context(), stored, 7); string(data) != "picture" {
		t.Errorf("after one: %q, %v", data, err)
	}
}

func TestDownload(t *testing.T) {
	server := meta.New(t)
	c, stored := clientOf(t, server), server.Store(meta.File{Type: "image/png", Data: "picture"})
	if data, err := c.Download(t.Context(), stored, 7); err != nil || string(data) != "picture" {
		t.Errorf("%q, %v", data, err)
	}
	if _, err := c.Download(t.Context(), stored, 6); !errors.Is(err, errTooLarge) {
		t.Errorf("above the limit: %v", err)
	}
	if _, err := c.Download(t.Context(), "1", 7); OutcomeOf(err) != Failed {
		t.Errorf("expired: %v", err)
	}
	for host, want := range map[string]string{"graph.test": "larger than the limit", "other.test": "not WhatsApp's"} {
		c := clientOf(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Host != "graph.test" {
				t.Errorf("%s has got the token", r.Host)
			}
			_, _ = fmt.Fprintf(w, `{"url":"http://%s/file","file_size":"1"}`, host)
		}))
		if _, err := c.Download(t.Context(), "1", 7); OutcomeOf(err) != Failed || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", host, err)
		}
	}
}

func TestWhoGetsTheToken(t *testing.T) {
	for file, want := range map[string]bool{
		"https://graph.example/file": true, "https://lookaside.fbsbx.com/whatsapp_business/attachments/?mid=1": true,
		"http://graph.example/file": false, "https://graph.example:8443/": false, "http://lookaside.fbsbx.com/": false, "": false,
		"https://lookaside.fbsbx.com.example/": false, "https://lookaside.fbsbx.com@other.example/": false,
	} {
		if mayGetToken("https://graph.example/v25.0", file) != want {
			t.Errorf("%s: want %v", file, want)
		}
	}
}

func TestTemplates(t *testing.T) {
	c := clientOf(t, meta.New(t))
	all, err := c.Templates(t.Context())
	var listed []string
	for _, one := range all {
		listed = append(listed, fmt.Sprint(one.Name, " ", one.Language, one.Parameters, one.Examples))
	}
	if want := []string{
		"follow_up en_US[1 2] map[1:Mia 2:A-7]", "follow_up de[2 1] map[]", "follow_up_plain en_US[] map[]",
		"parcel en_US[header.image day button.1] map[button.1:A-7 day:Monday]",
	}; err != nil || !reflect.DeepEqual(listed, want) {
		t.Fatal(listed, err)
	}
	tests := []struct {
		template      Template
		values        map[string]string
		text, content string
	}{
		{all[1], map[string]string{"1": "{{2}}", "2": "A-7"}, "Zur Bestellung A-7 gibt es Neues, {{2}}.",
			`{"components":[{"parameters":[{"text":"{{2}}","type":"text"},{"text":"A-7","type":"text"}],"type":"body"}],"language":{"code":"de","policy":"deterministic"},"name":"follow_up"}`},
		{all[2], nil, "May we write to you?", `{"language":{"code":"en_US","policy":"deterministic"},"name":"follow_up_plain"}`},
		{all[3], map[string]string{"header.image": "https://shop.example/a.png", "day": "Monday", "button.1": "A-7"},
			"https://shop.example/a.png\n\nYour parcel arrives on Monday.\n\nExample Shop\n\n[Change the day]\n\nTrack: https://shop.example/track/A-7",
			`{"components":[{"parameters":[{"image":{"link":"https://shop.example/a.png"},"type":"image"}],"type":"header"},` +
				`{"parameters":[{"parameter_name":"day","text":"Monday","type":"text"}],"type":"body"},` +
				`{"index":"1","parameters":[{"text":"A-7","type":"text"}],"sub_type":"url","type":"button"}],"language":{"code":"en_US","policy":"deterministic"},"name":"parcel"}`},
	}
	for _, tt := range tests {
		encoded, text, err := tt.template.Fill(tt.values)
		content, bad := Filled(encoded)
		if err != nil || bad != nil || text != tt.text {
			t.Fatalf("%q, %v", text, err)
		}
		if got := sendAll(t, "491", content)[0].Content; got != tt.content {
			t.Errorf("%s", got)
		}
	}
	for want, values := range map[string]map[string]string{
		"day needs a value":  {"header.image": "https://shop.example/a.png", "button.1": "x"},
		"must be one line":   {"header.image": "https://shop.example/a.png", "day": "a\nb", "button.1": "x"},
		"the public address": {"header.image": "a.png", "day": "x", "button.1": "x"},
		`no parameter "1"`:   {"1": "x"},
	} {
		if _, _, err := all[3].Fill(values); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: %v", values, err)
		}
	}
}
