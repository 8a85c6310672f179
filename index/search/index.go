// Package search is the index behind the full-text search: it finds conversations by their messages, names, addresses, numbers,
// labels and files.
package search

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	index "github.com/blevesearch/bleve_index_api"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/internal/cpushare"
)

// Options configures an Index. Events, Config and Now have no default.
type Options struct {
	Dir    string // a folder of its own, created when missing; empty: in memory
	Log    string // names the log that the index is derived from: an index of another log is rebuilt
	Now    func() time.Time
	Logger *slog.Logger // nil: discarded

	// Events reads the log of this node: replica.Host.Events.
	Events func(shard uint16, e id.Ref, fromSeq uint64, limit int) ([]journal.Event, error)
	// Config returns the configuration that decides who may read a conversation.
	Config func() *centre.Config
	// Restart makes the feed ask for all cursors again, after the index was emptied: Feed.Restart. It is not called before Cursor.
	Restart func()
	// CatchUp waits until the feed has reported what this node has applied, or until ctx ends: Feed.CatchUp. nil: searches do not ask for it.
	CatchUp func(ctx context.Context) (behind []uint16)
	// Plain removes the formatting marks of a message for its snippet. nil: they stay.
	Plain func(string) string
	// CPU slows the writer on an overloaded node. nil: it is not slowed.
	CPU *cpushare.Scheduler
}

// Name is the index's name in the feed.
const Name = "search"

// format numbers the fields of documents and the way in which their terms are made. An index of another format is rebuilt.
const format = 7

const (
	// A conversation is written as a whole, so not at each message: when it has ended (see weight), when it has not changed for
	// quietFor, or when its oldest change has waited for writeWithin.
	quietFor    = time.Minute
	writeWithin = 5 * time.Minute
	// writeEvery is how often the writer looks for such conversations.
	writeEvery = 5 * time.Second
	// storeEvery is how many log entries a cursor moves on before it is written without a conversation.
	storeEvery = 256
	// batchSize is the number of conversations that are written together.
	batchSize = 1024
	// historyPerRound is the number of conversations that a round takes from rebuilds. Other changes wait for no more.
	historyPerRound = 4 * batchSize
	// restFactor bounds the index to a part of one processor: unless the node is idle, after each batch it rests this many times as long as the batch took.
	restFactor = 2
	// hurryAfter ends a rest when so many conversations have changed since the batch began, so the writer is at least twice as fast as the node.
	hurryAfter = batchSize / 2
	// longestRest applies when a batch was held up, by a stalled disk or a paused machine, and did not work all that time.
	longestRest = 10 * time.Second
	// idleAfter is the time without changes after which the index does not rest.
	idleAfter = 30 * time.Second
	// behindAfter is how long changes may wait before searches report that the index is behind.
	behindAfter = 20 * time.Second
	// releaseEvery is how often the pages of the files leave the memory of the process.
	releaseEvery = time.Minute
	// loadWait is how long a search waits for the scopes after a start. It is shorter than other nodes wait for the answer.
	loadWait = 1500 * time.Millisecond
)

// Index finds conversations of all shards that this node holds. It implements feed.Index, whose methods only record what has
// changed. A goroutine of its own reads the changed conversations from the log and writes them.
type Index struct {
	opts   Options
	ctx    context.Context // ends when the index is closed
	cancel context.CancelFunc
	done   sync.WaitGroup
	loaded chan struct{} // closed when load has ended
	hurry  chan struct{} // has an element after changes.arrived has reached hurryAfter

	// Only the loop uses these.
	releaseAt          time.Time // of the mapped pages
	cleanAt, restUntil time.Time // the files are cleaned at the latest, and not before
	stale              stale
	vocabulary         vocabulary // is emptied when the files are cleaned or replaced, so that it keeps no erased words

	drafting chan struct{}   // has an element while a search brings the drafts up to date
	spare    spareVocabulary // of searches; is emptied with the writer's

	open struct {
		sync.RWMutex        // held for reading while a search uses the view
		store        *store // nil when closed, and while a broken index is replaced
	}
	changes struct {
		sync.Mutex
		shards   [id.MaxShards]changes
		last     time.Time // when the feed last reported a change
		arrived  int       // conversations that have begun to need writing since the writer began its batch
		caughtUp time.Time // when a search last asked the feed for its changes
		broken   error     // the index is emptied and built again
		erased   bool      // an erasure is written, and the files are not cleaned since
		asked    bool      // the feed has asked for a cursor
	}
}

