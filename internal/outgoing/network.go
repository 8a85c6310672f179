package outgoing

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
)

// Network is how a process reaches other systems. With the zero value it connects directly, and trusts the system's authorities.
type Network struct {
	Proxy *Proxy      // for HTTP requests; nil: none
	TLS   *tls.Config // for all connections; nil: the system's authorities
}

// AddAuthorities returns a configuration that trusts the certificates of a PEM file beside the system's authorities. On a system without
// any, these are the fallback roots of the program, which a file in SSL_CERT_FILE would replace.
func AddAuthorities(file []byte) (*tls.Config, error) {
	roots, err := x509.SystemCertPool()
	if err != nil {
		return nil, fmt.Errorf("the authorities of the system cannot be read: %w", err)
	}
	const begin = "-----BEGIN CERTIFICATE-----"
	// pem.Decode alone would skip a damaged certificate silently.
	parts := bytes.Split(file, []byte(begin))[1:]
	if len(parts) == 0 {
		return nil, errors.New("it has no certificate in the PEM format, which begins with " + begin)
	}
	for i, part := range parts {
		block, _ := pem.Decode(append([]byte(begin), part...))
		if block == nil {
			return nil, fmt.Errorf("certificate %d is incomplete or damaged", i+1)
		}
		certificate, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, fmt.Errorf("certificate %d cannot be read: %w", i+1, err)
		}
		roots.AddCert(certificate)
	}
	return &tls.Config{RootCAs: roots}, nil
}
