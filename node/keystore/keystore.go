// Package keystore finds, creates and stores the keys with which the nodes of a cluster authenticate each other.
package keystore

import (
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"time"

	"parley/cluster/journal"
	"parley/cluster/link/keys"
	"parley/engine/id"
	"parley/node/config"
)

// Folder is the default folder of a node's keys, within its data folder.
const Folder = journal.KeysName

// Keys are the keys with which a node authenticates itself to the others.
type Keys struct {
	Identity *keys.Identity
	Gossip   keys.Gossip
	Dir      string       // the folder that has them
	ignored  string       // a folder given with --keys that has other keys
	save     func() error // writes new keys when the data folder exists; nil: there are none
}

// Unsaved reports whether the keys were created in memory, and not read from a folder.
func (k Keys) Unsaved() bool { return k.save != nil }

// Save writes new keys.
func (k Keys) Save() error {
	if k.save == nil {
		return nil
	}
	return k.save()
}

// NodeName returns the configured name of the node, or one that is derived from the host's.
func NodeName(conf config.Config) (string, error) {
	if conf.Name != "" {
		return strings.ToLower(conf.Name), nil
	}
	host, err := os.Hostname()
	if err != nil {
		return "", fmt.Errorf("this machine has no host name: name the node with --name: %w", err)
	}
	return nameOfHost(host)
}

// nameOfHost returns the name of a node for a host name. Certificates allow no underscores, so they become hyphens.
func nameOfHost(host string) (string, error) {
	name := strings.ReplaceAll(strings.ToLower(host), "_", "-")
	if !keys.ValidName(name) {
		return "", fmt.Errorf("the host name %q cannot be the name of a node: name the node with --name, "+
			"in at most 63 letters, digits, dots and hyphens", host)
	}
	return name, nil
}

// Find reads the node's keys. On loopback they are created when they are missing: the first node of a cluster creates
// all of them, and a node that gets another one's folder, with the authority's key, creates its own certificate. cluster is
// the id in an existing data folder, zero for a new one. joins reports that the node joins a cluster, whose keys it cannot
// create.
func Find(conf config.Config, cluster id.ID, joins bool, now time.Time) (Keys, error) {
	name, err := NodeName(conf)
	if err != nil {
		return Keys{}, err
	}
	own := filepath.Join(conf.Data, Folder)
	for _, dir := range []string{own, conf.Peers.Keys} {
		if dir == "" {
			continue
		}
		k, err := readKeys(dir, name)
		if err == nil && dir == own && conf.Peers.Keys != "" {
			if g, err := readGossip(conf.Peers.Keys); err == nil && !bytes.Equal(g.Encode(), k.Gossip.Encode()) {
				k.ignored = conf.Peers.Keys
			}
		}
		if err == nil || !errors.Is(err, fs.ErrNotExist) {
			return k, err
		}
	}
	switch {
	case !onLoopback(conf.Peers.Bind):
		return Keys{}, fmt.Errorf("no keys for %s: nodes that are not on loopback need certificates. Create them with\n  parley cluster init-keys --dir KEYS --name %s --name ...\nand start the node with --keys KEYS", name, name)
	case conf.Peers.Keys != "":
		return issueKeys(conf.Peers.Keys, own, name, now)
	case exists(own): // the node's name has changed
		return issueKeys(own, own, name, now)
	case joins:
		return Keys{}, errors.New("no keys of the cluster to join: give them with --keys; on the same computer, use the folder keys in the first node's data folder. For nodes that start with --expect, create them with parley cluster init-keys")
	}
	return New(own, name, cluster, now)
}

// renewBefore is how long before its expiry a certificate should be replaced.
const renewBefore = 30 * 24 * time.Hour

