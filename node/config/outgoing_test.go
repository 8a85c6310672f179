package config_test

import (
	"strings"
	"testing"

	"parley/node/config"
)

func TestOutgoingSettings(t *testing.T) {
	for variable, values := range map[string][]string{
		"PARLEY_OUTGOING_PROXY": {
			"ida:hunter2@proxy.test:3128", "socks5://ida:hunter2@proxy.test", "http://ida:hunter2/x@proxy.test", "http://ida:12#hunter2@proxy.test",
			"http://ida:hunter2@proxy.test:70000", "http://ida:hunter2@proxy.test/proxy.pac", "http://",
		},
		"PARLEY_OUTGOING_NO_PROXY": {"https://corp.test", "10.0.0.0/33", "10.*", "a.test;b.test"},
	} {
		for _, value := range values {
			_, err := config.Load(config.Sources{Environ: map[string]string{variable: value}})
			if err == nil || !strings.Contains(err.Error(), variable) || strings.Contains(err.Error(), "hunter2") {
				t.Errorf("%s=%s: %v", variable, value, err)
			}
		}
	}
	l, err := config.Load(config.Sources{FileName: "parley.yaml", File: []byte("outgoing:\n  proxy: http://ida:hunter2@proxy.test\n  ca_file: ca.pem\n")})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := l.Outgoing.Network(func(string) ([]byte, error) { return nil, nil }); err == nil || !strings.HasPrefix(err.Error(), "outgoing.ca_file: ca.pem: it has no certificate") {
		t.Errorf("an empty file: %v", err)
	}
	if l.HideSecrets(); strings.Contains(l.Outgoing.Proxy, "hunter2") {
		t.Error("the password of the proxy is printed")
	}
}
