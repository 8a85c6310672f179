package keystore

import (
	"strings"
	"testing"
	"time"

	"parley/engine/id"
)

func TestAHostNameGivesKeysOrAsksForAName(t *testing.T) {
	for host, want := range map[string]string{
		"Chat.example.org":      "chat.example.org",
		"chat_prod_1":           "chat-prod-1",
		"_chat":                 "",
		"Büro":                  "",
		strings.Repeat("a", 64): "",
	} {
		name, err := nameOfHost(host)
		if want == "" {
			if err == nil || !strings.Contains(err.Error(), "--name") {
				t.Errorf("%s: %q, %v", host, name, err)
			}
			continue
		}
		if _, err := New(t.TempDir(), name, id.ID{}, time.Now()); name != want || err != nil {
			t.Errorf("%s: %q, %v", host, name, err)
		}
	}
}
