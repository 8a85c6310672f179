package report

import (
	"encoding/binary"
	"maps"
	"strings"

	"parley/engine/id"
)

// The dimensions of a Dictionary.
const (
	dimQueue = iota
	dimAgent
	dimClass // a Measurement with only the fields of classOf
	dimTag

	// Dimensions is their number.
	Dimensions
)

// Dictionary has the values of each dimension by their codes. The code 0 is the empty value.
// It grows with the configuration of a centre and the topics that imports name, and not with its conversations.
type Dictionary struct {
	Values [Dimensions][]string

	// agents has the codes of the first agents by their ids. Copies of the Dictionary share it, so it is never changed.
	agents        map[id.ID]int64
	indexedAgents int // the number of codes that agents covers
}

// maxUnindexedAgents is the number of new agents for which Dictionary.agents is replaced.
const maxUnindexedAgents = 64

// agentCodes returns the codes of those agents in a set who have one.
func (d *Dictionary) agentCodes(set map[id.ID]bool) []int64 {
	codes := make([]int64, 0, len(set))
	for agent := range set {
		code, known := d.agents[agent]
		if known {
			codes = append(codes, code)
		}
	}
	for code := d.indexedAgents; code < len(d.Values[dimAgent]); code++ {
		if set[d.agent(int64(code))] {
			codes = append(codes, int64(code))
		}
	}
	return codes
}

func (d *Dictionary) agent(code int64) id.ID { return id.FromBytes([]byte(d.Values[dimAgent][code])) }

// indexAgents makes the map of agents cover all codes.
func (d *Dictionary) indexAgents() {
	all := len(d.Values[dimAgent])
	agents := make(map[id.ID]int64, all)
	maps.Copy(agents, d.agents)
	for code := int64(d.indexedAgents); code < int64(all); code++ {
		agents[d.agent(code)] = code
	}
	d.agents, d.indexedAgents = agents, all
}

// Encoder gives codes to values. It only appends, so a copy of its Dictionary stays valid.
type Encoder struct {
	Dictionary
	codes [Dimensions]map[string]int64
	// texts has the bytes of the values. A query reads all of a dimension, which takes a cache miss for each if they lie apart.
	texts [Dimensions]strings.Builder
}

// NewEncoder returns an Encoder that knows only the empty values.
func NewEncoder() *Encoder {
	e := &Encoder{}
	for dim := range Dimensions {
		e.codes[dim] = map[string]int64{}
		e.Code(dim, nil)
	}
	return e
}

// Code returns the code of a value in a dimension. A new value gets the next one.
func (e *Encoder) Code(dim int, value []byte) int64 {
	code, known := e.codes[dim][string(value)]
	if !known {
		code = int64(len(e.Values[dim]))
		text := &e.texts[dim]
		text.Write(value)
		e.Values[dim] = append(e.Values[dim], text.String()[text.Len()-len(value):])
		e.codes[dim][e.Values[dim][code]] = code
		if len(e.Values[dimAgent])-e.indexedAgents >= maxUnindexedAgents {
			e.indexAgents()
		}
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
		Inbox: m.Inbox, Channel: m.Channel, Priority: m.Priority, Policy: m.Policy, Tool: m.Tool,
	}
	data, _ := class.MarshalVT() // has no error
	return data
}