// RenewalNote describes what to do about a certificate that expires soon, "" while there is time. Nodes read their own when they
// start, and check those of the others with each new connection.
func RenewalNote(i *keys.Identity, now time.Time) string {
	if now.Add(renewBefore).Before(i.Ends()) {
		return ""
	}
	n := i.Name()
	if i.EndsWithAuthority() {
		return fmt.Sprintf("the certificate of %s and the cluster's authority expire on %s; the nodes then refuse each other. Replace the authority with parley cluster rotate-keys", n, i.Ends().Format(time.DateOnly))
	}
	return fmt.Sprintf("the certificate of %s expires on %s; other nodes then refuse this node. In the folder with ca.key, move %s.crt and %s.key away, create new ones with parley cluster init-keys --dir FOLDER --name %s, and restart the node with them",
		n, i.Ends().Format(time.DateOnly), n, n, n)
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

func onLoopback(host string) bool {
	a, err := netip.ParseAddr(host)
	return err == nil && a.IsLoopback() || host == "localhost"
}

func readKeys(dir, name string) (Keys, error) {
	i, err := keys.Load(os.DirFS(dir), name)
	if err != nil {
		return Keys{}, fmt.Errorf("%s: %w", dir, err)
	}
	g, err := readGossip(dir)
	return Keys{Identity: i, Gossip: g, Dir: dir}, err
}

func readGossip(dir string) (keys.Gossip, error) {
	g, err := keys.LoadGossip(os.DirFS(dir))
	if err != nil {
		return g, fmt.Errorf("%s: %w", dir, err)
	}
	return g, nil
}

// issueKeys creates a certificate with an authority whose key is in a folder of this machine.
func issueKeys(from, own, name string, now time.Time) (Keys, error) {
	authority, err := keys.LoadAuthority(os.DirFS(from))
	if err != nil {
		return Keys{}, fmt.Errorf("--keys %s: the folder has neither a certificate for %s nor ca.key to create one: %w", from, name, err)
	}
	g, err := readGossip(from)
	if err != nil {
		return Keys{}, fmt.Errorf("--keys %w", err)
	}
	return issued(authority, own, name, g, false, now)
}

// New creates all keys of a cluster on loopback.
func New(own, name string, cluster id.ID, now time.Time) (Keys, error) {
	if cluster.IsZero() {
		if _, err := rand.Read(cluster[:]); err != nil {
			return Keys{}, err
		}
	}
	authority, err := keys.NewAuthority(cluster, now, rand.Reader)
	if err != nil {
		return Keys{}, err
	}
	g, err := keys.NewGossip(rand.Reader)
	if err != nil {
		return Keys{}, err
	}
	return issued(authority, own, name, g, true, now)
}

func issued(authority *keys.Authority, own, name string, gossip keys.Gossip, first bool, now time.Time) (Keys, error) {
	i, err := authority.Issue(name, now, 0, rand.Reader)
	if err != nil {
		return Keys{}, err
	}
	save := func() error {
		if exists(own) { // the cluster's keys exist
			return i.Save(writerTo(own), false)
		}
		return whole(own, func(write keys.WriteNew) error {
			if first {
				if err := authority.Save(write); err != nil {
					return err
				}
			}
			if err := i.Save(write, !first); err != nil {
				return err
			}
			return write(keys.GossipFile, gossip.Encode(), true)
		})
	}
	return Keys{Identity: i, Gossip: gossip, Dir: own, save: save}, nil
}

// whole creates a folder with all of its files or none, so that a crash leaves no incomplete keys.
func whole(dir string, fill func(keys.WriteNew) error) error {
	next := dir + ".tmp"
	if err := os.RemoveAll(next); err != nil {
		return err
	}
	if err := os.MkdirAll(next, 0o700); err != nil {
		return err
	}
	if err := fill(writerTo(next)); err != nil {
		return err
	}
	return os.Rename(next, dir)
}

// writerTo returns a function that creates synced files in a folder and never overwrites one.
func writerTo(dir string) keys.WriteNew {
	return func(name string, data []byte, private bool) error {
		mode := fs.FileMode(0o644)
		if private {
			mode = 0o600
		}
		f, err := os.OpenFile(filepath.Join(dir, name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
		if err != nil {
			return err
		}
		_, err = f.Write(data)
		if err == nil {
			err = f.Sync()
		}
		return errors.Join(err, f.Close())
	}
}

// OpenAuthority reads the authority in a folder, or creates it together with the gossip key.
func OpenAuthority(dir string, now time.Time) (_ *keys.Authority, made bool, err error) {
	write := writerTo(dir)
	a, err := keys.LoadAuthority(os.DirFS(dir))
	if err == nil || !errors.Is(err, fs.ErrNotExist) {
		return a, false, err
	}
	if left, _ := filepath.Glob(filepath.Join(dir, "ca.*")); len(left) > 0 {
		return nil, false, fmt.Errorf("%s contains %s, but not both ca.crt and ca.key: give the whole folder of the operator, or an empty one for a new cluster. If ca.key is lost, parley cluster rotate-keys makes a new authority", dir, strings.Join(left, ", "))
	}
	var cluster id.ID
	if _, err := rand.Read(cluster[:]); err != nil {
		return nil, false, err
	}
	gossip, err := keys.NewGossip(rand.Reader)
	if err != nil {
		return nil, false, err
	}
	if a, err = keys.NewAuthority(cluster, now, rand.Reader); err != nil {
		return nil, false, err
	}
	if err := write(keys.GossipFile, gossip.Encode(), true); err != nil {
		return nil, false, fmt.Errorf("write %s: %w", keys.GossipFile, err)
	}
	return a, true, a.Save(write)
}

// Issue writes the certificate and key of a node to the folder of an authority. lasts is how long they are valid; 0: keys.DefaultLasts.
func Issue(authority *keys.Authority, dir, name string, now time.Time, lasts time.Duration) (*keys.Identity, error) {
	i, err := authority.Issue(name, now, lasts, rand.Reader)
	if err != nil {
		return nil, err
	}
	if err = i.Save(writerTo(dir), false); errors.Is(err, fs.ErrExist) {
		err = fmt.Errorf("%s has keys of %s already: to create new ones, move %s.crt and %s.key away first", dir, name, name, name)
	}
	return i, err
}
