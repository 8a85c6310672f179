// Package openaitest is a scripted server of chat completions. Its answers have the fields of OpenAI's OpenAPI document and of
// llama.cpp's server.
package openaitest

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"parley/internal/openai"
)

// Request is a request that the server has received.
type Request struct {
	Path          string `json:"-"`
	Authorization string `json:"-"`
	Raw           string `json:"-"`

	Model               string           `json:"model"`
	Messages            []openai.Message `json:"messages"`
	MaxTokens           int              `json:"max_tokens"`
	MaxCompletionTokens int              `json:"max_completion_tokens"`
}

// Server answers each request with the next answer of its script, and with the status 418 after the last one.
type Server struct {
	mu struct {
		sync.Mutex
		script   []http.HandlerFunc
		requests []Request
	}
}

// Script adds answers.
func (s *Server) Script(answers ...http.HandlerFunc) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.script = append(s.mu.script, answers...)
}

// Requests returns the requests so far.
func (s *Server) Requests() []Request {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.mu.requests)
}

// ServeHTTP implements http.Handler.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	raw, _ := io.ReadAll(r.Body) // an incomplete body does not decode
	got := Request{Path: r.URL.RequestURI(), Authorization: r.Header.Get("Authorization"), Raw: string(raw)}
	if err := json.Unmarshal(raw, &got); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	answer := Refuse(http.StatusTeapot, "no_script", "The script has ended.")
	s.mu.Lock()
	s.mu.requests = append(s.mu.requests, got)
	if len(s.mu.script) > 0 {
		answer, s.mu.script = s.mu.script[0], s.mu.script[1:]
	}
	s.mu.Unlock()
	answer(w, r)
}

// Tokens is the usage that Say reports.
const Tokens = 120

// Say streams a text in pieces of three characters, as OpenAI does with include_usage.
func Say(text string) http.HandlerFunc {
	return Steps(Role, Text(text), Finish("stop"), Usage, Done)
}

// Call streams the call of a tool.
func Call(tool, arguments string) http.HandlerFunc {
	return Steps(CallDeltas(tool, arguments), Finish("tool_calls"), Usage, Done)
}

// CallDeltas sends a call, with the arguments in pieces of three characters.
func CallDeltas(tool, arguments string) http.HandlerFunc {
	const begin = `{"tool_calls":[{"index":0,"id":"call_1","type":"function","function":{"name":%s,"arguments":""}}]}`
	const more = `{"tool_calls":[{"index":0,"function":{"arguments":%s}}]}`
	steps := []http.HandlerFunc{Role, choice(fmt.Sprintf(begin, quote(tool)), "null")}
	for piece := range slices.Chunk([]rune(arguments), 3) {
		steps = append(steps, choice(fmt.Sprintf(more, quote(string(piece))), "null"))
	}
	return Steps(steps...)
}

// Steps makes an answer of parts.
func Steps(steps ...http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		for _, step := range steps {
			step(w, r)
		}
	}
}

// Raw sends a part of a stream as it is.
func Raw(text string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/event-stream")
		_, _ = io.WriteString(w, text) // the client may have gone
		w.(http.Flusher).Flush()
	}
}

func chunk(rest string) http.HandlerFunc {
	return Raw(`data: {"id":"chatcmpl-1","object":"chat.completion.chunk","created":1790000000,"model":"m","system_fingerprint":null,` + rest + "}\n\n")
}

func choice(delta, finish string) http.HandlerFunc {
	return chunk(`"choices":[{"index":0,"delta":` + delta + `,"logprobs":null,"finish_reason":` + finish + `}],"usage":null,"obfuscation":"x7"`)
}

func quote(text string) string {
	quoted, _ := json.Marshal(text) // a string always encodes
	return string(quoted)
}

func pieces(field, text string) http.HandlerFunc {
	var steps []http.HandlerFunc
	for piece := range slices.Chunk([]rune(text), 3) {
		steps = append(steps, choice(fmt.Sprintf("{%q:%s}", field, quote(string(piece))), "null"))
	}
	return Steps(steps...)
}

// The parts of a stream that have no parameter.
var (
	Role  = choice(`{"role":"assistant","content":null}`, "null")
	Usage = chunk(`"choices":[],"usage":{"prompt_tokens":100,"completion_tokens":20,"total_tokens":120}`)
	Done  = Raw("data: [DONE]\n\n")
	// Fault is an error inside a stream, as llama.cpp sends it.
	Fault = Raw(`data: {"error":{"code":500,"message":"Context size has been exceeded.","type":"server_error"}}` + "\n\n")
)

// Text sends content.
func Text(text string) http.HandlerFunc { return pieces("content", text) }

// Reasoning sends reasoning_content.
func Reasoning(text string) http.HandlerFunc { return pieces("reasoning_content", text) }

// Finish sends a finish reason.
func Finish(reason string) http.HandlerFunc { return choice("{}", quote(reason)) }

// Pause waits. It is for tests in a synctest bubble.
func Pause(d time.Duration) http.HandlerFunc {
	return func(_ http.ResponseWriter, r *http.Request) {
		select {
		case <-time.After(d):
		case <-r.Context().Done():
		}
	}
}

// Hang sends nothing more until the client has gone.
func Hang(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }

// Cut breaks the connection.
func Cut(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }

// Endless repeats a step until the client has gone.
func Endless(step http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		for r.Context().Err() == nil {
			step(w, r)
		}
	}
}

// JSON answers with a status and a body.
func JSON(status int, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		_, _ = io.Copy(w, strings.NewReader(body)) // the client may have gone
	}
}

// Refuse answers with an error of OpenAI.
func Refuse(status int, code, message string) http.HandlerFunc {
	return JSON(status, fmt.Sprintf(`{"error":{"message":%s,"type":"invalid_request_error","param":null,"code":%q}}`, quote(message), code))
}

// RateLimited answers with the status 429 and Retry-After.
func RateLimited(seconds int) http.HandlerFunc {
	return Steps(func(w http.ResponseWriter, _ *http.Request) { w.Header().Set("Retry-After", fmt.Sprint(seconds)) },
		Refuse(http.StatusTooManyRequests, "rate_limit_exceeded", "Rate limit reached for requests."))
}

// NoMaxTokens is the answer of a reasoning model to max_tokens.
var NoMaxTokens = Refuse(http.StatusBadRequest, "unsupported_parameter",
	"Unsupported parameter: 'max_tokens' is not supported with this model. Use 'max_completion_tokens' instead.")

// NoReasoningContent is DeepSeek's answer to a prompt that lacks its earlier reasoning.
var NoReasoningContent = Refuse(http.StatusBadRequest, "invalid_request_error",
	"The `reasoning_content` in the thinking mode must be passed back to the API.")
