package articles_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/actors"
	"parley/engine/articles"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/engine/msg/cfg"
	"parley/engine/redact"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/openai/openaitest"
	. "parley/node/nodetest"
	"parley/service"
	"parley/service/backend"
)

// These questions share no word with an article.
const (
	aboutMoney  = "Wann bekomme ich mein Geld zurück?"
	aboutParcel = "Wann kommt mein Paket an?"
	aboutJobs   = "Habt ihr Jobs für Studenten?"
)

var (
	refunds  = protocol.Article{Title: "Refunds", Text: "We refund the price within five days of a return.", Language: "en"}
	delivery = protocol.Article{Title: "Delivery times", Text: "A parcel arrives within three working days."}
	password = protocol.Article{Title: "Resetting your password", Text: "Choose the link on the sign-in page."}
	settings = protocol.Embeddings{URL: "http://model.test/v1", Model: "small", Key: new("sk-secret")}
)

// rig is a centre with three indexed articles.
type rig struct {
	*Centre
	server  server
	admin   *Client
	refunds string // the id of that article
}

func run(t *testing.T, test func(*testing.T, *rig)) {
	Run(t, func(t *testing.T, c *Centre) {
		r := &rig{Centre: c, admin: c.As(service.Administrator)}
		c.Outside.Handle("/v1/embeddings", &r.server)
		r.refunds = r.put("", refunds)
		r.put("", delivery)
		r.put("", password)
		r.configure(settings)
		r.server.take()
		test(t, r)
	})
}

func (r *rig) put(article string, a protocol.Article) string {
	ok := Do[protocol.OfArticle](r.admin, "put_article", protocol.PutArticle{ID: article, Article: a})
	r.Pass(time.Second)
	return ok.Article
}

func (r *rig) configure(e protocol.Embeddings) {
	Do[protocol.VersionOK](r.admin, "put_embeddings", e)
	r.Pass(time.Second)
}

// suggests checks the first suggestion for a question, and returns how long it has taken.
func (r *rig) suggests(question, want string) time.Duration {
	r.T.Helper()
	customer, began, got := r.Visitor(1), time.Now(), ""
	ok := Do[protocol.SuggestOK](customer, "suggest", protocol.Suggest{Text: question, Language: "de"})
	if len(ok.Articles) > 0 {
		got = ok.Articles[0].Title
	}
	if got != want {
		r.T.Errorf("%.50q finds %q, want %q", question, got, want)
	}
	return time.Since(began)
}

func (r *rig) hasState(state string, indexed int) protocol.EmbeddingsStatus {
	r.T.Helper()
	s := Do[protocol.EmbeddingsOK](r.admin, "embeddings", protocol.Empty{}).Status
	if s.State != state || s.Indexed != indexed {
		r.T.Errorf("the status is %+v, want %s with %d articles", s, state, indexed)
	}
	return s
}

func (r *rig) hasSent(want string) {
	r.T.Helper()
	if got, _ := r.server.take(); got != want {
		r.T.Errorf("the server has got %q, want %q", got, want)
	}
}

func TestAGermanQuestionFindsItsEnglishArticleEverywhere(t *testing.T) {
	run(t, func(t *testing.T, r *rig) {
		r.hasState("ready", 3)
		r.suggests(aboutMoney, "Refunds")
		var chat openaitest.Server
		chat.Script(openaitest.Say("In fünf Tagen."))
		r.Outside.Handle("/v1/chat/completions", &chat)
		bot := protocol.Bot{Name: "Ada", Model: &protocol.Model{URL: settings.URL, Name: "large"}}
		trial := protocol.TestAssistant{Inbox: id.Format(id.Inbox, gatewaytest.Inbox), Text: aboutMoney}
		trial.ID = Do[protocol.Credentials](r.admin, "put_bot", bot).ID
		r.Pass(time.Second)
		for place, got := range map[string]Answer{
			"widget":    r.Visitor(1).Call("browse_articles", protocol.BrowseArticles{Query: aboutMoney}),
			"console":   r.admin.Call("articles", protocol.FindArticles{Query: aboutMoney}),
			"assistant": r.admin.Call("test_assistant", trial),
		} {
			if !strings.Contains(got.String(), "Refunds") {
				t.Errorf("%s: %s", place, got)
			}
		}
		if texts, _ := r.server.take(); strings.Count("|"+texts, "|"+aboutMoney) != 1 {
			t.Errorf("the searches do not share their request: %q", texts)
		}
		r.suggests(aboutJobs, "")

		r.configure(protocol.Embeddings{})
		r.hasState("off", 0)
		r.suggests(aboutMoney, "")
		r.hasSent(aboutJobs)
	})
}

