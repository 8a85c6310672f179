package doctor

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"time"

	"golang.org/x/sync/errgroup"

	"parley/internal/objectstore"
	"parley/internal/outgoing"
	"parley/node/admin"
	"parley/node/config"
	"parley/node/datadir"
)

// Limits of trying other systems.
const (
	tryWithin = 10 * time.Second
	tryAtOnce = 32
)

// askServices returns the servers that the centre uses. Only a running node can read them from the data folder.
func askServices(ctx context.Context, c config.Config) (all []admin.Service, _ error) {
	node, err := datadir.ReadOperator(c.Data)
	if err != nil {
		return nil, err
	}
	err = admin.Client{Addr: node.Ops, Token: c.OpsToken}.Call(ctx, http.MethodPost, "/admin/services", admin.OperatorRequest{Key: node.Key}, &all)
	return all, err
}

// isLive reports whether a node runs on the data folder, even if it does not serve yet. A killed node leaves its
// address in the folder, and another node may listen there now, so the node must accept the folder's key. Without the
// node's token that cannot be asked.
func isLive(ctx context.Context, c config.Config) bool {
	node, err := datadir.ReadOperator(c.Data)
	if err == nil {
		client := admin.Client{Addr: node.Ops, Token: c.OpsToken}
		err = client.Call(ctx, http.MethodPost, admin.RunningPath, admin.OperatorRequest{Key: node.Key}, nil)
	}
	return err == nil || errors.As(err, new(admin.TokenError))
}

// examineNetwork tries the proxy, the buckets and the services. It uses the given settings, and not those of the running node, so that
// new ones can be tried before a restart. A server that fails is a warning, because a node runs without it.
func examineNetwork(ctx context.Context, c config.Config, services []admin.Service) []Finding {
	network, err := c.Outgoing.Network(os.ReadFile)
	if err != nil {
		return []Finding{{Name: "outgoing", Status: Fail, Detail: err.Error()}}
	}
	var checks []func(context.Context) Finding
	if p := network.Proxy; p != nil {
		checks = append(checks, func(ctx context.Context) Finding {
			if err := p.Reach(ctx); err != nil {
				return Finding{Name: "proxy", Status: Warn, Detail: err.Error(), Hint: "check that it runs, and its address in outgoing.proxy"}
			}
			return Finding{Name: "proxy", Status: OK, Detail: p.String() + " accepts connections"}
		})
	}
	for _, location := range []string{c.Attachments.Store, c.Backup.To} {
		if objectstore.IsLocation(location) {
			checks = append(checks, func(ctx context.Context) Finding { return examineBucket(ctx, location, c.S3, network) })
		}
	}
	allowed, _ := c.Outgoing.Allowed() // the configuration is valid
	for _, s := range services {
		checks = append(checks, func(ctx context.Context) Finding {
			return examineService(ctx, s, outgoing.Options{Network: network, Allow: allowed, Trusted: s.Kind == admin.MailOAuth})
		})
	}
	findings := make([]Finding, len(checks))
	var all errgroup.Group
	all.SetLimit(tryAtOnce)
	for i, check := range checks {
		all.Go(func() error {
			ctx, cancel := context.WithTimeout(ctx, tryWithin)
			defer cancel()
			findings[i] = check(ctx)
			return nil
		})
	}
	_ = all.Wait() // none fails
	return findings
}

// examineBucket reads an object that need not exist.
func examineBucket(ctx context.Context, location string, s config.S3, network outgoing.Network) Finding {
	b, err := admin.OpenBucket(location, s, network)
	if err != nil {
		return Finding{Name: "s3", Status: Fail, Detail: err.Error()}
	}
	defer b.Close()
	if _, err := b.Get(ctx, "doctor"); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return Finding{Name: "s3", Status: Warn, Detail: err.Error()}
	}
	f := Finding{Name: "s3", Status: OK, Detail: fmt.Sprintf("%s at %s can be read", b, b.Endpoint())}
	if f.Hint = b.RetentionWarning(ctx, "erased data stays in it"); f.Hint != "" {
		f.Status = Warn
	}
	return f
}

// examineService connects to a server as a node does, and checks its certificate. It sends no credentials.
func examineService(ctx context.Context, s admin.Service, o outgoing.Options) Finding {
	f := Finding{Name: s.Kind, Status: OK}
	var err error
	if s.Kind == admin.SMTP || s.Kind == admin.IMAP {
		f.Detail, err = s.Host, greetMailServer(ctx, s, o.TLS)
	} else {
		to := &url.URL{Scheme: s.Scheme, Host: s.Host}
		var status int
		f.Detail = to.String()
		status, err = head(ctx, to, o)
		if o.Proxy.Serves(to) && s.Scheme == "http" && (status == http.StatusUnauthorized || status == http.StatusForbidden || status >= 500) {
			err = fmt.Errorf("the status is %d, from the server or from the proxy %s", status, o.Proxy)
		} else if o.Proxy.Serves(to) && err == nil {
			f.Detail += ", through the proxy,"
		}
	}
	if err == nil {
		f.Detail += " answers"
		return f
	}
	f.Status, f.Detail = Warn, f.Detail+": "+outgoing.Describe(err)
	if errors.As(err, new(x509.UnknownAuthorityError)) {
		f.Hint = "if the certificate is from your own authority, or from a proxy that inspects TLS, add that authority with outgoing.ca_file"
	}
	return f
}

// head returns the status of the first page of a server.
func head(ctx context.Context, to *url.URL, o outgoing.Options) (int, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodHead, to.String(), nil)
	if err != nil {
		return 0, err
	}
	client := outgoing.New(o)
	defer client.Close()
	resp, err := client.Do(req, 0)
	if err != nil {
		return 0, err
	}
	return resp.StatusCode, resp.Body.Close()
}
