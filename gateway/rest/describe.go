package rest

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"sync"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"parley/gateway/protocol"
	"parley/gateway/session"
	"parley/service"
	"parley/service/commands"
)

// In the OpenAPI document a list is never null.
func init() { huma.DefaultArrayNullable = false }

// describe starts the OpenAPI document. It is built from the same table as the routes, so the two cannot differ.
func (a *API) describe() {
	config := huma.Config{
		OpenAPI: &huma.OpenAPI{
			OpenAPI: "3.1.0",
			Info: &huma.Info{Title: "parley", Version: a.Version, Description: "Every command of the protocol over HTTP: the same bodies, answers and codes as over the WebSocket. " +
				"Idempotency-Key is optional; the same key again gives the first answer again, for 24 hours."},
			Components: &huma.Components{
				Schemas: huma.NewMapRegistry("#/components/schemas/", huma.DefaultSchemaNamer),
				SecuritySchemes: map[string]*huma.SecurityScheme{
					"agent":    {Type: "http", Scheme: "bearer", Description: "The token of an API key, pak_…, or of a session, pst_…"},
					"customer": {Type: "apiKey", In: "header", Name: "Authorization", Description: "Visitor inb_…:secret"},
				},
			},
		},
		OpenAPIPath: "/api/openapi", Formats: huma.DefaultFormats, DefaultFormat: "application/json",
	}
	files := http.NewServeMux()
	a.doc = humago.New(files, config)
	complete := sync.OnceFunc(a.describeProtocol)
	for _, format := range []string{".json", ".yaml", "-3.0.json", "-3.0.yaml"} {
		a.mux.HandleFunc("GET "+config.OpenAPIPath+format, func(w http.ResponseWriter, r *http.Request) {
			complete()
			files.ServeHTTP(w, r)
		})
	}
}

// describeProtocol completes the document. That takes longer than the rest of a gateway's start, so it waits for the first reader.
func (a *API) describeProtocol() {
	for _, t := range frames {
		a.schema(t)
	}
	a.union(reflect.TypeFor[protocol.Event](), protocol.Events)
	a.union(reflect.TypeFor[protocol.Push](), protocol.Pushes)
	a.webhooks()
	for _, c := range a.Env.Table.All {
		if c.Kind != service.Session {
			op := a.about(c)
			a.doc.OpenAPI().AddOperation(&op)
		}
	}
}

// webhooks describes the requests that webhooks and connectors get.
func (a *API) webhooks() {
	doc := a.doc.OpenAPI()
	doc.Webhooks = map[string]*huma.PathItem{}
	header := func(name, does string) *huma.Param {
		return &huma.Param{Name: name, In: "header", Required: true, Description: does, Schema: &huma.Schema{Type: "string"}}
	}
	headers := []*huma.Param{
		header("webhook-id", "The same in every attempt"), header("webhook-timestamp", "Of the attempt, in Unix seconds"),
		header("webhook-signature", "As Standard Webhooks prescribes"),
	}
	for _, h := range protocol.Hooks {
		body, data := huma.SchemaFromType(doc.Components.Schemas, reflect.TypeFor[protocol.Hook]()), a.schema(reflect.TypeOf(h.Data))
		if of, ok := h.Data.(protocol.ConvData); ok {
			data = huma.SchemaFromType(doc.Components.Schemas, reflect.TypeOf(of))
			own := huma.SchemaFromType(doc.Components.Schemas, reflect.TypeOf(of.Body))
			maps.Copy(data.Properties, own.Properties)
			data.Required = append(data.Required, own.Required...)
		}
		body.Properties["type"], body.Properties["data"] = &huma.Schema{Type: "string", Enum: []any{h.Type}}, data
		doc.Webhooks[h.Type] = &huma.PathItem{Post: &huma.Operation{
			Summary: h.Doc, Parameters: headers,
			RequestBody: &huma.RequestBody{Required: true, Content: map[string]*huma.MediaType{"application/json": {Schema: body}}},
			Responses:   map[string]*huma.Response{"2XX": {Description: "The event is taken. After any other answer it is sent again."}, "410": {Description: "The webhook is disabled."}},
		}}
	}
	reply := huma.SchemaFromType(doc.Components.Schemas, reflect.TypeFor[protocol.Hook]())
	reply.Properties["type"], reply.Properties["data"] = &huma.Schema{Type: "string", Enum: []any{"message.created"}}, a.schema(reflect.TypeFor[protocol.ChannelReply]())
	refusal := &huma.Response{Description: "The reply has failed.", Content: a.content(reflect.TypeFor[protocol.ChannelRefusal]())}
	doc.Webhooks["channel.reply"] = &huma.PathItem{Post: &huma.Operation{
		Summary: "The connector of a messaging channel gets a reply for its customer. Webhooks cannot ask for this request.", Parameters: headers,
		RequestBody: &huma.RequestBody{Required: true, Content: map[string]*huma.MediaType{"application/json": {Schema: reply}}},
		Responses: map[string]*huma.Response{
			"2XX": {Description: "The reply is sent."}, "400": refusal, "410": refusal, "413": refusal, "422": refusal,
			"default": {Description: "The reply comes again with the same id, after Retry-After if the answer has that header."},
		},
	}}
}

