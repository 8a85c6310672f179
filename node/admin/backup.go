package admin

import (
	"cmp"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"parley/cluster/backup"
	"parley/cluster/journal"
	"parley/engine/id"
)

// backupPoint is the answer of POST /backup/{backup}: the moment of the backup.
type backupPoint struct {
	Cluster string         `json:"cluster"`
	Node    string         `json:"node"`
	NodeID  string         `json:"node_id"`
	Version string         `json:"version"`
	Shards  []backup.Shard `json:"shards"`
	At      time.Time      `json:"at,omitzero"` // by the node's clock; zero while the cluster has no register of erasures
}

// backupChallenge is the answer of POST /backup, and backupProof the body of the request that begins the backup.
type (
	backupChallenge struct {
		Backup string `json:"backup"`
	}
	backupProof struct {
		Proof string `json:"proof"`
	}
)

// A challenge is valid for a minute. This many may be open.
const (
	challengeLife = time.Minute
	maxChallenges = 16
)

// backups are the requested backups on this node.
type backups struct {
	server      *Server
	coordinator *backup.Coordinator
	mu          struct {
		sync.Mutex
		waiting map[string]time.Time // open challenges, with their time
		begun   map[string]uint64    // backups that were begun, with their token
	}
}

// openBackups creates the coordinator when the replicas exist.
func (s *Server) openBackups() {
	b := &backups{server: s}
	b.mu.waiting, b.mu.begun = map[string]time.Time{}, map[string]uint64{}
	b.coordinator = backup.New(backup.Options{Host: s.opts.Replicas, Requests: s.opts.Cluster.Requests, Others: s.opts.Cluster.alive, Now: s.opts.Now, Logger: s.opts.Logger})
	s.backups = b
}

// alive returns the other nodes that may lead shards.
func (c *Cluster) alive() (all []id.ID) {
	for _, m := range c.aliveOthers() {
		all = append(all, m.ID)
	}
	return all
}

// pages adds the pages of a backup: the challenge, the beginning, the shards and attachments, and the end.
func (b *backups) pages() map[string]http.HandlerFunc {
	return map[string]http.HandlerFunc{
		"POST /backup":                                     b.challenge,
		"POST /backup/{backup}":                            b.begin,
		"GET /backup/{backup}/shards/{shard}":              b.shard,
		"GET /backup/{backup}/files/{shard}/{conv}/{hash}": b.file,
		"DELETE /backup/{backup}":                          b.end,
	}
}

func (b *backups) challenge(w http.ResponseWriter, r *http.Request) {
	if r.Header.Get("Origin") != "" {
		http.Error(w, "only parley backup create can use this address, not a browser", http.StatusForbidden)
		return
	}
	var random [16]byte
	if _, err := io.ReadFull(b.server.opts.Rand, random[:]); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	name, now := hex.EncodeToString(random[:]), b.server.opts.Now()
	b.mu.Lock()
	maps.DeleteFunc(b.mu.waiting, func(_ string, since time.Time) bool { return now.Sub(since) > challengeLife })
	full := len(b.mu.waiting) >= maxChallenges
	if !full {
		b.mu.waiting[name] = now
	}
	b.mu.Unlock()
	if full {
		http.Error(w, "too many requests for a backup: try again in a minute", http.StatusTooManyRequests)
		return
	}
	writeJSON(w, backupChallenge{name})
}

// begin begins a backup for a client that has a gossip key which this node accepts.
func (b *backups) begin(w http.ResponseWriter, r *http.Request) {
	name := r.PathValue("backup")
	b.mu.Lock()
	_, ok := b.mu.waiting[name]
	delete(b.mu.waiting, name)
	b.mu.Unlock()
	var p backupProof
	err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 1<<10)).Decode(&p)
	proves := func(key []byte) bool { return backup.Proves(key, name, p.Proof) }
	if !ok || err != nil || !slices.ContainsFunc(b.server.opts.Cluster.Keys.Gossip.Accepted, proves) {
		http.Error(w, "the keys are not those of this cluster, or not those that the node has read at its start: run parley backup create as the user that runs the node, with the node's --data or --keys", http.StatusForbidden)
		return
	}
	raw, err := hex.DecodeString(name)
	if err != nil || len(raw) != 16 {
		http.Error(w, "invalid backup id", http.StatusBadRequest)
		return
	}
	token := binary.BigEndian.Uint64(raw) | 1
	places, err := b.coordinator.Begin(r.Context(), token)
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	b.mu.Lock()
	b.mu.begun[name] = token
	b.mu.Unlock()
	b.server.opts.Logger.Info("a backup was started", "backup", name[:8]) // a client with the whole name may read the backup
	writeJSON(w, b.point(places))
}

