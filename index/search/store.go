package search

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/RoaringBitmap/roaring/v2"
	"github.com/blevesearch/bleve/v2/index/scorch"
	index "github.com/blevesearch/bleve_index_api"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/engine/id"
)

// store is bleve's index on disk, and the view of it that searches read.
type store struct {
	index.Index
	dir    string
	queue  *index.AnalysisQueue
	view   *view
	scopes map[string]bool // those of the latest view
	failed chan struct{}   // has an element after a goroutine of bleve has failed
}

// smallSegment is the number of documents up to which bleve merges segments at once. By default it merges each batch with up to 2,000
// documents that were written before.
const smallSegment = 100

// largeSegment is the number of documents that a merge does not reach. An erasure writes a segment anew, and a search reads each.
const largeSegment = 32_000

var stampKey = []byte("stamp")

// failures has the functions that are called when the goroutines of bleve fail, by the folder of the index.
var failures sync.Map

const onFailure = "parley"

func init() { // bleve knows such functions by name only
	scorch.RegistryAsyncErrorCallbacks[onFailure] = func(err error, dir string) {
		if f, known := failures.Load(dir); known {
			f.(func(error))(err)
		}
	}
}

// openStore opens an index, or creates it. An empty dir keeps it in memory.
func openStore(dir, stamp string, failed func(error)) (*store, error) {
	tell := make(chan struct{}, 1)
	s := &store{dir: dir, queue: index.NewAnalysisQueue(1), scopes: map[string]bool{}, failed: tell}
	if dir != "" {
		failures.Store(dir, func(err error) {
			select {
			case tell <- struct{}{}:
			default:
			}
			failed(err)
		})
	}
	var err error
	// Batches do not wait for the disk: cursors are written with the documents that they cover.
	config := map[string]any{"path": dir, "unsafe_batch": true, "asyncErrorCallbackName": onFailure, "scorchMergePlanOptions": map[string]any{"FloorSegmentSize": smallSegment, "MaxSegmentSize": largeSegment}}
	if s.Index, err = scorch.NewScorch("", config, s.queue); err == nil {
		err = guarded(s.Open)
	}
	if err != nil {
		s.queue.Close()
		return nil, fmt.Errorf("search: open the index: %w", err)
	}
	if err := guarded(func() error { return s.begin(stamp) }); err != nil {
		return nil, errors.Join(err, s.close())
	}
	return s, nil
}

// begin checks what the index was derived from. It reads no documents, so it takes the same time for any number of them.
func (s *store) begin(stamp string) error {
	reader, err := s.Reader()
	if err != nil {
		return err
	}
	s.view = &view{reader: reader, unread: len(reader.(*scorch.IndexSnapshot).Segments()) > 0}
	found, err := reader.GetInternal(stampKey)
	switch {
	case err != nil:
		return err
	case found == nil:
		return s.SetInternal(stampKey, []byte(stamp))
	case string(found) != stamp:
		return errors.New("search: the index belongs to another log or has another format")
	}
	return nil
}

func (s *store) close() error {
	err := s.view.close()
	err = errors.Join(err, s.Index.Close())
	s.queue.Close()
	return err
}

// view is the index at one moment.
type view struct {
	reader   index.IndexReader
	segments []*segment
	scopes   []string // of all segments that the store has had since it was opened, each once
	unread   bool     // the first view of an index with documents has its cursors only, and no segments
}

type segment struct {
	*scorch.SegmentSnapshot
	*segmentFacts // shared by all views
}

// segmentFacts is what is read only once of a segment.
type segmentFacts struct {
	shards   []uint16
	findable *roaring.Bitmap // also documents that were deleted since

	// The latest activity of all documents, and of each block; 0 = no search has needed it yet.
	latest atomic.Int64
	blocks []atomic.Int64
}

// next returns a view of the present index. Scopes are read once for each segment, because segments do not change.
func (s *store) next() (*view, error) {
	reader, err := s.Reader()
	if err != nil {
		return nil, err
	}
	v := &view{reader: reader, scopes: s.view.scopes}
	known := map[uint64]*segmentFacts{}
	for _, old := range s.view.segments {
		known[old.Id()] = old.segmentFacts
	}
	for _, now := range reader.(*scorch.IndexSnapshot).Segments() {
		seg := &segment{now, known[now.Id()]}
		v.segments = append(v.segments, seg)
		if seg.segmentFacts != nil {
			continue
		}
		seg.segmentFacts = &segmentFacts{blocks: make([]atomic.Int64, now.Segment().Count()/blockDocuments+1)}
		if err := guarded(func() error { return s.learn(seg, v) }); err != nil {
			for _, scope := range v.scopes[len(s.view.scopes):] {
				delete(s.scopes, scope)
			}
			return nil, errors.Join(err, reader.Close())
		}
	}
	return v, nil
}

// learn reads the scopes and the facts of a new segment.
func (s *store) learn(seg *segment, v *view) error {
	m := newMatcher(seg)
	for scope := range m.terms(fieldScopes, nil, 0) {
		if !s.scopes[scope] {
			s.scopes[scope], v.scopes = true, append(v.scopes, scope)
		}
	}
	for term := range m.terms(fieldTraits, []byte{traitShard}, 1) {
		seg.shards = append(seg.shards, uint16(term[1]))
	}
	seg.findable = roaring.BitmapOf(m.union(lookup{field: fieldTraits, term: trait(traitKind), begins: true}).ToArray()...) // shares nothing with the file
	seg.findable.RunOptimize()
	return m.err
}

func (v *view) close() error {
	if v == nil {
		return nil
	}
	return v.reader.Close()
}

func (s *segment) readRecord(doc uint32, into *record) error {
	var of id.ID
	bad := errRecord
	err := s.VisitDocument(uint64(doc), func(field string, _ byte, value []byte, _ []uint64) bool {
		switch field {
		case fieldID:
			of = id.FromBytes(value)
		case fieldRecord:
			*into, bad = decodeRecord(of, value)
		}
		return true
	})
	return errors.Join(err, bad)
}

// remove deletes the files of an index.
func remove(dir string) error {
	if dir == "" {
		return nil
	}
	return vfs.Default.RemoveAll(dir)
}
