package export

import (
	"bytes"
	_ "embed"
	"fmt"
	"html/template"
	"strconv"
	"time"

	"parley/engine/locale"
	"parley/gateway/protocol"
	"parley/internal/zone"
)

//go:embed page.html
var layoutText string

var layout = template.Must(template.New("page").Parse(layoutText))

// page is what the template shows.
type page struct {
	*protocol.CustomerData
	Language string
	words    map[string]string
	zone     *time.Location
}

// Page returns the data as an HTML page that needs no other file. language is one for which HasLanguage is true; if it is empty, the page has that of
// the customer's newest conversation, or English.
func (x Exporter) Page(data *protocol.CustomerData, language string) ([]byte, error) {
	if n := len(data.Conversations); language == "" && n > 0 {
		language = data.Conversations[n-1].Language
	}
	language, _ = locale.Match(languages[:], language, "en")
	var out bytes.Buffer
	err := layout.Execute(&out, &page{CustomerData: data, Language: language, words: wordsOf(language), zone: zone.OrUTC(data.Zone)})
	return out.Bytes(), err
}

// Direction returns the direction of the page's language.
func (p *page) Direction() string { return locale.Direction(p.Language) }

// T returns a text in the language of the page.
func (p *page) T(key string) (string, error) {
	text, ok := p.words[key]
	if !ok {
		return "", fmt.Errorf("export: no text %q", key)
	}
	return text, nil
}

// Time writes a time in the order of ISO 8601, which is the same in all languages.
func (p *page) Time(ms int64) string {
	return time.UnixMilli(ms).In(p.zone).Format(time.DateTime)
}

// Value writes the value of an attribute.
func (p *page) Value(value any) string {
	switch v := value.(type) {
	case bool:
		if v {
			return p.words["yes"]
		}
		return p.words["no"]
	case float64:
		return strconv.FormatFloat(v, 'f', -1, 64)
	default:
		return fmt.Sprint(v)
	}
}

// Size writes the size of a file in kilobytes, rounded up, or in bytes if it is less than one.
func (p *page) Size(bytes int64) string {
	if bytes < 1000 {
		return fmt.Sprintf("%d B", bytes)
	}
	return fmt.Sprintf("%d kB", (bytes+999)/1000)
}

// row is a line of a list of facts. It is not shown if it has no value.
type row struct {
	Name   string
	Values []string
}

// Row returns the line for the text of key. value is a string or a list of them.
func (p *page) Row(key string, value any) (row, error) {
	name, err := p.T(key)
	values, _ := value.([]string)
	if one, _ := value.(string); one != "" {
		values = []string{one}
	}
	return row{name, values}, err
}

// Values returns a line for each attribute, and after them one with all earlier values.
func (p *page) Values(present, earlier []protocol.DataValue) []row {
	var rows []row
	for _, v := range present {
		rows = append(rows, row{v.Name, []string{p.Value(v.Value)}})
	}
	replaced := row{Name: p.words["earlierValues"]}
	for _, v := range earlier {
		replaced.Values = append(replaced.Values, v.Name+": "+p.Value(v.Value))
	}
	return append(rows, replaced)
}

// AllRecords returns the main record and then the others.
func (p *page) AllRecords() []protocol.DataRecord {
	return append([]protocol.DataRecord{p.Customer}, p.Records...)
}
