package replica

import (
	"context"
	"errors"
	"io"
	"slices"
	"time"

	"parley/cluster/journal"
)

// files is the state of a group's attachments. Like the rest of a group, it is used only by the worker.
type files struct {
	looking bool      // the fetcher is searching for missing attachments
	looked  uint64    // no attachment was missing at this index
	again   time.Time // earliest time of the next search, after an attachment was not found on any node

	filesAt uint64            // on the leader: no later entry of the log references an attachment
	filed   map[uint64]uint64 // on the leader: the index up to which each learner has all available attachments
	lent    map[uint64]bool   // on the leader: learners that have received the uploads that no event references yet
}

// maxMissing is the number of attachments that are fetched for one shard before the next shard has its turn. missingWait is the
// delay before the next search after a failure, or while attachments are lost.
const (
	maxMissing  = 16
	missingWait = 5 * time.Second
)

// beginFiles is called when this node's term begins. At that time, any entry of the log may reference an attachment.
func (g *group) beginFiles() {
	clear(g.filed)
	clear(g.lent)
	g.filesAt = g.h.Store.Group(g.shard).Last
}

// noteAttachments records that an entry references attachments.
func (g *group) noteAttachments(b *journal.Batch, index uint64) {
	if slices.ContainsFunc(b.Files, func(f journal.FileMark) bool { return !f.Gone }) {
		g.filesAt = index
	}
}

// hasFiles reports whether a learner has all attachments that it needs to be considered up to date.
func (g *group) hasFiles(m Member) bool {
	if f := g.h.opts.HasFiles; f != nil {
		return f(g.shard, m.Node)
	}
	return g.filed[m.Replica] >= max(g.filesAt, 1) && g.lent[m.Replica]
}

// keepFiles starts a search for missing attachments if a later entry may reference some or if some are still missing. On a
// learner, which reports to the leader, it does so twice a second.
func (g *group) keepFiles(now time.Time) {
	if g.looking || g.leaving || g.install != nil || now.Before(g.again) {
		return
	}
	lending := g.led != 0 && slices.ContainsFunc(g.members.learners, func(r uint64) bool { return !g.lent[r] })
	if lending || g.isLearner() || g.h.Store.NamedUpTo(g.shard) > g.looked {
		g.looking = true
		g.h.fetcher.put(g)
	}
}

func (g *group) isLearner() bool { return slices.Contains(g.members.learners, g.replica) }

// attachmentFetcher fetches missing attachments, one shard after another. It has its own goroutine, because it waits for other
// nodes.
type attachmentFetcher struct {
	h *Host
	jobQueue[*group]
	missing map[uint16]int // number of missing attachments by shard, as of its last search
	lost    map[uint16]int // number of those that the leader does not have either
}

func (k *attachmentFetcher) loop() {
	defer k.h.done.Done()
	for range k.wake {
		todo, stopped := k.take()
		if stopped || k.h.stopped() {
			return
		}
		k.step(todo)
	}
}

func (k *attachmentFetcher) step(todo []*group) {
	for _, g := range todo {
		k.look(g)
	}
}

// look fetches the missing attachments of one shard, as of an applied index.
func (k *attachmentFetcher) look(g *group) {
	at := k.h.Store.Group(g.shard).Applied
	found, err := k.fill(g.shard)
	if err != nil {
		k.h.opts.Logger.Warn("attachments are missing", "shard", g.shard, "err", err)
	}
	k.noteLost(g.shard, found.lost)
	lent := k.sendUploads(g.shard)
	k.h.worker(g.shard).mailbox.put(event{kind: request, shard: g.shard, do: func(w *worker, now *group) {
		if now != g || g.leaving {
			return
		}
		g.looking = false
		if err != nil || found.lost > 0 { // a lost attachment may be on a node that is currently unavailable
			g.again = w.now.Add(missingWait)
		}
		more := false
		for _, r := range lent {
			more = more || !g.lent[r]
			g.lent[r] = true
		}
		if more { // another learner may have joined in the meantime
			g.keepFiles(w.now)
		}
		g.continueMove(w)
		if err != nil || found.more {
			return
		}
		if found.lost == 0 {
			g.looked = max(g.looked, at)
		}
		if g.isLearner() {
			w.report(g, kindFiles, at, nil)
		}
	}})
}

