package rest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/danielgtaylor/huma/v2"

	"parley/gateway/protocol"
	"parley/gateway/session"
	"parley/service"
	"parley/service/commands"
)

const introduction = "Every command of the protocol over HTTP, with the same bodies, answers and codes as over the WebSocket. " +
	"Times are Unix milliseconds.\n\n" +
	"Later releases add fields to answers, values to enums, and kinds of events. A client has to ignore those that it does not know. " +
	"The server refuses a request with an unknown field at any depth."

// describe starts the OpenAPI document, and adds its routes. It is built from the same table as the routes of the commands.
func (a *API) describe() {
	a.doc = &huma.OpenAPI{
		OpenAPI: "3.1.0",
		Info: &huma.Info{Title: "parley", Version: a.Version, Description: introduction,
			License: &huma.License{Name: "Apache-2.0", URL: "https://www.apache.org/licenses/LICENSE-2.0"}},
		Servers: []*huma.Server{{URL: "/", Description: "Any node of the cluster"}},
		Components: &huma.Components{
			Schemas: newSchemas(),
			SecuritySchemes: map[string]*huma.SecurityScheme{
				"agent":     {Type: "http", Scheme: "bearer", Description: "The token of an API key, a bot or a channel, pak_…, or of a session, pst_…"},
				"customer":  {Type: "apiKey", In: "header", Name: "Authorization", Description: "Visitor inb_…:secret"},
				"signature": {Type: "apiKey", In: "header", Name: "webhook-signature", Description: "Requests of parley are signed as Standard Webhooks prescribes."},
			},
			Parameters: map[string]*huma.Param{
				"Idempotency-Key": {Name: "Idempotency-Key", In: "header", Schema: &huma.Schema{Type: huma.TypeString, MaxLength: new(255)},
					Description: "Any text that is used for this request only. For 24 hours, the same request with the same key gets the first answer."},
				"traceparent": header("traceparent", "Makes the command a part of this trace, if traces are on."),
			},
			Headers: map[string]*huma.Header{requestIDHeader: {
				Required: true, Schema: &huma.Schema{Type: huma.TypeString}, Description: "Identifies the request in the log of slow commands and in traces.",
			}},
		},
	}
	failure := &huma.Response{
		Description: "An error. /api/docs lists the codes with their statuses.", Headers: answerHeaders(),
		Content: map[string]*huma.MediaType{"application/problem+json": {Schema: a.schema(reflect.TypeFor[Problem]())}},
	}
	failure.Headers["Retry-After"] = &huma.Header{Schema: &huma.Schema{Type: huma.TypeInteger}, Description: "retry_after_ms in seconds, rounded up"}
	// Generators name types after components, so the response cannot share its name with the schema Error.
	a.doc.Components.Responses = map[string]*huma.Response{"Failure": failure}

	complete := sync.OnceValue(a.describeProtocol)
	older := func() *huma.OpenAPI { // OpenAPI 3.0 has no webhooks
		doc := *complete()
		doc.Webhooks = nil
		return &doc
	}
	a.serveDocument("", "json", func() ([]byte, error) { return json.Marshal(complete()) })
	a.serveDocument("", "yaml", func() ([]byte, error) { return complete().YAML() })
	a.serveDocument("-3.0", "json", func() ([]byte, error) { return older().Downgrade() })
	a.serveDocument("-3.0", "yaml", func() ([]byte, error) { return older().DowngradeYAML() })
}

func (a *API) serveDocument(version, format string, encode func() ([]byte, error)) {
	encode = sync.OnceValues(encode)
	a.mux.HandleFunc("GET /api/openapi"+version+"."+format, func(w http.ResponseWriter, _ *http.Request) {
		data, err := encode()
		if err != nil {
			a.problem(w, "unknown", service.Fault(err))
			return
		}
		w.Header().Set("Content-Type", "application/openapi+"+format)
		if _, err := w.Write(data); err != nil {
			a.Env.Logger.Debug("answer not written", "err", err)
		}
	})
}

