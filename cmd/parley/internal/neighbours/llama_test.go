package neighbours_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os/exec"
	"path/filepath"
	"testing"

	"parley/client"
	"parley/cmd/parley/internal/articlebench"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
	"parley/internal/testport"
)

const (
	englishModel      = "all-MiniLM-L6-v2"
	multilingualModel = "paraphrase-multilingual-MiniLM-L12-v2"
	// shopSet is model-labelled. Many of its questions avoid the words of their articles, so it
	// shows that the ranking works, and not how much a centre gains.
	shopSet = "testdata/shop.json"
)

// startLlama starts llama.cpp with a model of tools/setup.sh, and returns the base of its API.
func startLlama(t *testing.T, model string, args ...string) (*server, string) {
	t.Helper()
	port := testport.Reserve(t)
	file := filepath.Join(repository, "bin", "models", model+".gguf")
	cmd := exec.Command("llama-server", "--model", file, "--host", "127.0.0.1", "--port", port)
	cmd.Args = append(cmd.Args, args...)
	s := startServer(t, cmd)
	url := "http://127.0.0.1:" + port + "/v1"
	s.await(t, func() error {
		resp, err := http.Get(url + "/health")
		if err != nil {
			return err
		}
		defer resp.Body.Close()
		if resp.StatusCode != http.StatusOK {
			return fmt.Errorf("health: %s", resp.Status)
		}
		return nil
	})
	return s, url
}

func TestMeaningFindsMoreThanWords(t *testing.T) {
	testlevel.Proof(t)
	path, err := program()
	must(t, err)
	for _, model := range []string{englishModel, multilingualModel} {
		t.Run(model, func(t *testing.T) {
			_, url := startLlama(t, model, "--embeddings", "--threads", "1")
			cmd := exec.Command(path, "bench", "articles", "--questions", shopSet,
				"--embeddings", url, "--model", model, "--json", "-")
			cmd.Stderr = t.Output()
			out, err := cmd.Output()
			must(t, err)
			var report articlebench.Report
			must(t, json.Unmarshal(out, &report))
			words, both := report.Sets[0].Ranking, report.Sets[0].WithMeaning
			t.Logf("found %v and %v, wrong %v and %v", words.Widget, both.Widget, words.Unanswerable, both.Unanswerable)
			if both.Widget.Percent < words.Widget.Percent+10 || both.Unanswerable.Count > words.Unanswerable.Count {
				t.Errorf("words: %+v\nwith meaning: %+v", words, both)
			}
		})
	}
}

func TestAGermanQuestionFindsItsEnglishArticleAtEachNode(t *testing.T) {
	testlevel.Proof(t)
	llama, url := startLlama(t, multilingualModel, "--embeddings", "--threads", "1")
	const config = "outgoing: {allow: 127.0.0.1}"
	first := startNode(t, config, "--name=a", "--join=")
	keys := filepath.Join(first.Data, "keys")
	second := startNode(t, config, "--name=b", "--join", first.Gossip, "--keys", keys)
	token := first.administrator(t)
	settings := protocol.Embeddings{URL: url, Model: multilingualModel}
	must(t, client.REST(t.Context(), first.URL, token, "put_embeddings", settings, nil))
	articles, err := articlebench.ReadArticles(shopSet)
	must(t, err)
	for _, a := range articles {
		article := protocol.Article{Title: a.Title, Text: a.Text, Language: "en"}
		must(t, client.REST(t.Context(), first.URL, token, "put_article", article, nil))
	}
	question := protocol.Suggest{Text: "Wann bekomme ich mein Geld zurück?", Language: "de"}
	for _, n := range []node{first, second} {
		llama.await(t, func() error {
			var ok protocol.SuggestOK
			if err := client.REST(t.Context(), n.URL, token, "suggest", question, &ok); err != nil {
				return err
			}
			if len(ok.Articles) == 0 || ok.Articles[0].Title != "Refunds" {
				return fmt.Errorf("the suggestions are %+v", ok.Articles)
			}
			return nil
		})
	}
}
