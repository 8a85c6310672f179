package moving

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"

	"parley/gateway/protocol"
	"parley/integration/mail/receive"
	"parley/service/htmlconv"
)

// ZendeskAccess is a confidential OAuth client, or else an access token, which cannot be renewed.
type ZendeskAccess struct{ ClientID, ClientSecret, Token string }

// zendeskInbox has all conversations.
const zendeskInbox = "Zendesk"

// zendesk reads an account through the API of Zendesk Support.
type zendesk struct {
	account
	groups       map[int64]string // names in the centre; 0 = that of the queue for tickets without a group
	ticketFields map[int64]zendeskField

	assignees struct {
		sync.Mutex
		all map[int64]bool // nil = not read yet
	}
}

// Zendesk returns an account as a source.
func Zendesk(c *http.Client, address string, access ZendeskAccess) Source {
	s := &zendesk{}
	s.prefix, s.leftOut = "zendesk:"+hostOf(address)+"/", zendeskLeftOut
	s.api = newRemote(c, address, "Authorization", "Bearer "+access.Token)
	if access.ClientID != "" {
		s.api.mu.credential, s.api.renew = "", func(ctx context.Context) (string, error) { return s.newToken(ctx, access) }
	}
	return s
}

// newToken uses the grant for client credentials, which Zendesk documents with a body in JSON instead of a form.
func (s *zendesk) newToken(ctx context.Context, a ZendeskAccess) (string, error) {
	body, _ := json.Marshal(map[string]string{"grant_type": "client_credentials", "client_id": a.ClientID, "client_secret": a.ClientSecret, "scope": "read"})
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, s.api.base+"/oauth/tokens", bytes.NewReader(body))
	if err != nil {
		return "", err
	}
	req.Header.Set("Content-Type", "application/json")
	req.GetBody = nil // so that no redirect gets the secret
	resp, err := s.api.http.Do(req)
	if err != nil {
		return "", err
	}
	defer resp.Body.Close()
	var granted struct {
		Token string `json:"access_token"`
	}
	if json.NewDecoder(io.LimitReader(resp.Body, 1<<20)).Decode(&granted) != nil || granted.Token == "" {
		return "", fmt.Errorf("the OAuth client gets no token (status %d): check its identifier and secret", resp.StatusCode)
	}
	return "Bearer " + granted.Token, nil
}

type zendeskUser struct {
	ID                              int64
	Name, Alias, Email, Phone, Role string
	ExternalID                      string `json:"external_id"`
	Verified                        bool   // one of the user's addresses is
	Suspended, Active               bool   // a deleted user is not active
	Tags                            []string
}

// agentName returns the name that customers read.
func (u *zendeskUser) agentName() string { return cmp.Or(u.Alias, u.Name) }

type zendeskGroup struct {
	ID   int64
	Name string
}

type zendeskMembership struct {
	User  int64 `json:"user_id"`
	Group int64 `json:"group_id"`
}

type zendeskField struct {
	ID        int64
	Title     string
	Removable bool                           // it is no system field
	Options   []struct{ Name, Value string } `json:"custom_field_options"`
}

type zendeskArticle struct {
	ID                  int64
	Title, Body, Locale string
	Draft               bool
	Section             int64   `json:"section_id"`
	Segment             int64   `json:"user_segment_id"`
	Segments            []int64 `json:"user_segment_ids"`
}

type zendeskSection struct {
	ID   int64
	Name string
}

// zendeskPage has the fields of all lists.
type zendeskPage struct {
	Users       []zendeskUser
	Tickets     []zendeskTicket
	Comments    []zendeskComment
	Events      []zendeskLogEvent
	Audits      []zendeskAudit
	Groups      []zendeskGroup
	Memberships []zendeskMembership `json:"group_memberships"`
	Fields      []zendeskField      `json:"ticket_fields"`
	Macros      []zendeskMacro
	Articles    []zendeskArticle
	Sections    []zendeskSection
	Meta        struct {
		More  bool   `json:"has_more"`
		After string `json:"after_cursor"`
	}
	NextPage string `json:"next_page"` // of a list without cursors

	// An incremental export has these.
	After string `json:"after_cursor"`
	End   bool   `json:"end_of_stream"`
}

type zendeskMacro struct {
	ID          int64
	Title       string
	Active      bool
	Restriction struct {
		Type string
		ID   int64
		IDs  []int64
	}
	Actions []struct {
		Field string
		Value any
	}
}

