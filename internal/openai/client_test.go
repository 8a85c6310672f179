package openai_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/internal/openai"
	ot "parley/internal/openai/openaitest"
	"parley/internal/outgoing/outgoingtest"
)

var (
	model   = openai.Model{URL: "http://model.test/v1", Name: "m", Key: "sk-secret"}
	request = openai.Request{Messages: []openai.Message{{Role: openai.User, Content: "Where is it?"}}, MaxTokens: 50, Now: time.Now, IdleTimeout: 10 * time.Second}
)

type script = []http.HandlerFunc

func TestComplete(t *testing.T) {
	const estimate = 8 + 2 // of the prompt and of "Hello!"
	hello, stop := ot.Text("Hello!"), ot.Finish("stop")
	for _, c := range []struct {
		name   string
		script script
		tokens int
		took   time.Duration
		want   string // the text, or a part of reason and detail
		failed bool
	}{
		{name: "stream", script: script{ot.Say("Hello!")}, tokens: ot.Tokens, want: "Hello!"},
		{name: "no usage and no DONE", script: script{ot.Steps(hello, stop)}, tokens: estimate, want: "Hello!"},
		{name: "usage and DONE without a finish reason", script: script{ot.Steps(hello, ot.Usage, ot.Done)}, tokens: ot.Tokens, want: "Hello!"},
		{name: "all tokens and no finish reason", tokens: 50, want: "limit of tokens", failed: true,
			script: script{ot.Steps(hello, ot.Raw(`data: {"usage":{"completion_tokens":50}}`+"\n\n"), ot.Done)}},
		{name: "cut after the finish reason", script: script{ot.Steps(hello, stop, ot.Cut)}, tokens: estimate, want: "Hello!"},
		{name: "comments, CRLF and no space", tokens: estimate, want: "Hello!",
			script: script{ot.Raw(":\r\n\r\nevent: message\r\n" + `data:{"choices":[{"delta":{"content":"Hello!"},"finish_reason":"stop"}]}` + "\r\n\r\n")}},
		{name: "no stream", tokens: 7, want: "Hello!", script: script{ot.JSON(200,
			`{"object":"chat.completion","choices":[{"message":{"role":"assistant","content":"Hello!"},"finish_reason":"stop"}],"usage":{"total_tokens":7}}`)}},
		{name: "reasoning keeps it alive", tokens: ot.Tokens, took: 16 * time.Second, want: "Hello!",
			script: script{ot.Steps(ot.Pause(8*time.Second), ot.Reasoning("secret"), ot.Pause(8*time.Second), ot.Say("Hello!"))}},
		{name: "reasoning in the content", script: script{ot.Say("\n<think>secret</think>\n\nHello!")}, tokens: ot.Tokens, want: "Hello!"},
		{name: "reasoning in Mistral's tags", script: script{ot.Say("[THINK]secret[/THINK]Hello!")}, tokens: ot.Tokens, want: "Hello!"},
		{name: "reasoning without its opening tag", script: script{ot.Say("secret</think>Hello!")}, tokens: ot.Tokens, want: "Hello!"},
		{name: "content in parts", tokens: estimate + 1, want: "Hello!", script: script{ot.Steps(ot.Raw(`data: {"choices":[{"delta":{"content":[`+
			`{"type":"thinking","thinking":[{"type":"text","text":"secret"}]},{"type":"text","text":"Hello!"}]}}]}`+"\n\n"), stop)}},
		{name: "429 with Retry-After", script: script{ot.RateLimited(3), ot.Say("Hello!")}, tokens: ot.Tokens, took: 3 * time.Second, want: "Hello!"},
		{name: "503 and a broken connection", script: script{ot.JSON(503, "busy"), ot.Cut, ot.Say("Hello!")}, tokens: ot.Tokens, took: 1500 * time.Millisecond, want: "Hello!"},

		{name: "429 for too long", script: script{ot.RateLimited(60)}, want: "429 Rate limit reached", failed: true},
		{name: "429 three times", script: script{ot.RateLimited(1), ot.RateLimited(1), ot.RateLimited(1)}, took: 2 * time.Second, want: "429", failed: true},
		{name: "no quota", script: script{ot.Refuse(429, "insufficient_quota", "You exceeded your current quota.")}, want: "quota", failed: true},
		{name: "wrong key", script: script{ot.Refuse(401, "invalid_api_key", "Incorrect API key provided: sk-secret.")}, want: "401 Incorrect API key provided: [key].", failed: true},
		{name: "error as a string", script: script{ot.JSON(404, `{"error":"model not found"}`)}, want: "404 model not found", failed: true},
		{name: "ends early", script: script{hello}, tokens: estimate, want: "ended before", failed: true},
		{name: "DONE without a finish reason", script: script{ot.Steps(hello, ot.Done)}, tokens: estimate, want: "ended before", failed: true},
		{name: "cut inside a chunk", script: script{ot.Steps(hello, ot.Raw(`data: {"cho`), ot.Cut)}, tokens: estimate, want: "ended before", failed: true},
		{name: "error inside a 200", script: script{ot.Steps(hello, ot.Fault)}, tokens: estimate, want: "Context size", failed: true},
		{name: "error as the body of a 200", script: script{ot.Refuse(200, "", "Overloaded"), ot.Fault, ot.Refuse(200, "", "Overloaded")}, took: 1500 * time.Millisecond, want: "Overloaded", failed: true},
		{name: "length", script: script{ot.Steps(hello, ot.Finish("length"), ot.Usage, ot.Done)}, tokens: ot.Tokens, want: "limit of tokens", failed: true},
		{name: "content filter", script: script{ot.Steps(hello, ot.Finish("content_filter"), ot.Done)}, tokens: estimate, want: "content filter", failed: true},
		{name: "tool call", script: script{ot.Steps(hello, ot.Finish("tool_calls"), ot.Done)}, tokens: estimate, want: "tool_calls", failed: true},
		{name: "only reasoning", script: script{ot.Steps(ot.Reasoning("secret"), stop, ot.Done)}, tokens: estimate, want: "no text", failed: true},
		{name: "a web page", script: script{ot.Raw("<!doctype html>\n")}, want: "not in the format", failed: true},
		{name: "never answers", script: script{ot.Hang}, tokens: 8, took: 10 * time.Second, want: "in time", failed: true},
		{name: "stalls", script: script{ot.Steps(ot.Pause(time.Second), hello, ot.Hang)}, tokens: estimate, took: 11 * time.Second, want: "in time", failed: true},
		{name: "only pings", script: script{ot.Endless(ot.Steps(ot.Raw(":\n\n"), ot.Pause(3*time.Second)))}, tokens: 8, took: 10 * time.Second, want: "in time", failed: true},
		{name: "an endless line", script: script{ot.Endless(ot.Raw(strings.Repeat("x", 1<<16)))}, want: "too large", failed: true},
		{name: "endless comments", script: script{ot.Endless(ot.Raw(":" + strings.Repeat("x", 1<<16) + "\n"))}, want: "too large", failed: true},
		{name: "endless text", tokens: 8 + 120_000/3, want: "too large", failed: true,
			script: script{ot.Endless(ot.Raw(`data: {"choices":[{"delta":{"content":"` + strings.Repeat("x", 60_000) + "\"}}]}\n\n"))}},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var server ot.Server
				server.Script(c.script...)
				r, began := request, time.Now()
				r.Progress = func(text string) {
					if strings.ContainsAny(text, "<s") {
						t.Errorf("the progress has reasoning: %q", text)
					}
				}
				got, err := new(openai.Client).Complete(t.Context(), outgoingtest.Client(t, &server), model, r)
				e, _ := errors.AsType[*openai.Error](err)
				if c.failed && (e == nil || got.Text != "" || !strings.Contains(e.Reason+" "+e.Detail, c.want)) || !c.failed && (err != nil || got.Text != c.want) {
					t.Errorf("got %.100q and %#v, want %q", got.Text, err, c.want)
				}
				if n, took := len(server.Requests()), time.Since(began); got.Tokens != c.tokens || took != c.took || n != len(c.script) {
					t.Errorf("%d tokens and %d requests in %v, want %d and %d in %v", got.Tokens, n, took, c.tokens, len(c.script), c.took)
				}
			})
		})
	}
}

func TestRefusedParametersAreNotSentAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var server ot.Server
		var client openai.Client
		server.Script(ot.NoMaxTokens, ot.JSON(422, `{"detail":[{"type":"extra_forbidden","loc":["body","stream_options"]}]}`), ot.Say("a"), ot.Say("b"), ot.NoMaxTokens)
		out := outgoingtest.Client(t, &server)
		for _, want := range []string{"a", "b", ""} {
			if got, err := client.Complete(t.Context(), out, model, request); got.Text != want || (err != nil) != (want == "") {
				t.Fatalf("got %q and %v, want %q", got.Text, err, want)
			}
		}
		all := server.Requests()
		if first := all[0]; first.MaxTokens != 50 || first.Model != "m" || first.Authorization != "Bearer sk-secret" || !strings.Contains(first.Raw, `"include_usage":true`) {
			t.Errorf("the first request is %+v", first)
		}
		if last := all[3]; len(all) != 5 || last.MaxTokens != 0 || last.MaxCompletionTokens != 50 || strings.Contains(last.Raw, "stream_options") {
			t.Errorf("the fourth of %d requests is %s", len(all), last.Raw)
		}
	})
}

func TestModelThatRefusesToStream(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var server ot.Server
		server.Script(
			ot.JSON(400, `{"error":{"message":"Your organization must be verified to stream this model.","type":"invalid_request_error","param":"stream","code":"unsupported_value"}}`),
			ot.JSON(200, `{"choices":[{"message":{"role":"assistant","content":"Hello!"},"finish_reason":"stop"}]}`))
		if got, err := new(openai.Client).Complete(t.Context(), outgoingtest.Client(t, &server), model, request); got.Text != "Hello!" || err != nil {
			t.Fatalf("got %q and %v", got.Text, err)
		}
		if second := server.Requests()[1].Raw; !strings.Contains(second, `"stream":false`) || strings.Contains(second, "stream_options") {
			t.Errorf("the second request is %s", second)
		}
	})
}

