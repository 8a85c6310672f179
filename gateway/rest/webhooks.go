package rest

import (
	"maps"
	"reflect"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"parley/gateway/protocol"
)

// describeWebhooks describes the requests that webhooks, bots, connectors and panels get.
func (a *API) describeWebhooks() {
	a.doc.Webhooks = map[string]*huma.PathItem{}
	hook := reflect.TypeFor[protocol.Hook]()
	taken := map[string]*huma.Response{"2XX": {Description: "The event is taken. After any other answer it is sent again."}, "410": {Description: "The webhook is disabled."}}
	var kinds []*huma.Schema
	for _, h := range protocol.Hooks {
		kinds = append(kinds, a.webhook(h.Type, h.Doc, a.envelope(hook, h.Type, a.hookData(h)), taken))
	}
	a.union(hook, "type", kinds)

	a.webhook(protocol.HookTest, "The request of test_webhook. It is sent once.",
		a.envelope(hook, protocol.HookTest, a.schema(reflect.TypeFor[protocol.OfIntegration]())),
		map[string]*huma.Response{"2XX": {Description: "The test has succeeded."}})

	refusal := &huma.Response{Description: "The reply has failed.", Content: a.content(reflect.TypeFor[protocol.ChannelRefusal]())}
	a.allowNewFields(a.schema(reflect.TypeFor[protocol.ChannelRefusal]()))
	a.webhook("channel.reply", "The connector of a messaging channel gets a reply for its customer. Webhooks cannot ask for this request.",
		a.envelope(hook, "message.created", a.schema(reflect.TypeFor[protocol.ChannelReply]())),
		map[string]*huma.Response{
			"2XX": {Description: "The reply is sent."}, "400": refusal, "410": refusal, "413": refusal, "422": refusal,
			"default": {Description: "The reply comes again with the same id, after Retry-After if the answer has that header."},
		})

	for name, does := range map[string]string{
		protocol.PanelRequested:     "A panel is asked for its content.",
		protocol.PanelButtonPressed: "An agent has pressed a button of a panel.",
	} {
		a.webhook(name, does, a.envelope(reflect.TypeFor[protocol.PanelRequest](), name, a.schema(reflect.TypeFor[protocol.PanelRequestData]())),
			map[string]*huma.Response{"2XX": {Description: "The content as JSON, which the manual's page on panels describes."}})
	}
	toolData := a.schema(reflect.TypeFor[protocol.ToolRequestData]())
	a.webhook(protocol.ToolCalled, "An assistant calls a tool.",
		a.envelope(reflect.TypeFor[protocol.ToolRequest](), protocol.ToolCalled, toolData),
		map[string]*huma.Response{"2XX": {Description: "The result for the model, as JSON or text."}})
}

func (a *API) envelope(t reflect.Type, kind string, data *huma.Schema) *huma.Schema {
	s := a.newSchema(t)
	s.Properties["type"], s.Properties["data"] = constant(kind), data
	return s
}

func (a *API) hookData(h protocol.HookType) *huma.Schema {
	of, ok := h.Data.(protocol.ConvData)
	if _, empty := of.Body.(protocol.Empty); !ok || empty {
		return a.schema(reflect.TypeOf(h.Data))
	}
	data, body := a.newSchema(reflect.TypeOf(of)), a.newSchema(reflect.TypeOf(of.Body))
	maps.Copy(data.Properties, body.Properties)
	data.Required = append(data.Required, body.Required...)
	return a.register("Hook"+title(h.Type)+"Data", data)
}

// webhook adds a request of parley, and returns a reference to the schema of its body.
func (a *API) webhook(name, does string, body *huma.Schema, answers map[string]*huma.Response) *huma.Schema {
	body = a.register("Hook"+title(name), body)
	a.allowNewFields(body)
	headers := []*huma.Param{
		header("webhook-id", "The same in every attempt"), header("webhook-timestamp", "Of the attempt, in Unix seconds"),
		header("webhook-signature", "As Standard Webhooks prescribes"),
	}
	for _, h := range headers {
		h.Required = true
	}
	a.doc.Webhooks[name] = &huma.PathItem{Post: &huma.Operation{
		OperationID: "on_" + strings.ReplaceAll(name, ".", "_"), Summary: does, Tags: []string{webhookTag},
		Security: []map[string][]string{{"signature": {}}}, Parameters: headers, Responses: answers,
		RequestBody: &huma.RequestBody{Required: true, Content: map[string]*huma.MediaType{"application/json": {Schema: body}}},
	}}
	return body
}
