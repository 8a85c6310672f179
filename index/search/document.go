package search

import (
	"encoding/binary"
	"errors"
	"slices"
	"strconv"

	"github.com/blevesearch/bleve/v2/analysis"
	"github.com/blevesearch/bleve/v2/document"
	index "github.com/blevesearch/bleve_index_api"

	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
)

// The fields of a document. The stems of a language have a field that is called like the language.
const (
	fieldWords  = "w" // of everything that can be found
	fieldNames  = "n" // of the customer's name and address
	fieldTraits = "t" // what filters select by, see traits
	fieldScopes = "s" // who may read the conversation, as far as that follows from its queue, see scope
	fieldTimes  = "p" // the periods in which it began and was last active, see timeline
	fieldRecord = "r" // stored, see record
)

// The first byte of a trait says what the others are.
const (
	traitAgent     = 'a'
	traitReader    = 'r'
	traitQueue     = 'q'
	traitLabel     = 'l'
	traitStatus    = 's'
	traitKind      = 'k'
	traitMentioned = 'm'
	traitShard     = 'h'
	traitArticle   = 'c' // with the id of an article that was sent, and without one for any
)

func trait(of byte, value ...byte) string { return string(append([]byte{of}, value...)) }

// shardTrait has one byte for the shard, which is enough for id.MaxShards.
func shardTrait(shard uint16) string { return trait(traitShard, byte(shard)) }

// scope has the queue and the owner, from which conversation.SeenBy decides who may read a conversation without having
// taken part, and the inbox.
func scope(v *conv.View) string {
	return string(slices.Concat(padded(v.Queue), padded(v.Inbox), padded(listing.Owner(v))))
}

func padded(i []byte) []byte {
	whole := id.FromBytes(i)
	return whole[:]
}

func queueOfScope(scope string) string { return scope[:len(id.ID{})] }

// scopeView is a view for conversation.SeenBy.
func scopeView(scope string) *conv.View {
	return &conv.View{Queue: []byte(scope[:16]), Inbox: []byte(scope[16:32]), Agent: []byte(scope[32:48])}
}

// record is what the index stores of each document. Searches read it for the candidates of a page.
type record struct {
	id              id.ID
	started, active int64
	seq             uint32
	shard           uint16
}

const recordBytes = 8 + 8 + 4 + 2

func (r *record) encode() []byte {
	b := binary.BigEndian.AppendUint64(make([]byte, 0, recordBytes), uint64(r.started))
	b = binary.BigEndian.AppendUint64(b, uint64(r.active))
	b = binary.BigEndian.AppendUint32(b, r.seq)
	return binary.BigEndian.AppendUint16(b, r.shard)
}

var errRecord = errors.New("search: a document of the index cannot be read")

func decodeRecord(of id.ID, b []byte) (record, error) {
	if len(b) != recordBytes {
		return record{}, errRecord
	}
	return record{
		id: of, started: int64(binary.BigEndian.Uint64(b)), active: int64(binary.BigEndian.Uint64(b[8:])),
		seq: binary.BigEndian.Uint32(b[16:]), shard: binary.BigEndian.Uint16(b[20:]),
	}, nil
}

// terms are the terms of a field. A term may occur several times.
type terms []string

func (t *terms) add(all ...string) { *t = append(*t, all...) }

func (t *terms) addTokens(tokens analysis.TokenStream) {
	*t = slices.Grow(*t, len(tokens))
	for _, token := range tokens {
		*t = append(*t, string(token.Term))
	}
}

// distinct returns the terms in order, each once.
func (t terms) distinct() terms { return slices.Compact(slices.Sorted(slices.Values(t))) }

// termField is a field whose terms are known. segmentPlugin reads them directly.
type termField struct {
	*document.TextField
	terms terms
}

// Analyze implements index.Field.
func (f *termField) Analyze() {}

// AnalyzedTokenFrequencies implements index.Field. Only zap's own writer calls it, with which a test compares segmentPlugin.
func (f *termField) AnalyzedTokenFrequencies() index.TokenFrequencies {
	all := index.TokenFrequencies{}
	for _, term := range f.terms {
		all[term] = &index.TokenFreq{}
	}
	return all
}

