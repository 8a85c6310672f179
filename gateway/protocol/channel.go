package protocol

// Capabilities are the limits of the replies in a messaging channel.
type Capabilities struct {
	MaxLength    *uint32 `json:"max_length,omitempty" doc:"characters of the text; left out: as many as in any message"`
	MaxFileBytes *int64  `json:"max_file_bytes,omitempty" doc:"size of a file; 0: no files; left out: as large as any file"`
	MaxButtons   *uint32 `json:"max_buttons,omitempty" doc:"choices of a message; more are sent as lines of its text; left out: as many as any message has"`
	WindowMS     int64   `json:"window_ms,omitempty" doc:"replies are allowed for so long after the customer's last message; left out: always"`
}

// PutChannel is the body of put_channel. It replaces the channel that the inbox has, which keeps its secret and token.
type PutChannel struct {
	Inbox        string        `json:"inbox"`
	Kind         string        `json:"kind" enum:"api,whatsapp" doc:"it cannot be changed"`
	Name         string        `json:"name,omitempty" doc:"what agents see, such as Telegram; the default is the name of the inbox"`
	URL          string        `json:"url,omitempty" doc:"of the kind api: where the connector takes replies"`
	Capabilities *Capabilities `json:"capabilities,omitempty" doc:"of the kind api"`

	WhatsApp *PutWhatsApp `json:"whatsapp,omitempty" doc:"of the kind whatsapp"`
}

// Channel is the messaging channel of an inbox.
type Channel struct {
	ID           string       `json:"id"`
	Inbox        string       `json:"inbox"`
	Kind         string       `json:"kind" enum:"api,whatsapp"`
	Name         string       `json:"name"`
	URL          string       `json:"url,omitempty"`
	Capabilities Capabilities `json:"capabilities"`

	WhatsApp *WhatsApp `json:"whatsapp,omitempty" doc:"of the kind whatsapp"`
}

// ChannelsOK is the answer to channels.
type ChannelsOK struct {
	Channels []Channel `json:"channels" doc:"by name"`
}

// Receive is a customer's message in a messaging channel.
type Receive struct {
	Inbox string         `json:"inbox"`
	ID    string         `json:"id" doc:"of the message in the channel, up to 255 characters. A message of the same customer with the same id counts once"`
	From  ExternalSender `json:"from"`
	Text  string         `json:"text,omitempty" doc:"1 to 10,000 characters unless there are files"`
	Value string         `json:"value,omitempty" doc:"of the choice that the customer has pressed; text is its label"`
	Files []InlineFile   `json:"files,omitempty" doc:"together at most as large as one uploaded file"`
	At    int64          `json:"at,omitempty" doc:"when the customer sent it, which is when the reply window begins; left out: now"`

	ReplyTo   string `json:"reply_to,omitempty" doc:"the id of the message that it quotes: one of receive, or that of a reply"`
	Forwarded bool   `json:"forwarded,omitempty" doc:"somebody else has written the text"`
}

// Addition is a part of a customer's message that its channel has added.
type Addition struct {
	Kind  string `json:"kind" class:"plain" enum:"quotation,forward,product,form,advertisement,location,contact,order,reaction,edit,system" doc:"system: a line of parley or of the channel"`
	Start uint32 `json:"start" doc:"where it begins in the text of the message, in code points"`
	End   uint32 `json:"end" doc:"exclusive; equal to start if the text does not show it"`
	Text  string `json:"text,omitempty" class:"text" doc:"the end of that range, without a label such as [Product]"`
	Name  string `json:"name,omitempty" class:"mixed" doc:"of form: the field whose answer is text"`

	MessageSeq uint64 `json:"message_seq,omitempty" doc:"the earlier message that it refers to, if that is known"`
	Excerpt    string `json:"excerpt,omitempty" class:"plain" doc:"the beginning of that message, until it is deleted or a part of it is masked"`
}

