package assistantbench_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/cmd/parley/internal/articlebench"
	"parley/cmd/parley/internal/assistantbench"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/openai/openaitest"
	"parley/node/nodetest"
)

// rig is a centre with two articles and the assistant of the example shop, whose model is scripted.
type rig struct {
	t       *testing.T
	node    *nodetest.Rig
	token   string
	bot     protocol.Bot
	options assistantbench.Options

	model openaitest.Server
	calls []protocol.ToolRequestData // that the shop has got
}

func inRig(t *testing.T, f func(t *testing.T, r *rig)) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := &rig{t: t, options: assistantbench.Options{Inbox: "shop", Progress: func(string, int, int) {}}}
		outside := http.NewServeMux()
		outside.Handle("model.test/", &r.model)
		outside.HandleFunc("shop.test/", r.shop)
		r.node = nodetest.Start(t, nodetest.Options{Outside: outside})
		r.token = r.node.Token(gatewaytest.Adam, 0, time.Hour)
		example, err := os.ReadFile("../../../../examples/shop/assistant.json")
		r.must(err)
		r.must(json.Unmarshal(bytes.ReplaceAll(example, []byte("127.0.0.1:8091"), []byte("shop.test")), &r.bot))
		r.bot.Model.URL = "http://model.test/v1"
		r.putBot()
		for title, text := range map[string]string{"Returns": "Returns are free.", "Delivery": "Delivery is fast."} {
			r.must(r.api(t.Context(), "put_article", protocol.Article{Title: title, Text: text}, new(any)))
		}
		f(t, r)
	})
}

func (r *rig) putBot() {
	var ok protocol.Credentials
	r.must(r.api(r.t.Context(), "put_bot", r.bot, &ok))
	r.bot.ID = ok.ID
}

// shop knows the order 1001.
func (r *rig) shop(w http.ResponseWriter, req *http.Request) {
	var call protocol.ToolRequest
	_ = json.NewDecoder(req.Body).Decode(&call) // the test looks at the result
	r.calls = append(r.calls, call.Data)
	if !bytes.Contains(call.Data.Arguments, []byte("1001")) {
		w.WriteHeader(http.StatusNotFound)
	}
	_, _ = io.WriteString(w, "{}")
}

// api is client.REST without a socket.
func (r *rig) api(ctx context.Context, command string, body, ok any) error {
	defer synctest.Wait()
	return r.node.REST(ctx, r.token, command, body, ok)
}

// measure measures the questions in a file with this content.
func (r *rig) measure(content string) (*assistantbench.Report, error) {
	file := filepath.Join(r.t.TempDir(), "questions")
	r.must(os.WriteFile(file, []byte(content), 0o600))
	sets, err := articlebench.ReadQuestions(file)
	r.must(err)
	return assistantbench.Measure(r.t.Context(), r.api, sets, r.options)
}

func (r *rig) must(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

func (r *rig) wantIn(text any, parts ...string) {
	r.t.Helper()
	got := strings.Join(strings.Fields(fmt.Sprint(text)), " ")
	for _, part := range parts {
		if !strings.Contains(got, part) {
			r.t.Errorf("%q is missing in:\n%v", part, text)
		}
	}
}