// eachPage follows the cursor of a list, also past an empty page. query is empty or begins with "&".
func (s *zendesk) eachPage(ctx context.Context, list, query string, visit func(*zendeskPage)) error {
	first := "/api/v2/" + list + "?page%5Bsize%5D=100" + query
	for path := first; path != ""; {
		var page zendeskPage
		if err := s.json(ctx, path, &page); err != nil {
			return err
		}
		visit(&page)
		next := ""
		if _, offset, found := strings.Cut(page.NextPage, "?"); found {
			next = "/api/v2/" + list + "?" + offset
		} else if page.Meta.More {
			next = first + "&page%5Bafter%5D=" + url.QueryEscape(page.Meta.After)
		}
		if next == path {
			return fmt.Errorf("the list %s does not advance", list)
		}
		path = next
	}
	return nil
}

// eachExported reads an incremental export from its beginning. options is empty or begins with "&".
func (s *zendesk) eachExported(ctx context.Context, list, options string, visit func(*zendeskPage) error) error {
	for query := "start_time=1"; ; {
		var page zendeskPage
		if err := s.json(ctx, "/api/v2/incremental/"+list+"/cursor?"+query+options, &page); err != nil {
			return err
		}
		if err := visit(&page); err != nil || page.End {
			return err
		}
		next := "cursor=" + url.QueryEscape(page.After)
		if page.After == "" || next == query {
			return fmt.Errorf("the export of %s has neither an end nor a next page", list)
		}
		query = next
	}
}

// zendeskFilePath matches the paths of the files of comments and articles.
var zendeskFilePath = regexp.MustCompile(`^/(attachments/token|hc/([\w-]+/)?article_attachments|guide-media)/`)

// File implements Source. With host mapping an address has the company's domain, but the account's own one serves the file too.
func (s *zendesk) File(ctx context.Context, address string) ([]byte, error) {
	if u, err := url.Parse(address); err == nil && zendeskFilePath.MatchString(u.Path) {
		address = s.api.base + u.RequestURI()
	}
	return s.api.file(ctx, address, "/api/v2/groups?page%5Bsize%5D=1")
}

// Read implements Source.
func (s *zendesk) Read(ctx context.Context, emit func(Record) error) error {
	s.begin(emit)
	s.groups, s.ticketFields = map[int64]string{}, map[int64]zendeskField{}
	if err := emitEach(ctx, s.send, s.agents, optional("ticket fields", s.fields), optional("macros", s.macros), optional("articles", s.articles)); err != nil {
		return err
	}
	if err := s.tickets(ctx); err != nil {
		return err
	}
	return s.customers(ctx)
}

// unavailable reports whether an account lacks a feature, which depends on its plan.
func unavailable(err error) bool {
	return errors.Is(err, ErrGone) || errors.Is(err, statusError(http.StatusForbidden))
}

// optional turns a list that is unavailable into a problem.
func optional(list string, read func(context.Context) ([]Record, error)) func(context.Context) ([]Record, error) {
	return func(ctx context.Context) ([]Record, error) {
		all, err := read(ctx)
		if unavailable(err) {
			return append(all, Record{Problem: list + ": the account does not have them, or they cannot be read"}), nil
		}
		return all, err
	}
}

func (s *zendesk) customers(ctx context.Context) error {
	return s.eachExported(ctx, "users", "", func(p *zendeskPage) error {
		for _, u := range p.Users {
			if u.Role != "end-user" || !u.Active {
				continue
			}
			if err := s.sendCustomer(s.customer(u)); err != nil {
				return err
			}
		}
		return nil
	})
}

func (s *zendesk) customer(u zendeskUser) protocol.ArchivedCustomer {
	v := s.valuesOf(ofCustomer, fmt.Sprint(s.prefix, u.ID))
	v.set("phone", "Phone", u.Phone)
	c := protocol.ArchivedCustomer{ID: v.id, Name: u.Name, Email: u.Email, EmailVerified: u.Verified && u.Email != "", Labels: u.Tags, Attributes: v.values}
	if u.ExternalID != "" {
		c.SiteID, c.SiteInboxes = u.ExternalID, []string{zendeskInbox}
	}
	if u.Suspended {
		c.Ban = &protocol.ArchivedBan{Reason: "Suspended in Zendesk"}
	}
	return c
}

