package keys

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
)

// Summary says which keys a node has, and reveals nothing about them.
type Summary struct {
	Authority Fingerprints `json:"authority"`
	Gossip    Fingerprints `json:"gossip"`
}

// Fingerprints identify a node's authorities, or its gossip keys, by eight hex digits each.
type Fingerprints struct {
	Uses    string   `json:"uses"`
	Accepts []string `json:"accepts"` // the old one first
}

// Phase returns the phase of a rotation to which the keys belong.
func (f Fingerprints) Phase() Phase { return phaseOf(len(f.Accepts), slices.Index(f.Accepts, f.Uses)) }

// Summarize returns the fingerprints of a node's keys. That of an authority is the beginning of its certificate's usual SHA-256
// fingerprint.
func Summarize(i *Identity, g Gossip) (s Summary) {
	s.Authority.Uses = fingerprint("", i.issuer.Raw)
	for _, ca := range i.trusted {
		s.Authority.Accepts = append(s.Authority.Accepts, fingerprint("", ca.Raw))
	}
	for _, key := range g.Accepted {
		s.Gossip.Accepts = append(s.Gossip.Accepts, fingerprint("parley gossip key fingerprint\n", key))
	}
	s.Gossip.Uses = s.Gossip.Accepts[g.inUse]
	return s
}

func fingerprint(prefix string, data []byte) string {
	sum := sha256.Sum256(append([]byte(prefix), data...))
	return hex.EncodeToString(sum[:4])
}