// point returns the moment of the backup, with the names of the nodes.
func (b *backups) point(places []backup.ShardLocation) backupPoint {
	at := backupPoint{Cluster: b.server.opts.Replicas.ClusterID().String(), Node: b.server.opts.Cluster.Keys.Identity.Name(), NodeID: b.server.opts.Cluster.Self.String(), Version: b.server.opts.Version}
	if b.server.opts.ClusterVersion() >= 3 {
		at.At = b.server.opts.Now()
	}
	for _, p := range places {
		at.Shards = append(at.Shards, backup.Shard{Shard: p.Shard, Index: p.Index, Term: p.Term, Node: cmp.Or(b.server.nameOf(p.Node), p.Node.String())})
	}
	return at
}

// token returns the token of a backup and keeps the backup alive, because attachments are read without the coordinator.
// Zero: there is no such backup, and the request was answered.
func (b *backups) token(w http.ResponseWriter, r *http.Request) uint64 {
	name := r.PathValue("backup")
	b.mu.Lock()
	token := b.mu.begun[name]
	b.mu.Unlock()
	if token != 0 && !b.coordinator.KeepAlive(token) { // it has expired
		b.forget(name)
		token = 0
	}
	if token == 0 {
		http.Error(w, backup.ErrUnpinned.Error(), http.StatusNotFound)
	}
	return token
}

// shard streams one shard. The format of the stream shows when it is incomplete.
func (b *backups) shard(w http.ResponseWriter, r *http.Request) {
	token := b.token(w, r)
	if token == 0 {
		return
	}
	shard, err := strconv.ParseUint(r.PathValue("shard"), 10, 16)
	if err != nil || shard >= uint64(b.server.opts.Replicas.Shards()) {
		http.Error(w, "no such shard", http.StatusNotFound)
		return
	}
	sent := &writeTracker{ResponseWriter: w}
	err = b.coordinator.WriteTo(r.Context(), token, uint16(shard), sent)
	switch {
	case err == nil:
	case sent.any:
		panic(http.ErrAbortHandler)
	case errors.Is(err, backup.ErrUnpinned):
		b.forget(r.PathValue("backup"))
		http.Error(w, err.Error(), http.StatusNotFound)
	default:
		http.Error(w, err.Error(), http.StatusBadGateway)
	}
}

// writeTracker records whether anything was written. After that the status cannot be changed.
type writeTracker struct {
	http.ResponseWriter
	any bool
}

func (s *writeTracker) Write(p []byte) (int, error) {
	s.any = true
	return s.ResponseWriter.Write(p)
}

// statusMissing is the status for an attachment that a message names and that no available node has.
const statusMissing = http.StatusFailedDependency

// file sends an attachment from this or another node. 410: it was erased.
func (b *backups) file(w http.ResponseWriter, r *http.Request) {
	if b.token(w, r) == 0 {
		return
	}
	shard, serr := strconv.ParseUint(r.PathValue("shard"), 10, 16)
	conv, cerr := hex.DecodeString(r.PathValue("conv"))
	hash, herr := hex.DecodeString(r.PathValue("hash"))
	var ref journal.FileRef
	if errors.Join(serr, cerr, herr) != nil || shard >= uint64(b.server.opts.Replicas.Shards()) || len(conv) != len(ref.Conv) || len(hash) != len(ref.Hash) {
		http.Error(w, "no such attachment", http.StatusNotFound)
		return
	}
	ref.Conv = id.FromBytes(conv)
	copy(ref.Hash[:], hash)
	f, size, err := b.server.opts.Replicas.OpenFile(uint16(shard), ref.Conv, ref.Hash)
	if errors.Is(err, journal.ErrNoFile) {
		if named, nerr := b.server.opts.Replicas.FileNamed(uint16(shard), ref); nerr == nil && !named && b.server.opts.Replicas.Group(uint16(shard)).State == journal.Held {
			http.Error(w, "erased", http.StatusGone)
			return
		}
		http.Error(w, "missing", statusMissing)
		return
	}
	if err != nil {
		http.Error(w, "attachment "+strings.Join([]string{r.PathValue("shard"), r.PathValue("conv"), r.PathValue("hash")}, "/")+": "+err.Error(), http.StatusBadGateway)
		return
	}
	defer f.Close()
	w.Header().Set("Content-Length", strconv.FormatInt(size, 10))
	if _, err := io.Copy(w, f); err != nil {
		panic(http.ErrAbortHandler)
	}
}

func (b *backups) forget(name string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	delete(b.mu.begun, name)
}

func (b *backups) end(w http.ResponseWriter, r *http.Request) {
	token := b.token(w, r)
	if token == 0 {
		return
	}
	b.forget(r.PathValue("backup"))
	b.coordinator.End(r.Context(), token)
	b.server.opts.Logger.Info("a backup has ended", "backup", r.PathValue("backup")[:8])
	w.WriteHeader(http.StatusNoContent)
}
