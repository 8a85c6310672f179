package rest_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"reflect"
	"strings"
	"testing"

	"parley/gateway/protocol"
	"parley/gateway/rest"
	"parley/gateway/rest/openapitest"
	"parley/gateway/session"
	"parley/internal/randtest"
	"parley/service"
	"parley/service/commands"
)

func get(t *testing.T, path string) string {
	t.Helper()
	api := rest.New(rest.Options{Version: "test", Env: &service.Env{Table: commands.Reference}, Limits: session.DefaultLimits(), Rand: randtest.New(1)})
	defer api.Close()
	w := httptest.NewRecorder()
	if api.ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil)); w.Code != http.StatusOK {
		t.Fatalf("%s: %d %s", path, w.Code, w.Body)
	}
	return w.Body.String()
}

func document(t *testing.T, path string) (doc map[string]any) {
	t.Helper()
	if err := json.Unmarshal([]byte(get(t, path)), &doc); err != nil {
		t.Fatal(err)
	}
	return doc
}

// at returns the value below keys that are separated by spaces, or nil.
func at(v any, keys string) any {
	for key := range strings.FieldsSeq(keys) {
		object, _ := v.(map[string]any)
		v = object[key]
	}
	return v
}

func TestBodiesThatTheDocumentAllows(t *testing.T) {
	for _, tt := range []struct {
		cmd, body string
		want      bool
	}{
		{"put_inbox", `{"name":"Orders","style":"messaging","queue":"q"}`, true},
		{"put_queue", `{"name":"Orders"}`, true},
		{"put_settings", `{"limit":3}`, true},
		{"put_mail", `{"inbox":"i","smtp":{},"imap":{}}`, true},
		{"send", `{"conv":"c","choice":{"seq":3,"value":"refund"}}`, true},
		{"send", `{"conv":"c","files":[{"hash":"h"}]}`, true},
		{"set_status", `{"conv":"c","status":"snoozed","until":1798366500000}`, true},
		{"set_status", `{"conv":"c","status":"snoozed","until":"tomorrow"}`, true},
		{"config", ``, true},
		{"set_status", `{"conv":"c","status":"snoozed","until":true}`, false},
		{"delete_rule", `{}`, false},
		{"sign_in_methods", ``, false},
	} {
		if err := openapitest.Request(tt.cmd, []byte(tt.body)); (err == nil) != tt.want {
			t.Errorf("%s %s: %v", tt.cmd, tt.body, err)
		}
	}
}

func TestOnlyRequestsForbidNewFields(t *testing.T) {
	doc := document(t, "/api/openapi.json")
	seen := map[string]bool{}
	var walk func(name string, v any)
	walk = func(name string, v any) {
		switch v := v.(type) {
		case []any:
			for _, inner := range v {
				walk(name, inner)
			}
		case map[string]any:
			if v["additionalProperties"] == false {
				t.Errorf("%s forbids new fields", name)
			}
			if ref, ok := v["$ref"].(string); ok && !seen[ref] {
				seen[ref] = true
				walk(ref, at(doc, strings.ReplaceAll(ref[2:], "/", " ")))
			}
			for _, inner := range v {
				walk(name, inner)
			}
		}
	}
	for path, item := range doc["paths"].(map[string]any) {
		walk(path, []any{at(item, "post responses"), at(item, "get responses")})
	}
	walk("webhooks", doc["webhooks"])
	if !seen["#/components/schemas/MessageBody"] || !seen["#/components/schemas/HookMessageCreatedData"] {
		t.Error("the answers have no typed events")
	}
	if at(doc, "components schemas Send additionalProperties") != false {
		t.Error("send allows unknown fields")
	}
}

// oapi-codegen makes a Go type of each of these components, and stops if two have the same name.
func TestComponentsHaveDistinctNames(t *testing.T) {
	doc, kindOf := document(t, "/api/openapi.json"), map[string]string{}
	for _, kind := range []string{"schemas", "responses", "parameters", "headers"} {
		for name := range at(doc, "components "+kind).(map[string]any) {
			plain := strings.ToLower(strings.ReplaceAll(name, "-", ""))
			if other := kindOf[plain]; other != "" {
				t.Errorf("%s is a name in %s and in %s", name, other, kind)
			}
			kindOf[plain] = kind
		}
	}
}

// One schema describes an event for agents and for customers, so it may require only what customers get.
func TestEventsOfCustomersFitTheDocument(t *testing.T) {
	doc := document(t, "/api/openapi.json")
	for _, k := range protocol.Events {
		public, ok := protocol.PublicEvents[k.Ev]
		if !ok {
			continue
		}
		schema := at(doc, "components schemas "+reflect.TypeOf(k.Body).Name())
		data, _ := json.Marshal(public)
		required, _ := at(schema, "required").([]any)
		for _, field := range required {
			if !strings.Contains(string(data), fmt.Sprintf("%q:", field)) {
				t.Errorf("%s requires %s, which customers do not get", k.Ev, field)
			}
		}
	}
}

func TestOtherFormsOfTheDocument(t *testing.T) {
	if doc := document(t, "/api/openapi-3.0.json"); doc["openapi"] != "3.0.3" || doc["webhooks"] != nil || at(doc, "paths /api/v1/send") == nil {
		t.Errorf("the document for OpenAPI 3.0 has the version %v, and webhooks: %v", doc["openapi"], doc["webhooks"] != nil)
	}
	if !strings.Contains(get(t, "/api/openapi.yaml"), "\nopenapi: 3.1.0\n") {
		t.Error("the YAML file has no version")
	}
	page := get(t, "/api/docs")
	for _, want := range []string{
		"<code>id</code></td><td>text, optional</td><td>inb_…", "<code>until</code></td><td>text or number, optional", "<code>attributes</code></td><td>object",
	} {
		if !strings.Contains(page, want) {
			t.Errorf("the page lacks %s", want)
		}
	}
}
