package member

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"time"

	"parley/engine/id"
)

// questionKey requests the cluster's key, from which ids are derived. A joining node needs it before it creates its store. It is
// sent only over links, which require a certificate of the cluster.
const questionKey = "cluster-key"

// ErrNoKey is the answer of a node that does not have the key yet.
var ErrNoKey = errors.New("member: this node does not have the key of the cluster yet")

// Secret contains what a node has to know about its cluster before it creates a store.
type Secret struct {
	Key       [32]byte // key for derived ids
	Recovered uint64   // number of times that the cluster was recovered from one node
	Mark      uint64   // random number of the last recovery or restore; 0: there was none
	Shards    uint16   // number of shards
}

// Fingerprint returns a public number that is derived from the secret. It distinguishes two clusters that were created with the
// same certificates by mistake, and a recovered cluster from the original one.
func (s Secret) Fingerprint() uint64 {
	h := hmac.New(sha256.New, s.Key[:])
	h.Write([]byte("parley birth"))
	h.Write(s.encode()[len(s.Key):])
	return max(1, binary.BigEndian.Uint64(h.Sum(nil)))
}

// encode returns only the key for a cluster with id.MaxShards shards that was never recovered or restored, which is the
// original format. A node that supports only that number of shards cannot decode the secret of a cluster with another
// one, and so cannot join it.
func (s Secret) encode() []byte {
	b := s.Key[:]
	if s.Recovered != 0 || s.Mark != 0 || s.Shards != id.MaxShards {
		b = binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(b, s.Recovered), s.Mark)
	}
	if s.Shards != id.MaxShards {
		b = binary.BigEndian.AppendUint16(b, s.Shards)
	}
	return b
}

func decodeSecret(b []byte) (s Secret, ok bool) {
	s.Shards = id.MaxShards
	switch n := copy(s.Key[:], b); {
	case n < len(s.Key):
		return s, false
	case len(b) == n:
		return s, true
	case len(b) == n+18:
		s.Shards = binary.BigEndian.Uint16(b[n+16:])
		fallthrough
	case len(b) == n+16:
		s.Recovered, s.Mark = binary.BigEndian.Uint64(b[n:]), binary.BigEndian.Uint64(b[n+8:])
		return s, s.Shards >= id.MinShards && s.Shards <= id.MaxShards
	}
	return s, false
}

// AnswerKey registers the function that sends the cluster's secret to joining nodes.
func (a *PeerRequests) AnswerKey(s Secret) {
	a.Answer(questionKey, func(id.ID, []byte) ([]byte, error) { return s.encode(), nil })
}

// FetchKey requests the secret from the nodes of the cluster, one after the other, until one of them answers or ctx ends.
func (c *Cluster) FetchKey(ctx context.Context, a *PeerRequests) (secret Secret, err error) {
	err = ErrNobody
	for {
		v, changed := c.View()
		for _, m := range v.Members {
			if !m.Alive || m.Birth == 0 || m.ID == c.opts.Self.ID {
				continue
			}
			if secret, err = keyFrom(ctx, a, m); err == nil {
				return secret, nil
			}
		}
		t := time.NewTimer(retryEvery)
		select {
		case <-ctx.Done():
			t.Stop()
			return secret, errors.Join(err, ctx.Err())
		case <-changed:
		case <-t.C:
		}
		t.Stop()
	}
}

// keyFrom requests the secret from one node.
func keyFrom(ctx context.Context, a *PeerRequests, m Member) (Secret, error) {
	ctx, cancel := context.WithTimeout(ctx, leaveWithin)
	defer cancel()
	b, err := a.Ask(ctx, m.ID, questionKey, nil)
	if got, ok := decodeSecret(b); err == nil && ok && got.Fingerprint() == m.Birth {
		return got, nil
	}
	return Secret{}, fmt.Errorf("the cluster's key from %s: %w", m.Name, errors.Join(err, ErrNoKey))
}
