package backup

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"slices"
	"strconv"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"

	"parley/cluster/journal"
	"parley/internal/backoff"
	"parley/internal/objectstore"
)

// Sizes in bytes: the average and the largest chunk of rows, and the chunks that may be on their way to the destination.
const (
	averageChunk = 1 << 20
	largestChunk = 8 * averageChunk
	maxUploading = 64 << 20
)

// ChunkOptions configures a ChunkWriter.
type ChunkOptions struct {
	Secret      []byte // the cluster's gossip key, from which the names of chunks are derived
	Recipients  Recipients
	Incremental bool
}

// ChunkWriter writes one chunked backup. It has the methods of Writer, and is not safe for concurrent use.
type ChunkWriter struct {
	ctx       context.Context
	lock      *Lock
	opts      ChunkOptions
	stored    chunkList // chunks that can be reused
	archived  int       // the number of chunks that cannot be reused because the store has archived them
	name      string
	origin    uint32
	summary   Chunked
	contents  contents
	uploads   *errgroup.Group
	uploading context.Context // ends with the first failed upload
	memory    *semaphore.Weighted
	mu        struct {
		sync.Mutex
		used []chunk
	}
}

// NewWriter prepares a backup, which Begin begins. Listing the chunks of earlier backups can take longer than the nodes keep their
// pins, so NewWriter is called before the moment of the backup. ctx bounds all methods of the writer.
func (l *Lock) NewWriter(ctx context.Context, o ChunkOptions) (w *ChunkWriter, err error) {
	w = &ChunkWriter{ctx: ctx, lock: l, opts: o, memory: semaphore.NewWeighted(maxUploading)}
	w.summary = Chunked{Encrypted: len(o.Recipients.keys) > 0, Incremental: o.Incremental}
	w.contents = contents{Namer: newNamer(o.Secret, o.Recipients), Keys: map[string][]byte{}}
	if o.Incremental {
		folder, err := storedChunks(ctx, l.d, chunksName)
		if err != nil {
			return nil, err
		}
		w.archived = len(folder.archived)
		if w.stored, err = reusableChunks(ctx, l.d, folder); err != nil {
			return nil, err
		}
	}
	w.uploads, w.uploading = errgroup.WithContext(ctx)
	w.uploads.SetLimit(parallel)
	return w, nil
}

// reusableChunks returns the shared chunks, except archived ones and those that have another length than the newest increment has noted.
func reusableChunks(ctx context.Context, d Destination, shared chunkFolder) (chunkList, error) {
	stored := slices.DeleteFunc(shared.all, shared.isArchived)
	all, err := readAll(ctx, d)
	if err != nil {
		return nil, err
	}
	for _, e := range slices.Backward(all) {
		if e.Manifest == nil || e.Manifest.Chunked == nil || !e.Manifest.Chunked.Incremental {
			continue
		}
		noted, err := readList(ctx, d, e.Name, e.Manifest)
		if errors.Is(err, ErrDamaged) {
			continue
		}
		return slices.DeleteFunc(stored, func(c chunk) bool {
			i, ok := slices.BinarySearchFunc(noted, c, compareChunks)
			return ok && noted[i].size != c.size
		}), err
	}
	return stored, nil
}

// Begin creates the folder of the backup Name(at, cluster), which must not exist. Until Finish it is listed as a part.
func (w *ChunkWriter) Begin(at time.Time, cluster string) error {
	w.name, w.origin = Name(at, cluster), uint32(at.Unix())
	return markStarted(w.ctx, w.lock.d, w.name)
}

func markStarted(ctx context.Context, d Destination, name string) error {
	return d.Put(ctx, name+"/"+startedName, []byte("This backup is complete if its folder has "+manifestName+".\n"))
}

// Shard cuts the stream of a shard into chunks of rows. Shards are written in their order; after an error the same one may be
// written again.
func (w *ChunkWriter) Shard(shard uint16, r io.Reader) (journal.SnapshotSummary, error) {
	var s chunkedShard
	var rows []byte
	flush := func() (err error) {
		name := w.contents.Namer.rows(rows)
		s.Chunks = append(s.Chunks, name)
		if !w.reuse(name) {
			err = w.upload(name, bytes.Clone(rows))
		}
		rows = rows[:0]
		return err
	}
	var kind byte
	c, err := journal.ReadSnapshot(shard, r, func(key, value []byte) error {
		// The first byte of a key is the kind of row. Some kinds change all the time, and must not share a chunk with old rows.
		if len(rows) > 0 && (key[0] != kind || len(rows) >= largestChunk || beginsChunk(key, value)) {
			if err := flush(); err != nil {
				return err
			}
		}
		kind = key[0]
		rows = append(binary.AppendUvarint(rows, uint64(len(key))), key...)
		rows = append(binary.AppendUvarint(rows, uint64(len(value))), value...)
		return nil
	})
	if err == nil && len(rows) > 0 {
		err = flush()
	}
	if err == nil {
		s.Hash, s.Rows = c.Hash, c.Rows
		w.contents.Shards = append(w.contents.Shards, s)
	}
	return c, err
}

// beginsChunk reports whether a row is the first of a chunk. That depends on this row alone, so a change of other rows does not move
// the border. The chance is proportional to the length of the row.
func beginsChunk(key, value []byte) bool {
	h := fnv.New64a()
	h.Write(key)
	x := h.Sum64()
	x = (x ^ x>>32) * 0x9e3779b97f4a7c15 // FNV alone spreads keys badly that differ in their last byte
	return (x>>32)%averageChunk < uint64(len(key)+len(value))
}

