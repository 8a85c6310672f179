// Package protocol is parley's public protocol: frames, bodies, views, error and close codes. PROTOCOL.md
// describes it; the tables there are generated from the types here.
//
// Times are unix milliseconds UTC. Identifiers are strings with their kind's prefix. Customers' numbers are public numbers.
package protocol

import (
	"encoding/hex"
	"encoding/json"
	"errors"
	"strings"

	"parley/engine/id"
)

// Subprotocol is the WebSocket subprotocol of both sides.
const Subprotocol = "parley.v1"

// MovesQuery is the last parameter in the address of a client that connects to the gateway that bye names.
const MovesQuery = "moves=1"

// Request is a command of a client. Without an ID there is no answer, which is allowed for volatile commands only.
type Request struct {
	ID   uint64          `json:"id,omitempty"`
	Cmd  string          `json:"cmd"`
	Key  string          `json:"key,omitempty"`
	Body json.RawMessage `json:"body,omitempty"`
}

// Answer is the result of a request. Either OK or Error is set.
type Answer struct {
	Re    uint64 `json:"re" public:"true"`
	OK    any    `json:"ok,omitempty" class:"plain" public:"true"`
	Error *Error `json:"error,omitempty" public:"true"`
}

// Push is a message without a seq: a volatile event, or a view that replaces the previous one.
type Push struct {
	Ev   string `json:"ev" class:"plain" public:"true"`
	Conv string `json:"conv,omitempty" class:"plain" public:"true"`
	Body any    `json:"body" class:"plain" public:"true"`
}

// Hello is the body of the first frame.
type Hello struct {
	Role     string   `json:"role" enum:"customer,agent"`
	Inbox    string   `json:"inbox,omitempty"`
	Secret   string   `json:"secret,omitempty" doc:"32 random bytes made by the browser, as 43 characters of base64url. Once signed in, self.id and a dot before it"`
	Identity string   `json:"identity,omitempty" doc:"a token that the site has signed: signs the customer in"`
	Former   string   `json:"former,omitempty" doc:"with identity: the secret of the anonymous visitor, who joins the customer"`
	Token    string   `json:"token,omitempty" doc:"pst_…, of an agent"`
	Resume   []Cursor `json:"resume,omitempty"`
	Short    bool     `json:"short,omitempty" doc:"of an agent: asks for the short form. centre then lists no agents, and queues only if there are at most 100. After their first push, queues and agents have only changes"`
}

// Cursor is a client's position in a conversation: it has received everything up to Seq.
type Cursor struct {
	Conv string `json:"conv"`
	Seq  uint64 `json:"seq"`
}

// HelloOK is the answer to hello.
type HelloOK struct {
	Now     int64  `json:"now" public:"true"`
	Session string `json:"session" class:"plain" public:"true"`
	Epoch   string `json:"epoch,omitempty" class:"plain" public:"true" doc:"changes when the centre is restored or recovered, after which a seq may stand for another event"`
	Self    Self   `json:"self" public:"true"`
	Limits  Limits `json:"limits" public:"true"`
	Inbox   *Inbox `json:"inbox,omitempty" public:"true"`

	Availability *Availability `json:"availability,omitempty" public:"true"`
	HasArticles  bool          `json:"has_articles,omitempty" public:"true" doc:"the customer's inbox has published articles; up to 10 s old"`
	CustomRole   *OwnRole      `json:"custom_role,omitempty" public:"false" doc:"of an agent who has one"`

	Conversations []Conv    `json:"conversations,omitempty" public:"true"`
	Centre        *Centre   `json:"centre,omitempty" public:"false"`
	Resumed       []Resumed `json:"resumed,omitempty" public:"true"`
	Gateways      []string  `json:"gateways,omitempty" class:"plain" public:"true"` // addresses of the WebSocket on other nodes, to use when this one fails
}

// Self is the person of the session.
type Self struct {
	ID   string `json:"id" class:"plain" public:"true"`
	Name string `json:"name" class:"name" public:"true"`
	Role string `json:"role" class:"plain" public:"true" enum:"customer,agent,supervisor,administrator"`
}

// Limits are the limits that a client must respect.
type Limits struct {
	Text       int   `json:"text" public:"true" doc:"code points of a message"`
	FileBytes  int64 `json:"file_bytes" public:"true"`
	Files      int   `json:"files" public:"true" doc:"of one message"`
	PingMS     int64 `json:"ping_ms" public:"true"`
	FrameBytes int   `json:"frame_bytes" public:"true"`
}

// Centre is the part of the configuration that an agent's client needs.
type Centre struct {
	Name         string   `json:"name" class:"mixed"`
	Queues       []Named  `json:"queues"`
	Agents       []Person `json:"agents"`
	BreakReasons []Named  `json:"break_reasons" doc:"id is what presence takes as reason"`
	Zone         string   `json:"zone" class:"plain" required:"false" doc:"IANA time zone of the centre"`
	Assistant    bool     `json:"assistant,omitempty" doc:"an assistant helps agents: draft_reply, summarize and translate can be used"`
	AgentCount   int      `json:"agent_count,omitempty" doc:"in the short form: the number of agents who are not deactivated"`
}

// Resumed is the position from which a conversation continues: the client's cursor, or its current end if the cursor is too
// old.
type Resumed struct {
	Conv   string `json:"conv" class:"plain" public:"true"`
	Seq    uint64 `json:"seq,omitempty" public:"true"`
	TooOld bool   `json:"too_old,omitempty" public:"true"`
}

// ErrKey is returned for a key that is not a UUIDv7.
var ErrKey = errors.New("protocol: key is not a UUIDv7")

// ParseKey parses a client's key: a lower-case UUIDv7 with or without hyphens. An empty string is the zero ID.
func ParseKey(s string) (id.ID, error) {
	var out id.ID
	if s == "" {
		return out, nil
	}
	if len(s) == 36 && s[8] == '-' && s[13] == '-' && s[18] == '-' && s[23] == '-' {
		s = s[:8] + s[9:13] + s[14:18] + s[19:23] + s[24:]
	}
	if len(s) != 32 {
		return id.ID{}, ErrKey
	}
	if _, err := hex.Decode(out[:], []byte(s)); err != nil || out[6]>>4 != 7 || out[8]>>6 != 2 || strings.ToLower(s) != s {
		return id.ID{}, ErrKey
	}
	return out, nil
}

// FormatKey formats a key with hyphens, as clients do. The zero ID is an empty string.
func FormatKey(k id.ID) string {
	if k.IsZero() {
		return ""
	}
	var s [32]byte
	hex.Encode(s[:], k[:])
	return string(s[:8]) + "-" + string(s[8:12]) + "-" + string(s[12:16]) + "-" + string(s[16:20]) + "-" + string(s[20:])
}