// ExternalSender is a customer in a messaging channel.
type ExternalSender struct {
	ID       string `json:"id" doc:"in the channel, up to 255 characters; replies are addressed to it"`
	Alias    string `json:"alias,omitempty" doc:"a second id of the same customer"`
	Name     string `json:"name,omitempty" doc:"it is used while the customer has none"`
	Language string `json:"language,omitempty" doc:"such as de-AT, for a conversation that the message begins"`
}

// InlineFile is a file with its content.
type InlineFile struct {
	Name string `json:"name,omitempty"`
	Data string `json:"data" doc:"the content in Base64"`
}

// ReceiveOK is the answer to receive.
type ReceiveOK struct {
	Conv string `json:"conv" doc:"the conversation that has the message"`
}

// ReportDelivery is the body of report_delivery.
type ReportDelivery struct {
	ID     string `json:"id" doc:"of the reply, as the connector got it"`
	Status string `json:"status" enum:"sent,delivered,read,failed"`
	Reason string `json:"reason,omitempty" doc:"of failed: a sentence for the agent, of which 300 characters are kept"`
}

// ChannelReply is a message to the customer of a messaging channel: the data of the Hook that its connector gets.
type ChannelReply struct {
	ID      string        `json:"id" doc:"for report_delivery; it is also the header webhook-id"`
	Inbox   string        `json:"inbox"`
	Conv    string        `json:"conv"`
	Seq     uint64        `json:"seq"`
	To      string        `json:"to" doc:"the customer's id in the channel"`
	Alias   string        `json:"alias,omitempty"`
	From    Who           `json:"from"`
	Text    string        `json:"text"`
	Files   []ChannelFile `json:"files,omitempty"`
	Choices []Choice      `json:"choices,omitempty" doc:"buttons below the message"`
}

// ChannelFile is a file of a reply.
type ChannelFile struct {
	File
	Path string `json:"path" doc:"from which any node serves it to the channel's token"`
}

// ChannelRefusal is the optional body of the answer with which a connector refuses a reply.
type ChannelRefusal struct {
	Reason string `json:"reason,omitempty" doc:"a sentence for the agent, of which 300 characters are kept"`
}

// Messaging describes the messaging channel of a conversation.
type Messaging struct {
	Channel      Named        `json:"channel"`
	Deleted      bool         `json:"deleted,omitempty" doc:"the channel was deleted, so no reply is possible"`
	ExternalID   string       `json:"external_id,omitempty" class:"contact" doc:"of the customer in the channel"`
	Alias        string       `json:"alias,omitempty" class:"contact"`
	Capabilities Capabilities `json:"capabilities"`
	WindowUntil  int64        `json:"window_until,omitempty" doc:"end of the reply window; left out: the channel has none"`
	Templates    bool         `json:"templates,omitempty" doc:"the channel has templates, which send_template sends at any time"`
	FileTypes    []string     `json:"file_types,omitempty" class:"plain" doc:"media types and extensions of the files that a reply can have; left out: all"`
	Undelivered  int          `json:"undelivered,omitempty" doc:"replies that have failed, or whose fate is unknown"`
}

// DeliveryBody reports what has become of a reply in a messaging channel.
type DeliveryBody struct {
	MessageSeq uint64 `json:"message_seq" doc:"seq of the reply"`
	Status     string `json:"status" class:"plain" enum:"pending,unknown,sent,failed,delivered,read" doc:"pending: it is being sent, or an agent has sent it again"`
	Retrying   bool   `json:"retrying,omitempty" doc:"of unknown: the channel is still being asked"`
	Code       string `json:"code,omitempty" class:"plain" doc:"of failed: refused, unreachable, deleted, banned, cancelled, or the error that send would have returned"`
	Reason     string `json:"reason,omitempty" class:"delivery" doc:"of failed: what the channel said"`

	ExternalID string `json:"external_id,omitempty" class:"contact" doc:"of the customer in the channel, beside a reason"`
	Alias      string `json:"alias,omitempty" class:"contact"`
}