func TestVectorsFollowTheArticles(t *testing.T) {
	run(t, func(t *testing.T, r *rig) {
		changed := refunds
		changed.State = protocol.ArticleInternal
		r.put(r.refunds, changed)
		r.put("", protocol.Article{Title: "Next year's prices", Text: "Higher.", State: protocol.ArticleDraft})
		r.hasSent("")
		r.hasState("ready", 3)
		if got := r.Visitor(1).Call("suggest", protocol.Suggest{Text: aboutMoney}); strings.Contains(got.String(), "Refunds") {
			t.Errorf("a customer gets an internal article: %s", got)
		}
		r.server.take()

		careers := r.put("", protocol.Article{Title: "Us", Text: "**Write**.", Questions: &[]string{"Are you hiring students?"}})
		r.hasSent("Us|Are you hiring students?|Us\nWrite.")
		r.suggests(aboutJobs, "Us")
		Do[protocol.Empty](r.admin, "delete_article", protocol.OfArticle{Article: careers})
		r.Pass(time.Second)
		r.hasState("ready", 3)

		r.put("", protocol.Article{Title: strings.Repeat("題", 200), Text: strings.Repeat("語", 5000)})
		if texts, _ := r.server.take(); strings.Count(texts, "語") != 5000 {
			t.Error("a part of a long article is not embedded")
		}
		r.hasState("ready", 4)
	})
}

// interruptible lets a test end the subscription to the articles, as a change of their leader does.
type interruptible struct {
	backend.Backend
	interrupt chan func()
}

func (b interruptible) Subscribe(ref id.Ref, sink actors.Sink) func() {
	cancel := b.Backend.Subscribe(ref, sink)
	if ref == articles.Base {
		b.interrupt <- func() {
			cancel()
			sink.Lost(actors.ErrNotHere)
		}
	}
	return cancel
}

func TestANodeEmbedsOnlyWhatItHasMissed(t *testing.T) {
	run(t, func(t *testing.T, r *rig) {
		r.App.Meaning.Close()
		b := interruptible{r.Node, make(chan func(), 2)}
		other := r.NewApp(b).Meaning
		r.Pass(time.Second)
		r.server.take()
		(<-b.interrupt)()
		Do[protocol.Empty](r.admin, "delete_article", protocol.OfArticle{Article: r.refunds})
		r.put("", protocol.Article{Title: "New", Text: "Text"})
		r.Pass(time.Second)
		r.hasSent("New|New\nText")
		if got := other.Similar(t.Context(), aboutMoney, id.ID{}, art.Visibility_PUBLISHED); len(got) != 3 {
			t.Errorf("it has %d articles", len(got))
		}
	})
}

func TestWordsDecideWhileTheServerFails(t *testing.T) {
	for name, f := range map[string]fault{
		"down":   {status: 503},
		"slow":   {delay: 3 * time.Second},
		"silent": {delay: time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, func(t *testing.T, r *rig) {
				r.server.set(f)
				for _, question := range []string{"refund", "a refund", "my refund"} {
					if took := r.suggests(question, "Refunds"); took > centre.DefaultEmbeddingsWait+10*time.Millisecond {
						t.Errorf("the search took %v", took)
					}
				}
				r.Pass(time.Minute)
				if took := r.suggests(aboutMoney, ""); took > 10*time.Millisecond {
					t.Errorf("a search still waits for %v", took)
				}
				if s := r.hasState("failing", 3); s.Failure == "" || strings.Contains(s.Failure, "refund") {
					t.Errorf("the failure is %q", s.Failure)
				}
				if ok := Do[protocol.TestEmbeddingsOK](r.admin, "test_embeddings", settings); ok.Failure == "" && !ok.Slow {
					t.Errorf("the test passes: %+v", ok)
				}
				if r.App.Meaning.Warning() == "" {
					t.Error("the operator gets no warning")
				}
				r.put("", protocol.Article{Title: "New", Text: "Text"})
				r.server.set(fault{})
				r.Pass(time.Minute)
				if r.App.Meaning.Warning() != "" {
					t.Error("the warning stays after the recovery")
				}
				r.hasState("ready", 4)
				r.suggests(aboutMoney, "Refunds")
			})
		})
	}
}

func TestAnotherModelAtTheSameServer(t *testing.T) {
	for name, convert := range map[string]func([]float32) []float32{
		"shorter":     func(v []float32) []float32 { return v[:300] },
		"same length": func(v []float32) []float32 { return slices.Concat(v[1:], v[:1]) },
		// All cosines are above 0.75 then, as with the E5 models.
		"common part": func(v []float32) []float32 { return append(v, 2) },
	} {
		t.Run(name, func(t *testing.T) {
			run(t, func(t *testing.T, r *rig) {
				r.server.set(fault{convert: convert})
				r.Pass(time.Minute)
				r.suggests("Refunds", "Refunds")
				r.Pass(5 * time.Second)
				if s := r.hasState("ready", 3); !strings.Contains(s.Failure, "have changed") {
					t.Errorf("the failure is %q", s.Failure)
				}
				r.suggests(aboutParcel, "Delivery times")
				r.suggests(aboutJobs, "")
			})
		})
	}
}

