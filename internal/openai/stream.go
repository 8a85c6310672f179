package openai

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"io"
	"strings"
	"unicode"

	"parley/internal/outgoing"
)

// Limits of an answer, in bytes.
const (
	maxLine = 1 << 20
	maxText = 128 << 10
)

// maxUsage is the most tokens that one request can have. A higher number is a fault of the server.
const maxUsage = 10_000_000

// chunk is an event of a stream, or the whole answer of a server that does not stream.
type chunk struct {
	Choices []struct {
		Delta        *delta `json:"delta"`
		Message      *delta `json:"message"`
		FinishReason string `json:"finish_reason"`
	} `json:"choices"`
	Usage struct {
		Prompt     int `json:"prompt_tokens"`
		Completion int `json:"completion_tokens"`
		Total      int `json:"total_tokens"`
	} `json:"usage"`
	Error json.RawMessage `json:"error"`
}

type delta struct {
	Content          content `json:"content"`
	ReasoningContent string  `json:"reasoning_content"` // llama.cpp, DeepSeek
	Reasoning        string  `json:"reasoning"`         // Ollama, OpenRouter

	ToolCalls []callDelta `json:"tool_calls"`
}

// empty reports whether the model has written nothing in a delta, which may be nil.
func (d *delta) empty() bool {
	return d == nil || d.Content == (content{}) && d.ReasoningContent == "" && d.Reasoning == "" && len(d.ToolCalls) == 0
}

// content is a string or, at Mistral, a list of parts.
type content struct {
	text  string
	other int // bytes of parts that are no text, such as reasoning
}

// UnmarshalJSON implements json.Unmarshaler.
func (c *content) UnmarshalJSON(data []byte) error {
	if data[0] != '[' {
		return json.Unmarshal(data, &c.text)
	}
	var parts []struct{ Type, Text string }
	err := json.Unmarshal(data, &parts)
	for _, p := range parts {
		if p.Type == "text" {
			c.text += p.Text
		} else {
			c.other += bytesPerToken
		}
	}
	return err
}

// stream is the answer to one attempt.
type stream struct {
	maxTokens int // of the request
	progress  func(text string)
	mayThink  bool // the text may be reasoning until a closing tag comes

	content      strings.Builder
	reasoning    strings.Builder // up to maxText
	first        firstCall
	written      int // bytes of content, reasoning and calls
	finish       string
	usage        int
	answerTokens int // the part of usage that the model has written
}

func malformed() *Error { return &Error{Reason: "the answer is not in the format of chat completions"} }

// read reads an answer with the status 200. Its first byte tells a stream from a whole answer, because not all servers set the media type.
func (s *stream) read(body io.Reader) error {
	r := bufio.NewReader(body)
	var err error
	if first, _ := r.Peek(1); string(first) == "{" { // the next read repeats an error
		var whole []byte
		if whole, err = io.ReadAll(r); err == nil {
			err = s.add(whole)
		}
	} else {
		err = s.readEvents(r)
	}
	switch {
	case s.finish == "length":
		return &Error{Reason: "the model reached its limit of tokens before the answer was complete"}
	case s.finish == "content_filter":
		return &Error{Reason: "the content filter of the server stopped the answer"}
	case s.finish == "":
		return cmp.Or(err, io.ErrUnexpectedEOF)
	case s.finish != "stop" && s.finish != "eos" && (s.finish != "tool_calls" || !s.first.begun):
		return &Error{Reason: "the model stopped before the answer was complete", Detail: s.finish}
	case strings.TrimSpace(s.text()) == "" && !s.first.begun:
		return &Error{Reason: "the model wrote no text"}
	}
	return nil // a failure after the finish reason loses only the usage
}

// readEvents reads server-sent events until [DONE] or the end of the body.
func (s *stream) readEvents(r io.Reader) error {
	lines := bufio.NewScanner(r)
	lines.Buffer(nil, maxLine)
	for lines.Scan() {
		field, value, _ := bytes.Cut(lines.Bytes(), []byte(":"))
		value = bytes.TrimSpace(value)
		switch {
		case bytes.HasPrefix(field, []byte("<")):
			return malformed()
		case string(field) == "error": // older releases of llama.cpp
			return reported(&chunk{Error: value})
		case string(field) != "data" || len(value) == 0:
		case string(value) == "[DONE]":
			s.finishWithoutReason()
			return nil
		default:
			if err := s.add(value); err != nil {
				return cmp.Or(lines.Err(), err) // the last line of a broken connection is incomplete
			}
		}
	}
	return lines.Err()
}