// Reuse adds an attachment that an earlier backup has written, and reports whether there is one.
func (w *ChunkWriter) Reuse(ref journal.FileRef) bool {
	ok := w.reuse(w.contents.Namer.attachment(ref))
	if ok {
		w.summary.Attachments++
	}
	return ok
}

// Attachment writes an attachment as one chunk. Errors: journal.ErrBadFile, and those of r and the destination.
func (w *ChunkWriter) Attachment(_ uint16, ref journal.FileRef, r io.Reader) error {
	data, err := io.ReadAll(r)
	if err != nil {
		return err
	}
	if sha256.Sum256(data) != ref.Hash {
		return journal.ErrBadFile
	}
	w.summary.Attachments++
	return w.upload(w.contents.Namer.attachment(ref), data)
}

// Gone is as in Writer.
func (w *ChunkWriter) Gone(shard uint16, ref journal.FileRef) {
	w.contents.Gone = append(w.contents.Gone, filePath(shard, ref.Conv, ref.Hash))
}

// Missing is as in Writer.
func (w *ChunkWriter) Missing(shard uint16, ref journal.FileRef) {
	w.contents.Missing = append(w.contents.Missing, filePath(shard, ref.Conv, ref.Hash))
}

// Key adds one file of a node's folder of keys.
func (w *ChunkWriter) Key(name string, text []byte) error {
	w.contents.Keys[name] = text
	return nil
}

func (w *ChunkWriter) reuse(name chunkID) bool {
	c, ok := w.stored.find(name)
	if ok {
		w.use(c)
	}
	return ok
}

func (w *ChunkWriter) use(c chunk) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.mu.used = append(w.mu.used, c)
}

// upload starts to write a chunk. It returns the error of an earlier one.
func (w *ChunkWriter) upload(name chunkID, plain []byte) error {
	if err := w.lock.held(); err != nil {
		return err
	}
	weight := min(int64(len(plain)), maxUploading)
	if w.memory.Acquire(w.uploading, weight) != nil {
		return context.Cause(w.uploading)
	}
	w.uploads.Go(func() error {
		defer w.memory.Release(weight)
		data, err := w.opts.Recipients.encrypt(plain)
		if err != nil {
			return err
		}
		c := chunk{name, w.origin, uint32(len(data))}
		w.use(c)
		return w.put(w.uploading, c.key(w.summary.folder(w.name)), data)
	})
	return nil
}

// busyRetries is how often a write is repeated while the store is busy. The pauses add up to about a minute.
const busyRetries = 7

// put writes an object while the lock is held. It waits for a busy store, because one failure ends the whole backup.
func (w *ChunkWriter) put(ctx context.Context, key string, data []byte) error {
	for retries := 0; ; retries++ {
		if err := w.lock.held(); err != nil {
			return err
		}
		err := w.lock.d.Put(ctx, key, data)
		if !errors.Is(err, objectstore.ErrBusy) || retries == busyRetries {
			return err
		}
		if !backoff.Sleep(ctx, backoff.Delay(time.Second, 15*time.Second, retries)) {
			return ctx.Err()
		}
	}
}

// Finish waits for the chunks, and writes the manifest last. After an error the backup may be unfinished.
func (w *ChunkWriter) Finish(m Manifest) error {
	if err := w.uploads.Wait(); err != nil {
		return err
	}
	slices.SortFunc(w.mu.used, compareChunks)
	used := chunkList(slices.Compact(w.mu.used))
	for _, c := range used {
		w.summary.Size += int64(c.size)
		if c.origin == w.origin {
			w.summary.Written += int64(c.size)
		}
	}
	contents, err := json.Marshal(w.contents)
	if err == nil {
		contents, err = w.opts.Recipients.encrypt(contents)
	}
	if err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	list := used.encode()
	w.summary.List, w.summary.Contents, w.summary.Authority = checksum(list), checksum(contents), w.contents.Keys["ca.key"] != nil
	m.Format, m.Chunked = chunkedFormat, &w.summary
	text, err := m.encode()
	if err != nil {
		return err
	}
	if n := len(w.contents.Missing); n > 0 {
		if err := w.put(w.ctx, w.name+"/"+missingName, []byte(strconv.Itoa(n))); err != nil {
			return err
		}
	}
	for _, f := range []struct {
		name string
		data []byte
	}{{listName, list}, {contentsName, contents}, {sumName, []byte(checksum(text) + "\n")}, {manifestName, text}} {
		if err := w.put(w.ctx, w.name+"/"+f.name, f.data); err != nil {
			return err
		}
	}
	return nil
}

// MissingAttachments returns the paths that were given to Missing, which the manifest of a chunked backup does not show.
func (w *ChunkWriter) MissingAttachments() []string { return w.contents.Missing }

// Warning returns an error if the store archives chunks, which will happen to those of this backup too.
func (w *ChunkWriter) Warning() error {
	if w.archived == 0 {
		return nil
	}
	return fmt.Errorf("%s has %d archived chunks, so older backups cannot be read. This one does not use them. Remove the rule that archives objects", w.lock.d, w.archived)
}

// Close waits for the chunks that are on their way. Lock.Prune removes what an unfinished backup has written.
func (w *ChunkWriter) Close() {
	_ = w.uploads.Wait() // Finish returns the error
}