// changes are what is not yet written of a shard.
type changes struct {
	known    bool               // the feed has asked for the cursor
	dropped  bool               // the documents of the shard are deleted first
	outdated bool               // the feed has announced a Reset
	erased   bool               // some of those that wait may have lost words by an erasure
	at       uint64             // the feed has reported all changes up to here
	written  uint64             // the cursor in the index
	lively   map[id.ID]lively   // have changed, and are likely to change again soon
	waiting  map[id.ID]struct{} // are written in the next round
	since    time.Time          // the oldest of those that wait

	history      []id.ID   // of a rebuild, and not yet among those that wait
	historySince time.Time // counts as their time of change
	unbuilt      int       // conversations of a rebuild that are not written

	writing      int // taken from waiting, and not yet written
	writingSince time.Time
	taken        map[id.ID]struct{} // what the writer has taken from waiting, until all of it is written; read only

	drafts map[id.ID]*draft // made by searches
}

type lively struct {
	index       uint64 // of the first change that is not written
	first, last time.Time
}

var (
	_ feed.Index    = (*Index)(nil)
	_ feed.Deferred = (*Index)(nil)
)

// wait lets conversations be written in the next round.
func (c *changes) wait(now time.Time, ids ...id.ID) {
	if len(ids) > 0 && len(c.waiting) == 0 {
		c.waiting, c.since = make(map[id.ID]struct{}, len(ids)), now
	}
	for _, i := range ids {
		c.waiting[i] = struct{}{}
		delete(c.lively, i)
	}
}

// settle lets the conversations wait that have become quiet. It returns the index up to which the shard is written when all that wait are.
func (c *changes) settle(now time.Time) (upTo uint64) {
	upTo = c.at
	for i, l := range c.lively {
		if now.Sub(l.last) >= quietFor || now.Sub(l.first) >= writeWithin {
			c.wait(now, i)
		} else {
			upTo = min(upTo, l.index-1)
		}
	}
	return upTo
}

// Open opens the index, or creates it. The scopes of its documents are read in the background. A damaged index is replaced by an
// empty one, which the feed fills. Errors: those of the file system.
func Open(o Options) (*Index, error) {
	x, err := open(o)
	if err == nil {
		x.done.Go(x.loop)
	}
	return x, err
}

func open(o Options) (*Index, error) {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Restart == nil {
		o.Restart = func() {}
	}
	if o.Plain == nil {
		o.Plain = func(s string) string { return s }
	}
	x := &Index{opts: o, loaded: make(chan struct{}), hurry: make(chan struct{}, 1), drafting: make(chan struct{}, 1), vocabulary: vocabulary{}}
	x.ctx, x.cancel = context.WithCancel(context.Background())
	x.cleanAt = o.Now().Add(cleanEvery)
	var err error
	if x.open.store, err = x.reopen(); err != nil {
		x.cancel()
		return nil, err
	}
	mark, err := x.open.store.view.reader.GetInternal(erasedKey)
	x.changes.erased = mark != nil || err != nil
	x.stale.all = x.changes.erased
	return x, nil
}

func (x *Index) reopen() (*store, error) {
	stamp := fmt.Sprintf("search %d of %s", format, x.opts.Log)
	s, err := openStore(x.opts.Dir, stamp, x.failed)
	if err == nil {
		return s, nil
	}
	x.opts.Logger.Info("an index is rebuilt", "dir", x.opts.Dir, "reason", err)
	if err := remove(x.opts.Dir); err != nil {
		return nil, fmt.Errorf("search: remove %s: %w", x.opts.Dir, err)
	}
	return openStore(x.opts.Dir, stamp, x.failed)
}

// failed is called by the goroutines with which bleve writes and merges files. They try again at once, so they are held up.
func (x *Index) failed(err error) {
	if strings.Contains(err.Error(), syscall.ENOSPC.Error()) { // bleve returns only the text
		x.opts.Logger.Warn("the search index cannot be written", "err", err)
	} else {
		x.rebuild(err)
	}
	pause := time.NewTimer(writeEvery)
	defer pause.Stop()
	select {
	case <-pause.C:
	case <-x.ctx.Done():
	}
}

