package loadgen

import (
	"math"
	"math/rand/v2"
	"time"

	"parley/bench/people"
	"parley/gateway/protocol"
)

// chatLength is how long the chats of a queue are. A field that is 0 is unknown.
type chatLength struct {
	duration time.Duration // mean time for which agents have a chat
	messages float64       // mean number, with the first one
	spread   float64       // standard deviation of the logarithm of that number
}

// pastChats adds up what the reports say of some chats.
type pastChats struct {
	chats    float64 // that agents have worked on
	work     time.Duration
	ended    float64 // the chats whose messages are known
	messages float64
	spreads  float64 // one for each of the ended chats
}

// z90 is the 90th percentile of the standard normal distribution.
const z90 = 1.2816

// addMessages adds a row of the report messages.
func (p *pastChats) addMessages(row protocol.ReportRow) {
	count := float64(row.Count)
	p.ended += count
	p.messages += count * row.Messages.Mean
	p.spreads += count * math.Log(float64(max(1, row.Messages.P90))/float64(max(1, row.Messages.Median))) / z90
}

func (p *pastChats) add(other pastChats) {
	p.chats += other.chats
	p.work += other.work
	p.ended += other.ended
	p.messages += other.messages
	p.spreads += other.spreads
}

// length returns the means, or those of fallback where no chat has ended.
func (p pastChats) length(fallback chatLength) chatLength {
	length := fallback
	if p.chats > 0 {
		length.duration = time.Duration(float64(p.work) / p.chats)
	}
	if p.ended > 0 {
		length.messages, length.spread = max(leastMessages, p.messages/p.ended), p.spreads/p.ended
	}
	return length
}

// The range of the messages in a dialogue of a copied day.
const leastMessages, mostMessages = 2, 2000

// dialogues says how the customers of one demand talk.
type dialogues struct {
	corpus []people.Dialogue
	length chatLength    // without messages, each dialogue keeps the length that it has in the corpus
	pace   time.Duration // mean time between two messages
}

// dialoguesOf returns dialogues of a copied length. A pace or a file in the scenario takes precedence over the copy.
func (s *Scenario) dialoguesOf(length chatLength) dialogues {
	d := dialogues{corpus: s.Dialogues, length: length, pace: s.Pace}
	if s.OwnDialogues {
		d.length.messages = 0
	}
	if d.pace == 0 && length.duration > 0 {
		d.pace = time.Duration(float64(length.duration) / d.pauses())
	}
	if d.pace == 0 {
		d.pace = people.MixedPace
	}
	return d
}

// pauses returns the mean number of messages after the first one, each of which follows a pause.
func (d dialogues) pauses() float64 {
	if d.length.messages > 0 {
		return d.length.messages - 1
	}
	pauses := 0
	for _, dialogue := range d.corpus {
		pauses += len(dialogue.Turns) - 1
	}
	return float64(pauses) / float64(len(d.corpus))
}

// duration returns how long an agent holds an average conversation.
func (d dialogues) duration() time.Duration { return time.Duration(float64(d.pace) * d.pauses()) }

// draw returns the dialogue of one customer. Copied lengths have a log-normal distribution with the real mean.
func (d dialogues) draw(chance *rand.Rand) people.Dialogue {
	dialogue := d.corpus[chance.IntN(len(d.corpus))]
	if d.length.messages == 0 {
		return dialogue
	}
	spread := d.length.spread
	further := (d.length.messages - leastMessages) * math.Exp(spread*chance.NormFloat64()-spread*spread/2)
	messages := leastMessages + int(min(further+chance.Float64(), mostMessages)) // rounding by chance keeps the mean
	return people.Lengthen([]people.Dialogue{dialogue}, messages)[0]
}