// describeProtocol completes the document. That takes longer than the rest of a gateway's start, so it waits for the first reader.
func (a *API) describeProtocol() *huma.OpenAPI {
	a.describeFrames()
	a.describeWebhooks()
	for _, c := range a.Env.Table.All {
		if c.Kind != service.Session {
			op := a.about(c)
			a.doc.AddOperation(&op)
		}
	}
	a.describeUploadedFile()
	a.allowUnsetChoices()
	tags := map[string]bool{webhookTag: true}
	for _, item := range a.doc.Paths {
		op := cmp.Or(item.Post, item.Get)
		tags[op.Tags[0]] = true
		if answer := op.Responses["200"].Content["application/json"]; answer != nil {
			a.allowNewFields(answer.Schema)
		}
	}
	a.allowNewFields(a.schema(reflect.TypeFor[Problem]()))
	for _, name := range slices.Sorted(maps.Keys(tags)) {
		a.doc.Tags = append(a.doc.Tags, &huma.Tag{Name: name, Description: describeTag(name)})
	}
	return a.doc
}

// The tags of operations that need no permission. The others have the first part of their permission's name.
const (
	customerTag = "customer"
	fileTag     = "file"
	sessionTag  = "session"
	webhookTag  = "webhook"
)

func tagOf(p *service.Permission) string {
	if p == nil {
		return customerTag
	}
	tag, _, _ := strings.Cut(p.Name, ".")
	return tag
}

func describeTag(name string) string {
	text := map[string]string{
		customerTag: "Operations that only customers use.",
		fileTag:     "Upload and download the files of conversations.",
		sessionTag:  "Sign in as an agent.",
		webhookTag:  "Requests that parley sends to webhooks, bots, connectors and panels.",
	}[name]
	for _, p := range service.Permissions {
		if tagOf(p) == name {
			text += fmt.Sprintf("\n- `%s`: %s", p.Name, p.Summary)
		}
	}
	return strings.TrimSpace(text)
}

func (a *API) content(t reflect.Type) map[string]*huma.MediaType {
	return map[string]*huma.MediaType{"application/json": {Schema: a.schema(t)}}
}

func answerHeaders() map[string]*huma.Header {
	return map[string]*huma.Header{requestIDHeader: {Ref: "#/components/headers/" + requestIDHeader}}
}

// plain returns the description of an operation that needs no sign-in. body and answer may be nil.
func (a *API) plain(tag, name, method, path, does string, body, answer reflect.Type) huma.Operation {
	op := huma.Operation{
		OperationID: name, Method: method, Path: path, Summary: does, Tags: []string{tag}, Security: []map[string][]string{},
		Responses: map[string]*huma.Response{"default": {Ref: "#/components/responses/Failure"}},
	}
	if body != nil {
		op.RequestBody = &huma.RequestBody{Required: true, Content: a.content(body)}
	}
	if answer != nil {
		op.Responses["200"] = &huma.Response{Description: "Done.", Headers: answerHeaders(), Content: a.content(answer)}
	}
	return op
}

// about returns the description of a command.
func (a *API) about(c *service.Command) huma.Operation {
	op := a.plain(tagOf(c.Needs), c.Name, http.MethodPost, "/api/v1/"+c.Name, c.Summary, c.Body, c.OK)
	op.Description = fmt.Sprintf("Who: %s.", service.Access(c))
	if c.Bots {
		op.Description += " A bot may use it for a conversation that it has."
	}
	if c.May(service.Customer) {
		op.Security = append(op.Security, map[string][]string{"customer": {}})
	}
	if c.May(service.Administrator) || c.NoAgents {
		op.Security = append(op.Security, map[string][]string{"agent": {}})
	}
	body := a.resolve(a.schema(c.Body))
	body.Required = slices.DeleteFunc(body.Required, func(field string) bool { return mayOmit(c, field) })
	op.RequestBody.Required = len(body.Required) > 0 // an empty body is read as {}
	if c.Keyed {
		op.Parameters = append(op.Parameters, &huma.Param{Ref: "#/components/parameters/Idempotency-Key"})
	}
	op.Parameters = append(op.Parameters, &huma.Param{Ref: "#/components/parameters/traceparent"})
	if c.Kind == service.Export {
		describeAttachment(op.Responses["200"], body.Properties["format"])
	}
	return op
}

