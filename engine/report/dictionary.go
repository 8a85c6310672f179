package report

import (
	"encoding/binary"
	"strings"
)

// The dimensions of a Dictionary.
const (
	dimQueue = iota
	dimAgent
	dimClass // a Measurement with only the fields of classOf
	dimTag
	dimensions
)

// Dictionary has the values of each dimension by their codes. The code 0 is the empty value.
// It grows with the configuration of a centre and the topics that imports name, and not with its conversations.
type Dictionary [dimensions][]string

// Encoder gives codes to values. It only appends, so a copy of its Dictionary stays valid.
type Encoder struct {
	Dictionary Dictionary
	codes      [dimensions]map[string]int64
	// texts has the bytes of the values. A query reads all of a dimension, which takes a cache miss for each if they lie apart.
	texts [dimensions]strings.Builder
}

// NewEncoder returns an Encoder that knows only the empty values.
func NewEncoder() *Encoder {
	e := &Encoder{}
	for dim := range dimensions {
		e.codes[dim] = map[string]int64{}
		e.Code(dim, nil)
	}
	return e
}

// Code returns the code of a value in a dimension. A new value gets the next one.
func (e *Encoder) Code(dim int, value []byte) int64 {
	code, known := e.codes[dim][string(value)]
	if !known {
		code = int64(len(e.Dictionary[dim]))
		text := &e.texts[dim]
		text.Write(value)
		e.Dictionary[dim] = append(e.Dictionary[dim], text.String()[text.Len()-len(value):])
		e.codes[dim][e.Dictionary[dim][code]] = code
	}
	return code
}

// Fact encodes a measurement of the conversation with an ordinal.
func (e *Encoder) Fact(ordinal uint32, m *Measurement) Fact {
	agents := m.agents()
	var list []byte
	for _, queue := range m.EarlierQueues {
		list = binary.AppendUvarint(list, uint64(e.Code(dimQueue, queue)))
	}
	for n := 0; len(agents) > 1 && n < len(agents); n++ {
		list = binary.AppendUvarint(list, uint64(e.Code(dimAgent, agents[n])))
	}
	return Fact{list: string(list), values: [...]int64{
		colAt:      m.At,
		colOrdinal: int64(ordinal),
		colSeq:     int64(m.Seq),
		colValue:   m.Value,
		colExtra:   m.Own + m.Messages + m.ImportedAt,
		colQueue:   e.Code(dimQueue, m.Queue),
		colAgent:   e.Code(dimAgent, agents[0]),
		colClass:   e.Code(dimClass, classOf(m)),
	}}
}

// classOf encodes the fields of a measurement that have few combinations.
func classOf(m *Measurement) []byte {
	class := Measurement{
		Topic: m.Topic, Style: m.Style, Ticket: m.Ticket,
		Inbox: m.Inbox, Channel: m.Channel, Priority: m.Priority, Policy: m.Policy,
	}
	data, _ := class.MarshalVT() // has no error
	return data
}
