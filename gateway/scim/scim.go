// Package scim serves SCIM 2.0 (RFC 7644), by which an identity provider manages agents and groups. The library parses and validates
// requests; this package turns them into changes of the configuration.
package scim

import (
	"bytes"
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"

	"github.com/elimity-com/scim"
	scimerrors "github.com/elimity-com/scim/errors"
	scimfilter "github.com/elimity-com/scim/filter"
	"github.com/elimity-com/scim/optional"
	"github.com/elimity-com/scim/schema"
	"github.com/scim2/filter-parser/v2"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/accounts"
)

const maxResults = 200

func init() { schema.SetAllowStringValues(true) } // Entra ID sends "False"

type authorKey struct{}

// Handler serves the requests below accounts.SCIMPath. They need an API key with the permission sign_in.manage.
func Handler(svc *accounts.Service, rand io.Reader) http.Handler {
	server := sync.OnceValue(func() http.Handler { return newServer(svc, rand) })
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer func() {
			if cause := recover(); cause != nil {
				svc.Panics.Report(r.Pattern, cause)
				writeError(w, service.PanicError(r.Method != http.MethodGet))
			}
		}()
		w.Header().Set("Cache-Control", "no-store")
		_, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
		caller, err := svc.Program(r.Context(), token)
		if err == nil {
			err = caller.Needs(service.SignInManage)
		}
		if err == nil {
			err = prepareBody(w, r)
		}
		if err != nil {
			writeError(w, err)
			return
		}
		ctx, cancel := context.WithTimeout(context.WithValue(r.Context(), authorKey{}, caller.Author()), accounts.ProviderWithin)
		defer cancel()
		r = r.Clone(ctx)
		r.URL.Path = strings.TrimSuffix(r.URL.Path, "/")
		if !prepareFilter(r.URL) { // the library would drop the filter, and return everybody
			writeSCIMError(w, invalidFilter("The query is not URL-encoded."))
			return
		}
		server().ServeHTTP(w, r)
	})
}

func writeError(w http.ResponseWriter, err *protocol.Error) {
	protocol.SetRetryAfter(w.Header(), err)
	writeSCIMError(w, scimerrors.ScimError{Status: err.Row().Status, Detail: err.Message})
}

func writeSCIMError(w http.ResponseWriter, err scimerrors.ScimError) {
	w.Header().Set("Content-Type", "application/scim+json")
	w.WriteHeader(err.Status)
	_ = json.NewEncoder(w).Encode(err)
}

func newServer(svc *accounts.Service, rand io.Reader) http.Handler {
	server, _ := scim.NewServer(&scim.ServerArgs{ // it fails only without these arguments
		ServiceProviderConfig: &scim.ServiceProviderConfig{
			MaxResults: maxResults, SupportFiltering: true, SupportPatch: true,
			AuthenticationSchemes: []scim.AuthenticationScheme{{Type: scim.AuthenticationTypeOauthBearerToken, Name: "API key", Description: "An API key with the permission sign_in.manage."}},
		},
		ResourceTypes: []scim.ResourceType{
			{ID: optional.NewString("User"), Name: "User", Endpoint: "/Users", Schema: schema.CoreUserSchema(), Handler: resources{svc, rand, schema.CoreUserSchema(), users{}},
				SchemaExtensions: []scim.SchemaExtension{{Schema: schema.ExtensionEnterpriseUser()}}},
			{ID: optional.NewString("Group"), Name: "Group", Endpoint: "/Groups", Schema: schema.CoreGroupSchema(), Handler: resources{svc, rand, schema.CoreGroupSchema(), groups{}}},
		},
	}, scim.WithBaseURL(svc.PublicURL+accounts.SCIMPath))
	return http.StripPrefix(accounts.SCIMPath, server)
}

// kind is users or groups.
type kind interface {
	// prefix begins the ids.
	prefix() string
	// filterable returns the attributes that a filter can compare: all that attributes returns.
	filterable() map[string]valueType
	// candidates returns the resources that may pass a filter, which may be nil.
	candidates(c *centre.Config, f filter.Expression) []id.ID
	exists(c *centre.Config, i id.ID) bool
	attributes(c *centre.Config, i id.ID, withMembers bool) scim.ResourceAttributes
	// change returns the command that applies edits to a resource, or creates it, and the resource's id.
	change(c *centre.Config, i id.ID, edits []edit) (*cfg.Provision, id.ID, *protocol.Error)
	remove(c *centre.Config, i id.ID) *cfg.Provision
}

// resources implements scim.ResourceHandler for a kind.
type resources struct {
	svc    *accounts.Service
	rand   io.Reader
	schema schema.Schema
	kind
}

// find reads the id of a resource. Errors: not_found.
func (h resources) find(c *centre.Config, name string) (id.ID, *protocol.Error) {
	raw, err := hex.DecodeString(strings.TrimPrefix(name, h.prefix()))
	if i := id.FromBytes(raw); err == nil && h.exists(c, i) {
		return i, nil
	}
	return id.ID{}, protocol.NewError(protocol.NotFound).Say("There is no resource %.60q.", name)
}

