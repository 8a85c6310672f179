package openai_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	"parley/internal/openai"
	ot "parley/internal/openai/openaitest"
	"parley/internal/outgoing/outgoingtest"
)

// afterACall returns a request with tools whose prompt has a text of the assistant and a call.
func afterACall(signature string) openai.Request {
	call := openai.ToolCall{ID: "c", Function: openai.Function{Name: "track"}, Signature: json.RawMessage(signature)}
	r := request
	r.Tools = []openai.Tool{{Name: "track", Parameters: json.RawMessage("{}")}}
	r.Messages = []openai.Message{
		{Role: openai.Assistant, Content: "Hello"},
		{Role: openai.Assistant, ToolCalls: []openai.ToolCall{call}, Reasoning: "Hm."},
	}
	return r
}

// The refusals have the wording of public reports.
var (
	noToolsWithReasoning = ot.JSON(400, `{"error":{"message":"Function tools with reasoning_effort are not supported `+
		`for gpt-5.6 in /v1/chat/completions.","param":"reasoning_effort"}}`)
	noSignature = ot.JSON(400, `[{"error":{"code":400,"message":"Function call is missing a thought_signature."}}]`)
)

func TestAClientLearnsWhatAModelNeedsForTools(t *testing.T) {
	const skip = `"extra_content":{"google":{"thought_signature":"skip_thought_signature_validator"}}`
	throughAGateway := ot.JSON(400, `{"error":{"message":"Provider returned error",`+
		`"metadata":{"raw":"The reasoning_content in the thinking mode must be passed back to the API."}}}`)
	for _, tt := range []struct {
		name    string
		refusal http.HandlerFunc
		want    string // in the requests after the refusal
	}{
		{"OpenAI", noToolsWithReasoning, `"reasoning_effort":"none"`},
		{"Gemini", noSignature, skip},
		{"DeepSeek", ot.NoReasoningContent, `"reasoning_content":"Hm."`},
		{"DeepSeek after a text", ot.NoReasoningContent, `"content":"Hello","reasoning_content":" "`},
		{"OpenRouter", throughAGateway, `"reasoning_content":"Hm."`},
	} {
		t.Run(tt.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var server ot.Server
				var client openai.Client
				server.Script(tt.refusal, ot.Say("a"), ot.Say("b"), ot.Say("c"))
				out, m := outgoingtest.Client(t, &server), model
				m.ExtraBody = `{"reasoning_effort":"low"}`
				for _, r := range []openai.Request{afterACall(""), afterACall(""), request} {
					if _, err := client.Complete(t.Context(), out, m, r); err != nil {
						t.Fatal(err)
					}
				}
				for i, r := range server.Requests() {
					if strings.Contains(r.Raw, tt.want) != (i == 1 || i == 2) {
						t.Errorf("request %d is %s", i, r.Raw)
					}
				}
			})
		})
	}
}

func TestReasoningCountsOnlyForAModelThatGetsIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var server ot.Server
		var client openai.Client
		r := afterACall("")
		r.Messages[1].Reasoning = strings.Repeat("Hm.", 1000)
		without := client.Estimate(model, r)
		server.Script(ot.NoReasoningContent, ot.Say("a"))
		if _, err := client.Complete(t.Context(), outgoingtest.Client(t, &server), model, r); err != nil {
			t.Fatal(err)
		}
		if with := client.Estimate(model, r); with < without+1000 {
			t.Errorf("the prompt has %d tokens without reasoning, and %d with it", without, with)
		}
	})
}

func TestASignatureThatIsNotValidIsReplaced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var server ot.Server
		corrupted := ot.Refuse(400, "", "Corrupted thought signature.")
		server.Script(corrupted, corrupted, corrupted)
		_, err := new(openai.Client).Complete(t.Context(), outgoingtest.Client(t, &server), model, afterACall(`{"old":1}`))
		all := server.Requests()
		if err == nil || len(all) != 3 || !strings.Contains(all[0].Raw, `{"old":1}`) || !strings.Contains(all[2].Raw, "skip_") {
			t.Errorf("got %v after %+v", err, all)
		}
	})
}

func TestAModelThatNeedsTheResponsesAPIIsNamedAsThat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var server ot.Server
		server.Script(noToolsWithReasoning, ot.JSON(400, `{"error":{"message":"Unsupported value.","param":"reasoning_effort"}}`))
		_, err := new(openai.Client).Complete(t.Context(), outgoingtest.Client(t, &server), model, afterACall(""))
		if err == nil || !strings.Contains(err.Error(), "Responses API") {
			t.Errorf("got %v", err)
		}
	})
}

func TestCallsWithoutIndexAndIDAreToldApart(t *testing.T) {
	part := func(name, arguments string) http.HandlerFunc {
		function, _ := json.Marshal(openai.Function{Name: name, Arguments: arguments})
		return ot.Raw(`data: {"choices":[{"delta":{"tool_calls":[{"id":"","function":` + string(function) + "}]}}]}\n\n")
	}
	for want, parts := range map[string]script{
		`track{"order":7}`: {part("track", `{"order":7}`), part("track", `{"order":8}`)},
		`track{"order":9}`: {part("track", `{"order"`), part("track", `:9}`)},
		`list`:             {part("list", ""), part("track", `{"order"`), part("", `:8}`)},
	} {
		synctest.Test(t, func(t *testing.T) {
			var server ot.Server
			server.Script(ot.Steps(append(parts, ot.Finish("stop"))...))
			got, err := new(openai.Client).Complete(t.Context(), outgoingtest.Client(t, &server), model, request)
			if err != nil || got.Call.Name+got.Call.Arguments != want {
				t.Errorf("got %+v and %v, want %s", got.Call, err, want)
			}
		})
	}
}
