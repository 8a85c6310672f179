package outgoing

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"time"

	"golang.org/x/net/http/httpproxy"
	"golang.org/x/time/rate"
)

// Proxy is an HTTP proxy with its exceptions. The methods of a nil Proxy must not be called, except Serves.
type Proxy struct {
	// Logger gets one failed request a minute. It may be nil, and is set before the first request.
	Logger *slog.Logger
	logged rate.Sometimes

	url    *url.URL // may have a password
	config httpproxy.Config
	choose func(*url.URL) (*url.URL, error)
}

// local are the exceptions of every proxy, beside loopback. At a proxy they would mean its own machine, and its own metadata service.
var local = []string{"localhost", "169.254.0.0/16", "fe80::/10", "fd00:ec2::/32"}

// NewProxy returns the proxy at http(s)://[USER:PASSWORD@]HOST[:PORT], with the result of ParseExceptions. Its errors do not contain the address.
func NewProxy(address string, exceptions []string) (*Proxy, error) {
	u, err := url.Parse(address)
	if err != nil || u.Hostname() == "" || u.Scheme != "http" && u.Scheme != "https" || strings.Trim(u.Path, "/")+u.RawQuery+u.Fragment != "" || !validPort(u) {
		return nil, errors.New("is not an address such as http://proxy.example.org:3128 or http://USER:PASSWORD@proxy.example.org:3128. Write signs in a password as %2F, %23 and so on")
	}
	p := &Proxy{url: u, config: httpproxy.Config{HTTPProxy: address, HTTPSProxy: address, NoProxy: strings.Join(append(exceptions, local...), ",")}}
	p.choose, p.logged.Interval = p.config.ProxyFunc(), time.Minute
	return p, nil
}

func validPort(u *url.URL) bool {
	port, err := strconv.ParseUint(u.Port(), 10, 16)
	return u.Port() == "" || err == nil && port > 0
}

// domains matches a domain with an optional port, as in NO_PROXY.
var domains = regexp.MustCompile(`^(\*?\.)?[\pL\pN_-]+(\.[\pL\pN_-]+)*(:[0-9]{1,5})?$`)

// ParseExceptions reads a list of domains, addresses and networks, which spaces or commas separate.
func ParseExceptions(list string) ([]string, error) {
	all := strings.Fields(strings.ReplaceAll(list, ",", " "))
	for _, one := range all {
		_, notNetwork := netip.ParsePrefix(one)
		_, notAddress := netip.ParseAddr(one)
		_, notWithPort := netip.ParseAddrPort(one)
		if notNetwork != nil && notAddress != nil && notWithPort != nil && one != "*" && !domains.MatchString(one) {
			return nil, fmt.Errorf("%q is not a domain such as corp.example, an address, or a network such as 10.0.0.0/8", one)
		}
	}
	return all, nil
}

// String returns HOST:PORT, and never the password.
func (p *Proxy) String() string {
	return net.JoinHostPort(p.url.Hostname(), cmp.Or(p.url.Port(), map[string]string{"http": "80", "https": "443"}[p.url.Scheme]))
}

// Serves reports whether requests to an address go through the proxy.
func (p *Proxy) Serves(to *url.URL) bool {
	if p == nil {
		return false
	}
	through, _ := p.choose(&url.URL{Scheme: to.Scheme, Host: strings.ToLower(to.Host)}) // it fails only in a CGI program
	return through != nil && !strings.EqualFold(to.Hostname(), "localhost.")
}

// Environ returns the variables that give the proxy to a library that opens its own connections.
func (p *Proxy) Environ() map[string]string {
	return map[string]string{
		"HTTP_PROXY": p.config.HTTPProxy, "HTTPS_PROXY": p.config.HTTPSProxy, "NO_PROXY": p.config.NoProxy,
		"http_proxy": p.config.HTTPProxy, "https_proxy": p.config.HTTPSProxy, "no_proxy": p.config.NoProxy,
	}
}

// Reach reports whether the proxy accepts connections. Errors: *ProxyError.
func (p *Proxy) Reach(ctx context.Context) error {
	conn, err := (&net.Dialer{Timeout: connectWithin}).DialContext(ctx, "tcp", p.String())
	if err != nil {
		return p.unreachable(err)
	}
	return conn.Close()
}

// ProxyError is the error of a request that has not got beyond the proxy. Its text names the proxy and the cause.
type ProxyError struct {
	text  string
	cause error // nil: the proxy has refused
}

func (e *ProxyError) Error() string { return e.text }

func (e *ProxyError) Unwrap() error { return e.cause }

func (p *Proxy) unreachable(cause error) error {
	return &ProxyError{fmt.Sprintf("the proxy %s cannot be reached: %s", p, Describe(cause)), cause}
}

// report logs and returns the error of a request. The callers show it only to administrators, or repeat the request silently, but the
// operator has to repair the proxy.
func (p *Proxy) report(err error) error {
	if p.Logger != nil && !errors.Is(err, context.Canceled) {
		p.logged.Do(func() { p.Logger.Warn("a request through the proxy has failed", "err", err) })
	}
	return err
}

// failed explains an error that has occurred before there was a connection to the host.
func (p *Proxy) failed(host string, err error) error {
	if _, explained := errors.AsType[*ProxyError](err); explained {
		return err
	}
	if op, ok := errors.AsType[*net.OpError](err); ok && op.Op == "proxyconnect" {
		return p.unreachable(op.Err)
	}
	return &ProxyError{fmt.Sprintf("there is no connection to %s through the proxy %s: %s", host, p, Describe(err)), err}
}

// refused explains an answer of the proxy itself. tinyproxy answers a wrong password with 401.
func (p *Proxy) refused(host string, status int) error {
	switch {
	case status != http.StatusProxyAuthRequired && status != http.StatusUnauthorized:
		return &ProxyError{text: fmt.Sprintf("the proxy %s does not connect to %s, and answers %d %s", p, host, status, http.StatusText(status))}
	case p.url.User == nil:
		return &ProxyError{text: fmt.Sprintf("the proxy %s asks for a user name and a password, which the setting outgoing.proxy does not have", p)}
	}
	return &ProxyError{text: fmt.Sprintf("the proxy %s refuses the user name and the password in the setting outgoing.proxy", p)}
}