func (h resources) resource(r *http.Request, c *centre.Config, i id.ID) scim.Resource {
	withMembers := !strings.Contains(strings.ToLower(r.URL.Query().Get("excludedAttributes")), "members")
	return scim.Resource{ID: h.prefix() + i.String(), Attributes: h.attributes(c, i, withMembers)}
}

func (h resources) Get(r *http.Request, name string) (scim.Resource, error) {
	c, err := h.svc.CurrentConfig(r.Context())
	if err != nil {
		return scim.Resource{}, scimError(err)
	}
	i, err := h.find(c, name)
	if err != nil {
		return scim.Resource{}, scimError(err)
	}
	return h.resource(r, c, i), nil
}

func (h resources) GetAll(r *http.Request, params scim.ListRequestParams) (scim.Page, error) {
	c, err := h.svc.CurrentConfig(r.Context())
	if err != nil {
		return scim.Page{}, scimError(err)
	}
	var f filter.Expression
	if params.FilterValidator != nil {
		var invalid error
		if f, invalid = (filterReader{h.schema, h.filterable()}).read(params.FilterValidator.GetFilter(), ""); invalid != nil {
			return scim.Page{}, invalid
		}
	}
	validator := scimfilter.NewFilterValidator(f, h.schema, schema.Schema{ID: h.schema.ID, Attributes: schema.CommonAttributes()})
	byMembers := strings.Contains(strings.ToLower(fmt.Sprint(f)), "members")
	found := slices.DeleteFunc(h.candidates(c, f), func(i id.ID) bool {
		return !h.exists(c, i) || f != nil && validator.PassesFilter(h.attributes(c, i, byMembers)) != nil
	})
	slices.SortFunc(found, compareIDs)
	page := scim.Page{TotalResults: len(found), Resources: []scim.Resource{}}
	found = found[min(len(found), params.StartIndex-1):]
	for _, i := range found[:min(len(found), params.Count)] {
		page.Resources = append(page.Resources, h.resource(r, c, i))
	}
	return page, nil
}

func (h resources) Create(r *http.Request, attributes scim.ResourceAttributes) (scim.Resource, error) {
	var random [10]byte
	if _, err := io.ReadFull(h.rand, random[:]); err != nil {
		return scim.Resource{}, err
	}
	i := id.V7(h.svc.Now(), random)
	return h.write(r, func(*centre.Config) (id.ID, *protocol.Error) { return i, nil }, replacing(attributes))
}

func (h resources) Replace(r *http.Request, name string, attributes scim.ResourceAttributes) (scim.Resource, error) {
	return h.Patch(r, name, replacing(attributes))
}

func (h resources) Patch(r *http.Request, name string, operations []scim.PatchOperation) (scim.Resource, error) {
	return h.write(r, func(c *centre.Config) (id.ID, *protocol.Error) { return h.find(c, name) }, operations)
}

func (h resources) write(r *http.Request, target func(*centre.Config) (id.ID, *protocol.Error), operations []scim.PatchOperation) (scim.Resource, error) {
	var i id.ID
	c, err := h.svc.Provision(r.Context(), author(r), func(c *centre.Config) (p *cfg.Provision, err *protocol.Error) {
		if i, err = target(c); err == nil {
			p, i, err = h.change(c, i, editsOf(operations))
		}
		return p, err
	})
	if err != nil {
		return scim.Resource{}, scimError(err)
	}
	return h.resource(r, c, i), nil
}

func (h resources) Delete(r *http.Request, name string) error {
	_, err := h.svc.Provision(r.Context(), author(r), func(c *centre.Config) (*cfg.Provision, *protocol.Error) {
		i, err := h.find(c, name)
		if err != nil {
			return nil, err
		}
		return h.remove(c, i), nil
	})
	if err != nil {
		return scimError(err)
	}
	return nil
}

func author(r *http.Request) event.Author { return r.Context().Value(authorKey{}).(event.Author) }

// scimError converts an error. Only a duplicate gets 409, because providers take that status to mean that the resource exists.
func scimError(err *protocol.Error) error {
	e := scimerrors.ScimError{Status: http.StatusBadRequest, ScimType: scimerrors.ScimTypeInvalidValue, Detail: err.Message}
	switch {
	case err.Code == protocol.NotFound, err.Code == protocol.Forbidden:
		e.Status, e.ScimType = err.Row().Status, ""
	case err.Code == "login_taken", err.Code == "identity_taken", err.Code == "group_name_taken":
		e.Status, e.ScimType = http.StatusConflict, scimerrors.ScimTypeUniqueness
	case err.Row().Do == protocol.Retry, err.Row().Status >= http.StatusInternalServerError:
		e.Status, e.ScimType = http.StatusInternalServerError, ""
	case err.Details["field"] != nil:
		e.Detail = fmt.Sprintf("The value for %s is missing, too long or not allowed.", err.Details["field"])
	}
	return e
}

func compareIDs(a, b id.ID) int { return bytes.Compare(a[:], b[:]) }

// withoutEmpty removes the attributes that are empty strings.
func withoutEmpty(attributes map[string]any) map[string]any {
	maps.DeleteFunc(attributes, func(_ string, v any) bool { return v == "" })
	return attributes
}
