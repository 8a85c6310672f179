package keys

import (
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"parley/engine/id"
)

// scheme is the scheme of the URI in a certificate: parley://<cluster, 32 hex digits>/<name of the node; empty for the
// authority>.
const scheme = "parley"

// Errors that are returned when certificates and keys are read.
var (
	ErrBad      = errors.New("keys: not usable")                  // damaged, made for another purpose, or with an invalid name
	ErrForeign  = errors.New("keys: signed by another authority") // the certificate was not signed by this authority
	ErrMismatch = errors.New("keys: key and certificate do not match")
)

// Identity is the identity of a node: its certificate, the private key, and the authorities that it trusts.
type Identity struct {
	cluster      id.ID
	name         string
	cert, issuer *x509.Certificate
	key          ed25519.PrivateKey
	trusted      []*x509.Certificate // of one cluster, the old one first
	authority    *x509.CertPool
}

func newIdentity(cert *x509.Certificate, trusted []*x509.Certificate, key ed25519.PrivateKey) (*Identity, error) {
	cluster, name, err := Holder(cert)
	if err != nil {
		return nil, err
	}
	of, _, err := parseURI(trusted[0])
	if err != nil {
		return nil, err
	}
	if of != cluster {
		return nil, fmt.Errorf("keys: the certificate of %s is for cluster %s, but the authority is of %s: use files of the same parley cluster init-keys: %w", name, cluster, of, ErrForeign)
	}
	issuer := slices.IndexFunc(trusted, func(ca *x509.Certificate) bool { return cert.CheckSignatureFrom(ca) == nil })
	if issuer < 0 {
		return nil, fmt.Errorf("keys: %s and %s%s are from different phases of parley cluster rotate-keys: copy all files of this node again: %w", authorityCert, name, certSuffix, ErrForeign)
	}
	if !belongs(key, cert) {
		return nil, fmt.Errorf("keys: certificate of %s: %w: copy both files again, or repeat an interrupted parley cluster rotate-keys", name, ErrMismatch)
	}
	pool := x509.NewCertPool()
	for _, ca := range trusted {
		pool.AddCert(ca)
	}
	return &Identity{cluster: cluster, name: name, cert: cert, issuer: trusted[issuer], key: key, trusted: trusted, authority: pool}, nil
}

// belongs reports whether a private key is that of a certificate.
func belongs(key ed25519.PrivateKey, cert *x509.Certificate) bool {
	public, ok := cert.PublicKey.(ed25519.PublicKey)
	return ok && public.Equal(key.Public())
}

// Cluster returns the id of the cluster for which the certificate was issued.
func (i *Identity) Cluster() id.ID { return i.cluster }

// Name returns the node's name in the certificate.
func (i *Identity) Name() string { return i.name }

// Ends returns the time at which the certificate expires, in UTC.
func (i *Identity) Ends() time.Time { return i.cert.NotAfter.UTC() }

// EndsWithAuthority reports whether the authority expires together with the certificate, so that a renewal would gain nothing.
func (i *Identity) EndsWithAuthority() bool { return !i.issuer.NotAfter.After(i.cert.NotAfter) }

// Server returns the TLS configuration for accepting connections. now is the clock that is used to check the validity of
// certificates.
//
// It requires TLS 1.3 and a client certificate of the cluster's authority. Session tickets are disabled, because a resumed
// session could continue with a certificate that has expired since.
func (i *Identity) Server(now func() time.Time) *tls.Config {
	c := i.common(now)
	c.ClientAuth = tls.RequireAndVerifyClientCert
	c.ClientCAs = i.authority
	return c
}

// Client returns the TLS configuration for dialling. It verifies that the other end belongs to the cluster, not its address,
// because nodes may change their addresses. The first message shows which node has answered.
func (i *Identity) Client(now func() time.Time) *tls.Config {
	c := i.common(now)
	c.RootCAs = i.authority
	c.ServerName = ServerName(i.cluster)
	return c
}

func (i *Identity) common(now func() time.Time) *tls.Config {
	return &tls.Config{
		MinVersion:             tls.VersionTLS13,
		Time:                   now,
		SessionTicketsDisabled: true,
		Certificates: []tls.Certificate{{
			Certificate: [][]byte{i.cert.Raw},
			PrivateKey:  i.key,
			Leaf:        i.cert,
		}},
	}
}

// ServerName returns the DNS name that all nodes' certificates contain. It is derived from the cluster's id, so that the usual
// verification of the host name checks that both nodes belong to the same cluster.
func ServerName(cluster id.ID) string { return cluster.String() + ".parley.internal" }

// Holder returns the cluster and the name in a certificate, which the caller must have verified. Errors: ErrBad.
func Holder(cert *x509.Certificate) (cluster id.ID, name string, err error) {
	cluster, name, err = parseURI(cert)
	if err == nil && !names.MatchString(name) {
		err = fmt.Errorf("keys: the certificate of %q does not contain the name of a node: %w", cert.Subject.CommonName, ErrBad)
	}
	return cluster, name, err
}

func clusterURI(cluster id.ID, name string) *url.URL {
	return &url.URL{Scheme: scheme, Host: cluster.String(), Path: "/" + name}
}

func parseURI(cert *x509.Certificate) (id.ID, string, error) {
	if len(cert.URIs) != 1 || cert.URIs[0].Scheme != scheme {
		return id.ID{}, "", fmt.Errorf("keys: the certificate of %q was not made by parley: %w", cert.Subject.CommonName, ErrBad)
	}
	raw, err := hex.DecodeString(cert.URIs[0].Host)
	cluster := id.FromBytes(raw)
	if err != nil || cluster.IsZero() {
		return id.ID{}, "", fmt.Errorf("keys: the certificate of %q does not contain a cluster: %w", cert.Subject.CommonName, ErrBad)
	}
	return cluster, strings.TrimPrefix(cert.URIs[0].Path, "/"), nil
}