// guarded returns a panic as an error: bleve trusts what it reads from its files.
func guarded(do func() error) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("search: panic: %v", r)
		}
	}()
	return do()
}

// Close waits for searches and closes the index. What was not written is repeated by the feed. The feed must have ended.
func (x *Index) Close() error {
	x.cancel()
	x.done.Wait()
	if s := x.replace(nil); s != nil {
		return s.close()
	}
	return nil
}

// Name implements feed.Index.
func (x *Index) Name() string { return Name }

// Kinds implements feed.Index.
func (x *Index) Kinds() []id.Kind { return []id.Kind{id.Conversation} }

func cursorKey(shard uint16) []byte { return []byte{'c', byte(shard >> 8), byte(shard)} }

// Cursor implements feed.Index.
func (x *Index) Cursor(shard uint16) (uint64, error) {
	x.open.RLock()
	defer x.open.RUnlock()
	if x.open.store == nil {
		return 0, errEmptied
	}
	b, err := x.open.store.view.reader.GetInternal(cursorKey(shard))
	if err != nil {
		return 0, err
	}
	at := uint64FromBytes(b)
	x.change(shard, func(c *changes) {
		c.known, c.written, x.changes.asked = true, at, true
		if at == feed.Partial {
			c.written = 0
		}
	})
	return at, nil
}

func (x *Index) change(shard uint16, f func(*changes)) {
	x.changes.Lock()
	defer x.changes.Unlock()
	f(&x.changes.shards[shard])
}

// errEmptied makes the feed ask for the cursor again.
var errEmptied = errors.New("search: the index was emptied, and the shard is read again")

// Apply implements feed.Index.
func (x *Index) Apply(shard uint16, upTo uint64, all []feed.Change) error {
	now, known, anyErased, weights := x.opts.Now(), false, false, make([]weight, len(all))
	for n, f := range all {
		for _, raw := range f.Events {
			h := feed.HeaderOf(raw)
			weights[n], anyErased = max(weights[n], weigh(h)), anyErased || h.Erased
		}
	}
	x.change(shard, func(c *changes) {
		if known = c.known; !known {
			return
		}
		for n, f := range all {
			i := f.Entity.ID
			c.touch(f, weights[n], now, now.Sub(x.changes.caughtUp) < searchingFor)
			if _, waits := c.waiting[i]; waits || weights[n] == irrelevant {
				continue
			}
			l, changed := c.lively[i]
			if !changed {
				l.index, l.first = f.Index, now
				x.arrive()
			}
			if weights[n] >= ending {
				c.wait(now, i)
				continue
			}
			if l.last = now; c.lively == nil {
				c.lively = map[id.ID]lively{}
			}
			c.lively[i] = l
		}
		if c.at, c.erased = upTo, c.erased || anyErased; len(all) > 0 {
			x.changes.last = now
		}
	})
	if !known {
		return errEmptied
	}
	return nil
}

// arrive counts a conversation that has begun to need writing. The caller holds x.changes.
func (x *Index) arrive() {
	if x.changes.arrived++; x.changes.arrived == hurryAfter {
		x.hurry <- struct{}{} // writer.begin has emptied it
	}
}

// weight says how soon a conversation is written after an event.
type weight uint8

const (
	irrelevant weight = iota // changes nothing that is found: the customer has connected or disconnected
	ordinary
	ending // ends the conversation, which keeps its words
	urgent // changes what others may find of the conversation
)

func weigh(h feed.Header) weight {
	switch {
	case h.Erased || h.Kind == 0 || slices.Contains(urgentKinds, h.Kind):
		return urgent
	case slices.Contains(endingKinds, h.Kind):
		return ending
	case slices.Contains(irrelevantKinds, h.Kind):
		return irrelevant
	}
	return ordinary
}

var (
	endingKinds     = feed.EventKinds(&conv.Event{}, "resolved", "closed")
	urgentKinds     = feed.EventKinds(&conv.Event{}, "transferred", "contact_set", "message_deleted", "deleted", "restored")
	irrelevantKinds = feed.EventKinds(&conv.Event{}, "customer_connected", "customer_disconnected")
)

