package main

import (
	"strings"

	"github.com/rogpeppe/go-internal/testscript"

	"parley/bench/fixture"
	"parley/client"
)

// cmdAPIKey is `apikey`. It signs in with the link that the last program has printed, and sets PARLEY_URL and PARLEY_TOKEN to that centre and a
// new API key.
func cmdAPIKey(ts *testscript.TestScript, _ bool, _ []string) {
	ctx := theCast(ts).ctx
	base, link, _ := strings.Cut(strings.TrimSpace(ts.ReadFile("stdout")), "/login#link=")
	session, err := fixture.Redeem(ctx, base, link)
	ts.Check(err)
	var key struct{ Token string }
	ts.Check(client.REST(ctx, base, session, "create_api_key", map[string]string{"name": "Files", "role": "administrator"}, &key))
	ts.Setenv("PARLEY_URL", base)
	ts.Setenv("PARLEY_TOKEN", key.Token)
}
