package protocol

// WhatsAppCallback is the path at which every node takes Meta's webhooks for all WhatsApp channels.
const WhatsAppCallback = "/whatsapp/webhook"

// PutWhatsApp are the settings of a WhatsApp channel. A new channel needs all but graph_url; later, those that are left out stay.
type PutWhatsApp struct {
	AccountID     string  `json:"account_id,omitempty" doc:"of the WhatsApp Business Account"`
	PhoneNumberID string  `json:"phone_number_id,omitempty" doc:"Meta's id of the business phone number"`
	AccessToken   string  `json:"access_token,omitempty" doc:"no command returns it. It must be given again when graph_url changes"`
	AppSecret     string  `json:"app_secret,omitempty" doc:"of the Meta app, which signs webhooks with it. No command returns it"`
	GraphURL      *string `json:"graph_url,omitempty" doc:"address of the Graph API with its version; empty: Meta's"`
}

// WhatsApp describes a WhatsApp channel.
type WhatsApp struct {
	AccountID     string `json:"account_id"`
	PhoneNumberID string `json:"phone_number_id"`
	GraphURL      string `json:"graph_url,omitempty" doc:"left out: Meta's"`
	CallbackPath  string `json:"callback_path" doc:"the callback URL for the Meta app is the public address of the server with this path"`
	VerifyToken   string `json:"verify_token" doc:"for the Meta app; all channels have the same"`
}

// TestChannel is the body of test_channel.
type TestChannel struct {
	Inbox string `json:"inbox"`
}

// TestChannelOK is the answer to test_channel.
type TestChannelOK struct {
	Findings []ChannelFinding `json:"findings" doc:"only the first one if Meta refuses the access token or the phone number"`
}

// ChannelFinding is the result of one check of a WhatsApp channel.
type ChannelFinding struct {
	Check  string `json:"check" enum:"phone_number,app_secret,templates,subscription,callback"`
	OK     bool   `json:"ok"`
	Detail string `json:"detail,omitempty" doc:"the error, or what was found: the number with its name, how many templates, the callback URL"`
}

// Template is a message that Meta has approved.
type Template struct {
	Name       string            `json:"name" class:"mixed"`
	Language   string            `json:"language" class:"plain" doc:"such as en_US"`
	Category   string            `json:"category" class:"plain" doc:"such as utility or marketing, which determines the price"`
	Text       string            `json:"text" class:"text" doc:"header, body, footer and buttons, with each parameter as its name in double braces"`
	Parameters []string          `json:"parameters,omitempty" class:"plain" doc:"their names, such as 1, order_id, header.image or button.0"`
	Examples   map[string]string `json:"examples,omitempty" class:"plain" doc:"the sample values with which the template was approved, by the name of the parameter"`
}

// TemplatesOK is the answer to templates.
type TemplatesOK struct {
	Templates []Template `json:"templates" doc:"by name and language; up to a minute old"`
}

// SendTemplate is the body of send_template.
type SendTemplate struct {
	Conv       string            `json:"conv"`
	Name       string            `json:"name"`
	Language   string            `json:"language"`
	Parameters map[string]string `json:"parameters,omitempty" doc:"one line of text for each parameter of the template; for a file in the header its public URL"`
}
