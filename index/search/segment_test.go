package search

import (
	"fmt"
	"maps"
	"path/filepath"
	"strings"
	"testing"

	"github.com/RoaringBitmap/roaring/v2"
	"github.com/blevesearch/bleve/v2/document"
	index "github.com/blevesearch/bleve_index_api"
	segmentapi "github.com/blevesearch/scorch_segment_api/v2"
	zap "github.com/blevesearch/zapx/v16"
	"pgregory.net/rapid"
)

// contentOf returns all that the index reads of a segment: the documents of each term, and the stored fields of each document.
func contentOf(t *rapid.T, s segmentapi.Segment) map[string]string {
	content := map[string]string{"fields": fmt.Sprint(s.Fields())}
	for _, field := range s.Fields() {
		dict, err := s.Dictionary(field)
		must(t, err)
		for it := dict.AutomatonIterator(nil, nil, nil); ; {
			entry, err := it.Next()
			if must(t, err); entry == nil {
				break
			}
			list, err := dict.PostingsList([]byte(entry.Term), nil, nil)
			must(t, err)
			docs := roaring.New()
			list.(*zap.PostingsList).OrInto(docs)
			content[field+" "+entry.Term] = fmt.Sprint(docs.ToArray())
		}
	}
	for n := range s.Count() {
		must(t, s.VisitStoredFields(n, func(field string, kind byte, value []byte, _ []uint64) bool {
			content[fmt.Sprint(n, field)] = string(kind) + string(value)
			return true
		}))
	}
	return content
}

func must(t *rapid.T, err error) {
	if err != nil {
		t.Fatal(err)
	}
}

// A segment has the same content as the one that zap makes: in memory, in a file, and after a merge with one of zap's that drops documents.
func TestSegmentsAreThoseOfZap(t *testing.T) {
	plugin, dir, known := segmentPlugin{&zap.ZapPlugin{}}, t.TempDir(), vocabulary{}
	large, files := 0, 0
	rapid.Check(t, func(t *rapid.T) {
		texts := rapid.SliceOfN(rapid.SliceOfN(rapid.SampledFrom([]string{"refund", "refunds", "the", "退款", "0170 1234567", "a@b.example"}), 0, 4), 1, 6).Draw(t, "texts")
		count := len(texts)
		if count == 6 && large < 2 { // several chunks of frequencies, which take longer
			large++
			count = large*chunkDocuments + large - 1
		}
		var docs []index.Document
		for n := range count {
			d := said(n+1, strings.Join(texts[n%len(texts)], " "))
			d.view.Language = []string{"en", "de", "ja"}[len(texts[n%len(texts)])%3]
			docs = append(docs, d.document(1, known))
		}
		other := said(9999, strings.Join(texts[0], " ")).document(1, known)
		for _, doc := range append(docs, other) {
			doc.AddIDField()
			doc.VisitFields(func(f index.Field) {
				if f.Options().IsIndexed() {
					f.Analyze()
				}
			})
		}
		dropped := roaring.BitmapOf(rapid.SliceOfN(rapid.Uint32Range(0, uint32(count-1)), 0, 3).Draw(t, "dropped")...)
		stages := func(build func([]index.Document) (segmentapi.Segment, uint64, error)) []map[string]string {
			files++
			path := filepath.Join(dir, fmt.Sprint(files))
			made, _, err := build(docs)
			must(t, err)
			must(t, made.(*zap.SegmentBase).Persist(path+"file"))
			file, err := plugin.Open(path + "file")
			must(t, err)
			defer file.Close()
			second, _, err := plugin.ZapPlugin.New([]index.Document{other})
			must(t, err)
			_, _, err = plugin.Merge([]segmentapi.Segment{file, second}, []*roaring.Bitmap{dropped, nil}, path+"merged", nil, nil)
			must(t, err)
			merged, err := plugin.Open(path + "merged")
			must(t, err)
			defer merged.Close()
			return []map[string]string{contentOf(t, made), contentOf(t, file), contentOf(t, merged)}
		}
		got, want := stages(plugin.New), stages(plugin.ZapPlugin.New)
		for n := range want {
			if !maps.Equal(got[n], want[n]) {
				t.Fatalf("stage %d:\n%q\nwant %q", n, got[n], want[n])
			}
		}
	})
}

// watchedField notes a call that only zap's own writer makes.
type watchedField struct {
	document.Field
	counted bool
}

func (f *watchedField) AnalyzedTokenFrequencies() index.TokenFrequencies {
	f.counted = true
	return nil
}

// segmentPlugin inherits zap's methods. If bleve calls one of those instead, the results are the same,
// but writing is slower.
func TestBleveWritesWithThePlugin(t *testing.T) {
	watched := &watchedField{Field: field("watched", nil)}
	doc := document.NewDocument("one")
	doc.AddField(watched)
	batch := index.NewBatch()
	batch.Update(doc)
	if err := unstarted(t, "").open.store.Batch(batch); err != nil {
		t.Fatal(err)
	}
	if watched.counted {
		t.Error("zap's own writer has made the segment")
	}
}
