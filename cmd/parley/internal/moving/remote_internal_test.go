package moving

import (
	"context"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"
)

// expiringAPI accepts a token for a minute after the time that it contains.
type expiringAPI struct {
	refused func() // is called before each answer with 401
}

func (a *expiringAPI) RoundTrip(req *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	if issued, err := time.Parse(time.RFC3339, req.Header.Get("Authorization")); err != nil || time.Since(issued) > time.Minute {
		a.refused()
		w.WriteHeader(http.StatusUnauthorized)
	}
	return w.Result(), nil
}

// A request renews its token, and then has to wait for a rate limit that another request has met in the meantime.
func TestATokenThatExpiresDuringAnotherRequestsPauseIsRenewed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		api, renewals := &expiringAPI{}, 0
		r := newRemote(&http.Client{Transport: api}, "https://api.test", "Authorization", "expired")
		r.renew = func(context.Context) (string, error) {
			renewals++
			return time.Now().Format(time.RFC3339), nil
		}
		api.refused = func() {
			if renewals == 0 {
				r.pause(2 * time.Minute) // as the other request does after its 429
			}
		}
		if _, err := r.get(t.Context(), r.base+"/api/v2/tickets"); err != nil || renewals != 2 {
			t.Errorf("got %v after %d renewals, want success after 2", err, renewals)
		}
	})
}
