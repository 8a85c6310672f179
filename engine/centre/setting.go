package centre

import (
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/id"
)

// Object lists the settings of one kind of object in the configuration. The lists (Centre, Pools, Queues and so on) are the only
// definition of the meaning of the fields in centre.proto. The org entity validates values with them, and the gateway uses them
// to convert JSON. The types of the protocol, the tables in docs/reference/settings.md and the settings pages are generated from
// them.
type Object struct {
	Kind     string  // as in the name of the command put_queue
	ID       id.Kind // kind of its identifier; 0 = there is only one such object
	Since    uint32  // cluster version that introduced the object; 0 = the first one
	Type     string  // name of its type in the protocol
	Doc      string  // doc comment of that type
	Settings []Setting
}

// Objects contains all lists. An object may refer only to objects of earlier lists.
var Objects = []*Object{&Centre, &Pools, &Queues, &Inboxes, &Roles, &Agents, &Teams, &Labels, &Attributes}

// Type is the type of a setting's value.
type Type string

// The types. The comments state the type of the field in centre.proto.
const (
	Text       Type = "text"       // string
	Number     Type = "number"     // int32
	Length     Type = "length"     // int64, milliseconds
	Flag       Type = "flag"       // bool
	Choice     Type = "choice"     // one of Words: a string, or an enum whose values have these names
	List       Type = "list"       // repeated string
	Reference  Type = "reference"  // bytes: identifier of another object
	References Type = "references" // repeated bytes: identifiers of other objects, each once
	Members    Type = "members"    // repeated Member: queues with the agent's rank in each
	Topics     Type = "topics"     // repeated Topic
	Skills     Type = "skills"     // repeated Skill
	Overflow   Type = "overflow"   // repeated OverflowStep
	Opening    Type = "opening"    // BusinessHours
)

// Setting describes one field of an object.
type Setting struct {
	Name string // name of the field in centre.proto and in JSON
	Type Type

	// Since is the cluster version that introduced the field; 0 = the first one. The field cannot be set until the cluster has that
	// version.
	Since uint32

	// Min and Max limit the value of a number, the duration of a length in milliseconds, the number of characters of a text, and the
	// number of entries of a list. Each limits the number of characters of one entry; 0 = no limit.
	Min, Max, Each int64

	Unset   int64  // number that stands for the default; a new object without the field has this value
	Default int64  // default value; 0 = None describes the default instead
	None    string // description of the default in words

	Immediate bool // a length may also be Immediately; 0 stands for the default
	CanBeOff  bool // a length may also be Off

	// ByStyle contains the defaults by number of the style, if the default depends on the style of the inbox.
	ByStyle []int64

	Words  []Word              // possible values of a Choice
	Refers id.Kind             // kind of object to which a Reference or References refer
	Must   bool                // JSON always contains the field; a Choice or a Reference must not be empty
	Unique bool                // the entries of a List are unique
	Valid  func(s string) bool // additional condition for a text that is not empty, or for each entry of a list

	Section string // section of the settings pages that contains the control

	Label       string // name on the settings pages
	Unit        string // shown next to a number; for a length one of s, min and h, which is the unit of a plain number
	Hint        string // one sentence of at most 15 words below the label; empty if Doc is that short
	Doc         string // explanation for administrators in complete sentences
	TakesEffect string // when a change takes effect
}

// Immediately is the value of a length that ends immediately. It is needed because 0 stands for the default.
const Immediately = -1

// Off is the value of a length that switches off what it limits. 0 stands for the default.
const Off = -1

// Word is one value of a Choice.
type Word struct {
	Word  string
	Label string
	Doc   string
}

// released is the cluster version of the first public release.
const released = 2

// Optional reports whether a command without the field leaves its value unchanged. Otherwise programs that were written before
// the field existed would reset it. A field of the first release that is omitted is set to its default.
func (s *Setting) Optional() bool { return s.Since > released }

// NewerSetting returns the name of a setting that has a value in m and needs a later cluster version, or "".
func (o *Object) NewerSetting(m proto.Message, version uint32) string {
	values := m.ProtoReflect()
	for i := range o.Settings {
		s := &o.Settings[i]
		if s.Since > version && values.Has(values.Descriptor().Fields().ByName(protoreflect.Name(s.Name))) {
			return s.Name
		}
	}
	return ""
}

// Within reports whether a number or a length is allowed.
func (s *Setting) Within(n int64) bool {
	return n == s.Unset || s.Immediate && n == Immediately || s.CanBeOff && n == Off || n >= s.Min && n <= s.Max
}

// Values describes the allowed values. It is empty if any value is allowed.
func (s *Setting) Values() string {
	switch s.Type {
	case Number:
		return strconv.FormatInt(s.Min, 10) + " to " + strconv.FormatInt(s.Max, 10)
	case Length:
		if s.Immediate {
			return span(s.Min) + " to " + span(s.Max) + ", or -1 = immediately"
		}
		if s.CanBeOff {
			return span(s.Min) + " to " + span(s.Max) + ", or -1 = off"
		}
		return span(s.Min) + " to " + span(s.Max)
	case Text:
		return "up to " + strconv.FormatInt(s.Max, 10) + " characters"
	case List, References, Topics, Skills, Overflow:
		return "up to " + strconv.FormatInt(s.Max, 10)
	case Choice:
		words := make([]string, len(s.Words))
		for i, w := range s.Words {
			words[i] = w.Word
		}
		return strings.Join(words, ", ")
	default:
		return ""
	}
}

// Otherwise describes the default that applies if no value is set. It is empty if there is none.
func (s *Setting) Otherwise() string {
	switch {
	case len(s.ByStyle) > 0:
		var all []string
		for style := Style_LIVE; int(style) < len(s.ByStyle); style++ {
			all = append(all, strings.ToLower(style.String())+" "+span(s.ByStyle[style]))
		}
		return strings.Join(all, ", ")
	case s.Default == 0:
		return s.None
	case s.Type == Length:
		return span(s.Default)
	default:
		return strconv.FormatInt(s.Default, 10)
	}
}

// span formats milliseconds in the largest unit without a remainder.
func span(ms int64) string {
	for _, u := range []struct {
		size int64
		name string
	}{{day, "d"}, {hour, "h"}, {minute, "min"}, {second, "s"}} {
		if ms != 0 && ms%u.size == 0 {
			return strconv.FormatInt(ms/u.size, 10) + " " + u.name
		}
	}
	return strconv.FormatInt(ms/second, 10) + " s"
}

// Durations in milliseconds, as used in settings.
const (
	second int64 = 1000
	minute       = 60 * second
	hour         = 60 * minute
	day          = 24 * hour
)

// or returns a duration from a setting, or its default if the setting is not set.
func or(ms, byDefault int64) time.Duration {
	if ms <= 0 {
		ms = byDefault
	}
	return time.Duration(ms) * time.Millisecond
}

// Descriptions of when a change of a setting takes effect.
const (
	atOnce           = "immediately"
	nextOffer        = "with the next offer"
	nextReply        = "with the agent’s next message"
	nextMessage      = "with the next message"
	nextWait         = "for customers who join the queue from now on"
	nextConversation = "for new conversations"
	nextLoad         = "when a page loads the chat again"
	nextPage         = "on pages that are opened from now on"
	nextResolved     = "with the next resolved conversation"
	nextMail         = "with the next e-mail"
	nextLost         = "with the next disconnection"
)

// Limits that several settings share.
const (
	maxName     = 200    // characters
	maxGreeting = 10_000 // characters, as for a message
	maxHeld     = 1_000  // conversations at the same time
	maxTickets  = 100    // tickets at the same time
)
