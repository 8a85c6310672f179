package moving

import (
	"encoding/json"
	"testing"
)

// Earlier releases decoded all numbers as float64. With another revision, an import would fetch
// each of their conversations again.
func TestExactNumbersKeepTheRevisionsOfChatwoot(t *testing.T) {
	for _, text := range []string{
		`{"id":1}`,
		`{"custom_attributes":{"order":12345678,"sizes":[2.0,0.5]},"messages":[{"content_attributes":{"n":1e3}}]}`,
	} {
		var exact, floats chatwootConversation
		if decodeExact([]byte(text), &exact) != nil || json.Unmarshal([]byte(text), &floats) != nil {
			t.Fatalf("%s is not decoded", text)
		}
		if exact.revision() != floats.revision() {
			t.Errorf("%s has another revision", text)
		}
	}
}
