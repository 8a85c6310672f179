package apitest_test

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/gatewaytest"
	"parley/node/nodetest"
	"parley/service/backend"
	"parley/service/ratinglink"
)

// rater is a customer who has got a rating e-mail.
type rater struct {
	*rig
	contact, ticket id.ID
	token           string // valid for a day
}

func newRater(t *testing.T, language string) *rater {
	r := &rater{rig: newRigWith(t, nodetest.Options{Handlers: nodetest.Deliver}), contact: id.ID{7, 9}}
	server := &centre.MailServer{Host: "mail.example", Security: centre.MailTLS}
	r.configure(&cfg.Command{Body: &cfg.Command_PutMailbox{PutMailbox: &centre.Mailbox{
		Id: gatewaytest.Inbox.Bytes(), Smtp: &centre.Smtp{Server: server, From: "help@shop.example"},
	}}})
	start := &ctc.Command{Body: &ctc.Command_Start{Start: &ctc.Start{
		Key: r.contact.Bytes(), Inbox: gatewaytest.Inbox.Bytes(), Kind: conv.Kind_KIND_TICKET, Language: language,
		Name: "canary", Email: "canary@example.org", Subject: "canary", Message: &conv.Post{Text: "canary"},
	}}}
	reply := r.Node.Do(event.Customer(r.contact), id.Ref{Kind: id.Contact, ID: r.contact}, start)
	r.ticket = id.FromBytes(reply.(*ctc.Reply).Conversation)
	r.Node.PlanRating(r.ticket)
	time.Sleep(time.Hour)
	r.sign(r.ticket, 24*time.Hour)
	return r
}

func (r *rater) sign(c id.ID, validFor time.Duration) {
	link := ratinglink.Link{Conversation: c, Expires: time.Now().Add(validFor)}
	r.token = link.Token(backend.SecretKey(r.Node))
}

// expect sends a form as query and as body. No answer may show anything of the conversation.
func (r *rater) expect(method, form string, status int, text string) answer {
	r.t.Helper()
	req := r.request(method, "/rate/"+r.token+"?"+form, "", []byte(form))
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	got := r.do(req)
	page := string(got.body)
	if got.status != status || !strings.Contains(page, text) || strings.Contains(page, "canary") {
		_, body, _ := strings.Cut(page, "<body>")
		r.t.Fatalf("%s %.40s: %d, want %d with %q:%s", method, form, got.status, status, text, body)
	}
	for name, want := range map[string]string{
		"Cache-Control": "no-store", "Referrer-Policy": "no-referrer", "X-Robots-Tag": "noindex, nofollow",
	} {
		if got.header.Get(name) != want {
			r.t.Errorf("%s: %q", name, got.header.Get(name))
		}
	}
	return got
}

func (r *rater) refused(status int, text string) {
	r.t.Helper()
	r.expect("GET", "score=bad", status, text)
	r.expect("POST", "score=bad", status, text)
}

func (r *rater) stored(score int32, comment string) {
	r.t.Helper()
	v := r.Node.Conversation(r.ticket)
	if v.Score != score || v.Comment != comment {
		r.t.Fatalf("the rating is %d, %q", v.Score, v.Comment)
	}
}

func TestRatingPageStoresOnlyTheForm(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRater(t, "")
		r.expect("HEAD", "score=bad", http.StatusOK, "")
		r.expect("GET", "score=good", http.StatusOK, `value="good" checked`)
		r.expect("GET", "score=other&sent=1", http.StatusOK, "Send rating")
		r.stored(0, "")

		sent := r.expect("POST", "score=good&comment=canary%0D%0Ayes", http.StatusSeeOther, "")
		if sent.header.Get("Location") != r.token+"?sent=1" {
			t.Errorf("the form leads to %s", sent.header.Get("Location"))
		}
		r.stored(3, "canary\nyes")
		r.expect("GET", "sent=1", http.StatusOK, "has been saved")
		r.expect("GET", "score=bad", http.StatusOK, "replaces it")

		longest := strings.Repeat("🙂", 2000)
		r.expect("POST", "score=fine&comment="+url.QueryEscape(longest), http.StatusSeeOther, "")
		time.Sleep(time.Hour + time.Second)
		r.refused(http.StatusGone, "can no longer be changed")
		r.stored(2, longest)
	})
}

func TestRatingPageKeepsTheCommentAfterErrors(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRater(t, "ar-EG")
		const invalid = http.StatusUnprocessableEntity
		r.expect("POST", "comment=</textarea>", invalid, "&lt;/textarea&gt;")
		r.expect("POST", "score=good&comment=%ff", invalid, `lang="ar" dir="rtl"`)
		r.expect("POST", "score=good&comment=%zz", invalid, "")
		r.expect("POST", "score=good&comment="+strings.Repeat("a", 100_000), invalid, "")
		for range 5 {
			r.expect("POST", "score=good&comment="+strings.Repeat("a", 2001), invalid, "aaaaaaa")
		}
		r.expect("POST", "score=good&comment=Quick", http.StatusTooManyRequests, "Quick")
		r.stored(0, "")

		time.Sleep(2 * time.Minute)
		r.Node.Fail(actors.ErrBusy)
		r.expect("POST", "score=good&comment=Quick", http.StatusServiceUnavailable, "Quick")
		r.Node.Fail(nil)
		r.expect("POST", "score=good&comment=Quick", http.StatusSeeOther, "")

		for range 100 {
			r.do(r.request("GET", "/rate/other", "", nil))
		}
		r.expect("GET", "", http.StatusTooManyRequests, "Try again")
	})
}

func TestRatingPageRefusesLinks(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRater(t, "")
		right := r.token
		changed := []string{"", right[:40], right + "a", right + "/a", right + "%0A", right[len(ratinglink.Prefix):]}
		for i := range right {
			other := "a"
			if right[i] == 'a' {
				other = "b"
			}
			changed = append(changed, right[:i]+other+right[i+1:])
		}
		for _, r.token = range changed {
			r.refused(http.StatusNotFound, "not valid")
			time.Sleep(time.Second) // for the limit of the address
		}
		r.sign(id.ID{1, 2, 3}, time.Hour)
		r.refused(http.StatusNotFound, "not valid")
		r.sign(r.ticket, -time.Second)
		r.refused(http.StatusGone, "has expired")

		r.token = right
		r.Node.RotateSecretKey(time.Minute)
		r.expect("GET", "", http.StatusOK, "Send rating")
		time.Sleep(time.Minute)
		r.refused(http.StatusNotFound, "not valid")

		r.sign(r.ticket, time.Hour)
		r.expect("GET", "", http.StatusOK, "Send rating")
		erase := &ctc.Command{Body: &ctc.Command_Erase{Erase: &ctc.Erase{At: time.Now().UnixMilli()}}}
		r.Node.Do(event.System, id.Ref{Kind: id.Contact, ID: r.contact}, erase)
		time.Sleep(time.Minute)
		r.refused(http.StatusNotFound, "not valid")
		r.stored(0, "")
	})
}
