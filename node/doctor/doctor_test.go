package doctor

import (
	"strings"
	"testing"

	"parley/node/config"
)

func TestDoctorResolvesHostNames(t *testing.T) {
	conf := config.Default()
	conf.Bind = "localhost"
	if f := examinePublic(t.Context(), conf); f.Status != OK || f.Detail != "browsers use http://127.0.0.1:8080" {
		t.Errorf("doctor says %+v", f)
	}
	conf.Bind = "no-such-host.invalid"
	if f := examinePublic(t.Context(), conf); f.Status != Fail || !strings.Contains(f.Detail, conf.Bind) {
		t.Errorf("of an unknown name: %+v", f)
	}
}
