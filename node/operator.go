package node

import (
	"encoding/hex"
	"io"
	"path/filepath"

	"parley/node/datadir"
	"parley/node/listen"
)

// drawOperatorKey draws the key of this run. A node without an operations port, or without a real folder, has none.
func (n *Node) drawOperatorKey() error {
	if n.opts.Ops == nil || n.opts.FS != nil {
		return nil
	}
	var key [32]byte
	_, err := io.ReadFull(n.opts.Rand, key[:])
	n.operatorKey = hex.EncodeToString(key[:])
	return err
}

// publishOperatorKey writes the key into the data folder, which this process has locked or which has no data.
// A full disk does not keep the node from serving.
func (n *Node) publishOperatorKey() {
	if n.operatorKey == "" {
		return
	}
	n.keyPublished = true
	o := datadir.Operator{Ops: listen.URL(n.opts.Ops.Addr()), Key: n.operatorKey, Name: n.conf.Name}
	if keys := n.conf.Peers.Keys; keys != "" {
		o.Keys, _ = filepath.Abs(keys) // without a working directory, parley doctor needs --keys
	}
	if err := datadir.WriteOperator(n.conf.Data, o); err != nil {
		n.log.Warn("parley admin cannot be used until the node is started again", "err", err)
	}
}

func (n *Node) withdrawOperatorKey() {
	if n.keyPublished {
		_ = datadir.RemoveOperator(n.conf.Data) // the key is useless without this process
	}
}
