package moving

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"parley/gateway/protocol"
	"parley/internal/backoff"
)

// RequestWithin limits one request, which may carry a file. A node reads a request for as long.
const RequestWithin = 5 * time.Minute

// Limits of requests to other systems.
const (
	maxDownload  = 256 << 20 // bytes
	maxLimited   = 60        // answers with 429 to one request
	maxRedirects = 10
)

// remote reads from an HTTP API. It is safe for concurrent use.
type remote struct {
	http   *http.Client
	base   string
	header string // that has the credential
	// renew returns a new credential; nil: there is none.
	renew func(ctx context.Context) (string, error)
	// reached is set by the first answer. A failure of the network before that means a wrong address, and is reported at once.
	reached atomic.Bool

	mu struct {
		sync.Mutex
		credential  string
		pausedUntil time.Time // a rate limit applies to all requests
	}
}

func newRemote(c *http.Client, base, header, credential string) *remote {
	r := &remote{http: new(*c), base: strings.TrimRight(base, "/"), header: header}
	r.mu.credential = credential
	r.http.Timeout = RequestWithin
	r.http.CheckRedirect = func(req *http.Request, via []*http.Request) error {
		if !r.owns(req.URL) { // net/http would pass on a header that it does not know
			req.Header.Del(header)
		}
		if len(via) >= maxRedirects {
			return http.ErrUseLastResponse
		}
		return nil
	}
	return r
}

// owns reports whether an address is at the API's server. No other one gets the credential.
func (r *remote) owns(u *url.URL) bool {
	return strings.HasPrefix(strings.ToLower(r.base)+"/", strings.ToLower(u.Scheme+"://"+u.Host+"/"))
}

// inAPI reports whether an address has a path of the API of either product.
func inAPI(u *url.URL) bool { return strings.Contains(path.Clean(u.Path), "/api/v") }

// redirectedToPage reports whether a request for a file has ended at a web page, such as one that asks to sign in because the address has
// expired. A stored HTML file comes with its name in Content-Disposition.
func redirectedToPage(resp *http.Response) bool {
	return resp.Request != nil && resp.Request.Response != nil &&
		strings.HasPrefix(resp.Header.Get("Content-Type"), "text/html") && resp.Header.Get("Content-Disposition") == ""
}

// statusError is an answer other than 200.
type statusError int

func (e statusError) Error() string {
	text := fmt.Sprint(int(e), " ", http.StatusText(int(e)))
	if e == http.StatusUnauthorized || e == http.StatusForbidden {
		text += ": the token is wrong, has expired, or is not that of an administrator"
	}
	return text
}

func (e statusError) Is(target error) bool {
	return target == ErrGone && (e == http.StatusNotFound || e == http.StatusGone)
}

// file downloads an attachment. Its address must be at the API's server, which may redirect to its storage. It must not be part of the
// API, which would answer with the rights of the import. Such addresses may have been chosen by a customer. probe is a path with a short
// answer, which tells whether the credential is valid. Errors: ErrGone.
func (r *remote) file(ctx context.Context, address, probe string) ([]byte, error) {
	if u, err := url.Parse(address); err != nil || !r.owns(u) || inAPI(u) {
		return nil, fmt.Errorf("%w at %s", ErrGone, r.base)
	}
	data, err := r.get(ctx, address)
	// A server that keeps answering 500 has usually lost the file. The higher codes are those of an outage.
	status, answered := errors.AsType[statusError](err)
	if !answered || status > 500 || status == http.StatusTooManyRequests {
		return data, err
	}
	if status == http.StatusUnauthorized { // either the credential has expired, or the address
		if _, err := r.get(ctx, r.base+probe); err != nil && !errors.Is(err, ErrGone) {
			return nil, fmt.Errorf("check the token: %w", err)
		}
	}
	return nil, fmt.Errorf("%w (status %d)", ErrGone, int(status))
}

// get waits for rate limits, renews the credential, and repeats a request after a failure of the network or the server.
func (r *remote) get(ctx context.Context, address string) ([]byte, error) {
	var refused string // credential
	for failures, limited := 0, 0; ; {
		credential, pause, err := r.prepare(ctx, refused)
		if err == nil {
			backoff.Sleep(ctx, pause)
			err = ctx.Err()
		}
		if err != nil {
			return nil, err
		}
		if pause > 0 {
			refused = "" // even a new credential may expire during a pause, which another request can have caused
		}
		data, after, err := r.send(ctx, address, credential)
		switch status, answered := errors.AsType[statusError](err); {
		case status == http.StatusUnauthorized && r.renew != nil && refused == "":
			refused = credential
		case status == http.StatusTooManyRequests && limited < maxLimited:
			limited++
			r.pause(max(after, retryDelay(limited)))
		case err == nil, errors.Is(err, ErrGone), answered && status < 500, failures+1 == attempts, !answered && !r.reached.Load():
			return data, err
		default:
			failures++
			r.pause(max(after, retryDelay(failures)))
		}
	}
}

// prepare returns a credential other than the refused one, and how long requests have to wait.
func (r *remote) prepare(ctx context.Context, refused string) (credential string, pause time.Duration, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.renew != nil && (r.mu.credential == refused || r.mu.credential == "") {
		r.mu.credential, err = r.renew(ctx)
	}
	return r.mu.credential, time.Until(r.mu.pausedUntil), err
}

func (r *remote) pause(d time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if until := time.Now().Add(d); until.After(r.mu.pausedUntil) {
		r.mu.pausedUntil = until
	}
}

func (r *remote) send(ctx context.Context, address, credential string) (data []byte, retryAfter time.Duration, _ error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil, 0, err
	}
	req.Header.Set(r.header, credential)
	resp, err := r.http.Do(req)
	if err != nil {
		return nil, 0, errors.Unwrap(err) // without the address, which can be the secret of a file
	}
	defer resp.Body.Close()
	r.reached.Store(true)
	if resp.StatusCode != http.StatusOK {
		return nil, protocol.RetryAfter(resp.Header, time.Now()), statusError(resp.StatusCode)
	}
	if !inAPI(req.URL) && redirectedToPage(resp) {
		return nil, 0, fmt.Errorf("%w: its address redirects to a web page", ErrGone)
	}
	if data, err = io.ReadAll(io.LimitReader(resp.Body, maxDownload+1)); len(data) > maxDownload {
		return nil, 0, fmt.Errorf("%w: it has more than %d MiB", ErrGone, maxDownload>>20)
	}
	return data, 0, err
}
