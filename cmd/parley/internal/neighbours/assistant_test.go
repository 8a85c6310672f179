package neighbours_test

import (
	"encoding/json"
	"flag"
	"net"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"parley/bench/fixture"
	"parley/client"
	"parley/cmd/parley/internal/assistantbench"
	"parley/gateway/protocol"
	"parley/internal/openai"
	"parley/internal/outgoing"
	"parley/internal/testlevel"
	"parley/internal/testport"
)

const (
	tinyChatModel = "SmolLM2-135M-Instruct"
	chatTemplate  = shopExample + "/smollm2.jinja"
	// shopExample has model-labelled questions. They are too few to rank models.
	shopExample = repository + "/examples/shop"
)

var chatModelFlag = flag.String("neighbours.model", "SmolLM2-1.7B-Instruct", "the model in bin/models that is measured")

func TestLlamaCallsAToolAndTakesItsResult(t *testing.T) {
	testlevel.Proof(t)
	_, url := startLlama(t, tinyChatModel, "--chat-template-file", chatTemplate, "--temp", "0",
		"--ctx-size", "512", "--parallel", "1", "--threads", "1")
	out := outgoing.New(outgoing.Options{Trusted: true})
	defer out.Close()
	const schema = `{"type":"object","properties":{"order":{"type":"string","pattern":"^[0-9]{1,10}$"}},"required":["order"]}`
	complete := func(messages ...openai.Message) (openai.Completion, error) {
		return new(openai.Client).Complete(t.Context(), out, openai.Model{URL: url, Name: "local"}, openai.Request{
			Messages: messages, MaxTokens: 100, Now: time.Now, IdleTimeout: patience,
			Tools: []openai.Tool{{Name: "look_up_order", Description: "Returns an order.", Parameters: []byte(schema)}},
		})
	}
	question := func(order string) openai.Message {
		return openai.Message{Role: openai.User, Content: "Where is order " + order + "?"}
	}
	call := func(order string) openai.Message {
		function := openai.Function{Name: "look_up_order", Arguments: `{"order":"` + order + `"}`}
		calls := []openai.ToolCall{{ID: "call" + order, Type: "function", Function: function}}
		return openai.Message{Role: openai.Assistant, ToolCalls: calls}
	}

	// This model needs examples. tool_choice does not help, because llama.cpp lets text precede a call.
	got, err := complete(question("17"), call("17"), question("42"), call("42"), question("1001"))
	if err != nil || got.Call == nil || got.Call.Name != "look_up_order" || !strings.Contains(got.Call.Arguments, `"1001"`) {
		t.Errorf("the call is %+v in %+v, with %v", got.Call, got, err)
	}
	result := openai.Message{Role: openai.ToolRole, ToolCallID: "call1001", Content: `{"status":"shipped"}`}
	got, err = complete(question("1001"), call("1001"), result)
	if err != nil || !strings.Contains(got.Text, "shipped") {
		t.Errorf("after the result, got %+v and %v", got, err)
	}
	_, err = complete(question(strings.Repeat("1", 600)))
	if err == nil || !strings.Contains(err.Error(), "longer than the context") {
		t.Errorf("with a long prompt, got %v", err)
	}
}

// overLimit matches the failures of a small model that repeats itself, and of a slow machine.
var overLimit = regexp.MustCompile(`limit of tokens|no answer in time|taken too long`)

// The test follows docs/integrate/tools.md. It logs the report, and asserts nothing about the
// quality of the answers. At least half of the questions have to stay within the limits.
func TestTheShopsAssistantIsMeasuredWithARealModel(t *testing.T) {
	testlevel.Proof(t)
	_, url := startLlama(t, *chatModelFlag, "--chat-template-file", chatTemplate, "--temp", "0", "--parallel", "1")
	n := startNode(t, "outgoing: {allow: 127.0.0.1}", "--join=")
	token := n.administrator(t)
	fixture, err := fixture.Prepare(t.Context(), n.URL, token, 0, 1)
	must(t, err)

	shop := "127.0.0.1:" + testport.Reserve(t)
	body := strings.ReplaceAll(string(readFile(t, shopExample, "assistant.json")), "127.0.0.1:8091", shop)
	var bot protocol.Bot
	must(t, json.Unmarshal([]byte(body), &bot))
	bot.Model = &protocol.Model{URL: url, Name: *chatModelFlag, MaxTokens: 256}
	bot.TimeoutMS = patience.Milliseconds()
	var created protocol.Credentials
	must(t, client.REST(t.Context(), n.URL, token, "put_bot", bot, &created))
	startShop(t, shop, created.Secret)

	parley := func(args ...string) []byte {
		path, err := program()
		must(t, err)
		cmd := exec.Command(path, args...)
		cmd.Env = []string{"HOME=" + t.TempDir(), "PARLEY_URL=" + n.URL, "PARLEY_TOKEN=" + token}
		cmd.Stderr = t.Output()
		out, err := cmd.Output()
		must(t, err)
		return out
	}
	parley("import", "articles", shopExample+"/articles", "--publish")
	var report assistantbench.Report
	must(t, json.Unmarshal(parley("bench", "assistant", "--questions", shopExample+"/questions.csv",
		"--inbox", fixture.Inbox, "--missed", "--json", "-"), &report))

	got := report.Sets[0]
	if got.Tokens == 0 || got.ArticleFound.Count == 0 || got.Failed.Count > got.Questions/2 {
		t.Error("the model has not worked")
	}
	for _, a := range got.Answers {
		if a.Outcome == "failed" && !overLimit.MatchString(a.Text) {
			t.Errorf("%q has failed: %s", a.Question, a.Text)
		}
		for _, call := range a.Calls {
			if call.Changes && call.Status != 0 || call.State == "failed" && call.Status != 404 {
				t.Errorf("%q has the call %+v", a.Question, call)
			}
		}
	}
}

// startShop builds and starts the example shop.
func startShop(t *testing.T, address, secret string) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "shop")
	build := exec.Command("go", "build", "-o", path, "parley/examples/shop")
	build.Stderr = t.Output()
	must(t, build.Run())
	cmd := exec.Command(path, "-listen", address)
	cmd.Env = []string{"BOT_SECRET=" + secret}
	startServer(t, cmd).await(t, func() error {
		conn, err := net.Dial("tcp", address)
		if err != nil {
			return err
		}
		return conn.Close()
	})
}
