package search

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"maps"
	"math"
	"slices"

	"github.com/RoaringBitmap/roaring/v2"
	"github.com/blevesearch/bleve/v2/index/scorch"
	index "github.com/blevesearch/bleve_index_api"
	segmentapi "github.com/blevesearch/scorch_segment_api/v2"
	"github.com/blevesearch/vellum"
	zap "github.com/blevesearch/zapx/v16"
	"github.com/golang/snappy"
)

// segmentPlugin is zap, the file format of bleve, with a faster way to make a segment of documents. zap's own writer counts
// frequencies and positions, which this index does not store, in a map for each field of each document. zap reads and merges the result.
// The format is described in the file zap.md of that module. Existing indexes have its version 16. Version 17 adds
// nested documents, which this index does not have, and would make every node rebuild its index.
type segmentPlugin struct{ *zap.ZapPlugin }

func init() { scorch.RegisterSegmentPlugin(segmentPlugin{&zap.ZapPlugin{}}, true) }

const (
	fieldID = "_id" // bleve adds it to each document. It is the first field of a segment
	// chunkDocuments is the number of documents whose frequencies zap reads together.
	chunkDocuments = 1024
)

// New implements scorch.SegmentPlugin.
func (p segmentPlugin) New(docs []index.Document) (segmentapi.Segment, uint64, error) {
	return p.NewUsing(docs, nil)
}

// NewUsing implements scorch.SegmentPlugin. It indexes only the id and fields of the type termField.
func (segmentPlugin) NewUsing(docs []index.Document, config map[string]any) (segmentapi.Segment, uint64, error) {
	byField := invert(docs)
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(byField)), func(name string) bool { return name == fieldID })
	names = slices.Insert(names, 0, fieldID)

	w := &segmentWriter{}
	storedAt := w.stored(docs, names)
	w.frequencies(len(docs))
	sections := make([]uint64, len(names))
	for n, name := range names {
		var err error
		if sections[n], err = w.section(byField[name]); err != nil {
			return nil, 0, err
		}
	}
	fieldsAt := w.fields(names, sections)
	s, err := zap.InitSegmentBase(w.Bytes(), crc32.ChecksumIEEE(w.Bytes()), chunkDocuments,
		uint64(len(docs)), storedAt, fieldsAt, config)
	return s, w.offset(), err
}

// postings has the ascending numbers of the documents with each term of a field.
type postings map[string]*[]uint32

func (p postings) add(term string, doc uint32) {
	if docs := p[term]; docs == nil {
		p[term] = &[]uint32{doc}
	} else if (*docs)[len(*docs)-1] != doc {
		*docs = append(*docs, doc)
	}
}

// invert returns the postings of each field.
func invert(docs []index.Document) map[string]postings {
	byField := map[string]postings{}
	for n, doc := range docs {
		doc.VisitFields(func(f index.Field) {
			p := byField[f.Name()]
			if p == nil {
				p = postings{}
				byField[f.Name()] = p
			}
			if field, ok := f.(*termField); ok {
				for _, term := range field.terms {
					p.add(term, uint32(n))
				}
			} else if f.Name() == fieldID {
				p.add(doc.ID(), uint32(n))
			}
		})
	}
	return byField
}

// segmentWriter writes the parts of a segment. Its methods return the offset by which a part is found.
type segmentWriter struct {
	bytes.Buffer
	frequenciesAt uint64
	bitmap        roaring.Bitmap
	dictionary    bytes.Buffer
	builder       *vellum.Builder
}

func (w *segmentWriter) offset() uint64 { return uint64(w.Len()) }

func (w *segmentWriter) uvarints(all ...uint64) { w.Write(appendUvarints(w.AvailableBuffer(), all...)) }

func appendUvarints(b []byte, all ...uint64) []byte {
	for _, n := range all {
		b = binary.AppendUvarint(b, n)
	}
	return b
}