// agents makes each group a queue and a team.
func (s *zendesk) agents(ctx context.Context) (all []Record, _ error) {
	agents, teams := map[int64]*Agent{}, map[int64]*Team{}
	err := s.eachPage(ctx, "users", "&role%5B%5D=agent&role%5B%5D=admin", func(p *zendeskPage) {
		for _, u := range p.Users {
			s.logins[u.ID] = cmp.Or(u.Email, s.login(u.ID))
			agents[u.ID] = &Agent{Login: s.login(u.ID), Name: u.agentName(), Email: u.Email, Deactivated: u.Suspended}
			all = append(all, Record{Agent: agents[u.ID]})
		}
	})
	if err != nil {
		return nil, err
	}
	var groups []zendeskGroup
	if err := s.eachPage(ctx, "groups", "", func(p *zendeskPage) { groups = append(groups, p.Groups...) }); err != nil {
		return nil, err
	}
	names := distinctNames{}
	for _, g := range oldestFirst(groups, func(g zendeskGroup) int64 { return g.ID }) {
		teams[g.ID] = &Team{Name: names.name(g.Name, maxTeamName)}
		s.groups[g.ID], all = teams[g.ID].Name, append(all, Record{Team: teams[g.ID]})
	}
	s.groups[0] = names.name("Zendesk", maxName)
	return all, s.eachPage(ctx, "group_memberships", "", func(p *zendeskPage) {
		for _, m := range p.Memberships {
			if a, t := agents[m.User], teams[m.Group]; a != nil && t != nil {
				a.Queues, t.Members = append(a.Queues, t.Name), append(t.Members, a.Login)
			}
		}
	})
}

func (s *zendesk) login(agent int64) string {
	return cmp.Or(s.logins[agent], fmt.Sprint("zendesk-", agent))
}

// fields defines the attributes. A system field gets one only if a ticket has it among its custom fields.
func (s *zendesk) fields(ctx context.Context) ([]Record, error) {
	s.attributes.define(sourceField{subject: ofConversation, key: "zendesk_id"}, "Number in Zendesk")
	s.attributes.define(sourceField{subject: ofCustomer, key: "phone"}, "Phone")
	return nil, s.eachPage(ctx, "ticket_fields", "", func(p *zendeskPage) {
		for _, f := range p.Fields {
			if s.ticketFields[f.ID] = f; f.Removable {
				s.attributes.define(sourceField{subject: ofConversation, key: fmt.Sprint("zendesk_", f.ID)}, f.Title)
			}
		}
	})
}

// text returns a value of the field, with the names of options in place of their tags.
func (f *zendeskField) text(value any) (text string) {
	for _, v := range elements(value) {
		name := textOf(v)
		for _, o := range f.Options {
			if o.Value == v {
				name = o.Name
			}
		}
		text = joined(", ", text, name)
	}
	return text
}

func (s *zendesk) macros(ctx context.Context) (all []Record, _ error) {
	var macros []zendeskMacro
	err := s.eachPage(ctx, "macros", "", func(p *zendeskPage) { macros = append(macros, p.Macros...) })
	for _, m := range oldestFirst(macros, func(m zendeskMacro) int64 { return m.ID }) {
		if m.Active {
			all = append(all, s.macro(&m)...)
		}
	}
	return all, err
}

func (s *zendesk) macro(m *zendeskMacro) []Record {
	text, private := "", m.Restriction.Type == "User"
	for _, a := range m.Actions {
		if parts, _ := a.Value.([]any); len(parts) > 0 { // the channel, and then the text
			a.Value = parts[len(parts)-1]
		}
		switch a.Field {
		case "comment_value":
			text = textOf(a.Value)
		case "comment_value_html":
			text = receive.TextOfHTML(textOf(a.Value))
		case "comment_mode_is_public":
			private = private || textOf(a.Value) == "false"
		}
	}
	var queues []string
	for _, group := range append(m.Restriction.IDs, m.Restriction.ID) {
		if name := s.groups[group]; group != 0 && name != "" && !slices.Contains(queues, name) {
			queues = append(queues, name)
		}
	}
	if m.Restriction.Type == "" {
		queues = []string{""}
	}
	if text == "" || private || len(queues) == 0 {
		s.problem("canned responses: the macro %q is left out, because it is personal, its groups are gone, or it has no public comment", m.Title)
		return nil
	}
	return s.cannedResponses(m.Title, text, queues...)
}

func (s *zendesk) articles(ctx context.Context) (all []Record, _ error) {
	sections := map[int64]string{}
	err := s.eachPage(ctx, "help_center/sections", "", func(p *zendeskPage) {
		for _, section := range p.Sections {
			sections[section.ID] = section.Name
		}
	})
	if err != nil && !unavailable(err) {
		return nil, err
	}
	err = s.eachPage(ctx, "help_center/articles", "", func(p *zendeskPage) {
		for _, a := range p.Articles {
			all = append(all, s.article(sourceArticle{
				title: a.Title, text: a.Body, convert: htmlconv.Convert, locale: a.Locale,
				draft: a.Draft, restricted: a.Segment != 0 || len(a.Segments) > 0, category: sections[a.Section],
				path: zendeskPath(fmt.Sprint(a.ID)),
			})...)
		}
	})
	return publishedFirst(all), err
}