func field(name string, t terms) document.Field {
	return &termField{document.NewTextFieldCustom(name, nil, nil, index.IndexField|index.SkipFreqNorm, nil), t}
}

// fields collects the terms by which a conversation is found.
type fields struct {
	language                            string
	known                               vocabulary
	mark                                *mark
	words, names, traits, scopes, stems terms
}

// newFields returns fields that contain the terms of the messages.
func newFields(language string, known vocabulary, messages []message) *fields {
	size := 0
	for _, m := range messages {
		size += len(m.words)
	}
	capacity := min(size/6, 256) // an estimate, so that most lists need not grow
	f := &fields{language: language, known: known, mark: new(mark), words: make(terms, 0, capacity), stems: make(terms, 0, capacity/2)}
	for _, m := range messages {
		f.addText(m.words)
		for _, name := range m.files {
			f.words.addTokens(append(wordsOf(name), wholesOf(name)...))
		}
	}
	return f
}

// fields returns the terms of the conversation by the names of their fields.
func (d *dialogue) fields(known vocabulary) map[string]terms {
	f := newFields(language(d.view.Language), known, d.messages)
	f.addDetails(d)
	return f.byName()
}

func (f *fields) addText(s string) {
	f.addPieces(s)
	f.words.addTokens(wholesOf(s))
}

// addDetails adds everything of a conversation but its messages.
func (f *fields) addDetails(d *dialogue) {
	for _, n := range d.names() {
		if n != "" {
			f.names.addTokens(append(wordsOf(n), wholesOf(n)...))
		}
	}
	f.words.add(f.names...)
	for _, text := range d.details() {
		f.addText(text)
	}
	f.words.add(strconv.FormatUint(d.view.Number, 10))

	traits := &f.traits
	for _, a := range d.agents {
		traits.add(trait(traitAgent, a[:]...))
	}
	for _, a := range d.readers {
		traits.add(trait(traitReader, a[:]...))
	}
	for _, a := range d.mentions {
		traits.add(trait(traitMentioned, a[:]...))
	}
	for _, a := range d.articles {
		traits.add(trait(traitArticle), trait(traitArticle, a[:]...))
	}
	for _, l := range d.view.Labels {
		traits.add(trait(traitLabel, l...))
	}
	traits.add(trait(traitQueue, padded(d.view.Queue)...))
	traits.add(trait(traitStatus, byte(d.view.Status)))
	traits.add(trait(traitKind, byte(d.view.Kind)))
	f.scopes.add(scope(d.view))
}

func (f *fields) byName() map[string]terms {
	all := map[string]terms{fieldWords: f.words, fieldNames: f.names, fieldTraits: f.traits, fieldScopes: f.scopes}
	if f.language != "" {
		all[f.language] = f.stems
	}
	return all
}

// document returns what the index stores of a conversation.
func (d *dialogue) document(shard uint16, known vocabulary) *document.Document {
	if !d.findable() {
		return unfindable(id.FromBytes(d.view.Id), shard)
	}
	r := record{started: d.view.StartedAt, active: d.active(), seq: uint32(d.view.Seq), shard: shard}
	doc := document.NewDocument(string(d.view.Id))
	all, times := d.fields(known), make(terms, 0, 2*len(periodBits))
	byStarted.addTerms(&times, r.started)
	byActive.addTerms(&times, r.active)
	all[fieldTimes], all[fieldTraits] = times, append(all[fieldTraits], shardTrait(shard))
	for name, t := range all {
		if len(t) > 0 {
			doc.AddField(field(name, t))
		}
	}
	return doc.AddField(document.NewTextFieldCustom(fieldRecord, nil, r.encode(), index.StoreField, nil))
}

// unfindable returns the document of a conversation that nobody finds.
func unfindable(c id.ID, shard uint16) *document.Document {
	r := record{shard: shard}
	doc := document.NewDocument(string(c[:])).AddField(field(fieldTraits, terms{shardTrait(shard)}))
	return doc.AddField(document.NewTextFieldCustom(fieldRecord, nil, r.encode(), index.StoreField, nil))
}
