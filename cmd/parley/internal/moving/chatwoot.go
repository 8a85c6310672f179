package moving

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"parley/service/htmlconv"
)

// chatwoot reads an account through Chatwoot's application API.
type chatwoot struct {
	account
	address   string
	inboxes   map[int64]chatwootInbox // with their names in the centre; 0 = that of conversations whose inbox is gone
	websites  []string                // the names of the inboxes with a widget
	undefined int                     // custom attributes that have values and no definition
}

// Chatwoot returns an account as a source. token is the access token of an administrator.
func Chatwoot(c *http.Client, address string, number int, token string) Source {
	s := &chatwoot{address: strings.TrimRight(address, "/")}
	// Rack reads the header as api_access_token. nginx drops headers with underscores.
	s.api = newRemote(c, fmt.Sprintf("%s/api/v1/accounts/%d", s.address, number), "Api-Access-Token", token)
	s.prefix, s.leftOut = fmt.Sprintf("chatwoot:%s/%d/", hostOf(address), number), chatwootLeftOut
	return s
}

// payload is the envelope of most of Chatwoot's lists.
type payload[T any] struct{ Payload []T }

type chatwootInbox struct {
	ID           int64
	Name, Medium string
	Channel      string `json:"channel_type"`
}

const chatwootWidget = "Channel::WebWidget"

type chatwootAgent struct {
	ID          int64
	Name, Email string
	Shown       string `json:"available_name"` // to customers
}

type chatwootTeam struct {
	ID   int64
	Name string
}

type chatwootLabel struct{ Title string }

type chatwootAttribute struct {
	ID    int64
	Key   string `json:"attribute_key"`
	Name  string `json:"attribute_display_name"`
	Model string `json:"attribute_model"`
}

type chatwootResponse struct {
	ID      int64
	Short   string `json:"short_code"`
	Content string
}

type chatwootPortal struct {
	Slug     string
	Archived bool
}

type chatwootArticle struct {
	ID                             int64
	Title, Content, Status, Locale string
	Slug                           string
	Category                       struct{ Name, Locale string }
}

// chatwootStorage is the beginning of the paths of the files that Chatwoot has stored.
const chatwootStorage = "/rails/active_storage/"

// File implements Source. Chatwoot names files by its public address, which may differ from the one that the import uses.
func (s *chatwoot) File(ctx context.Context, address string) ([]byte, error) {
	if u, err := url.Parse(address); err == nil && strings.HasPrefix(u.Path, chatwootStorage) {
		address = s.address + u.RequestURI()
	}
	return s.api.file(ctx, address, "/labels")
}

// Read implements Source.
func (s *chatwoot) Read(ctx context.Context, emit func(Record) error) error {
	s.begin(emit)
	s.inboxes, s.websites, s.undefined = map[int64]chatwootInbox{}, nil, 0
	if err := emitEach(ctx, s.send, s.agents, s.teams, s.definitions, s.articles); err != nil {
		return err
	}
	if err := s.conversations(ctx); err != nil {
		return err
	}
	return s.contacts(ctx)
}

// agents makes the members of each inbox members of a queue with its name.
func (s *chatwoot) agents(ctx context.Context) (all []Record, _ error) {
	var inboxes payload[chatwootInbox]
	if err := s.json(ctx, "/inboxes", &inboxes); err != nil {
		return nil, err
	}
	queues, names := map[int64][]string{}, distinctNames{}
	for _, inbox := range oldestFirst(inboxes.Payload, func(i chatwootInbox) int64 { return i.ID }) {
		var members payload[chatwootAgent]
		if err := s.json(ctx, fmt.Sprint("/inbox_members/", inbox.ID), &members); err != nil {
			return nil, err
		}
		inbox.Name = names.name(cmp.Or(inbox.Name, "Chatwoot"), maxName)
		s.inboxes[inbox.ID], all = inbox, append(all, Record{Inbox: inbox.Name})
		if inbox.Channel == chatwootWidget {
			s.websites = append(s.websites, inbox.Name)
		}
		for _, m := range members.Payload {
			queues[m.ID] = append(queues[m.ID], inbox.Name)
		}
	}
	s.inboxes[0] = chatwootInbox{Name: names.name("Chatwoot", maxName)}
	var agents []chatwootAgent
	err := s.json(ctx, "/agents", &agents)
	for _, a := range agents {
		s.logins[a.ID] = a.Email
		all = append(all, Record{Agent: &Agent{Login: s.login(a.ID), Name: cmp.Or(a.Shown, a.Name), Email: a.Email, Queues: queues[a.ID]}})
	}
	return all, err
}

