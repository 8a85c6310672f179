package keys

import (
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"
	"time"
)

// Phase is a step in the replacement of a cluster's authority and gossip key. Nodes of successive phases accept each other.
type Phase string

// The phases, in their order.
const (
	Trust Phase = "trust" // the old keys are used, and both are accepted
	Use   Phase = "use"   // the new keys are used, and both are accepted
	Drop  Phase = "drop"  // there is one of each, as before the first rotation
)

func phaseOf(accepted, inUse int) Phase {
	switch {
	case accepted < 2:
		return Drop
	case inUse == 0:
		return Trust
	}
	return Use
}

// ErrPhase is returned for a phase that neither follows that of the folder nor repeats it.
var ErrPhase = errors.New("keys: the phases are trust, use and drop, in this order")

// Rotation writes the files of each phase into the operator's folder.
//
// GossipFile is written last in each phase, and so records which one is complete. The other files are written in an order that
// lets a repeated call continue after an interruption.
type Rotation struct {
	Folder fs.FS
	// Replace creates or replaces a file atomically, and syncs it. If private is set, only the owner may read a new file.
	Replace func(name string, data []byte, private bool) error
	Lasts   time.Duration // of the nodes' new certificates; 0: DefaultLasts
	Now     time.Time
	Random  io.Reader
}

// Enter brings the folder into a phase, and returns the names of the nodes that have a certificate there. It changes nothing in a
// folder that is in this phase already. The key of the old authority is not needed.
//
// Errors: ErrPhase, fs.ErrNotExist, ErrBad, ErrMismatch, and those of Replace.
func (r Rotation) Enter(phase Phase) (nodes []string, err error) {
	all, err := loadAuthorities(r.Folder)
	if err != nil {
		return nil, err
	}
	g, err := LoadGossip(r.Folder)
	if err != nil {
		return nil, err
	}
	newest := all[len(all)-1]
	nodes, outdated, err := r.nodes(newest)
	if err != nil {
		return nil, err
	}
	switch at := g.Phase(); {
	case phase == Trust && at != Use:
		err = r.trust(all, g)
	case phase == Use && at != Drop && len(all) == 2:
		err = r.use(newest, g, outdated)
	case phase == Drop && at == Use && len(outdated) > 0:
		err = fmt.Errorf("the new authority has not signed the certificates of %s: repeat the phase use: %w", strings.Join(outdated, ", "), ErrPhase)
	case phase == Drop && at == Use:
		err = r.drop(newest, g)
	case phase == Drop && at == Drop && len(all) == 1:
	case at == Drop:
		err = fmt.Errorf("no rotation has begun in this folder: run the phase trust first: %w", ErrPhase)
	case at == Trust && len(all) == 1:
		err = fmt.Errorf("%s has no new authority: repeat the phase trust: %w", authorityCert, ErrPhase)
	case at == Trust:
		err = fmt.Errorf("the folder is in the phase trust: run the phase use first: %w", ErrPhase)
	default:
		err = fmt.Errorf("the folder is in the phase use: complete this rotation with the phase drop first: %w", ErrPhase)
	}
	return nodes, err
}

// trust adds a new authority and a new gossip key. A new authority without its key is of no use, and is replaced.
func (r Rotation) trust(all []*Authority, g Gossip) error {
	if len(all) == 1 || all[1].key == nil {
		next, err := all[0].successor(r.Now, r.Random)
		if err != nil {
			return err
		}
		if err := r.Replace(authorityCert, encodeCerts(all[0].cert, next.cert), false); err != nil {
			return err
		}
		if err := r.replaceKeys(all[0], next); err != nil {
			return err
		}
	}
	if g.Phase() == Trust {
		return nil
	}
	next, err := NewGossip(r.Random)
	if err != nil {
		return err
	}
	return r.Replace(GossipFile, Gossip{Accepted: [][]byte{g.Key(), next.Key()}}.Encode(), true)
}

// use gives nodes a certificate of the new authority. They get a new private key too, because the old one may have leaked.
func (r Rotation) use(next *Authority, g Gossip, nodes []string) error {
	if next.key == nil && (g.Phase() == Trust || len(nodes) > 0) {
		return fmt.Errorf("keys: %s lacks the key of the new authority: run this in the folder in which the phase trust was run. If that is lost, repeat the phase trust, also on the nodes: %w", authorityKey, ErrBad)
	}
	for _, name := range nodes {
		i, err := next.Issue(name, r.Now, r.Lasts, r.Random)
		if err == nil {
			err = i.Save(r.Replace, false)
		}
		if err != nil {
			return err
		}
	}
	if g.Phase() == Use {
		return nil
	}
	g.inUse = 1
	return r.Replace(GossipFile, g.Encode(), true)
}

// drop removes the old authority and the old gossip key.
func (r Rotation) drop(next *Authority, g Gossip) error {
	if _, err := fs.Stat(r.Folder, authorityKey); err == nil {
		if err := r.replaceKeys(next); err != nil {
			return err
		}
	}
	if err := r.Replace(authorityCert, encodeCerts(next.cert), false); err != nil {
		return err
	}
	return r.Replace(GossipFile, g.Key(), true)
}

// replaceKeys writes ca.key with the keys of those authorities that have one.
func (r Rotation) replaceKeys(all ...*Authority) error {
	var data []byte
	for _, a := range all {
		if a.key == nil {
			continue
		}
		key, err := encodeKey(a.key)
		if err != nil {
			return err
		}
		data = append(data, key...)
	}
	return r.Replace(authorityKey, data, true)
}

// nodes returns the nodes of the cluster that have a certificate in the folder, and those of them that lack a certificate of the
// given authority with its key. Certificates for other purposes are left alone.
func (r Rotation) nodes(a *Authority) (all, outdated []string, err error) {
	files, err := fs.Glob(r.Folder, "*"+certSuffix)
	if err != nil {
		return nil, nil, err
	}
	for _, file := range files {
		certs, err := readCerts(r.Folder, file)
		if err != nil {
			return nil, nil, err
		}
		cluster, name, err := Holder(certs[0])
		if err != nil || cluster != a.cluster || file != name+certSuffix {
			continue
		}
		all = append(all, name)
		if _, err := loadIdentity(r.Folder, name, []*x509.Certificate{a.cert}); err != nil {
			outdated = append(outdated, name)
		}
	}
	return all, outdated, nil
}
