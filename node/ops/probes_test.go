package ops_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"parley/node/ops"
)

func TestProbes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var checks ops.Checks
		runs := 0
		checks.Add("shards", func(context.Context) error { runs++; return nil })
		p := ops.NewProbes(&checks, time.Now)
		expect := func(target, want string) {
			t.Helper()
			w := httptest.NewRecorder()
			p.ServeHTTP(w, httptest.NewRequest("GET", target, nil))
			if got := fmt.Sprint(w.Code, " ", w.Body); got != want {
				t.Errorf("%s: %q, want %q", target, got, want)
			}
		}
		expect("/livez", "200 ok\n")
		expect("/readyz", "503 not ready\n")
		expect("/page", "503 not ready\n")

		time.AfterFunc(time.Second, func() {
			p.Started(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "page") }))
		})
		expect("/page", "200 page")
		for range 10 {
			expect("/readyz?verbose", "200 ok\n")
		}
		if runs != 1 {
			t.Errorf("ten requests at once have run the checks %d times", runs)
		}

		checks.Drain("a reason that only operators may read")
		time.Sleep(time.Second)
		expect("/readyz?verbose", "503 not ready\n")
		expect("/livez", "200 ok\n")
	})
}
