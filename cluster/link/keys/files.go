package keys

import (
	"bytes"
	"crypto/ed25519"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"slices"
)

// Names of the files in a folder of keys. ca.key stays with the operator; a node needs ca.crt and its own two files. During a
// rotation ca.crt and ca.key contain the old and the new authority.
const (
	authorityCert = "ca.crt"
	authorityKey  = "ca.key"
	certSuffix    = ".crt"
	keySuffix     = ".key"
)

const (
	pemCert = "CERTIFICATE"
	pemKey  = "PRIVATE KEY"
)

// WriteNew creates a file and syncs it. It returns fs.ErrExist if the file exists, because keys must never be overwritten. If
// private is set, only the owner may read the file.
type WriteNew func(name string, data []byte, private bool) error

// Save writes ca.key and then ca.crt, so that a folder that contains the certificate is complete.
func (a *Authority) Save(write WriteNew) error {
	return savePair(write, authorityCert, authorityKey, a.cert, a.key)
}

// Save writes <name>.crt and <name>.key. It also writes ca.crt if withAuthority is set, that is, if the file does not exist yet.
func (i *Identity) Save(write WriteNew, withAuthority bool) error {
	if withAuthority {
		if err := write(authorityCert, encodeCerts(i.trusted...), false); err != nil {
			return fmt.Errorf("keys: write %s: %w", authorityCert, err)
		}
	}
	return savePair(write, i.name+certSuffix, i.name+keySuffix, i.cert, i.key)
}

func savePair(write WriteNew, certName, keyName string, cert *x509.Certificate, key ed25519.PrivateKey) error {
	private, err := encodeKey(key)
	if err != nil {
		return fmt.Errorf("keys: encode %s: %w", keyName, err)
	}
	if err := write(keyName, private, true); err != nil {
		return fmt.Errorf("keys: write %s: %w", keyName, err)
	}
	if err := write(certName, encodeCerts(cert), false); err != nil {
		return fmt.Errorf("keys: write %s: %w", certName, err)
	}
	return nil
}

// LoadAuthority reads the authority that signs certificates. During a rotation that is the old one until the phase Use, because
// some nodes may not trust the new one before. Errors: fs.ErrNotExist, ErrBad, ErrMismatch, ErrPhase.
func LoadAuthority(folder fs.FS) (*Authority, error) {
	all, err := loadAuthorities(folder)
	if err != nil {
		return nil, err
	}
	a := all[0]
	if len(all) > 1 {
		g, err := LoadGossip(folder)
		if err != nil {
			return nil, err
		}
		a = all[g.inUse]
	}
	switch {
	case a.key != nil:
		return a, nil
	case all[len(all)-1].key != nil:
		return nil, fmt.Errorf("keys: %s has only the key of the new authority, which signs certificates from the phase use on: continue with parley cluster rotate-keys first: %w", authorityKey, ErrPhase)
	}
	return nil, fmt.Errorf("keys: no %s for the authority in use: %w", authorityKey, fs.ErrNotExist)
}

// loadAuthorities reads ca.crt, the old authority first. Those whose key is not in ca.key, which may be missing, have none.
func loadAuthorities(folder fs.FS) (all []*Authority, err error) {
	trusted, err := readTrusted(folder)
	if err != nil {
		return nil, err
	}
	private, err := readKeys(folder, authorityKey)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	for _, cert := range trusted {
		cluster, _, _ := parseURI(cert) // readTrusted has checked it
		all = append(all, &Authority{cluster: cluster, cert: cert, trusted: trusted})
	}
	for _, key := range private {
		i := slices.IndexFunc(trusted, func(cert *x509.Certificate) bool { return belongs(key, cert) })
		if i < 0 {
			return nil, fmt.Errorf("keys: %s and %s: %w", authorityCert, authorityKey, ErrMismatch)
		}
		all[i].key = key
	}
	return all, nil
}

// readTrusted reads ca.crt: one authority, or two of the same cluster. It returns the old one first.
func readTrusted(folder fs.FS) ([]*x509.Certificate, error) {
	all, err := readCerts(folder, authorityCert)
	if err != nil {
		return nil, err
	}
	slices.SortStableFunc(all, func(a, b *x509.Certificate) int { return a.NotBefore.Compare(b.NotBefore) })
	all = slices.CompactFunc(all, (*x509.Certificate).Equal)
	first, _, _ := parseURI(all[0])
	for _, cert := range all {
		switch cluster, name, err := parseURI(cert); {
		case err != nil:
			return nil, fmt.Errorf("keys: %s: %w", authorityCert, err)
		case name != "" || !cert.IsCA:
			return nil, fmt.Errorf("keys: %s has the certificate of a node, not of an authority: %w", authorityCert, ErrBad)
		case cluster != first:
			return nil, fmt.Errorf("keys: %s has authorities of two clusters, %s and %s: parley cluster rotate-keys makes a new one for the same cluster: %w", authorityCert, first, cluster, ErrBad)
		}
	}
	if len(all) > 2 {
		return nil, fmt.Errorf("keys: %s has %d authorities, but a rotation has only the old and the new one: %w", authorityCert, len(all), ErrBad)
	}
	return all, nil
}

