package whatsapptest

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// Object is an object of JSON.
type Object = map[string]any

// schema checks a decoded value of JSON.
type schema func(v any) error

// fields are the properties of an object. A name that ends with ? is optional.
type fields map[string]schema

func object(want fields) schema {
	return func(v any) error {
		o, ok := v.(Object)
		if !ok {
			return fmt.Errorf("%v is not an object", v)
		}
		for name := range o {
			if want[name] == nil && want[name+"?"] == nil {
				return fmt.Errorf("%s is not allowed", name)
			}
		}
		for name, check := range want {
			name, optional := strings.CutSuffix(name, "?")
			if value, given := o[name]; given || !optional {
				if err := check(value); err != nil {
					return fmt.Errorf("%s: %w", name, err)
				}
			}
		}
		return nil
	}
}

func array(most int, item schema) schema {
	return func(v any) error {
		all, _ := v.([]any)
		if len(all) == 0 || len(all) > most {
			return fmt.Errorf("%d items, not 1 to %d", len(all), most)
		}
		for _, one := range all {
			if err := item(one); err != nil {
				return err
			}
		}
		return nil
	}
}

func text(most int) schema {
	return func(v any) error {
		if s, _ := v.(string); strings.TrimSpace(s) == "" || utf8.RuneCountInString(s) > most {
			return fmt.Errorf("%.40v is not a text of 1 to %d characters", v, most)
		}
		return nil
	}
}

func pattern(expr string) schema {
	re := regexp.MustCompile("^(" + expr + ")$")
	return func(v any) error {
		if s, _ := v.(string); !re.MatchString(s) {
			return fmt.Errorf("%v does not match %s", v, expr)
		}
		return nil
	}
}

func flag(v any) error {
	if _, ok := v.(bool); !ok {
		return fmt.Errorf("%v is not a boolean", v)
	}
	return nil
}

// byType selects the other fields of an object by its field type.
func byType(types map[string]fields) schema {
	return func(v any) error {
		o, _ := v.(Object)
		name, _ := o["type"].(string)
		if types[name] == nil {
			return fmt.Errorf("the type %q is unknown", name)
		}
		want := fields{"type": pattern(name)}
		maps.Copy(want, types[name])
		return object(want)(v)
	}
}

var (
	digits     = pattern(`\d+`)
	link       = object(fields{"link": pattern(`https?://\S+`)})
	body       = object(fields{"text": text(1024)})
	parameters = array(100, byType(map[string]fields{
		"text":  {"text": pattern(`[^\n\t]+`), "parameter_name?": pattern(`[a-z_][a-z_0-9]*`)},
		"image": {"image": link}, "video": {"video": link}, "document": {"document": link}, "coupon_code": {"coupon_code": text(20)},
	}))
)

// contents are the schemas of the field that the type of a message names.
var contents = map[string]schema{
	"text":     object(fields{"body": text(4096), "preview_url?": flag}),
	"image":    object(fields{"id": digits, "caption?": text(1024)}),
	"video":    object(fields{"id": digits, "caption?": text(1024)}),
	"audio":    object(fields{"id": digits}),
	"document": object(fields{"id": digits, "caption?": text(1024), "filename?": text(240)}),
	"interactive": byType(map[string]fields{
		"button": {"body": body, "action": object(fields{
			"buttons": array(3, object(fields{"type": pattern("reply"), "reply": object(fields{"id": text(256), "title": text(20)})})),
		})},
		"list": {"body": body, "action": object(fields{"button": text(20), "sections": array(1, object(fields{
			"rows": array(10, object(fields{"id": text(200), "title": text(24), "description?": text(72)})),
		}))})},
	}),
	"template": object(fields{
		"name": text(512), "language": object(fields{"policy": pattern("deterministic"), "code": text(10)}),
		"components?": array(12, byType(map[string]fields{
			"header": {"parameters": parameters}, "body": {"parameters": parameters},
			"button": {"sub_type": pattern("quick_reply|url|copy_code"), "index": pattern(`\d`), "parameters": parameters},
		})),
	}),
}

// media are the formats and sizes of files that are not documents.
var media = map[string]struct {
	types []string
	most  int
}{
	"image": {[]string{"image/jpeg", "image/png"}, 5 << 20},
	"video": {[]string{"video/mp4", "video/3gpp"}, 16 << 20},
	"audio": {[]string{"audio/aac", "audio/amr", "audio/mpeg", "audio/mp4", "audio/ogg"}, 16 << 20},
}

// check returns a message that is valid.
func (s *Server) check(m Object) (sent Sent, err error) {
	sent.Type, _ = m["type"].(string)
	if contents[sent.Type] == nil {
		return sent, fmt.Errorf("the type %q is unknown", sent.Type)
	}
	address, format := "to", pattern(`\+\d+`) // without the plus, Meta may choose another country
	if m["to"] == nil {
		address, format = "recipient", pattern(`[A-Z]{2}\.(ENT\.)?[A-Za-z0-9]{1,128}`)
	}
	if err := object(fields{
		"messaging_product": pattern("whatsapp"), "recipient_type": pattern("individual"), address: format,
		"type": text(20), sent.Type: contents[sent.Type], "biz_opaque_callback_data?": text(512),
	})(m); err != nil {
		return sent, err
	}
	sent.To = m[address].(string)
	sent.Reference, _ = m["biz_opaque_callback_data"].(string)
	content, err := json.Marshal(m[sent.Type])
	sent.Content = string(content)
	if mediaID, ok := m[sent.Type].(Object)["id"].(string); ok {
		sent.File = s.file(mediaID)
		if limit, ok := media[sent.Type]; sent.File.Type == "" || ok && (len(sent.File.Data) > limit.most || !slices.Contains(limit.types, sent.File.Type)) {
			return sent, fmt.Errorf("the file %s (%s, %d bytes) cannot be sent as %s", mediaID, sent.File.Type, len(sent.File.Data), sent.Type)
		}
	}
	return sent, err
}
