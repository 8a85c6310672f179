package moving

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	"parley/engine/articles"
	"parley/engine/locale"
	"parley/engine/spelling"
	"parley/gateway/protocol"
	"parley/integration/mail/receive"
	"parley/service/htmlconv"
)

// Limits of the centre, in characters.
const (
	maxShort    = 50
	maxTeamName = 100
	maxArticle  = 20_000
)

// priorities has the priorities of Chatwoot and Zendesk other than the normal one.
var priorities = map[string]string{"urgent": "urgent", "high": "high", "low": "low"}

// variables has the variables of canned responses by their names in Chatwoot and Zendesk.
var variables = map[string]string{
	"contact.name": "customer.name", "contact.first_name": "customer.first_name", "contact.email": "customer.email",
	"agent.name": "agent.name", "conversation.id": "conversation.number",
	"ticket.requester.name": "customer.name", "ticket.requester.first_name": "customer.first_name", "ticket.requester.email": "customer.email",
	"current_user.name": "agent.name", "ticket.id": "conversation.number", "ticket.group.name": "queue.name",
}

var (
	variable  = regexp.MustCompile(`\{\{[^{}]*\}\}`)
	liquidTag = regexp.MustCompile(`(?s)\{%.*?%\}`)
	nonWord   = regexp.MustCompile(`[^\pL\pM\pN_]+`)
)

// distinctNames has the names that are taken, as the centre compares them. Objects take theirs in the order of their ids, so that a
// later run gives them the same ones.
type distinctNames map[string]bool

// take returns a free name of at most limit characters. If necessary, it has a number in the format of suffix.
func (d distinctNames) take(name string, limit int, suffix string) string {
	for n, end := 2, ""; ; n, end = n+1, fmt.Sprintf(suffix, n) {
		if free := receive.Limit(name, limit-len(end)) + end; !d[spelling.Login(free)] {
			d[spelling.Login(free)] = true
			return free
		}
	}
}

// name takes a name that people read.
func (d distinctNames) name(name string, limit int) string { return d.take(name, limit, " (%d)") }

// oldestFirst sorts objects by their ids.
func oldestFirst[T any](all []T, id func(T) int64) []T {
	slices.SortStableFunc(all, func(a, b T) int { return cmp.Compare(id(a), id(b)) })
	return all
}

// cannedResponses returns a canned response of another product for each queue; "" stands for everyone.
func (a *account) cannedResponses(title, text string, queues ...string) (all []Record) {
	text = variable.ReplaceAllStringFunc(text, func(v string) string {
		if ours := variables[strings.Trim(v, "{} ")]; ours != "" {
			return "{{" + ours + "}}"
		}
		a.problem("canned responses: %q: parley does not have the variable %q", title, v)
		return v
	})
	if tag := liquidTag.FindString(text); tag != "" {
		a.problem("canned responses: %q: parley shows Liquid tags such as %.60q as text", title, tag)
	}
	short := []rune(cmp.Or(strings.Trim(nonWord.ReplaceAllString(strings.ToLower(title), "-"), "-"), "response"))
	if n := len(short); n > maxShort { // titles that name categories differ at their ends
		short = slices.Concat(short[:maxShort/2-1], []rune{'-'}, short[n-maxShort/2:])
	}
	for _, queue := range queues {
		if a.responses[queue] == nil {
			a.responses[queue] = distinctNames{}
		}
		canned := protocol.CannedText{Short: a.responses[queue].take(string(short), maxShort, "-%d"), Text: text}
		all = append(all, Record{CannedResponse: &CannedResponse{CannedText: canned, Queue: queue}})
	}
	return all
}

// sourceArticle is an article of another product.
type sourceArticle struct {
	title, text, locale string
	category            string
	path                string                                                  // of its page
	convert             func(string, htmlconv.Options) (htmlconv.Result, error) // for the format of text
	draft               bool
	restricted          bool // only some readers have access
}