// Load reads ca.crt, <name>.crt and <name>.key. Whether the certificates are currently valid is checked when a connection is
// made. Errors: fs.ErrNotExist, ErrBad, ErrForeign, ErrMismatch, each with the remedy.
func Load(folder fs.FS, name string) (*Identity, error) {
	if !names.MatchString(name) {
		return nil, fmt.Errorf("keys: %q is not a valid name of a node: %w", name, ErrBad)
	}
	trusted, err := readTrusted(folder)
	if err != nil {
		return nil, err
	}
	return loadIdentity(folder, name, trusted)
}

func loadIdentity(folder fs.FS, name string, trusted []*x509.Certificate) (*Identity, error) {
	certs, err := readCerts(folder, name+certSuffix)
	if err != nil {
		return nil, err
	}
	private, err := readKeys(folder, name+keySuffix)
	if err != nil {
		return nil, err
	}
	i, err := newIdentity(certs[0], trusted, private[0])
	if err == nil && i.name != name {
		err = fmt.Errorf("keys: %s%s is the certificate of %s: give each node its own: %w", name, certSuffix, i.name, ErrBad)
	}
	if err != nil {
		return nil, err
	}
	return i, nil
}

func encodeCerts(all ...*x509.Certificate) (data []byte) {
	for _, cert := range all {
		data = append(data, pem.EncodeToMemory(&pem.Block{Type: pemCert, Bytes: cert.Raw})...)
	}
	return data
}

func encodeKey(key ed25519.PrivateKey) ([]byte, error) {
	der, err := x509.MarshalPKCS8PrivateKey(key)
	return pem.EncodeToMemory(&pem.Block{Type: pemKey, Bytes: der}), err
}

func readCerts(folder fs.FS, name string) ([]*x509.Certificate, error) {
	return decode(folder, name, pemCert, func(der []byte) (*x509.Certificate, error) {
		cert, err := x509.ParseCertificate(der)
		if err != nil {
			return nil, fmt.Errorf("keys: %s: %w: %w", name, ErrBad, err)
		}
		return cert, nil
	})
}

func readKeys(folder fs.FS, name string) ([]ed25519.PrivateKey, error) {
	return decode(folder, name, pemKey, func(der []byte) (ed25519.PrivateKey, error) {
		any, err := x509.ParsePKCS8PrivateKey(der)
		if err != nil {
			return nil, fmt.Errorf("keys: %s: %w", name, ErrBad) // the cause could contain parts of the key
		}
		key, ok := any.(ed25519.PrivateKey)
		if !ok {
			return nil, fmt.Errorf("keys: %s does not contain an Ed25519 key: %w", name, ErrBad)
		}
		return key, nil
	})
}

// decode parses the PEM blocks of one kind in a file, of which there must be at least one.
func decode[T any](folder fs.FS, name, kind string, parse func(der []byte) (T, error)) (all []T, err error) {
	data, err := fs.ReadFile(folder, name)
	if err != nil {
		return nil, fmt.Errorf("keys: read %s (parley cluster init-keys makes it): %w", name, err)
	}
	if data, err = plainText(name, data); err != nil {
		return nil, err
	}
	for block, rest := pem.Decode(data); block != nil; block, rest = pem.Decode(rest) {
		if block.Type != kind {
			continue
		}
		v, err := parse(block.Bytes)
		if err != nil {
			return nil, err
		}
		all = append(all, v)
	}
	switch begun := bytes.Count(data, []byte("BEGIN "+kind+"-")); {
	case begun > len(all): // pem.Decode skips what it cannot read
		return nil, fmt.Errorf("keys: %s has a %s that is cut off, indented or without its line breaks: copy the file again: %w", name, kind, ErrBad)
	case len(all) == 0:
		return nil, fmt.Errorf("keys: %s contains no %s: %w", name, kind, ErrBad)
	}
	return all, nil
}

// plainText removes byte order marks, which joined files also have in the middle.
func plainText(name string, data []byte) ([]byte, error) {
	if bytes.HasPrefix(data, []byte{0xff, 0xfe}) || bytes.HasPrefix(data, []byte{0xfe, 0xff}) {
		return nil, fmt.Errorf("keys: %s was saved as UTF-16: copy the original file again: %w", name, ErrBad)
	}
	return bytes.ReplaceAll(data, []byte("\ufeff"), nil), nil
}