// mayOmit reports whether a command can leave out a field that the type of its body requires, because answers share that type.
func mayOmit(c *service.Command, field string) bool {
	switch field {
	case "id", "pool":
		return strings.HasPrefix(c.Name, "put_")
	case "name":
		return c.Name == "put_settings" || c.Name == "try_rule"
	}
	return false
}

// describeAttachment describes what attach sends. format is that field of the request, or nil.
func describeAttachment(answer *huma.Response, format *huma.Schema) {
	answer.Headers["Content-Disposition"] = &huma.Header{Required: true, Schema: &huma.Schema{Type: huma.TypeString}, Description: "It has the name of the file."}
	answer.Headers["Parley-Left-Out"] = &huma.Header{Required: true, Schema: &huma.Schema{Type: huma.TypeInteger},
		Description: "How many conversations the file lacks, because the caller may not read them."}
	for word, kind := range map[any]string{"html": "text/html", "eml": "message/rfc822"} {
		if format != nil && slices.Contains(format.Enum, word) {
			answer.Content[kind] = &huma.MediaType{Schema: &huma.Schema{Type: huma.TypeString}}
		}
	}
}

func path(name, form string) *huma.Param {
	return &huma.Param{Name: name, In: "path", Required: true, Description: form, Schema: &huma.Schema{Type: huma.TypeString}}
}

func header(name, does string) *huma.Param {
	return &huma.Param{Name: name, In: "header", Description: does, Schema: &huma.Schema{Type: huma.TypeString}}
}

var anybody = []map[string][]string{{"customer": {}}, {"agent": {}}}

func (a *API) upload() huma.Operation {
	op := a.plain(fileTag, "upload", http.MethodPost, filesPath, "Store a file, to be named in a message within an hour.", nil, reflect.TypeFor[protocol.FileOK]())
	op.Security = anybody
	op.RequestBody = &huma.RequestBody{Required: true, Content: map[string]*huma.MediaType{"multipart/form-data": {Schema: &huma.Schema{
		Type: "object", Required: []string{"conv", "file"}, Properties: map[string]*huma.Schema{
			"conv": {Type: "string", Description: "cnv_…, before the file"}, "file": {Type: "string", Format: "binary"},
		},
	}}}}
	return op
}

func (a *API) download() huma.Operation {
	op := a.plain(fileTag, "download", http.MethodGet, filesPath+"/{conv}/{hash}", "A file of a conversation.", nil, nil)
	op.Security = anybody
	op.Parameters = []*huma.Param{path("conv", "cnv_…"), path("hash", "64 hex digits"), header("Range", "Asks for a part, such as bytes=0-1023.")}
	for status, does := range map[string]string{"200": "The content.", "206": "The part that Range asks for.", "416": "The file does not have that range."} {
		op.Responses[status] = &huma.Response{Description: does, Headers: answerHeaders(),
			Content: map[string]*huma.MediaType{"*/*": {Schema: &huma.Schema{Type: "string", Format: "binary"}}}}
	}
	return op
}

// OpenAPI returns only the OpenAPI document, for code generators.
func OpenAPI(version string) ([]byte, error) {
	a := New(Options{Version: version, Env: &service.Env{Table: commands.Reference}, Limits: session.DefaultLimits()})
	return json.MarshalIndent(a.describeProtocol(), "", "  ")
}
