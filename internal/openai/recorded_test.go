package openai_test

import (
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"

	"parley/internal/openai"
	ot "parley/internal/openai/openaitest"
	"parley/internal/outgoing/outgoingtest"
)

// The files have the bodies that llama-server b9222 has sent with SmolLM2-135M-Instruct and the
// template cmd/parley/internal/neighbours/testdata/smollm2.jinja. Their names have the status.
func TestRecordedAnswersOfLlamaCpp(t *testing.T) {
	const call = `look_up_order {"order": "1001"}`
	for _, c := range []struct {
		file     string
		requests int
		tokens   int
		want     string // the beginning of the text, the call or the error
	}{
		{"text.200", 1, 66, "The capital of France is Paris."},
		{"call.200", 1, 304, call},
		{"call-whole.200", 1, 304, call},
		{"result.200", 1, 245, `<tool_response>{"status":"shipped"}`}, // the model copies a tool's result
		{"length.200", 1, 29, "error: the model reached its limit of tokens"},
		{"call-length.200", 1, 290, "error: the model reached its limit of tokens"},
		{"context.400", 1, 0, "error: the prompt is longer than the context of the model: request (622 tokens)"},
		{"pattern.400", 1, 0, "error: the server answered with the status 400: Unable to generate parser"},
		{"key.401", 1, 0, "error: the server answered with the status 401: Invalid API Key"},
		{"loading.503", 3, 0, "error: the server answered with the status 503: Loading model"},
	} {
		t.Run(c.file, func(t *testing.T) {
			body, err := os.ReadFile(filepath.Join("testdata", "llama.cpp", c.file+".txt"))
			if err != nil {
				t.Fatal(err)
			}
			status, _ := strconv.Atoi(filepath.Ext(c.file)[1:])
			answer := ot.JSON(status, string(body))
			synctest.Test(t, func(t *testing.T) {
				var server ot.Server
				server.Script(answer, answer, answer)
				got, err := new(openai.Client).Complete(t.Context(), outgoingtest.Client(t, &server), model, request)
				text := got.Text
				if got.Call != nil {
					text += got.Call.Name + " " + got.Call.Arguments
				}
				if e, ok := errors.AsType[*openai.Error](err); ok {
					text += "error: " + e.Reason + ": " + e.Detail
				}
				requests := len(server.Requests())
				if !strings.HasPrefix(text, c.want) || got.Tokens != c.tokens || requests != c.requests {
					t.Errorf("got %q with %d tokens after %d requests, want %+v", text, got.Tokens, requests, c)
				}
			})
		})
	}
}
