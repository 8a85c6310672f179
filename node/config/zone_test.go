package config_test

import (
	"strings"
	"testing"

	"parley/node/config"
)

func TestZone(t *testing.T) {
	for zone, valid := range map[string]bool{
		"": true, "eu-west-1a": true, "1": true, "Rack_7.b": true, strings.Repeat("z", 63): true,
		strings.Repeat("z", 64): false, "-": false, "a b": false, "a,b": false, "$(ZONE)": false, "zürich": false, "a\n": false,
	} {
		l, err := config.Load(config.Sources{Flags: config.Flags{Zone: &zone}})
		if valid && (err != nil || l.Zone != zone) || !valid && (err == nil || !strings.Contains(err.Error(), "is not a valid zone")) {
			t.Errorf("%q: %q, %v", zone, l.Zone, err)
		}
	}
}