// finishWithoutReason ends a stream that has its usage and no finish reason, as those of Snowflake do.
func (s *stream) finishWithoutReason() {
	switch {
	case s.finish != "" || s.usage == 0:
	case s.maxTokens > 0 && s.answerTokens >= s.maxTokens:
		s.finish = "length"
	default:
		s.finish = "stop"
	}
}

func reported(c *chunk) *Error {
	return &Error{Reason: "the server reported an error", Detail: c.errorText(), temporary: true}
}

// add applies a chunk.
func (s *stream) add(data []byte) error {
	var c chunk
	if json.Unmarshal(data, &c) != nil {
		return malformed()
	}
	if c.failed() {
		return reported(&c)
	}
	if n := max(c.Usage.Total, c.Usage.Prompt+c.Usage.Completion); n > 0 && n <= maxUsage {
		s.usage, s.answerTokens = n, c.Usage.Completion
	}
	if len(c.Choices) == 0 {
		return nil
	}
	d := c.Choices[0].Delta
	if d.empty() {
		d = c.Choices[0].Message
	}
	if !d.empty() {
		if err := s.write(d); err != nil {
			return err
		}
	}
	s.finish = cmp.Or(s.finish, c.Choices[0].FinishReason)
	return nil
}

// write adds what the model has written.
func (s *stream) write(d *delta) error {
	for i := range d.ToolCalls {
		s.written += s.first.add(&d.ToolCalls[i])
	}
	if s.content.Len()+len(d.Content.text)+s.first.arguments.Len() > maxText {
		return outgoing.ErrTooLarge
	}
	s.content.WriteString(d.Content.text)
	reasoning := cmp.Or(d.ReasoningContent, d.Reasoning)
	if s.reasoning.Len()+len(reasoning) <= maxText {
		s.reasoning.WriteString(reasoning)
	}
	s.written += len(d.Content.text) + d.Content.other + len(reasoning)
	_, _, closed := s.afterReasoning()
	if s.mayThink && !closed || s.first.begun { // the text before a call is no answer
		s.progress("")
	} else {
		s.progress(s.text())
	}
	return nil
}

// thinkTags are the tags around reasoning. The second pair is Mistral's.
var thinkTags = []struct{ begin, end string }{{"<think>", "</think>"}, {"[THINK]", "[/THINK]"}}

// afterReasoning returns the content after the tag that closes reasoning, and whether the opening tag is there too.
func (s *stream) afterReasoning() (answer string, opened, closed bool) {
	for _, tag := range thinkTags {
		if reasoning, answer, found := strings.Cut(s.content.String(), tag.end); found {
			return answer, strings.Contains(reasoning, tag.begin), true
		}
	}
	return "", false, false
}

// thoughtUnmarked reports whether the content has reasoning whose opening tag was part of the server's prompt.
func (s *stream) thoughtUnmarked() bool {
	_, opened, closed := s.afterReasoning()
	return closed && !opened
}

// text returns the content without the reasoning that some servers leave at its beginning.
func (s *stream) text() string {
	if answer, _, closed := s.afterReasoning(); closed {
		return strings.TrimLeftFunc(answer, unicode.IsSpace)
	}
	text := strings.TrimLeftFunc(s.content.String(), unicode.IsSpace)
	for _, tag := range thinkTags {
		if strings.HasPrefix(text, tag.begin) || strings.HasPrefix(tag.begin, text) {
			return ""
		}
	}
	return text
}

// completion returns the answer of a stream that has ended well.
func (s *stream) completion(r *Request) Completion {
	c := Completion{Text: strings.TrimSpace(s.text()), Tokens: s.tokens(r)}
	if s.first.begun {
		c.Call, c.Reasoning, c.Signature = s.first.function(), s.reasoning.String(), s.first.signature
	}
	return c
}

// tokens returns the reported usage, or an estimate.
func (s *stream) tokens(r *Request) int {
	return cmp.Or(s.usage, r.Estimate()+s.written/bytesPerToken)
}
