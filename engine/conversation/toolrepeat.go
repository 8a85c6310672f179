package conversation

import (
	"bytes"
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"parley/engine/id"
	"parley/engine/msg/conv"
)

// This file recognizes a change that was sent before. The state keeps a keyed hash of each, because
// the arguments in the log can be masked or deleted.

// FingerprintsSince is the cluster version from which a call has a fingerprint, a proof and the
// model's reasoning, and its review is audited.
const FingerprintsSince = 7

// maxSentChanges is about as many as a bot can make within maxBotTotal messages.
const maxSentChanges = 64

// unknownFor is how long an unknown result keeps other conversations from making the same change.
const unknownFor = 30 * 24 * time.Hour

// ToolFingerprint identifies a change. derive is the cluster's HMAC.
func ToolFingerprint(derive func(purpose string, value []byte) id.ID, name, arguments string) []byte {
	return derive("tool change", []byte(name+" "+CanonicalArguments(arguments))).Bytes() // must never change
}

// CanonicalArguments returns the same text for arguments that mean the same: the order of keys, null
// values, and the spelling of numbers do not count. It is only compared, and never sent.
func CanonicalArguments(arguments string) string {
	decoder := json.NewDecoder(strings.NewReader(arguments))
	decoder.UseNumber()
	var value any
	if decoder.Decode(&value) != nil {
		return arguments
	}
	text, _ := json.Marshal(canonicalValue(value)) // it was JSON before
	return string(text)
}

// canonicalValue changes a decoded value in place. A number becomes a string, so that an amount is
// recognized also if its parameter is a text.
func canonicalValue(value any) any {
	switch v := value.(type) {
	case json.Number:
		return canonicalNumber(string(v))
	case string:
		if !strings.ContainsAny(v, "eE") { // 12E3 is rather the number of an order
			return canonicalNumber(v)
		}
	case []any:
		for i := range v {
			v[i] = canonicalValue(v[i])
		}
	case map[string]any:
		maps.DeleteFunc(v, func(_ string, field any) bool { return field == nil })
		for key := range v {
			v[key] = canonicalValue(v[key])
		}
	}
	return value
}

// jsonNumber has groups for the sign, the integer, the fraction and the exponent.
var jsonNumber = regexp.MustCompile(`^(-?)(0|[1-9]\d*)(?:\.(\d+))?(?:[eE]([+-]?\d{1,9}))?$`)

// canonicalNumber returns a number as its significant digits and an exponent, and any other text
// unchanged. It computes no value, so 1e999999 costs as little as 1.
func canonicalNumber(text string) string {
	groups := jsonNumber.FindStringSubmatch(text)
	if groups == nil {
		return text
	}
	sign, fraction := groups[1], groups[3]
	digits := strings.TrimLeft(groups[2]+fraction, "0")
	significant := strings.TrimRight(digits, "0")
	if significant == "" {
		return "0"
	}
	exponent, _ := strconv.Atoi(groups[4]) // it fails only without an exponent
	exponent += len(digits) - len(significant) - len(fraction)
	return sign + significant + "×10^" + strconv.Itoa(exponent)
}

// UnsettledState returns TOOL_AWAITING_APPROVAL, TOOL_RUNNING or TOOL_UNKNOWN if a conversation has
// a change in that state, and TOOL_UNSET otherwise. now is in unix milliseconds.
func UnsettledState(v *conv.View, fingerprint []byte, now int64) conv.ToolState {
	for _, sent := range v.GetSentChanges() {
		unknown := sent.UnknownAt != 0 && now-sent.UnknownAt <= unknownFor.Milliseconds()
		if unknown && bytes.Equal(sent.Fingerprint, fingerprint) {
			return conv.ToolState_TOOL_UNKNOWN
		}
	}
	call := v.GetToolCall()
	open := AwaitsApproval(v) || ToolIsRunning(v)
	if open && bytes.Equal(call.Fingerprint, fingerprint) {
		return call.State
	}
	return conv.ToolState_TOOL_UNSET
}

// IsDoneSince reports whether a conversation has made a change at or after a time in unix milliseconds.
func IsDoneSince(v *conv.View, fingerprint []byte, since int64) bool {
	return slices.ContainsFunc(v.GetSentChanges(), func(sent *conv.SentChange) bool {
		return sent.DoneAt != 0 && sent.DoneAt >= since && bytes.Equal(sent.Fingerprint, fingerprint)
	})
}

func (c *core) hasSent(fingerprint []byte) bool {
	return slices.ContainsFunc(c.sentChanges, func(sent *conv.SentChange) bool {
		return bytes.Equal(sent.Fingerprint, fingerprint)
	})
}

// keepSentChange remembers the open call if a step says that it was made, or may have been.
func (c *core) keepSentChange(step *conv.ToolStep, at int64) {
	sent := &conv.SentChange{Fingerprint: c.toolCall.GetFingerprint()}
	switch {
	case len(sent.Fingerprint) == 0, step.Reason == ToolRepeated: // another conversation sends it
		return
	case step.State == conv.ToolState_TOOL_UNKNOWN:
		sent.UnknownAt = at
	case step.Reason == ToolEnded && c.toolCall.State == conv.ToolState_TOOL_AWAITING_APPROVAL:
		sent.UnknownAt = at // the agent of its ticket may make it by hand
	case step.State == conv.ToolState_TOOL_DONE:
		sent.DoneAt = at
	default:
		return
	}
	kept := c.sentChanges[max(0, len(c.sentChanges)+1-maxSentChanges):]
	c.sentChanges = append(slices.Clone(kept), sent)
}
