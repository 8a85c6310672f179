package main

import (
	"fmt"
	"os"
	"time"

	"parley/cluster/link/keys"
	"parley/node/keystore"
)

// clusterCmd is `parley cluster`.
type clusterCmd struct {
	InitKeys     initKeysCmd     `cmd:"" name:"init-keys" help:"Create the keys and certificates with which the nodes of a cluster authenticate each other."`
	Rotate       rotateKeysCmd   `cmd:"" name:"rotate-keys" help:"Replace the authority, the certificates and the gossip key of a cluster, in three phases."`
	Status       statusCmd       `cmd:"" help:"Show nodes and shards, and whether the cluster can lose a node now."`
	Raise        raiseCmd        `cmd:"" name:"raise-version" help:"Complete an upgrade once every node runs the new version. Nodes cannot go back to the old version afterwards."`
	Drain        drainCmd        `cmd:"" help:"Move leadership and clients away from a node, so that it can be stopped without an interruption. The exit code is 3 if stopping it is not safe."`
	Decommission decommissionCmd `cmd:"" help:"Remove a running node permanently: move its replicas, leadership and clients to the others."`
	Replace      replaceCmd      `cmd:"" help:"Replace a node that will not come back: create its replicas on other nodes."`
	Recover      recoverCmd      `cmd:"" help:"Continue with the data of one stopped node after all other nodes were lost permanently."`
}

// initKeysCmd is `parley cluster init-keys`: it creates all keys of a new cluster, or certificates for more nodes.
type initKeysCmd struct {
	Dir   string        `help:"Folder for the keys. It then contains ca.key, which signs new nodes: keep it with the operator, not on a node." required:"" placeholder:"DIR"`
	Name  []string      `help:"Name of a node; repeat the flag for each node." required:"" placeholder:"NAME"`
	Lasts time.Duration `help:"How long the certificates are valid; 0 means two years." default:"0" placeholder:"LENGTH"`
}

func (c *initKeysCmd) Run(s streams) error {
	if err := os.MkdirAll(c.Dir, 0o700); err != nil {
		return fmt.Errorf("folder for keys: %w", err)
	}
	authority, made, err := keystore.OpenAuthority(c.Dir, wallClock())
	if err != nil {
		return err
	}
	for _, name := range c.Name {
		i, err := keystore.Issue(authority, c.Dir, name, wallClock(), c.Lasts)
		if err != nil {
			return err
		}
		fmt.Fprintf(s.Out, "%s  valid until %s\n", name, i.Ends().Format(time.DateOnly))
	}
	if made {
		fmt.Fprintf(s.Out, "\ncluster %s\n", authority.Cluster())
	}
	fmt.Fprintf(s.Out, "\nCopy ca.crt, %s and the node's own two files, such as %s.crt and %s.key, to a folder on each node, and start the node with --keys FOLDER.\nca.key signs new nodes: do not copy it to a node.\n", keys.GossipFile, c.Name[0], c.Name[0])
	return nil
}
