package moving

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
)

// chatwoot reads an account through Chatwoot's application API.
type chatwoot struct {
	api     *remote
	address string
	prefix  string           // of the ids of its objects
	logins  map[int64]string // of the present agents
	inboxes map[int64]string
}

// Chatwoot returns an account as a source. token is the access token of an administrator.
func Chatwoot(c *http.Client, address string, account int, token string) Source {
	address = strings.TrimRight(address, "/")
	return &chatwoot{
		address: address,
		// Rack reads the header as api_access_token. nginx drops headers with underscores.
		api:    newRemote(c, fmt.Sprintf("%s/api/v1/accounts/%d", address, account), "Api-Access-Token", token),
		prefix: fmt.Sprintf("chatwoot:%s/%d/", hostOf(address), account), logins: map[int64]string{}, inboxes: map[int64]string{},
	}
}

// payload is the envelope of most of Chatwoot's lists.
type payload[T any] struct{ Payload []T }

// chatwootObject has the fields of agents, teams, inboxes, labels, portals and senders.
type chatwootObject struct {
	ID                             int64
	Name, Email, Title, Slug, Type string
}

// File implements Source. Chatwoot names files by its public address, which may differ from the one that the import uses.
func (s *chatwoot) File(ctx context.Context, address string) ([]byte, error) {
	if u, err := url.Parse(address); err == nil && strings.HasPrefix(u.Path, "/rails/active_storage/") {
		address = s.address + u.RequestURI()
	}
	return s.api.file(ctx, address)
}

// Read implements Source.
func (s *chatwoot) Read(ctx context.Context, emit func(Record) error) error {
	if err := emitEach(ctx, emit, s.agents, s.teams, s.definitions, s.articles); err != nil {
		return err
	}
	if err := s.conversations(ctx, emit); err != nil {
		return err
	}
	return s.contacts(ctx, emit)
}

// agents makes the members of each inbox members of a queue with its name.
func (s *chatwoot) agents(ctx context.Context) (all []Record, _ error) {
	var inboxes payload[chatwootObject]
	if err := s.api.json(ctx, "/inboxes", &inboxes); err != nil {
		return nil, err
	}
	queues := map[int64][]string{}
	for _, inbox := range inboxes.Payload {
		var members payload[chatwootObject]
		if err := s.api.json(ctx, fmt.Sprint("/inbox_members/", inbox.ID), &members); err != nil {
			return nil, err
		}
		s.inboxes[inbox.ID], all = inbox.Name, append(all, Record{Inbox: inbox.Name})
		for _, m := range members.Payload {
			queues[m.ID] = append(queues[m.ID], inbox.Name)
		}
	}
	var agents []chatwootObject
	err := s.api.json(ctx, "/agents", &agents)
	for _, a := range agents {
		s.logins[a.ID] = a.Email
		all = append(all, Record{Agent: &Agent{Login: s.login(a.ID), Name: a.Name, Email: a.Email, Queues: queues[a.ID]}})
	}
	return all, err
}

func (s *chatwoot) login(agent int64) string {
	return cmp.Or(s.logins[agent], fmt.Sprint("chatwoot-", agent))
}

func (s *chatwoot) teams(ctx context.Context) (all []Record, _ error) {
	var teams []chatwootObject
	if err := s.api.json(ctx, "/teams", &teams); err != nil {
		return nil, err
	}
	for _, t := range teams {
		var members []chatwootObject
		if err := s.api.json(ctx, fmt.Sprintf("/teams/%d/team_members", t.ID), &members); err != nil {
			return nil, err
		}
		team := &Team{Name: t.Name}
		for _, m := range members {
			team.Members = append(team.Members, s.login(m.ID))
		}
		all = append(all, Record{Team: team})
	}
	return all, nil
}

// definitions returns labels, attributes and canned responses.
func (s *chatwoot) definitions(ctx context.Context) ([]Record, error) {
	var labels payload[chatwootObject]
	var attributes []struct {
		Key   string `json:"attribute_key"`
		Name  string `json:"attribute_display_name"`
		Model string `json:"attribute_model"`
	}
	var responses []struct {
		Short   string `json:"short_code"`
		Content string
	}
	err := cmp.Or(s.api.json(ctx, "/labels", &labels), s.api.json(ctx, "/custom_attribute_definitions", &attributes), s.api.json(ctx, "/canned_responses", &responses))
	all := []Record{textAttribute("conversation", "chatwoot_id", "Number in Chatwoot"), textAttribute("contact", "phone", "Phone")}
	for _, l := range labels.Payload {
		all = append(all, Record{Label: l.Title})
	}
	for _, a := range attributes {
		all = append(all, textAttribute(strings.TrimSuffix(a.Model, "_attribute"), a.Key, a.Name))
	}
	for _, r := range responses {
		all = append(all, cannedResponse(r.Short, r.Content)...)
	}
	return all, err
}

func (s *chatwoot) articles(ctx context.Context) (all []Record, _ error) {
	var portals payload[chatwootObject]
	if err := s.api.json(ctx, "/portals", &portals); errors.Is(err, ErrGone) {
		return []Record{{Problem: "articles: the account has no help center"}}, nil
	} else if err != nil {
		return nil, err
	}
	seen := map[int64]bool{}
	for _, portal := range portals.Payload {
		for page, before := 1, -1; len(seen) > before; page++ {
			var articles payload[struct {
				ID                             int64
				Title, Content, Status, Locale string
				Category                       struct{ Locale string }
			}]
			if err := s.api.json(ctx, fmt.Sprintf("/portals/%s/articles?page=%d", url.PathEscape(portal.Slug), page), &articles); err != nil {
				return nil, err
			}
			before = len(seen)
			for _, a := range articles.Payload {
				if !seen[a.ID] {
					all = append(all, article(a.Title, a.Content, cmp.Or(a.Locale, a.Category.Locale), a.Status == "published"))
				}
				seen[a.ID] = true
			}
		}
	}
	return all, nil
}
