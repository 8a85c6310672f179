// Package keys creates and reads the certificates and the gossip key with which nodes authenticate each other. There is one
// authority per cluster, or two during a Rotation, whose key stays with the operator, and one certificate per node, which
// contains the cluster's id and the node's name. The clock, random bytes and files are passed in by the caller.
package keys

import (
	"cmp"
	"crypto/ed25519"
	"crypto/x509"
	"crypto/x509/pkix"
	"fmt"
	"io"
	"math/big"
	"net/url"
	"regexp"
	"time"

	"parley/engine/id"
)

// AuthorityYears is how long a cluster's authority is valid. Its certificate is not used by browsers, and its key is used
// manually, so replacing it should be a rare and planned event.
const AuthorityYears = 20

// DefaultLasts is how long a node's certificate is valid by default: two years.
const DefaultLasts = 2 * 365 * 24 * time.Hour

// backdate is how long before the current time a certificate becomes valid, so that nodes with a different clock accept it.
const backdate = 24 * time.Hour

// names matches the valid names of nodes, which are host names with one or several labels.
var names = regexp.MustCompile(`^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$`)

// ValidName reports whether a node may have this name.
func ValidName(name string) bool { return names.MatchString(name) }

// Authority signs the certificates of the nodes of one cluster.
type Authority struct {
	cluster id.ID
	cert    *x509.Certificate
	key     ed25519.PrivateKey
	trusted []*x509.Certificate // all of ca.crt
}

// Cluster returns the id of the cluster for which the authority signs certificates.
func (a *Authority) Cluster() id.ID { return a.cluster }

// NewAuthority creates the authority of a new cluster. cluster must not be zero. At least 48 bytes are read from random.
func NewAuthority(cluster id.ID, now time.Time, random io.Reader) (*Authority, error) {
	if cluster.IsZero() {
		return nil, fmt.Errorf("keys: an authority needs the id of its cluster: %w", ErrBad)
	}
	return newAuthority(cluster, now.Add(-backdate), now, random)
}

// successor creates the next authority of the same cluster. It is valid from a later second than a, whatever the clock says,
// because that tells the new one from the old one.
func (a *Authority) successor(now time.Time, random io.Reader) (*Authority, error) {
	begins := now.Add(-backdate)
	if earliest := a.cert.NotBefore.Add(time.Second); begins.Before(earliest) {
		begins = earliest
	}
	return newAuthority(a.cluster, begins, now, random)
}

func newAuthority(cluster id.ID, begins, now time.Time, random io.Reader) (*Authority, error) {
	key, serial, err := newKey(random)
	if err != nil {
		return nil, err
	}
	template := &x509.Certificate{
		SerialNumber:          serial,
		Subject:               pkix.Name{CommonName: "parley cluster " + cluster.String()},
		NotBefore:             begins,
		NotAfter:              now.AddDate(AuthorityYears, 0, 0),
		KeyUsage:              x509.KeyUsageCertSign,
		IsCA:                  true,
		BasicConstraintsValid: true,
		MaxPathLenZero:        true,
		URIs:                  []*url.URL{clusterURI(cluster, "")},
	}
	cert, err := sign(template, template, key.Public().(ed25519.PublicKey), key, random)
	if err != nil {
		return nil, fmt.Errorf("keys: authority of %s: %w", cluster, err)
	}
	return &Authority{cluster: cluster, cert: cert, key: key, trusted: []*x509.Certificate{cert}}, nil
}

// Issue creates the certificate and the key of the node with the given name, which consists of at most 63 lower-case letters,
// digits, dots and hyphens. lasts is how long the certificate is valid; 0: DefaultLasts. It is never valid for longer than the
// authority. Errors: ErrBad for an invalid name.
func (a *Authority) Issue(name string, now time.Time, lasts time.Duration, random io.Reader) (*Identity, error) {
	if !names.MatchString(name) {
		return nil, fmt.Errorf("keys: %q is not a valid name of a node: use at most 63 lower-case letters, digits, dots and hyphens: %w", name, ErrBad)
	}
	lasts = cmp.Or(lasts, DefaultLasts)
	ends := now.Add(lasts)
	if ends.After(a.cert.NotAfter) {
		ends = a.cert.NotAfter
	}
	key, serial, err := newKey(random)
	if err != nil {
		return nil, err
	}
	template := &x509.Certificate{
		SerialNumber: serial,
		Subject:      pkix.Name{CommonName: name},
		NotBefore:    now.Add(-backdate),
		NotAfter:     ends,
		KeyUsage:     x509.KeyUsageDigitalSignature,
		ExtKeyUsage:  []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
		DNSNames:     []string{ServerName(a.cluster)},
		URIs:         []*url.URL{clusterURI(a.cluster, name)},
	}
	cert, err := sign(template, a.cert, key.Public().(ed25519.PublicKey), a.key, random)
	if err != nil {
		return nil, fmt.Errorf("keys: certificate of %s: %w", name, err)
	}
	return newIdentity(cert, a.trusted, key)
}

// newKey generates a private key and a serial number. An Ed25519 key is derived from 32 bytes by a fixed rule, so that equal
// random bytes result in equal keys. The packages ecdsa and rsa would use the machine's random source, whatever is passed to
// them.
func newKey(random io.Reader) (ed25519.PrivateKey, *big.Int, error) {
	var seed [ed25519.SeedSize + 16]byte
	if _, err := io.ReadFull(random, seed[:]); err != nil {
		return nil, nil, fmt.Errorf("keys: randomness: %w", err)
	}
	serial := new(big.Int).SetBytes(seed[ed25519.SeedSize:])
	return ed25519.NewKeyFromSeed(seed[:ed25519.SeedSize]), serial.Rsh(serial, 1).Add(serial, big.NewInt(1)), nil
}

func sign(template, parent *x509.Certificate, public ed25519.PublicKey, key ed25519.PrivateKey, random io.Reader) (*x509.Certificate, error) {
	der, err := x509.CreateCertificate(random, template, parent, public, key)
	if err != nil {
		return nil, err
	}
	return x509.ParseCertificate(der)
}
