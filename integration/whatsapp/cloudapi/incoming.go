package cloudapi

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// Customer is the sender of a message. Phone or UserID is set, or both.
type Customer struct {
	Phone  string // digits with the country code; empty for a customer who shows only a username
	UserID string // such as DE.1349120865; specific to the business
	Name   string
}

// Message is an incoming message. It has a text or a file: what is neither, such as a location, is described in the text.
// A description begins with a label in brackets, by which service/assistant tells it from the customer's words.
type Message struct {
	ID     string
	At     time.Time // zero: unknown
	From   Customer
	Text   string
	Media  *Media
	Choice string // Choice.ID of the button or row that the customer has tapped

	Notice   bool     // it asks for no answer: WhatsApp has written it, or the customer has taken back a message or a reaction
	Reaction bool     // it is an emoji on an earlier message
	Moved    Customer // the new ids of a customer who has changed the phone number
}

// Media is a file that Client.Download fetches.
type Media struct {
	ID   string
	Name string
}

// incoming is a message in a webhook.
type incoming struct {
	ID, From, Type string
	FromUserID     string `json:"from_user_id"`
	Timestamp      timestamp
	Errors         []graphError
	Context        struct{ ID string } // of the message that it quotes, or whose button was tapped

	Text                                   struct{ Body string }
	Image, Video, Audio, Document, Sticker struct {
		ID, Caption, Filename string
		Type                  string `json:"mime_type"`
	}
	Button      struct{ Text string } // of a template
	Interactive struct {
		Button struct{ ID, Title string }              `json:"button_reply"`
		Row    struct{ ID, Title, Description string } `json:"list_reply"`
		Form   struct {
			Answers string `json:"response_json"`
		} `json:"nfm_reply"`
	}
	Location *struct {
		Latitude, Longitude float64
		Name, Address       string
	}
	Contacts []struct {
		Name struct {
			Full string `json:"formatted_name"`
		}
		Org    struct{ Company string }
		Phones []struct{ Phone string }
		Emails []struct{ Email string }
	}
	Reaction struct{ Emoji string }
	Order    struct {
		Text  string
		Items []struct {
			Product  string  `json:"product_retailer_id"`
			Price    float64 `json:"item_price"`
			Quantity int
			Currency string
		} `json:"product_items"`
	}
	System struct {
		Body     string
		Phone    string `json:"wa_id"`
		NewPhone string `json:"new_wa_id"` // in older versions
		UserID   string `json:"user_id"`
	}
	Edit        struct{ Message *incoming }
	Unsupported struct{ Type string }
	Referral    struct {
		Headline string
		URL      string `json:"source_url"`
	}
}

func (in *incoming) message(from Customer) Message {
	m := Message{ID: in.ID, At: in.Timestamp.Time, From: from, Choice: cmp.Or(in.Interactive.Button.ID, in.Interactive.Row.ID)}
	switch in.Type {
	case "system":
		m.Notice, m.Moved = true, Customer{Phone: cmp.Or(in.System.Phone, in.System.NewPhone), UserID: in.System.UserID}
	case "revoke":
		m.Notice = true
	case "reaction":
		m.Notice, m.Reaction = in.Reaction.Emoji == "", in.Reaction.Emoji != ""
	}
	if file := cmp.Or(in.Image, in.Video, in.Audio, in.Document, in.Sticker); file.ID != "" {
		mediaType, _, _ := strings.Cut(file.Type, ";")
		m.Media = &Media{ID: file.ID, Name: cmp.Or(file.Filename, in.Type+extensions[mediaType])}
	}
	if m.Text = in.text(); strings.TrimSpace(m.Text) == "" && m.Media == nil {
		m.Text = fmt.Sprintf("[The customer sent a message that cannot be shown here: %.40s]", cmp.Or(in.Unsupported.Type, in.Type, "unknown"))
		if len(in.Errors) > 0 && in.Errors[0].Code != codeUnsupported {
			m.Text = lines(m.Text, in.Errors[0].explain().Reason)
		}
	}
	if in.Context.ID != "" && in.Type != "button" && in.Type != "interactive" && !m.Notice && !m.Reaction {
		m.Text = lines("[In reply to an earlier message]", m.Text)
	}
	if ad := in.Referral; ad.URL != "" {
		m.Text = lines(m.Text, "[From an advertisement or a post]", ad.Headline, ad.URL)
	}
	return m
}

// codeUnsupported is the error code of a message whose type the Cloud API does not pass on, such as a poll.
const codeUnsupported = 131051

var extensions = map[string]string{
	"image/jpeg": ".jpg", "image/png": ".png", "image/webp": ".webp", "video/mp4": ".mp4", "video/3gpp": ".3gp",
	"audio/aac": ".aac", "audio/amr": ".amr", "audio/mpeg": ".mp3", "audio/mp4": ".m4a", "audio/ogg": ".ogg", "application/pdf": ".pdf",
}

// text returns what an agent reads of a message. It is empty for an unknown type.
func (in *incoming) text() string {
	var parts []string
	switch in.Type {
	case "text":
		return in.Text.Body
	case "image", "video", "document":
		return cmp.Or(in.Image, in.Video, in.Document).Caption
	case "button":
		return in.Button.Text
	case "interactive":
		row := in.Interactive.Row
		if strings.HasSuffix(row.Title, "…") && row.Description != "" { // the label was too long for the title
			row.Title = ""
		}
		return lines(in.Interactive.Button.Title, row.Title, row.Description, in.Interactive.Form.Answers)
	case "location":
		if l := in.Location; l != nil {
			return lines("[Location]", l.Name, l.Address, fmt.Sprintf("https://www.openstreetmap.org/?mlat=%.6f&mlon=%.6f", l.Latitude, l.Longitude))
		}
	case "contacts":
		for _, c := range in.Contacts {
			parts = append(parts, "[Contact] "+c.Name.Full, c.Org.Company)
			for _, p := range c.Phones {
				parts = append(parts, p.Phone)
			}
			for _, e := range c.Emails {
				parts = append(parts, e.Email)
			}
		}
	case "order":
		parts = []string{"[Order]", in.Order.Text}
		for _, item := range in.Order.Items {
			parts = append(parts, fmt.Sprintf("%d × %s, %.2f %s each", item.Quantity, item.Product, item.Price, item.Currency))
		}
	case "reaction":
		if in.Reaction.Emoji == "" {
			return "[The customer removed a reaction]"
		}
		return "[Reaction] " + in.Reaction.Emoji
	case "edit":
		if in.Edit.Message != nil {
			return "[Edited] " + in.Edit.Message.text()
		}
	case "revoke":
		return "[The customer deleted a message]"
	case "system":
		return "[WhatsApp] " + in.System.Body
	}
	return lines(parts...)
}

// lines joins the parts that are not empty.
func lines(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), "\n")
}
