package openai_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"parley/internal/openai"
	"parley/internal/outgoing/outgoingtest"
)

func TestEmbed(t *testing.T) {
	for _, c := range []struct{ name, answer, want string }{
		{"out of order", `{"data":[{"index":1,"embedding":[2]},{"index":0,"embedding":[1]}]}`, "[[1] [2]]"},
		{"no indexes", `{"data":[{"embedding":[1]},{"embedding":[2]}]}`, "[[1] [2]]"},
		{"too few", `{"data":[{"embedding":[1]}]}`, "instead of 2"},
		{"two lengths", `{"data":[{"embedding":[1]},{"embedding":[1,2]}]}`, "differ in length"},
		{"no numbers", `{"data":[{"embedding":[1]},{"embedding":[null]}]}`, "empty vector"},
		{"out of range", `{"data":[{"embedding":[1]},{"embedding":[1e99]}]}`, "not one of the"},
		{"a web page", `<html>`, "not one of the"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var server http.ServeMux
			server.HandleFunc("POST /v1/embeddings", func(w http.ResponseWriter, _ *http.Request) {
				fmt.Fprint(w, c.answer)
			})
			client := outgoingtest.Client(t, &server)
			m := openai.Model{URL: "http://model.test/v1/embeddings/"}
			got := fmt.Sprint(openai.Embed(t.Context(), client, m, []string{"a", "b"}, time.Now))
			if !strings.Contains(got, c.want) {
				t.Errorf("got %s, want %s", got, c.want)
			}
		})
	}
}