// fetchResult describes what remains to be done for a shard.
type fetchResult struct {
	more bool // further attachments are fetched at the shard's next turn
	lost int  // attachments that the leader does not have either; a learner without them is considered complete
}

// fill fetches the missing attachments. A lost attachment does not prevent the others from being fetched.
func (k *attachmentFetcher) fill(shard uint16) (fetchResult, error) {
	h := k.h
	if !h.holds(shard) {
		return fetchResult{more: true}, nil
	}
	missing, err := h.Store.MissingFiles(shard)
	if err != nil {
		return fetchResult{}, err
	}
	k.noteMissing(shard, len(missing))
	var f fetchResult
	for n, ref := range missing {
		if n-f.lost == maxMissing {
			f.more = true
			break
		}
		switch err := k.fetch(shard, ref); {
		case errors.Is(err, errLost):
			f.lost++
		case err != nil:
			return f, err
		}
	}
	return f, nil
}

func (k *attachmentFetcher) fetch(shard uint16, ref journal.FileRef) error {
	h := k.h
	ctx, cancel := context.WithTimeout(h.transfers.ctx, moveWait)
	defer cancel()
	if err := h.fetch(ctx, shard, ref, func(r io.Reader) error { return h.Store.KeepFile(shard, ref, r) }); err != nil {
		return err
	}
	// The attachment was erased while it was being sent, and nothing else would remove it.
	return h.Store.RemoveUnreferenced(shard, ref)
}

func (k *attachmentFetcher) noteMissing(shard uint16, n int) {
	k.missing[shard] = n
	sum := 0
	for _, n := range k.missing {
		sum += n
	}
	k.h.metrics.missing.Set(float64(sum))
}

// noteLost logs the number of lost attachments only when it increases, not at every search.
func (k *attachmentFetcher) noteLost(shard uint16, n int) {
	if n > k.lost[shard] {
		k.h.opts.Logger.Error("attachments are lost: neither this node nor the shard's leader has them. A backup may contain them", "shard", shard, "files", n)
	}
	k.lost[shard] = n
}

// sendUploads sends learners the uploads of the last hour that no event references yet. The members may have changed by the time
// an event references them, and then a majority must have them. It returns the learners that have all of them.
func (k *attachmentFetcher) sendUploads(shard uint16) []uint64 {
	h := k.h
	members, err := h.Members(shard)
	if err != nil || h.Term(shard) == 0 {
		return nil
	}
	var done []uint64
	for _, m := range members {
		if m.Learner && k.sendUploadsTo(shard, m) == nil {
			done = append(done, m.Replica)
		}
	}
	return done
}

func (k *attachmentFetcher) sendUploadsTo(shard uint16, m Member) error {
	h := k.h
	all, err := h.Store.Files(shard)
	if err != nil {
		return err
	}
	erased, err := k.beingErased(shard)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(h.transfers.ctx, moveWait)
	defer cancel()
	for _, ref := range all {
		named, err := h.Store.FileNamed(shard, ref)
		if err != nil {
			return err
		}
		if named || !h.Store.FileFresh(shard, ref.Conv, ref.Hash) {
			continue
		}
		if erased[ref] || erased[ref.Uploads()] {
			return errBeingErased
		}
		err = within(ctx, h.transfers.sending, func() error {
			return h.sendFile(ctx, m.Node, fileHeader{op: filePut, shard: shard, ref: ref}, func() (io.ReadSeekCloser, error) {
				f, _, err := h.Store.OpenFile(shard, ref.Conv, ref.Hash)
				return f, err
			})
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// errBeingErased is returned for a file whose message was erased and that will be removed.
var errBeingErased = errors.New("replica: an attachment is being erased")

// beingErased returns the attachments that this replica still has to remove. A learner must not receive them: it would keep them,
// because the erasure does not wait for it.
func (k *attachmentFetcher) beingErased(shard uint16) (map[journal.FileRef]bool, error) {
	all, err := k.h.Store.Erasures(shard)
	if err != nil {
		return nil, err
	}
	out := map[journal.FileRef]bool{}
	for _, e := range all {
		if _, done := e.Done[k.h.Store.Group(shard).Replica]; !done {
			for _, f := range e.Files {
				out[f] = true
			}
		}
	}
	return out, nil
}
