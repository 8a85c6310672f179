package main

import (
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"time"

	"parley/cluster/link/keys"
	"parley/node/keystore"
)

// rotateKeysCmd is `parley cluster rotate-keys`. It changes only the folder: nodes read their keys when they start.
type rotateKeysCmd struct {
	Phase string        `arg:"" enum:"trust,use,drop,all" help:"trust adds new keys, use switches to them, and drop removes the old ones. all does the three at once, for a single node or while all nodes are stopped."`
	Dir   string        `help:"Folder that parley cluster init-keys has made, or the folder keys in the data folder of a single node. The old ca.key is not needed." required:"" placeholder:"DIR"`
	Lasts time.Duration `help:"How long the new certificates are valid; 0 means two years." default:"0" placeholder:"LENGTH"`
}

func (c *rotateKeysCmd) Run(s streams) error {
	if c.Lasts < 0 {
		return errors.New("--lasts must not be negative")
	}
	r := keystore.Rotation(c.Dir, wallClock(), c.Lasts)
	before, _ := keys.LoadGossip(r.Folder) // rotate reports the error
	nodes, err := c.rotate(r)
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s is not a folder with the cluster's ca.crt and %s. If yours is lost, copy both from a node: %w", c.Dir, keys.GossipFile, err)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", c.Dir, err)
	}
	if keys.Phase(c.Phase) == keys.Drop && before.Phase() == keys.Drop {
		fmt.Fprintf(s.Out, "Nothing was changed. Unless you have run the phases trust and use in %s before, it still has the old keys: begin with trust.\n\n", c.Dir)
	}
	_, err = fmt.Fprint(s.Out, c.advice(nodes))
	return err
}

func (c *rotateKeysCmd) rotate(r keys.Rotation) (nodes []string, err error) {
	if c.Phase != "all" {
		return r.Enter(keys.Phase(c.Phase))
	}
	// A folder that is past one of the first two phases continues with the next.
	for _, phase := range []keys.Phase{keys.Trust, keys.Use} {
		if _, err := r.Enter(phase); err != nil && !errors.Is(err, keys.ErrPhase) {
			return nil, err
		}
	}
	return r.Enter(keys.Drop)
}

// advice says what the folder contains now, and what to do next.
func (c *rotateKeysCmd) advice(nodes []string) string {
	const (
		copyFiles = "1. Copy ca.crt, gossip.key and the node's own two files to each node that does not read this folder. Do not copy ca.key.\n"
		restart   = "2. Restart the nodes one after the other, each when parley cluster status says that a node can be lost.\n"
		next      = "3. When parley cluster status says that the next phase is safe, run\n     parley cluster rotate-keys %s --dir %s\n"
	)
	certificates := "It has no certificate of a node."
	if len(nodes) > 0 {
		certificates = "It has new certificates for " + strings.Join(nodes, ", ") + "."
	}
	certificates += " Make those of other nodes with parley cluster init-keys --dir " + c.Dir + " --name NAME."
	switch keys.Phase(c.Phase) {
	case keys.Trust:
		return fmt.Sprintf("%s is in the phase trust: the old authority and gossip key are used, and the new ones are accepted too.\n\n"+copyFiles+restart+next, c.Dir, keys.Use, c.Dir)
	case keys.Use:
		return fmt.Sprintf("%s is in the phase use: the new authority and gossip key are used, and the old ones are still accepted.\n%s\n\n"+copyFiles+restart+next, c.Dir, certificates, keys.Drop, c.Dir)
	case keys.Drop:
		return c.Dir + " has one authority and one gossip key.\n\n" + copyFiles + restart +
			"3. The old keys are refused when parley cluster status shows only the new authority and gossip key on all nodes.\n"
	}
	return c.Dir + " has a new authority and a new gossip key, and no old ones.\n" + certificates + "\n\n" + copyFiles +
		"2. Stop all nodes, and then start them. Nodes with the new keys and nodes with the old ones refuse each other.\n"
}