func TestARefusedArticleIsFoundByItsWords(t *testing.T) {
	run(t, func(t *testing.T, r *rig) {
		r.server.set(fault{refuses: "sign-in"})
		r.configure(protocol.Embeddings{URL: settings.URL, Model: "other"})
		if s := r.hasState("ready", 2); s.Articles != 3 || !strings.Contains(s.Failure, password.Title) {
			t.Errorf("the status is %+v", s)
		}
		r.suggests("password", password.Title)
		r.server.set(fault{})
		r.Pass(time.Minute)
		r.suggests(aboutMoney, "Refunds")
		r.Pass(time.Second)
		r.hasState("ready", 3)
	})
}

func TestQuestionsAreMasked(t *testing.T) {
	run(t, func(t *testing.T, r *rig) {
		inbox := proto.CloneOf(r.Node.Config().Inbox(gatewaytest.Inbox))
		inbox.Redact = []string{redact.Card}
		inbox.RedactPatterns = []string{`PIN-\w+`}
		r.Configure(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}})
		r.Pass(time.Second)
		const card = "card 4012 8888 8888 1881"
		r.suggests(card+", PIN-a8888bcdef, kim8888@web.example", "")
		r.suggests(strings.Repeat("x ", 240)+card, "") // the text is cut within the number
		r.admin.Call("articles", protocol.FindArticles{Query: "her " + card})
		if texts, _ := r.server.take(); strings.Count(texts, "card") != 3 || strings.Contains(texts, "8888") {
			t.Errorf("the server has got %q", texts)
		}
	})
}

func TestARestoredCentreSendsNothing(t *testing.T) {
	run(t, func(t *testing.T, r *rig) {
		r.Configure(&cfg.Command{Body: &cfg.Command_Pause{Pause: &cfg.Pause{BackupAt: 1}}})
		r.Pass(time.Second)
		r.put("", protocol.Article{Title: "New", Text: "Text"})
		r.suggests(aboutMoney, "")
		r.admin.Call("test_embeddings", settings)
		r.hasState("paused", 0)
		r.hasSent("")
		r.Configure(&cfg.Command{Body: &cfg.Command_Resume{Resume: &cfg.Resume{}}})
		r.Pass(time.Second)
		r.suggests(aboutMoney, "Refunds")
	})
}

func TestTheKeyGoesOnlyToItsServer(t *testing.T) {
	run(t, func(t *testing.T, r *rig) {
		for _, command := range []string{"embeddings", "config", "audit"} {
			got := r.admin.Call(command, protocol.Empty{}).String()
			if strings.Contains(got, "sk-secret") || command == "audit" && !strings.Contains(got, `"small"`) {
				t.Errorf("%s: %s", command, got)
			}
		}
		for url, want := range map[string]string{settings.URL: "sk-secret", "http://other.test": ""} {
			ok := Do[protocol.TestEmbeddingsOK](r.admin, "test_embeddings", protocol.Embeddings{URL: url, Model: "m"})
			if _, key := r.server.take(); key != want || ok.Dimensions != 384 {
				t.Errorf("%s gets the key %q: %+v", url, key, ok)
			}
		}
		r.configure(protocol.Embeddings{URL: settings.URL, Model: settings.Model, Key: new("sk-next")})
		if texts, key := r.server.take(); key != "sk-next" || strings.Contains(texts, "Refunds") {
			t.Errorf("after a new key the server gets %q with %q", texts, key)
		}
		r.suggests(aboutMoney, "Refunds")
	})
}

func TestInvalidSettings(t *testing.T) {
	run(t, func(t *testing.T, r *rig) {
		for _, c := range []struct {
			settings protocol.Embeddings
			field    string
		}{
			{protocol.Embeddings{Model: "m"}, "url"},
			{protocol.Embeddings{URL: "model.test", Model: "m"}, "url"},
			{protocol.Embeddings{URL: settings.URL, Model: " "}, "model"},
			{protocol.Embeddings{URL: settings.URL, Model: "m", Key: new("a\nb")}, "key"},
			{protocol.Embeddings{URL: settings.URL, Model: "m", WaitMS: 99}, "wait_ms"},
			{protocol.Embeddings{URL: settings.URL, Model: "m", WaitMS: 2001}, "wait_ms"},
		} {
			if got := r.admin.Call("put_embeddings", c.settings); got.Detail("field") != c.field {
				t.Errorf("%+v: %s", c.settings, got)
			}
		}
	})
}

func TestTheServerNeedsClusterVersion6(t *testing.T) {
	RunWith(t, gatewaytest.Options{ClusterVersion: 5}, func(t *testing.T, c *Centre) {
		if got := c.As(service.Administrator).Call("put_embeddings", settings); got.Code() != "cluster_version" {
			t.Error(got)
		}
	})
}

func TestTheWaitNeedsClusterVersion7(t *testing.T) {
	RunWith(t, gatewaytest.Options{ClusterVersion: 6}, func(t *testing.T, c *Centre) {
		admin, patient := c.As(service.Administrator), settings
		patient.WaitMS = 500
		if got := admin.Call("put_embeddings", patient); got.Code() != "cluster_version" {
			t.Error(got)
		}
		Do[protocol.VersionOK](admin, "put_embeddings", settings)
	})
}