// frames are types that are only sent over the WebSocket. They are included in the document because the TypeScript types are
// generated from it.
var frames = []reflect.Type{
	reflect.TypeFor[protocol.Hello](), reflect.TypeFor[protocol.HelloOK](), reflect.TypeFor[protocol.Error](), reflect.TypeFor[protocol.Conv](),
}

// union describes a frame as one schema for each kind. The field ev determines the kind.
func (a *API) union(frame reflect.Type, kinds []protocol.Kind) {
	schemas := a.doc.OpenAPI().Components.Schemas
	union := &huma.Schema{}
	for _, k := range kinds {
		one := huma.SchemaFromType(schemas, frame)
		one.Properties["ev"] = &huma.Schema{Type: "string", Enum: []any{k.Ev}}
		one.Properties["body"] = a.schema(reflect.TypeOf(k.Body))
		if set := one.Properties["set"]; set != nil { // protocol.Changes: any fields of the receiver's view
			one.Properties["set"] = &huma.Schema{Type: huma.TypeObject, AdditionalProperties: true, Description: set.Description}
		}
		union.OneOf = append(union.OneOf, one)
	}
	schemas.Map()[frame.Name()] = union
}

func (a *API) schema(t reflect.Type) *huma.Schema {
	return a.doc.OpenAPI().Components.Schemas.Schema(t, true, t.Name())
}

func (a *API) content(t reflect.Type) map[string]*huma.MediaType {
	return map[string]*huma.MediaType{"application/json": {Schema: a.schema(t)}}
}

// plain returns the description of an operation. body and answer may be nil.
func (a *API) plain(name, method, path, does string, body, answer reflect.Type) huma.Operation {
	op := huma.Operation{
		OperationID: name, Method: method, Path: path, Summary: does,
		Responses: map[string]*huma.Response{"default": {
			Description: "An error with a code of the one table.",
			Content:     map[string]*huma.MediaType{"application/problem+json": {Schema: a.schema(reflect.TypeFor[Problem]())}},
		}},
	}
	if body != nil {
		op.RequestBody = &huma.RequestBody{Required: true, Content: a.content(body)}
	}
	if answer != nil {
		op.Responses["200"] = &huma.Response{Description: "Done.", Content: a.content(answer)}
	}
	return op
}

// about returns the description of a command.
func (a *API) about(c *service.Command) huma.Operation {
	op := a.plain(c.Name, http.MethodPost, "/api/v1/"+c.Name, c.Summary, c.Body, c.OK)
	op.Security = security(c)
	if c.OK == reflect.TypeFor[protocol.VersionOK]() { // objects have these fields in answers, but a command can leave them out
		body := a.doc.OpenAPI().Components.Schemas.SchemaFromRef(a.schema(c.Body).Ref)
		body.Required = slices.DeleteFunc(body.Required, func(name string) bool { return name == "id" || name == "pool" })
	}
	op.Description = fmt.Sprintf("Who: %s.", service.Access(c))
	if c.Kind == service.Export {
		other := "text/html"
		if c.OK == reflect.TypeFor[protocol.Original]() {
			other = "message/rfc822"
		}
		op.Responses["200"].Content[other] = &huma.MediaType{Schema: &huma.Schema{Type: "string"}}
	}
	if c.Keyed {
		op.Parameters = append(op.Parameters, &huma.Param{
			Name: "Idempotency-Key", In: "header", Description: "Any text of up to 255 characters that is used for this command only", Schema: &huma.Schema{Type: "string"},
		})
	}
	return op
}

func security(c *service.Command) (s []map[string][]string) {
	if c.May(service.Customer) {
		s = append(s, map[string][]string{"customer": {}})
	}
	if c.May(service.Administrator) {
		s = append(s, map[string][]string{"agent": {}})
	}
	return s
}

func path(name, form string) *huma.Param {
	return &huma.Param{Name: name, In: "path", Required: true, Description: form, Schema: &huma.Schema{Type: "string"}}
}

var anybody = []map[string][]string{{"customer": {}}, {"agent": {}}}

func (a *API) upload() huma.Operation {
	op := a.plain("upload", http.MethodPost, "/api/v1/files", "Store a file, to be named in a message within an hour.", nil, reflect.TypeFor[protocol.FileOK]())
	op.Security = anybody
	op.RequestBody = &huma.RequestBody{Required: true, Content: map[string]*huma.MediaType{"multipart/form-data": {Schema: &huma.Schema{
		Type: "object", Required: []string{"conv", "file"}, Properties: map[string]*huma.Schema{
			"conv": {Type: "string", Description: "cnv_…, before the file"}, "file": {Type: "string", Format: "binary"},
		},
	}}}}
	return op
}

func (a *API) download() huma.Operation {
	op := a.plain("download", http.MethodGet, "/api/v1/files/{conv}/{hash}", "A file of a conversation.", nil, nil)
	op.Security = anybody
	op.Parameters = []*huma.Param{path("conv", "cnv_…"), path("hash", "64 hex digits")}
	op.Responses["200"] = &huma.Response{Description: "The content.", Content: map[string]*huma.MediaType{"*/*": {Schema: &huma.Schema{Type: "string", Format: "binary"}}}}
	return op
}

// OpenAPI returns only the OpenAPI document, for code generators.
func OpenAPI(version string) ([]byte, error) {
	a := New(Options{Version: version, Env: &service.Env{Table: commands.Reference}, Limits: session.DefaultLimits()})
	a.describeProtocol()
	return json.MarshalIndent(a.doc.OpenAPI(), "", "  ")
}