// articleText converts the text of an article, and returns the records of its pictures. These are
// named by their addresses, so that only those of new articles are downloaded.
func (a *account) articleText(from sourceArticle) (_ htmlconv.Result, pictures []Record, _ error) {
	base, err := url.Parse(a.api.base)
	if err != nil {
		return htmlconv.Result{}, nil, err
	}
	link := func(href string) string {
		u, err := base.Parse(href)
		if err != nil || !htmlconv.IsExternal(u.String()) {
			return ""
		}
		return u.String()
	}
	picture := func(src string) string {
		p := &Picture{Name: articles.PictureName(sha256.Sum256([]byte(src))), Hash: link(src)}
		if _, embedded := htmlconv.DecodeDataURL(src); embedded {
			p.Hash = src
		}
		pictures = append(pictures, Record{Picture: p})
		return articles.PictureScheme + p.Name
	}
	converted, err := from.convert(from.text, htmlconv.Options{Picture: picture, Link: link})
	return converted, pictures, err
}

// article returns the pictures and the parts of an article.
func (a *account) article(from sourceArticle) (parts []Record) {
	state := protocol.ArticlePublished
	switch {
	case from.draft:
		state = protocol.ArticleDraft
	case from.restricted:
		state = protocol.ArticleInternal
		a.problem("articles: %q is for all agents and no customers, because only some readers had access to it", from.title)
	}
	converted, pictures, err := a.articleText(from)
	if err != nil {
		a.problem("articles: %q is left out: %v", from.title, err)
		return nil
	}
	for _, warning := range converted.Warnings() {
		a.problem("articles: in %q, %s", from.title, warning)
	}
	language := cmp.Or(locale.Normalize(from.locale), from.locale)
	for titles, rest := (distinctNames{}), converted.Text; len(parts) == 0 || !spelling.Blank(rest); {
		part := protocol.Article{Title: titles.name(from.title, maxName), Language: language, State: state}
		part.Category = new(receive.Limit(from.category, maxCategoryName))
		part.Text, rest = cut(rest, maxArticle)
		parts = append(parts, articleRecord(Article{Article: part}))
	}
	first := parts[0].anyArticle()
	first.Paths = map[string]string{from.path: ""}
	first.anchors = converted.Anchors
	return append(pictures, parts...)
}

// publishedFirst orders the records of articles so that drafts do not take the room of published ones in a full knowledge base.
func publishedFirst(all []Record) []Record {
	var published, others []Record
	for _, r := range all {
		if r.UnpublishedArticle == nil {
			published = append(published, r)
		} else {
			others = append(others, r)
		}
	}
	return append(published, others...)
}

// unknownBot is the name of a bot of which the source has none.
const unknownBot = "Bot"

// fileName returns the last part of the path of an address, or "".
func fileName(address string) string {
	if u, err := url.Parse(address); err == nil && u.Path != "" {
		return path.Base(u.Path)
	}
	return ""
}

// locationText describes a place as the WhatsApp channel does.
func locationText(name string, latitude, longitude any) string {
	return joined("\n", "[Location]", name, fmt.Sprintf("https://www.openstreetmap.org/?mlat=%s&mlon=%s", textOf(latitude), textOf(longitude)))
}

// joined joins the texts that are not empty.
func joined(separator string, texts ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(texts), func(s string) bool { return s == "" }), separator)
}

func textOf(value any) string {
	switch v := value.(type) {
	case nil:
		return ""
	case string:
		return v
	}
	data, _ := json.Marshal(withFloats(value)) // it was decoded from JSON
	return string(data)
}

// field returns a nested field of a JSON value, or nil.
func field(value any, names ...string) any {
	for _, name := range names {
		object, _ := value.(map[string]any)
		value = object[name]
	}
	return value
}

// elements returns the elements of a JSON array. Any other value but null is its own only element.
func elements(value any) []any {
	if list, isList := value.([]any); isList || value == nil {
		return list
	}
	return []any{value}
}

// hostOf returns the part of an address that identifies an installation.
func hostOf(address string) string {
	_, host, _ := strings.Cut(strings.ToLower(strings.TrimRight(address, "/")), "://")
	return host
}