func (s *chatwoot) login(agent int64) string {
	return cmp.Or(s.logins[agent], fmt.Sprint("chatwoot-", agent))
}

func (s *chatwoot) teams(ctx context.Context) (all []Record, _ error) {
	var teams []chatwootTeam
	if err := s.json(ctx, "/teams", &teams); err != nil {
		return nil, err
	}
	names := distinctNames{}
	for _, t := range oldestFirst(teams, func(t chatwootTeam) int64 { return t.ID }) {
		var members []chatwootAgent
		if err := s.json(ctx, fmt.Sprintf("/teams/%d/team_members", t.ID), &members); err != nil {
			return nil, err
		}
		team := &Team{Name: names.name(t.Name, maxTeamName)}
		for _, m := range members {
			team.Members = append(team.Members, s.login(m.ID))
		}
		all = append(all, Record{Team: team})
	}
	return all, nil
}

// definitions defines the attributes, and returns labels and canned responses.
func (s *chatwoot) definitions(ctx context.Context) (all []Record, _ error) {
	var labels payload[chatwootLabel]
	var attributes []chatwootAttribute
	var responses []chatwootResponse
	err := cmp.Or(s.json(ctx, "/labels", &labels), s.json(ctx, "/custom_attribute_definitions", &attributes), s.json(ctx, "/canned_responses", &responses))
	for _, l := range labels.Payload {
		all = append(all, Record{Label: l.Title})
	}
	s.attributes.define(sourceField{subject: ofConversation, key: "chatwoot_id"}, "Number in Chatwoot")
	s.attributes.define(sourceField{subject: ofCustomer, key: "phone"}, "Phone")
	for _, a := range oldestFirst(attributes, func(a chatwootAttribute) int64 { return a.ID }) {
		if subject := strings.TrimSuffix(a.Model, "_attribute"); subject == ofConversation || subject == ofCustomer {
			s.attributes.define(sourceField{subject: subject, key: a.Key, custom: true}, a.Name)
		} else {
			s.problem("attributes: %q is left out, because it belongs to neither conversations nor customers", a.Name)
		}
	}
	for _, r := range oldestFirst(responses, func(r chatwootResponse) int64 { return r.ID }) {
		all = append(all, s.cannedResponses(r.Short, r.Content, "")...)
	}
	return all, err
}

func (s *chatwoot) articles(ctx context.Context) (all []Record, _ error) {
	var portals payload[chatwootPortal]
	if err := s.json(ctx, "/portals", &portals); errors.Is(err, ErrGone) {
		return []Record{{Problem: "articles: the account has no help center"}}, nil
	} else if err != nil {
		return nil, err
	}
	seen := map[int64]bool{}
	for _, portal := range portals.Payload {
		for page, before := 1, -1; len(seen) > before; page++ {
			var articles payload[chatwootArticle]
			if err := s.json(ctx, fmt.Sprintf("/portals/%s/articles?page=%d", url.PathEscape(portal.Slug), page), &articles); err != nil {
				return nil, err
			}
			before = len(seen)
			for _, a := range articles.Payload {
				switch {
				case seen[a.ID]:
				case portal.Archived || a.Status == "archived":
					s.problem("articles: %q is left out, because it is archived", a.Title)
				default:
					all = append(all, s.article(sourceArticle{
						title: a.Title, text: a.Content, locale: cmp.Or(a.Locale, a.Category.Locale),
						draft: a.Status != "published", category: a.Category.Name, convert: htmlconv.ConvertMarkdown,
						path: "/hc/" + portal.Slug + "/articles/" + a.Slug,
					})...)
				}
				seen[a.ID] = true
			}
		}
	}
	return publishedFirst(all), nil
}

// pictureLink turns a picture in Markdown, which parley does not show, into a link.
func pictureLink(picture string) string {
	m := markdownPicture.FindStringSubmatch(picture)
	if m[1] == "" {
		return m[2]
	}
	return "[" + m[1] + "](" + m[2] + ")"
}
