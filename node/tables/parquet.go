package tables

import (
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/parquet-go/parquet-go"
)

// parquetFormat has optional columns, except for lists, and compresses with Snappy, which every tool reads.
type parquetFormat struct{}

// rowsPerGroup bounds the memory of the writer and of readers.
const rowsPerGroup = 50_000

var parquetNodes = map[dataType]parquet.Node{
	text:      parquet.Optional(parquet.String()),
	integer:   parquet.Optional(parquet.Int(64)),
	number:    parquet.Optional(parquet.Leaf(parquet.DoubleType)),
	boolean:   parquet.Optional(parquet.Leaf(parquet.BooleanType)),
	timestamp: parquet.Optional(parquet.Timestamp(parquet.Millisecond)),
	date:      parquet.Optional(parquet.Date()),
	list:      parquet.List(parquet.String()),
}

// parquetNode gives a dictionary to texts that repeat, which makes files smaller and queries faster.
func parquetNode(c column) parquet.Node {
	distinct := c.name == "conversation_id" || strings.HasPrefix(c.name, "customer_")
	if c.dataType == text && !distinct {
		return parquet.Optional(parquet.Encoded(parquet.String(), &parquet.RLEDictionary))
	}
	return parquetNodes[c.dataType]
}

// orderedGroup keeps the order of the columns, which a parquet.Group sorts by name.
type orderedGroup struct {
	parquet.Group
	fields []parquet.Field
}

func (g orderedGroup) Fields() []parquet.Field { return g.fields }

func parquetSchema(columns []column) *parquet.Schema {
	g := orderedGroup{Group: parquet.Group{}}
	for _, c := range columns {
		node := parquetNode(c)
		g.Group[c.name] = node
		g.fields = append(g.fields, parquet.Group{c.name: node}.Fields()...)
	}
	return parquet.NewSchema("parley", g)
}

func (parquetFormat) encode(columns []column, all rows) ([]byte, error) {
	var out bytes.Buffer
	w := parquet.NewWriter(&out, parquetSchema(columns),
		parquet.Compression(&parquet.Snappy),
		parquet.MaxRowsPerRowGroup(rowsPerGroup),
		// The defaults are newer, and some tools cannot read them.
		parquet.DataPageVersion(1),
		parquet.DefaultEncodingFor(parquet.ByteArray, &parquet.Plain),
	)
	batch := make([]parquet.Row, 1)
	for one, err := range all {
		if err != nil {
			return nil, err
		}
		batch[0] = batch[0][:0]
		for n, c := range columns {
			batch[0] = appendValues(batch[0], n, c.dataType, one[n])
		}
		if _, err := w.WriteRows(batch); err != nil {
			return nil, err
		}
	}
	err := w.Close()
	return out.Bytes(), err
}

// appendValues appends the value of a column. Definition level 0 is null or the empty list, and repetition level 1
// continues a list.
func appendValues(to parquet.Row, column int, t dataType, value any) parquet.Row {
	texts, _ := value.([]string)
	switch {
	case value == nil, t == list && len(texts) == 0:
		return append(to, parquet.NullValue().Level(0, 0, column))
	case t == list:
		for n, one := range texts {
			to = append(to, parquet.ValueOf(one).Level(min(n, 1), 1, column))
		}
		return to
	case t == date:
		value = int32(value.(int64))
	}
	return append(to, parquet.ValueOf(value).Level(0, 1, column))
}

func (parquetFormat) decode(columns []column, data []byte) rows {
	return func(yield func(row, error) bool) {
		f, err := parquet.OpenFile(bytes.NewReader(data), int64(len(data)))
		if err != nil {
			yield(nil, err)
			return
		}
		var positions []int // in a row, by column of the file
		for _, path := range f.Schema().Columns() {
			positions = append(positions, slices.IndexFunc(columns, func(c column) bool { return c.name == path[0] }))
		}
		r := parquet.NewReader(f)
		defer r.Close()
		batch := make([]parquet.Row, 256)
		for {
			n, err := r.ReadRows(batch)
			for _, values := range batch[:n] {
				if !yield(parquetRow(columns, positions, values), nil) {
					return
				}
			}
			if err != nil {
				if !errors.Is(err, io.EOF) {
					yield(nil, err)
				}
				return
			}
		}
	}
}

func parquetRow(columns []column, positions []int, values parquet.Row) row {
	one := make(row, len(columns))
	for _, v := range values {
		n := positions[v.Column()]
		if n >= 0 && columns[n].dataType == list && v.IsNull() {
			one[n] = []string{}
		}
		if n < 0 || v.IsNull() {
			continue
		}
		switch columns[n].dataType {
		case text:
			one[n] = string(v.ByteArray())
		case integer, timestamp:
			one[n] = v.Int64()
		case number:
			one[n] = v.Double()
		case boolean:
			one[n] = v.Boolean()
		case date:
			one[n] = int64(v.Int32())
		case list:
			texts, _ := one[n].([]string)
			one[n] = append(texts, string(v.ByteArray()))
		}
	}
	return one
}
