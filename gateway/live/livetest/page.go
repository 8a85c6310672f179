// Package livetest has the client's side of subscriptions, for tests.
package livetest

import (
	"encoding/json"
	"maps"
	"sync"

	"parley/gateway/frame"
	"parley/gateway/protocol"
)

// Page keeps the results of subscriptions as a client does. It implements live.Sink, and panics on a frame that a client could not use.
type Page struct {
	mu      sync.Mutex
	results map[uint32]any
	last    protocol.ResultPush
}

// SendValue implements live.Sink.
func (p *Page) SendValue(f []byte) (discards uint32, sent bool) {
	var push struct{ Body protocol.ResultPush }
	if err := json.Unmarshal(frame.Payload(f), &push); err != nil {
		panic(err)
	}
	p.Receive(push.Body)
	return 0, true
}

// SendPatch implements live.Sink.
func (p *Page) SendPatch(f []byte, _ uint32) { p.SendValue(f) }

// Receive applies a push.
func (p *Page) Receive(r protocol.ResultPush) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.results == nil {
		p.results = map[uint32]any{}
	}
	p.last = r
	switch {
	case r.Error != nil:
		p.results[r.Sub] = r.Error.Code
	case r.Value != nil:
		p.results[r.Sub] = Decoded(r.Value)
	default:
		p.results[r.Sub] = Patched(p.results[r.Sub].(map[string]any), Decoded(r.Patch))
	}
}

// Last returns the latest push.
func (p *Page) Last() protocol.ResultPush {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.last
}

// Result returns the decoded value of a subscription, the code of its error, or nil.
func (p *Page) Result(sub uint32) any {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.results[sub]
}

// Decoded returns a value as a client decodes its JSON.
func Decoded(value any) (decoded any) {
	data, err := protocol.AppendJSON(nil, value)
	if err == nil {
		err = json.Unmarshal(data, &decoded)
	}
	if err != nil {
		panic(err)
	}
	return decoded
}

// Patched applies a patch as PROTOCOL.md describes it.
func Patched(old, patch any) any {
	switch patch := patch.(type) {
	case map[string]any:
		if object, ok := old.(map[string]any); ok {
			object = maps.Clone(object)
			for name, value := range patch {
				if object[name] = Patched(object[name], value); value == nil {
					delete(object, name)
				}
			}
			return object
		}
	case []any:
		if array, ok := old.([]any); ok {
			out := []any{}
			for _, element := range patch {
				if run, ok := element.([]any); ok {
					out = append(out, array[int(run[0].(float64)):][:int(run[1].(float64))]...)
				} else {
					out = append(out, element)
				}
			}
			return out
		}
	}
	return patch
}
