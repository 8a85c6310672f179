package link

import (
	"context"
	"fmt"
	"strings"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
)

// failure converts the error of a failed connection to the peer at addr to an error of this package, with the remedy. trailer is
// that of the refused stream, if there is one.
func failure(addr string, err error, trailer metadata.MD) error {
	if told := refusalOf(first(trailer, keyRefusal)); told != nil {
		return fmt.Errorf("%s says: %s: %w", addr, status.Convert(err).Message(), told)
	}
	text := status.Convert(err).Message()
	for _, c := range handshakes {
		if strings.Contains(text, c.text) {
			return fmt.Errorf("%s: %s (%s): %w", addr, c.remedy, tail(text), c.err)
		}
	}
	if status.Code(err) == codes.Canceled {
		return fmt.Errorf("%s: %w: %w", addr, ErrDown, context.Canceled)
	}
	return fmt.Errorf("%s: %w: %s", addr, ErrDown, tail(text))
}

// errLate is the error of an attempt that took too long.
func errLate(addr string, after time.Duration) error {
	return fmt.Errorf("%s: no answer within %s: %w", addr, after, ErrDown)
}

const missedPhaseHint = "one of them has missed a phase of parley cluster rotate-keys. Copy the current files to it, and restart it"

// handshakes contains the error texts of TLS for certificates that are not accepted. gRPC returns these errors only as text: the
// alerts of the other end ("remote error") and the results of the checks on this side.
var handshakes = []struct {
	text, remedy string
	err          error
}{
	{"remote error: tls: expired certificate", "that node finds this node's certificate expired or not valid yet: make a new one with parley cluster init-keys, and compare the clocks", ErrCertificate},
	{"has expired or is not yet valid", "that node's certificate has expired or is not valid yet: make it a new one with parley cluster init-keys, and compare the clocks", ErrCertificate},
	{"certificate is valid for", "that node belongs to another cluster: correct the address, or give it keys of this one", ErrOtherCluster},
	// The cluster's name is checked before the signature, so these are nodes of the same cluster.
	{"remote error: tls: unknown certificate authority", "that node does not trust the authority of this node's certificate: " + missedPhaseHint, ErrCertificate},
	{"signed by unknown authority", "this node does not trust the authority of that node's certificate: " + missedPhaseHint, ErrCertificate},
	{"remote error: tls:", "that node refuses this node's certificate: make both with the same parley cluster init-keys", ErrCertificate},
	{"x509:", "that node's certificate is not good: make it with parley cluster init-keys", ErrCertificate},
	{"first record does not look like a TLS handshake", "that address does not speak TLS: is it the port for links?", ErrOtherNode},
}

// tail removes gRPC's prefix from an error text.
func tail(text string) string {
	if i := strings.LastIndex(text, "desc = "); i >= 0 {
		text = text[i+len("desc = "):]
	}
	return strings.Trim(text, `"`)
}