// Drop implements feed.Index.
func (x *Index) Drop(shard uint16) error {
	x.change(shard, func(c *changes) { *c = changes{known: true, dropped: true} })
	return nil
}

// Rebuild empties the index and builds it again from the log. Searches work meanwhile, and say what is missing.
func (x *Index) Rebuild() { x.rebuild(errors.New("on request")) }

func (x *Index) rebuild(reason error) {
	x.changes.Lock()
	defer x.changes.Unlock()
	x.changes.broken = reason
}

func (x *Index) loop() {
	x.load()
	tick := time.NewTicker(writeEvery)
	defer tick.Stop()
	for {
		select {
		case <-x.ctx.Done():
			return
		case <-tick.C:
		}
		x.work(x.round)
	}
}

// work runs a step of the loop. If the step or anything else has found the index broken, it is replaced.
func (x *Index) work(step func() error) {
	if err := guarded(step); err != nil && x.ctx.Err() == nil {
		x.rebuild(err)
	}
	if err := x.renew(); err != nil {
		x.opts.Logger.Error("the search index cannot be built again", "err", err)
	}
}

// load reads the scopes of all segments. It precedes the first round, which needs the segments.
func (x *Index) load() {
	defer close(x.loaded)
	x.work(x.refresh)
}

// loading reports whether the index has documents whose scopes are not read yet.
func (x *Index) loading() bool {
	x.open.RLock()
	defer x.open.RUnlock()
	return x.open.store != nil && x.open.store.view.unread
}

// awaitLoad reports whether the scopes are read within loadWait.
func (x *Index) awaitLoad(ctx context.Context) bool {
	if !x.loading() {
		return true
	}
	wait := time.NewTimer(loadWait)
	defer wait.Stop()
	cpushare.Wait(ctx, func() {
		select {
		case <-x.loaded:
		case <-wait.C:
		}
	})
	return !x.loading()
}

// renew replaces a broken index by an empty one.
func (x *Index) renew() error {
	x.changes.Lock()
	reason := x.changes.broken
	x.changes.Unlock()
	if reason == nil {
		return nil
	}
	x.opts.Logger.Info("the search index is built again", "reason", reason)
	x.vocabulary = vocabulary{}
	x.spare.forget()
	if old := x.replace(nil); old != nil {
		if err := guarded(old.close); err != nil {
			x.opts.Logger.Warn("a broken search index cannot be closed", "err", err)
		}
	}
	if err := remove(x.opts.Dir); err != nil {
		return err
	}
	s, err := x.reopen()
	if err != nil {
		return err
	}
	x.replace(s)
	x.changes.Lock()
	asked := x.changes.asked
	x.changes.Unlock()
	if asked { // otherwise the node may still be starting, and have no feed yet
		x.opts.Restart()
	}
	return nil
}

// replace waits for searches, and lets the following ones use another store, or none. The feed has to ask for all cursors again.
func (x *Index) replace(s *store) (old *store) {
	x.open.Lock()
	defer x.open.Unlock()
	x.changes.Lock()
	defer x.changes.Unlock()
	old, x.open.store = x.open.store, s
	if x.changes.shards = [id.MaxShards]changes{}; s != nil {
		x.changes.broken = nil
	}
	return old
}

// round writes what has changed, and cleans the files. During a rebuild it writes a part of the history with the changes,
// again and again.
func (x *Index) round() error {
	if x.open.store == nil { // a broken index could not be replaced yet; only this goroutine and Close, which waits for it, change the store
		return nil
	}
	for {
		w := &writer{x: x, batch: index.NewBatch(), history: historyPerRound}
		if err := w.shards(); err != nil {
			return err
		}
		if err := x.refresh(); err != nil {
			return err
		}
		if now := x.opts.Now(); now.After(x.releaseAt) {
			x.releaseAt = now.Add(releaseEvery)
			x.open.store.view.releasePages()
		}
		if !x.continuesRebuild() || w.unreadable {
			return x.clean()
		}
	}
}

// refresh lets searches see what was written, and what bleve has merged since.
func (x *Index) refresh() error {
	s := x.open.store
	next, err := s.next()
	if err != nil {
		return err
	}
	x.open.Lock()
	old := s.view
	s.view = next
	x.open.Unlock()
	return old.close()
}
