package client

import (
	"bufio"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/base64"
	"fmt"
	"net"
	"net/http"
	"net/url"
)

// DialFunc opens a network connection, as net.Dialer.DialContext does.
type DialFunc = func(ctx context.Context, network, address string) (net.Conn, error)

// DialGateway opens a connection to the base URL of a gateway, on which a WebSocket can begin. It takes the proxy and
// the certificate authorities of http.DefaultTransport, so WebSockets go the same way as the requests of REST.
// dial opens the connection to the gateway or to the proxy; nil means that of the transport.
func DialGateway(ctx context.Context, base string, dial DialFunc) (net.Conn, error) {
	gateway, err := url.Parse(base)
	if err != nil {
		return nil, err
	}
	transport := transportFor(gateway)
	if dial == nil {
		dial = transport.DialContext
	}
	if dial == nil {
		dial = (&net.Dialer{}).DialContext
	}
	var proxy *url.URL
	if transport.Proxy != nil {
		proxy, err = transport.Proxy(&http.Request{URL: gateway})
	}
	if err != nil {
		return nil, err
	}
	conn, err := dial(ctx, "tcp", hostPort(cmp.Or(proxy, gateway)))
	if err == nil && proxy != nil {
		conn, err = tunnel(ctx, conn, transport, proxy, hostPort(gateway))
	}
	if err != nil && proxy != nil {
		return nil, fmt.Errorf("the proxy %s: %w", proxy.Host, err)
	}
	if err != nil {
		return nil, err
	}
	return secure(ctx, conn, transport, gateway)
}

// transportFor returns the transport that the default client of net/http uses for an address.
func transportFor(to *url.URL) *http.Transport {
	switch t := http.DefaultTransport.(type) {
	case *http.Transport:
		return t
	case interface {
		For(*url.URL) *http.Transport
	}: // that of a command with the settings outgoing.*
		return t.For(to)
	}
	return &http.Transport{}
}

func hostPort(u *url.URL) string {
	return net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), map[string]string{"http": "80", "https": "443"}[u.Scheme]))
}

// secure begins TLS on a connection if its address is https. After an error the connection is closed.
func secure(ctx context.Context, conn net.Conn, transport *http.Transport, to *url.URL) (net.Conn, error) {
	if to.Scheme != "https" {
		return conn, nil
	}
	config := cmp.Or(transport.Clone().TLSClientConfig, &tls.Config{}) // the first request may be changing the original
	config.ServerName, config.NextProtos = to.Hostname(), nil          // HTTP/2 has no upgrade
	secured := tls.Client(conn, config)
	if err := secured.HandshakeContext(ctx); err != nil {
		_ = conn.Close()
		return nil, err
	}
	return secured, nil
}

// tunnel asks the proxy at the other end of a connection to pass it on to an address. After an error the connection
// is closed. The dialer of the WebSocket library can do that too, but not with a proxy at an https address.
func tunnel(
	ctx context.Context, conn net.Conn, transport *http.Transport, proxy *url.URL, address string,
) (net.Conn, error) {
	conn, err := secure(ctx, conn, transport, proxy)
	if err != nil {
		return nil, err
	}
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	request := &http.Request{Method: http.MethodConnect, URL: &url.URL{Opaque: address}, Host: address}
	if proxy.User != nil {
		password, _ := proxy.User.Password()
		credentials := base64.StdEncoding.EncodeToString([]byte(proxy.User.Username() + ":" + password))
		request.Header = http.Header{"Proxy-Authorization": {"Basic " + credentials}}
	}
	var answer *http.Response
	if err = request.Write(conn); err == nil {
		// The buffer holds only the answer, because a gateway sends nothing before its client does.
		answer, err = http.ReadResponse(bufio.NewReader(conn), request)
	}
	if err == nil && answer.StatusCode != http.StatusOK {
		err = fmt.Errorf("it does not connect to %s, and answers %s", address, answer.Status)
	}
	if err != nil {
		_ = conn.Close()
		return nil, err
	}
	return conn, nil
}