func (w *segmentWriter) offsets(all ...uint64) {
	for _, n := range all {
		w.Write(binary.BigEndian.AppendUint64(w.AvailableBuffer(), n))
	}
}

// stored writes the id and the stored fields of each document, and a table of their offsets.
func (w *segmentWriter) stored(docs []index.Document, names []string) uint64 {
	starts := make([]uint64, len(docs))
	var meta, values, compressed []byte
	for n, doc := range docs {
		meta, values = appendUvarints(meta[:0], uint64(len(doc.ID()))), values[:0]
		doc.VisitFields(func(f index.Field) {
			if f.Options().IsStored() && f.Name() != fieldID {
				const arrayPositions = 0
				meta = appendUvarints(meta, uint64(slices.Index(names, f.Name())), uint64(f.EncodedFieldType()), uint64(len(values)), uint64(len(f.Value())), arrayPositions)
				values = append(values, f.Value()...)
			}
		})
		compressed = snappy.Encode(compressed[:cap(compressed)], values)
		starts[n] = w.offset()
		w.uvarints(uint64(len(meta)), uint64(len(doc.ID())+len(compressed)))
		w.Write(meta)
		w.WriteString(doc.ID())
		w.Write(compressed)
	}
	table := w.offset()
	w.offsets(starts...)
	return table
}

// frequencies writes one list of zeros that all terms share, because a merge reads a frequency for each document of a term.
func (w *segmentWriter) frequencies(docs int) {
	w.frequenciesAt = w.offset()
	w.uvarints(uint64((docs-1)/chunkDocuments + 1))
	for first := 0; first < docs; first += chunkDocuments {
		w.uvarints(uint64(min(first+chunkDocuments, docs))) // the end of the chunk
	}
	w.Write(make([]byte, docs))
}

// section writes the postings of a field, and the dictionary that leads from a term to them.
func (w *segmentWriter) section(p postings) (_ uint64, err error) {
	if w.dictionary.Reset(); w.builder == nil {
		w.builder, err = vellum.New(&w.dictionary, nil)
	} else {
		err = w.builder.Reset(&w.dictionary)
	}
	if err != nil {
		return 0, err
	}
	for _, term := range slices.Sorted(maps.Keys(p)) {
		at, err := w.postingsList(*p[term])
		if err := errors.Join(err, w.builder.Insert([]byte(term), at)); err != nil {
			return 0, err
		}
	}
	if err := w.builder.Close(); err != nil {
		return 0, err
	}
	dictionaryAt := w.offset()
	w.uvarints(uint64(w.dictionary.Len()))
	w.Write(w.dictionary.Bytes())

	const noDocValues = math.MaxUint64
	at := w.offset()
	w.uvarints(noDocValues, noDocValues, dictionaryAt)
	return at, nil
}

// postingsList writes the documents of a term and returns its value in the dictionary. A single document is encoded in that value.
func (w *segmentWriter) postingsList(docs []uint32) (uint64, error) {
	if len(docs) == 1 {
		return zap.FSTValEncode1Hit(uint64(docs[0]), zap.NormBits1Hit), nil
	}
	w.bitmap.Clear()
	w.bitmap.AddMany(docs)
	const noPositions = 0
	at := w.offset()
	w.uvarints(w.frequenciesAt, noPositions, w.bitmap.GetSerializedSizeInBytes())
	_, err := w.bitmap.WriteTo(w)
	return at, err
}

// fields writes the name and the section of each field, and a table of their offsets.
func (w *segmentWriter) fields(names []string, sections []uint64) uint64 {
	starts := make([]uint64, len(names))
	for n, name := range names {
		starts[n] = w.offset()
		w.uvarints(uint64(len(name)))
		w.WriteString(name)
		w.uvarints(1) // sections
		w.Write(binary.BigEndian.AppendUint16(w.AvailableBuffer(), zap.SectionInvertedTextIndex))
		w.offsets(sections[n])
	}
	table := w.offset()
	w.uvarints(uint64(len(names)))
	w.offsets(starts...)
	return table
}