func TestCheckExtraBody(t *testing.T) {
	for text, valid := range map[string]bool{
		"": true, "{}": true, `{"chat_template_kwargs": {"enable_thinking": false}}`: true,
		"null": false, "[]": false, `{"seed": 1`: false, `{"messages": []}`: false, `{"stream": null}`: false, `{"max_completion_tokens": 9}`: false,
	} {
		if err := openai.CheckExtraBody(text); (err == nil) != valid {
			t.Errorf("%s: %v", text, err)
		}
	}
}

func TestOnlyTextThatCannotBeReasoningIsStreamed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var server ot.Server
		var client openai.Client
		out := outgoingtest.Client(t, &server)
		for _, c := range []struct{ model, text, streamed string }{
			{"plain", "Hello", ""}, {"plain", "Hello", "HelHello"}, {"plain", "<think>a</think>Hi", "Hi"}, {"plain", "Hello", "HelHello"},
			{"plain", "[THINK]a[/THINK]Hi", "Hi"}, {"plain", "[1] Hi", "[1][1] Hi"},
			{"thinks", "a secret</think>Hi", "Hi"}, {"thinks", "a secret</think>Hi", "Hi"}, {"thinks", "Hello", ""}, {"thinks", "a secret</think>Hi", "Hi"},
		} {
			var streamed string
			r := request
			r.Progress = func(text string) { streamed += text }
			server.Script(ot.Say(c.text))
			if _, err := client.Complete(t.Context(), out, openai.Model{URL: model.URL, Name: c.model}, r); err != nil || streamed != c.streamed {
				t.Errorf("%+v: got %q and %v", c, streamed, err)
			}
		}
	})
}

func TestAddresses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var server ot.Server
		out := outgoingtest.Client(t, &server)
		for given, want := range map[string]string{
			"": "/v1/chat/completions", "/v1/": "/v1/chat/completions", "/v1/chat/completions": "/v1/chat/completions",
			"/openai/deployments/d?api-version=1": "/openai/deployments/d/chat/completions?api-version=1",
		} {
			server.Script(ot.Say("a"))
			_, err := new(openai.Client).Complete(t.Context(), out, openai.Model{URL: "http://model.test" + given}, request)
			all := server.Requests()
			if got := all[len(all)-1]; err != nil || got.Path != want || got.Authorization != "" {
				t.Errorf("%q: got %+v and %v, want %s", given, got, err, want)
			}
		}
	})
}

func TestCancelling(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var server ot.Server
		server.Script(ot.Steps(ot.Text("Hel"), ot.Hang))
		ctx, cancel := context.WithCancel(t.Context())
		r := request
		r.Progress = func(string) { cancel() }
		if got, err := new(openai.Client).Complete(ctx, outgoingtest.Client(t, &server), model, r); !errors.Is(err, context.Canceled) || got.Tokens == 0 {
			t.Errorf("got %+v and %v", got, err)
		}
	})
}
