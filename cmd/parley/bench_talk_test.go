package main

import (
	"path/filepath"
	"reflect"
	"testing"

	"parley/bench/fixture"
	"parley/client"
)

// An agent of the benchmark holds six conversations, which is more than either centre allows.
func TestBenchLeavesTheSettingsOfAServer(t *testing.T) {
	n := startProgram(t, "parley", filepath.Join(t.TempDir(), "centre"), "--join", "")
	token, err := fixture.Administrator(t.Context(), n.at.URL, n.at.AdminURL)
	do(t, err)
	settings := func() map[string]any {
		var config struct{ Settings map[string]any }
		do(t, client.REST(t.Context(), n.at.URL, token, "config", map[string]any{}, &config))
		return config.Settings
	}
	for _, put := range []map[string]any{nil, {"name": "Acme Support", "limit": 3, "zone": "Europe/Berlin"}} {
		if put != nil {
			do(t, client.REST(t.Context(), n.at.URL, token, "put_settings", put, nil))
		}
		want := settings()
		runProgram(t, "parley", "bench", "chats", "--url", n.at.URL, "--token", token, "--conversations", "6", "--duration", "200ms")
		if got := settings(); !reflect.DeepEqual(got, want) {
			t.Errorf("the settings are %v, want %v", got, want)
		}
	}
}
