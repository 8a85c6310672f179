package keystore

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"parley/cluster/link/keys"
	"parley/engine/id"
	"parley/node/config"
)

// FindGossip returns the folder of the cluster's keys on this machine, and the gossip key in use, which a backup needs as proof.
func FindGossip(conf config.Config) (dir string, gossip []byte, err error) {
	var looked []string
	for _, dir := range []string{filepath.Join(conf.Data, Folder), conf.Peers.Keys} { // as Find does
		if dir == "" {
			continue
		}
		gossip, err := readGossip(dir)
		if err == nil {
			return dir, gossip.Key(), nil
		}
		if !errors.Is(err, fs.ErrNotExist) {
			return "", nil, err
		}
		looked = append(looked, dir)
	}
	return "", nil, fmt.Errorf("no %s in %s: a backup needs the cluster's keys. Give the node's data folder with --data, or the folder of the keys with --keys", keys.GossipFile, strings.Join(looked, " and "))
}

// Copy calls write for each file in a folder of keys.
func Copy(dir string, write func(name string, data []byte) error) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return fmt.Errorf("keys: %w", err)
	}
	for _, e := range entries {
		// The files of a Kubernetes secret are symbolic links.
		if info, err := os.Stat(filepath.Join(dir, e.Name())); err != nil || !info.Mode().IsRegular() {
			continue
		}
		data, err := os.ReadFile(filepath.Join(dir, e.Name()))
		if err != nil {
			return fmt.Errorf("keys: %w", err)
		}
		if err := write(e.Name(), data); err != nil {
			return err
		}
	}
	return nil
}

// ClusterOf returns the cluster whose keys a folder contains.
func ClusterOf(dir, name string) (id.ID, error) {
	a, err := keys.LoadAuthority(os.DirFS(dir))
	if err == nil {
		return a.Cluster(), nil
	}
	k, kerr := keys.Load(os.DirFS(dir), name)
	if kerr == nil {
		return k.Cluster(), nil
	}
	if errors.Is(kerr, fs.ErrNotExist) {
		return id.ID{}, fmt.Errorf("--keys %s: the folder has neither a certificate for %s nor ca.key: create keys for the new cluster with\n  parley cluster init-keys --dir KEYS --name %s", dir, name, name)
	}
	return id.ID{}, fmt.Errorf("--keys %s: %w", dir, kerr)
}

// Survivor returns the keys of the node that a cluster is recovered from, whatever its name.
func Survivor(conf config.Config) (*keys.Identity, error) {
	for _, dir := range []string{filepath.Join(conf.Data, Folder), conf.Peers.Keys} {
		if dir == "" {
			continue
		}
		certs, err := filepath.Glob(filepath.Join(dir, "*.crt"))
		if err != nil {
			return nil, err
		}
		for _, cert := range certs {
			name := strings.TrimSuffix(filepath.Base(cert), ".crt")
			if name == "ca" || conf.Name != "" && name != strings.ToLower(conf.Name) {
				continue
			}
			if k, err := keys.Load(os.DirFS(dir), name); err == nil {
				return k, nil
			}
		}
	}
	return nil, fmt.Errorf("no keys of this node in %s: give them with --keys DIR, and the node's name with --name if the certificate has another one. They are needed to check that the other nodes are really gone", filepath.Join(conf.Data, Folder))
}
