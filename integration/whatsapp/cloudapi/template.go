package cloudapi

import (
	"context"
	"encoding/json"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Template is an approved message, which may also be sent outside the 24-hour window.
type Template struct {
	Name     string
	Language string // such as en_US
	Category string // marketing or utility

	// Text has header, body, footer and buttons, with each parameter as {{name}}. Those of the body have Meta's names, such as 1 or
	// order_id. The others are header.1, header.image and button.0.
	Text       string
	Parameters []string          // their names, in the order of the text
	Examples   map[string]string // by name, for those parameters that have one

	components []component
}

// component is a part of a template that takes parameters.
type component struct {
	kind     string // header, body or button
	subType  string // of a button
	index    int    // of a button
	format   string // the type of its parameters: text, image, video, document or coupon_code
	prefix   string // of the parameters' names in Template.Text
	names    []string
	examples map[string]string // by name, without the prefix
}

// definition is a template as the Graph API lists it.
type definition struct {
	Name, Language, Category, Status string
	Components                       []struct {
		Type, Format, Text string
		Example            json.RawMessage
		Buttons            []struct {
			Type, Text, URL string
			Example         json.RawMessage
		}
	}
}

// An account may have 6,000 templates.
const (
	templatesPerPage = 200
	maxTemplatePages = 30
)

// Templates returns the approved templates that can be filled with texts and links.
func (c *Client) Templates(ctx context.Context) ([]Template, error) {
	query := url.Values{"status": {"APPROVED"}, "fields": {"name,language,category,status,components"}, "limit": {strconv.Itoa(templatesPerPage)}}
	var all []Template
	for range maxTemplatePages {
		var page struct {
			Data   []definition
			Paging struct {
				Next    string // not requested, because it could lead the access token to another host
				Cursors struct{ After string }
			}
		}
		if err := c.get(ctx, c.AccountID+"/message_templates?"+query.Encode(), &page); err != nil {
			return nil, err
		}
		for _, d := range page.Data {
			if t, ok := d.template(); ok {
				all = append(all, t)
			}
		}
		if page.Paging.Next == "" {
			break
		}
		query.Set("after", page.Paging.Cursors.After)
	}
	return all, nil
}

var placeholder = regexp.MustCompile(`\{\{\s*([\w.]+)\s*\}\}`)

// template returns false for a template that is not approved, or that needs more than texts and links, such as a carousel.
func (d definition) template() (Template, bool) {
	t := Template{Name: d.Name, Language: d.Language, Category: strings.ToLower(d.Category), Examples: map[string]string{}}
	for _, c := range d.Components {
		switch format := strings.ToLower(c.Format); {
		case c.Type == "HEADER" && format == "text":
			t.add(c.Text, component{kind: "header", format: format, prefix: "header.", examples: textExamples(c.Example)})
		case c.Type == "HEADER" && (format == "image" || format == "video" || format == "document"):
			t.add("{{"+format+"}}", component{kind: "header", format: format, prefix: "header."})
		case c.Type == "BODY" || c.Type == "FOOTER":
			t.add(c.Text, component{kind: "body", format: "text", examples: textExamples(c.Example)})
		case c.Type == "BUTTONS":
			for i, b := range c.Buttons {
				button, value := component{kind: "button", index: i, prefix: "button."}, fmt.Sprintf("{{%d}}", i)
				button.examples = map[string]string{strconv.Itoa(i): buttonExample(b.Example, b.URL)}
				switch b.Type {
				case "URL":
					button.subType, button.format = "url", "text"
					t.add(b.Text+": "+placeholder.ReplaceAllLiteralString(b.URL, value), button)
				case "COPY_CODE":
					button.subType, button.format = "copy_code", "coupon_code"
					t.add("["+value+"]", button)
				case "QUICK_REPLY", "PHONE_NUMBER", "VOICE_CALL":
					t.add("["+b.Text+"]", button)
				default:
					return t, false
				}
			}
		default:
			return t, false
		}
	}
	return t, d.Status == "APPROVED" && d.Category != "AUTHENTICATION"
}

// add appends a paragraph to the text, and notes its parameters.
func (t *Template) add(text string, c component) {
	if t.Text != "" {
		t.Text += "\n\n"
	}
	t.Text += placeholder.ReplaceAllStringFunc(text, func(p string) string {
		name := placeholder.FindStringSubmatch(p)[1]
		if !slices.Contains(c.names, name) {
			c.names, t.Parameters = append(c.names, name), append(t.Parameters, c.prefix+name)
		}
		if example := c.examples[name]; example != "" {
			t.Examples[c.prefix+name] = example
		}
		return "{{" + c.prefix + name + "}}"
	})
	if len(c.names) > 0 {
		slices.SortStableFunc(c.names, func(a, b string) int { return position(a) - position(b) })
		t.components = append(t.components, c)
	}
}

// position returns the number of a positional parameter, and 0 for a named one.
func position(name string) int {
	n, _ := strconv.Atoi(name)
	return n
}

// Filled returns the message that Template.Fill has encoded.
func Filled(encoded string) (Content, error) {
	c := Content{kind: "template"}
	err := json.Unmarshal([]byte(encoded), &c.fields)
	return c, err
}

// Fill returns the message for the values of the parameters in a form that can be stored, and the text that the customer will read.
func (t Template) Fill(values map[string]string) (encoded, text string, _ error) {
	for name := range values {
		if !slices.Contains(t.Parameters, name) {
			return "", "", failed("The template has no parameter %.40q.", name)
		}
	}
	fields := object{"name": t.Name, "language": object{"policy": "deterministic", "code": t.Language}}
	var components []object
	for _, c := range t.components {
		var parameters []object
		for _, name := range c.names {
			p, err := c.parameter(name, values[c.prefix+name])
			if err != nil {
				return "", "", err
			}
			parameters = append(parameters, p)
		}
		filled := object{"type": c.kind, "parameters": parameters}
		if c.kind == "button" {
			filled["sub_type"], filled["index"] = c.subType, strconv.Itoa(c.index)
		}
		components = append(components, filled)
		fields["components"] = components
	}
	text = placeholder.ReplaceAllStringFunc(t.Text, func(p string) string { return values[strings.Trim(p, "{}")] })
	raw, _ := json.Marshal(fields) // it has only strings, maps and slices
	return string(raw), text, nil
}

func (c component) parameter(name, value string) (object, error) {
	switch {
	case strings.TrimSpace(value) == "":
		return nil, failed("The parameter %s needs a value.", c.prefix+name)
	case strings.ContainsAny(value, "\r\n\t") || strings.Contains(value, "     ") || length(value) > maxBody:
		return nil, failed("The parameter %s must be one line of at most %d characters, without tabs or five spaces in a row.", c.prefix+name, maxBody)
	}
	p := object{"type": c.format, c.format: value}
	switch {
	case c.kind == "header" && c.format != "text":
		if u, err := url.Parse(value); err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Host == "" {
			return nil, failed("The parameter %s must be the public address of a file, such as https://example.org/file.", c.prefix+name)
		}
		p[c.format] = object{"link": value}
	case c.kind != "button" && position(name) == 0:
		p["parameter_name"] = name
	}
	return p, nil
}
