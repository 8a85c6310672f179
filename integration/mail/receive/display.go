package receive

import (
	"bytes"
	"encoding/base64"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"sync"

	"github.com/jhillyerd/enmime/v2"
	"github.com/microcosm-cc/bluemonday"

	"parley/internal/htmlguard"
	"parley/internal/pixels"
)

// Displayed is a message as a mail program would show it. All texts are valid UTF-8.
type Displayed struct {
	Headers []Header
	HTML    string // sanitised; empty if the message has none
	Text    string // the plain text; the source if the message cannot be read
	Cut     bool   // something is shortened
}

// Header is one header of a message.
type Header struct{ Name, Value string }

// Limits of a displayed message.
const (
	maxHeaderBytes = 256 << 10
	maxEmbedded    = 8 << 20 // bytes of the addresses of all pictures
)

// Display prepares any bytes for display.
func Display(raw []byte) Displayed {
	var d Displayed
	raw, d.Cut = newRoom().bound(raw)
	message := withoutPreface(raw)
	d.readHeaders(message)
	root, err := read(message)
	if err != nil || len(d.Headers) == 0 {
		d.Text = d.text(raw, "", maxBody)
		return d
	}
	var html, plain []string
	htmlRoom, plainRoom := maxBody+maxEmbedded, maxBody
	pictures := map[string][]byte{}
	root.DepthMatchFirst(func(p *enmime.Part) bool {
		switch shown := p.FirstChild == nil && p.Disposition != "attachment"; {
		case shown && p.ContentType == "text/html":
			html, htmlRoom = append(html, d.text(p.Content, charsetOf(p), htmlRoom)), htmlRoom-len(p.Content)
		case shown && (p.ContentType == "text/plain" || p.ContentType == "" && p.FileName == ""):
			plain, plainRoom = append(plain, d.text(p.Content, charsetOf(p), plainRoom)), plainRoom-len(p.Content)
		case p.ContentID != "":
			pictures[p.ContentID] = p.Content
		}
		return false
	})
	d.HTML = d.embed(sanitise(strings.Join(html, "\n")), pictures)
	d.Text = strings.Join(plain, "\n\n")
	if d.HTML == "" && strings.TrimSpace(d.Text) == "" { // the text may be inside a signature or a winmail.dat
		if m, err := Parse(raw); err == nil {
			d.Text = strings.TrimSpace(m.Text + "\n\n" + m.Quoted)
		}
	}
	return d
}

// sanitise returns the safe part of a page, or "" if it is too costly for the sanitiser or for the
// agent's browser.
func sanitise(page string) string {
	page, err := new(htmlguard.Budget).Check(page)
	if err != nil {
		return ""
	}
	// The sanitised page may have lost tags that closed others.
	page, err = new(htmlguard.Budget).Check(policy().Sanitize(page))
	if err != nil {
		return ""
	}
	return strings.TrimSpace(page)
}

// text decodes up to room bytes.
func (d *Displayed) text(data []byte, charset string, room int) string {
	if room = max(room, 0); len(data) > room {
		data, d.Cut = data[:room], true
	}
	return clean(decode(data, charset))
}

var headerLine = regexp.MustCompile(`^([!-9;-~]+)[ \t]*:`)

// readHeaders reads the headers in their order, which the parser does not keep. It stops at the first line that is none.
func (d *Displayed) readHeaders(message []byte) {
	var names []string
	var values [][]byte
	size := 0
	for l := range bytes.Lines(message) {
		line := bytes.TrimRight(l, "\r\n")
		name := headerLine.FindSubmatch(line)
		if name == nil && (len(names) == 0 || len(line) == 0 || line[0] != ' ' && line[0] != '\t') {
			break
		}
		if size += len(l); size > maxHeaderBytes {
			d.Cut = true
			break
		}
		if name != nil {
			names, values, line = append(names, string(name[1])), append(values, nil), line[len(name[0]):]
		}
		values[len(values)-1] = append(values[len(values)-1], line...)
	}
	for i, name := range names {
		d.Headers = append(d.Headers, Header{name, oneLine(decoded(decode(values[i], "")))})
	}
}

// pictureAddress is the address of a picture in sanitised HTML, where no text or value contains a quotation mark.
var pictureAddress = regexp.MustCompile(` src="(cid:|data:[^",]*,)([^"]*)"`)

var pictureType = regexp.MustCompile(`^image/(png|jpeg|gif|webp)$`)

// embed replaces the addresses of attached pictures by their content. It leaves out the pictures
// that have too many pixels, or may have.
func (d *Displayed) embed(html string, pictures map[string][]byte) string {
	room := maxEmbedded
	return pictureAddress.ReplaceAllStringFunc(html, func(attribute string) string {
		address := pictureAddress.FindStringSubmatch(attribute)
		name, _ := url.PathUnescape(address[2])
		data := pictures[name]
		if address[1] != "cid:" {
			data, _ = base64.RawStdEncoding.DecodeString(strings.TrimRight(name, "="))
		}
		kind := http.DetectContentType(data)
		if !pictureType.MatchString(kind) {
			return ""
		}
		if room -= base64.StdEncoding.EncodedLen(len(data)); room < 0 {
			d.Cut = true
			return ""
		}
		if _, _, err := pixels.Size(bytes.NewReader(data)); err != nil {
			return ""
		}
		return ` src="data:` + kind + ";base64," + base64.StdEncoding.EncodeToString(data) + `"`
	})
}

// plainStyle is the value of a style that loads nothing: words, numbers and colours, and no other function.
var plainStyle = regexp.MustCompile(`^(?:[\pL\pN\s#%.,'"!/+_-]|(?:rgb|hsl)a?\([\d\s%.,/]*\))*$`)

// policy allows text, tables, links, attached pictures and the styles of single elements.
var policy = sync.OnceValue(func() *bluemonday.Policy {
	p := bluemonday.NewPolicy()
	elements := strings.Fields(`a abbr address article aside b bdi bdo big blockquote br caption center cite code col colgroup dd del div dl dt em
		figcaption figure font footer h1 h2 h3 h4 h5 h6 header hr i ins kbd li main mark ol p pre q s section small span strike strong sub sup
		table tbody td tfoot th thead tr tt u ul`)
	p.AllowElements(elements...)
	p.AllowNoAttrs().OnElements(elements...)
	p.AllowAttrs(strings.Fields(`align alt bgcolor border cellpadding cellspacing color colspan dir face height lang rowspan size start title
		type valign value width`)...).Globally()
	p.AllowStyles(strings.Fields(`background background-color border border-bottom border-collapse border-color border-left border-radius
		border-right border-spacing border-style border-top border-width color direction display float font font-family font-size font-style
		font-weight height letter-spacing line-height list-style-type margin margin-bottom margin-left margin-right margin-top max-width
		min-width padding padding-bottom padding-left padding-right padding-top text-align text-decoration text-indent text-transform
		vertical-align white-space width word-break`)...).MatchingHandler(plainStyle.MatchString).Globally()
	p.AllowAttrs("href").Matching(regexp.MustCompile(`(?i)^\s*(https?://|mailto:|tel:)`)).OnElements("a")
	p.AllowAttrs("src").Matching(regexp.MustCompile(`^(cid:|data:image/(png|jpeg|gif|webp);base64,)`)).OnElements("img")
	p.AllowURLSchemes("http", "https", "mailto", "tel", "cid", "data")
	p.RequireNoReferrerOnLinks(true)
	return p.AddTargetBlankToFullyQualifiedLinks(true)
})
