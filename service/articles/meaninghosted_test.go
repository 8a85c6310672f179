package articles_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/openai/openaitest"
	. "parley/node/nodetest"
)

// Users of OpenAI's embeddings have measured 350 ms.
func TestASlowServerStillServesTheAssistant(t *testing.T) {
	run(t, func(t *testing.T, r *rig) {
		var chat openaitest.Server
		chat.Script(openaitest.Say("In fünf Tagen."))
		r.Outside.Handle("/v1/chat/completions", &chat)
		bot := protocol.Bot{Name: "Ada", Model: &protocol.Model{URL: settings.URL, Name: "large"}}
		trial := protocol.TestAssistant{Inbox: id.Format(id.Inbox, gatewaytest.Inbox), Text: aboutMoney}
		trial.ID = Do[protocol.Credentials](r.admin, "put_bot", bot).ID
		becomesSlow := func() {
			r.server.set(fault{delay: 350 * time.Millisecond})
			for _, question := range []string{"refund", "a refund", "my refund"} {
				r.suggests(question, "Refunds")
			}
			r.Pass(time.Minute)
		}
		isSlow := func(want bool, indexed int) {
			t.Helper()
			warning := r.App.Meaning.Warning()
			if s := r.hasState("ready", indexed); s.Slow != want || (warning != "") != want {
				t.Errorf("the status is %+v, with the warning %q", s, warning)
			}
		}

		becomesSlow()
		isSlow(true, 3)
		if took := r.suggests(aboutMoney, ""); took > 10*time.Millisecond {
			t.Errorf("a customer still waits for %v", took)
		}
		if got := r.admin.Call("test_assistant", trial); !strings.Contains(got.String(), "Refunds") {
			t.Errorf("the assistant lacks the article: %s", got)
		}
		r.put("", protocol.Article{Title: "New", Text: "Text"})
		isSlow(true, 4)
		r.server.set(fault{})
		r.Pass(time.Minute)
		isSlow(false, 4)

		becomesSlow()
		patient := settings
		patient.WaitMS = 500
		for wait, slow := range map[protocol.Embeddings]bool{settings: true, patient: false} {
			if ok := Do[protocol.TestEmbeddingsOK](r.admin, "test_embeddings", wait); ok.Slow != slow {
				t.Errorf("the test with the wait %d: %+v", wait.WaitMS, ok)
			}
		}
		r.configure(patient)
		isSlow(false, 4)
		r.suggests(aboutParcel, "Delivery times")
	})
}

func TestArticlesAreIndexedWhileTheServerIsTooSlowForQuestions(t *testing.T) {
	run(t, func(t *testing.T, r *rig) {
		r.server.set(fault{delay: 3 * time.Second, refuses: "Secret"})
		for _, question := range []string{"refund", "a refund", "my refund"} {
			r.suggests(question, "Refunds")
		}
		r.Pass(5 * time.Second)
		r.put("", protocol.Article{Title: "New", Text: "Text"})
		r.put("", protocol.Article{Title: "Secret", Text: "Text"})
		r.Pass(time.Minute)
		r.hasState("failing", 4)
		r.server.take()
		r.Pass(time.Minute)
		if texts, _ := r.server.take(); strings.Count(texts, "|") > 1 {
			t.Errorf("within a minute the server gets %q", texts)
		}
	})
}

// putLongArticles adds eight articles of 6 KB, in which no two passages are the same.
func (r *rig) putLongArticles() {
	for article := range 8 {
		var text strings.Builder
		for n := 0; text.Len() < 6000; n++ {
			fmt.Fprintf(&text, "This is sentence %d of a long article. ", n)
		}
		r.put("", protocol.Article{Title: fmt.Sprint("Manual ", article), Text: text.String()})
	}
	r.server.take()
}

// Gemini's free tier takes 100 texts a minute.
func TestARateLimitOnlyDelaysTheIndexing(t *testing.T) {
	for _, retryAfter := range []bool{false, true} {
		t.Run(fmt.Sprint("Retry-After ", retryAfter), func(t *testing.T) {
			run(t, func(t *testing.T, r *rig) {
				r.putLongArticles()
				r.Pass(time.Minute)
				r.server.set(fault{perMinute: 100, retryAfter: retryAfter})
				r.configure(protocol.Embeddings{URL: settings.URL, Model: "other"})
				r.Pass(2 * time.Minute)
				r.hasState("ready", 11)
				sent, _ := r.server.take()
				passages := slices.DeleteFunc(strings.Split(sent, "|"), func(text string) bool {
					return !strings.HasPrefix(text, "Manual")
				})
				slices.Sort(passages)
				if n := len(passages); n <= 100 || len(slices.Compact(passages)) != n {
					t.Errorf("%d texts were embedded, some of them twice", n)
				}
				if n := r.server.refusals(); n == 0 || retryAfter && n > 1 {
					t.Errorf("%d requests were refused", n)
				}
			})
		})
	}
}

func TestSearchesGoOnWhileTheIndexerIsRateLimited(t *testing.T) {
	run(t, func(t *testing.T, r *rig) {
		r.server.set(fault{perMinute: 3})
		r.put("", protocol.Article{Title: "Long", Text: strings.Repeat("Many words. ", 200)})
		r.Pass(time.Minute)
		r.hasState("ready", 3)
		r.suggests(aboutMoney, "Refunds")
		r.Pass(5 * time.Minute)
		r.hasState("failing", 3) // the operator learns of a limit that does not end
		r.server.set(fault{})
		r.Pass(time.Minute)
		r.hasState("ready", 4)
	})
}

// Alibaba's text-embedding-v4 takes ten texts in a request.
func TestARefusedBatchIsHalved(t *testing.T) {
	run(t, func(t *testing.T, r *rig) {
		r.putLongArticles()
		r.server.set(fault{maxTexts: 10})
		r.configure(protocol.Embeddings{URL: settings.URL, Model: "other"})
		if s := r.hasState("ready", 11); s.Failure != "" || r.server.refusals() != 1 {
			t.Errorf("after %d refusals the status is %+v", r.server.refusals(), s)
		}
		r.suggests(aboutMoney, "Refunds")
		if ok := Do[protocol.TestEmbeddingsOK](r.admin, "test_embeddings", settings); ok.Failure != "" {
			t.Errorf("the test fails: %+v", ok)
		}
		r.server.set(fault{refuses: "penguins"}) // only the full batch has this word
		if ok := Do[protocol.TestEmbeddingsOK](r.admin, "test_embeddings", settings); ok.Failure == "" {
			t.Errorf("the test passes although nothing could be indexed: %+v", ok)
		}
	})
}
