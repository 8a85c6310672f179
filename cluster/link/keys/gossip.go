package keys

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"io"
	"io/fs"
	"strings"
)

// GossipFile contains the gossip key, beside the certificates.
const GossipFile = "gossip.key"

// GossipKeyLength is the length of a gossip key in bytes: AES-256.
const GossipKeyLength = 32

// The labels of the two lines that GossipFile has during a rotation.
var gossipLabels = [2]string{"old:", "new:"}

// Gossip is the content of GossipFile.
type Gossip struct {
	Accepted [][]byte // one key, or during a rotation the old and the new one
	inUse    int
}

// NewGossip creates a gossip key.
func NewGossip(random io.Reader) (Gossip, error) {
	key := make([]byte, GossipKeyLength)
	if _, err := io.ReadFull(random, key); err != nil {
		return Gossip{}, fmt.Errorf("keys: randomness: %w", err)
	}
	return Gossip{Accepted: [][]byte{key}}, nil
}

// Key returns the key that is in use.
func (g Gossip) Key() []byte { return g.Accepted[g.inUse] }

// Phase returns the phase of a rotation to which the file belongs.
func (g Gossip) Phase() Phase { return phaseOf(len(g.Accepted), g.inUse) }

// Encode returns the file. A single key is stored as its bytes, which every release reads. Two are lines of text, and the first
// line has the key in use.
func (g Gossip) Encode() (data []byte) {
	if len(g.Accepted) == 1 {
		return g.Key()
	}
	for _, i := range []int{g.inUse, 1 - g.inUse} {
		data = fmt.Appendf(data, "%s %s\n", gossipLabels[i], base64.StdEncoding.EncodeToString(g.Accepted[i]))
	}
	return data
}

// LoadGossip reads GossipFile. Besides what Encode returns, it accepts a single key in base64, and one to which a line end was
// appended. Errors: fs.ErrNotExist, ErrBad.
func LoadGossip(folder fs.FS) (Gossip, error) {
	data, err := fs.ReadFile(folder, GossipFile)
	if err != nil {
		return Gossip{}, fmt.Errorf("keys: read %s: %w", GossipFile, err)
	}
	if len(data) >= GossipKeyLength && len(bytes.Trim(data[GossipKeyLength:], "\r\n")) == 0 {
		return Gossip{Accepted: [][]byte{data[:GossipKeyLength]}}, nil
	}
	text, err := plainText(GossipFile, data)
	if err != nil {
		return Gossip{}, err
	}
	var g Gossip
	var encoded []string
	switch w := strings.Fields(string(text)); {
	case len(w) == 1:
		encoded = w
	case len(w) == 4 && [2]string{w[0], w[2]} == gossipLabels:
		encoded = []string{w[1], w[3]}
	case len(w) == 4 && [2]string{w[2], w[0]} == gossipLabels:
		encoded, g.inUse = []string{w[3], w[1]}, 1
	}
	for _, e := range encoded {
		if key, err := base64.StdEncoding.DecodeString(e); err == nil && len(key) == GossipKeyLength {
			g.Accepted = append(g.Accepted, key)
		}
	}
	if len(encoded) == 0 || len(g.Accepted) < len(encoded) {
		return Gossip{}, fmt.Errorf("keys: %s has %d bytes instead of %d, and is neither one key in base64 nor the lines old: and new: of a rotation. "+
			"An editor or a transfer as text may have changed it: copy it again as a binary file: %w", GossipFile, len(data), GossipKeyLength, ErrBad)
	}
	return g, nil
}
