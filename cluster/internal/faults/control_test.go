//go:build unix

package faults_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"time"

	"parley/engine/id"
)

// controlRequest is a request to a node, as one JSON value; reply reads the answer. There is one request at a time per
// connection.
type controlRequest struct {
	Op    string // status, peers, want, write, look
	Shard uint16
	Conv  id.ID
	Key   id.ID
	Peers []peerAddr
	Nodes []id.ID
}

type peerAddr struct {
	Node id.ID
	Addr string
}

// controlReply of status: node, key of the cluster, shards that have three voters. Of write: how it ended, "" = acknowledged.
// Of look: the keys in the order of the log.
type controlReply struct {
	End   string
	Node  id.ID
	Key   [32]byte
	Full  int
	Keys  []id.ID
	Error string
}

// The outcomes of a write. After again, the write is certainly not in the log because of this request. After unknown, it may
// be.
const (
	acknowledged = ""
	again        = "again"
	unknown      = "unknown"
)

// clientConn is a client's connection to one node. It is opened on first use.
type clientConn struct {
	addr string
	conn net.Conn
}

var errLine = errors.New("no answer")

// ask sends a request and waits for d at most. After an error the connection is closed, and the outcome on the node is
// unknown.
func (l *clientConn) ask(a controlRequest, d time.Duration) (r controlReply, err error) {
	defer func() {
		if err != nil {
			l.close()
		}
	}()
	if l.conn == nil {
		if l.conn, err = net.DialTimeout("tcp", l.addr, d); err != nil {
			l.conn = nil
			return r, fmt.Errorf("%w: %w", errLine, err)
		}
	}
	if err = l.conn.SetDeadline(time.Now().Add(d)); err != nil {
		return r, err
	}
	if err = json.NewEncoder(l.conn).Encode(a); err == nil {
		err = json.NewDecoder(l.conn).Decode(&r)
	}
	if err != nil {
		return r, fmt.Errorf("%w: %w", errLine, err)
	}
	if r.Error != "" {
		return r, errors.New(r.Error)
	}
	return r, nil
}

func (l *clientConn) close() {
	if l.conn != nil {
		_ = l.conn.Close()
		l.conn = nil
	}
}
