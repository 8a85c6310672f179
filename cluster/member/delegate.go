package member

import (
	"bytes"
	"log"
	"log/slog"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"
	"golang.org/x/time/rate"
)

// delegate implements the callbacks of memberlist. memberlist holds its own lock during these calls, so they only update the
// registry and do not call memberlist.
type delegate struct {
	r      *registry
	logger *slog.Logger
	mu     struct {
		sync.Mutex
		last string // the last refused node and the reason; gossip repeats them
	}
}

func (d *delegate) NodeMeta(int) []byte {
	b, err := d.r.self().encode()
	if err != nil {
		d.logger.Error("member: this node's own description cannot be encoded", "err", err)
	}
	return b
}

func (d *delegate) NotifyMsg([]byte)                {}
func (d *delegate) GetBroadcasts(int, int) [][]byte { return nil }
func (d *delegate) LocalState(bool) []byte          { return nil }
func (d *delegate) MergeRemoteState([]byte, bool)   {}

func (d *delegate) NotifyUpdate(n *memberlist.Node) { d.put(n) }

func (d *delegate) NotifyJoin(n *memberlist.Node) {
	d.put(n)
	if n.Name != d.r.self().Name {
		d.logger.Info("member: a node is up", "name", n.Name, "addr", n.Address())
	}
}

func (d *delegate) NotifyLeave(n *memberlist.Node) {
	d.r.markLost(n.Name)
	if n.Name != d.r.self().Name {
		d.logger.Warn("member: a node is gone", "name", n.Name, "addr", n.Address())
	}
}

func (d *delegate) put(n *memberlist.Node) {
	if info, err := decode(n.Name, n.Meta); err == nil {
		d.r.put(Member{Info: info, Gossip: n.Address(), Alive: true})
	}
}

// announced reports whether memberlist has what this node reports about itself.
func (r *registry) announced() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	want, _ := r.mu.self.encode() // Cluster.Set reports the error
	have, _ := r.mu.names[r.mu.self.Name].Info.encode()
	return bytes.Equal(have, want)
}

// NotifyAlive accepts or refuses a node that was reported by gossip. Reports about this node are accepted, because memberlist
// itself corrects those about an earlier process.
func (d *delegate) NotifyAlive(n *memberlist.Node) error {
	if n.Name == d.r.self().Name {
		return nil
	}
	info, err := decode(n.Name, n.Meta)
	if err == nil {
		err = d.r.hear(info, n.Address())
	}
	if err != nil {
		d.tell(n.Name, err)
	}
	return err
}

// hear accepts or refuses a node that was reported by gossip. Another id at the same address means the same machine with a new
// disk: the earlier process has ended, because only one process can use an address at a time.
func (r *registry) hear(i Info, gossip string) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if m, known := r.mu.names[i.Name]; known && m.ID != i.ID && m.Gossip == gossip {
		// This holds only for the decision. memberlist drops an outdated report afterwards, and nothing would revive the node.
		defer func(known Member) { r.mu.names[i.Name] = known }(m)
		m.Alive = false
		r.mu.names[i.Name] = m
	}
	if err := r.checkVersion(i); err != nil {
		return err
	}
	return r.judge(i)
}

// NotifyMerge checks everything that the other node knows when one of the two joins. A refusal ends the attempt on both sides, so
// it is used only for errors that concern this node itself or the whole cluster. Single nodes are handled by NotifyAlive.
func (d *delegate) NotifyMerge(nodes []*memberlist.Node) error {
	for _, n := range nodes {
		info, err := decode(n.Name, n.Meta)
		if err != nil || n.State != memberlist.StateAlive && n.State != memberlist.StateSuspect {
			continue
		}
		if err := d.r.meet(info, n.Address()); err != nil {
			d.tell(n.Name, err)
			return err
		}
	}
	return nil
}

func (r *registry) meet(i Info, gossip string) (err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	self := r.mu.self
	older := r.checkVersion(i)
	switch known := r.mu.names[self.Name]; {
	case older != nil:
		err = older
	case i.Birth != 0 && self.Birth != 0 && i.Birth != self.Birth, i.ID == self.ID && i.Name != self.Name:
		err = r.judge(i)
	case i.Name == self.Name && gossip != known.Gossip && i.Run != self.Run:
		err = nameTaken(i, gossip, self)
	}
	r.mu.trouble = err
	return err
}

// tell logs a refusal, unless it is the same as the last one.
func (d *delegate) tell(name string, err error) {
	d.mu.Lock()
	last := d.mu.last
	d.mu.last = name + err.Error()
	d.mu.Unlock()
	if last != name+err.Error() {
		d.logger.Warn("member: a node was refused", "name", name, "err", err)
	}
}

// gossipLog forwards the log of memberlist. memberlist reports every unknown sender as an error, so all messages are logged as
// warnings at most, and repeated ones only occasionally.
type gossipLog struct {
	logger *slog.Logger
	some   *rate.Sometimes
}

func newGossipLog(l *slog.Logger) *log.Logger {
	return log.New(gossipLog{l, &rate.Sometimes{First: 20, Interval: 10 * time.Second}}, "", 0)
}

// Write implements io.Writer. It forwards one line.
func (g gossipLog) Write(line []byte) (int, error) {
	text := strings.TrimSpace(string(line))
	level, words, _ := strings.Cut(strings.TrimPrefix(text, "["), "] ")
	words = strings.TrimPrefix(words, "memberlist: ")
	if level == "ERR" || level == "WARN" && !strings.HasPrefix(words, "ignoring alive message") {
		g.some.Do(func() { g.logger.Warn("member: gossip", "what", words) })
	} else {
		g.logger.Debug("member: gossip", "what", text)
	}
	return len(line), nil
}
