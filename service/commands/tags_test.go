package commands_test

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"parley/engine/centre"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/commands"
)

// agentPushes are the pushes that customers never get. All others need the tag public.
var agentPushes = strings.Fields(`viewing peek visits online me result role row queues agents`)

// sentTo returns the types of the frames, answers, events and pushes that a caller can get.
func sentTo(who *service.Caller) []reflect.Type {
	values := []any{protocol.Answer{}, protocol.Push{}, protocol.HelloOK{}}
	customer := who.Role == service.Customer
	for _, push := range protocol.Pushes {
		if !customer || !slices.Contains(agentPushes, push.Ev) {
			values = append(values, push.Body)
		}
	}
	if customer {
		values = append(values, protocol.PublicEvent{}, protocol.Conv{})
		for body := range maps.Values(protocol.PublicEvents) {
			values = append(values, body)
		}
	} else {
		values = append(values, protocol.Event{})
		for _, e := range protocol.Events {
			values = append(values, e.Body)
		}
	}
	var types []reflect.Type
	for _, v := range values {
		types = append(types, reflect.TypeOf(v))
	}
	for _, c := range commands.Reference.All {
		if c.Check(who) == nil && !(who.Masked() && c.Kind == service.Export) {
			types = append(types, c.OK)
		}
	}
	return types
}

// widestMaskedCaller returns a caller with every permission that a role which masks can have.
func widestMaskedCaller() *service.Caller {
	role := &centre.CustomRole{Base: centre.Role_ADMINISTRATOR, Scope: centre.ScopeAll, MaskContacts: true}
	for _, p := range service.Permissions {
		role.Permissions = append(role.Permissions, p.Name)
	}
	return &service.Caller{Role: service.Administrator, CustomRole: role}
}

// inner returns the type of the values behind pointers and in collections.
func inner(t reflect.Type) reflect.Type {
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return inner(t.Elem())
	}
	return t
}

// eachField visits the fields of some types, and those within a field for which visit returns true.
func eachField(types []reflect.Type, visit func(of reflect.Type, f reflect.StructField) bool) {
	seen := map[reflect.Type]bool{}
	for i := 0; i < len(types); i++ {
		t := inner(types[i])
		if t.Kind() != reflect.Struct || seen[t] {
			continue
		}
		seen[t] = true
		for f := range t.Fields() {
			if (f.IsExported() || f.Anonymous) && visit(t, f) {
				types = append(types, f.Type)
			}
		}
	}
}

func TestEveryFieldForCustomersSaysWhetherItIsPublic(t *testing.T) {
	var tagged int
	eachField(sentTo(&service.Caller{Role: service.Customer}), func(of reflect.Type, f reflect.StructField) bool {
		tag := f.Tag.Get("public")
		options := f.Tag.Get("json")
		switch {
		case tag != "true" && tag != "false":
			t.Errorf(`%s.%s needs the tag public:"true" or public:"false"`, of.Name(), f.Name)
		case tag == "false" && !strings.Contains(options, ",omit"):
			t.Errorf("%s.%s needs omitempty, or customers get its name with a zero value", of.Name(), f.Name)
		}
		tagged++
		return tag != "false"
	})
	if tagged < 100 {
		t.Errorf("only %d fields were found", tagged)
	}
}

func TestEveryStringForMaskedAgentsHasAClass(t *testing.T) {
	var tagged int
	eachField(sentTo(widestMaskedCaller()), func(of reflect.Type, f reflect.StructField) bool {
		class, kind := f.Tag.Get("class"), inner(f.Type).Kind()
		holdsText := kind == reflect.String || kind == reflect.Interface ||
			kind == reflect.Uint8 && f.Type.Kind() == reflect.Slice
		var fits bool
		switch class {
		case "":
			fits = !holdsText
		case "text", "hidden":
			fits = true
		case "plain", "mixed", "quote", "contact":
			fits = kind == reflect.String || kind == reflect.Interface
		case "name":
			ref, _ := of.FieldByName("ID")
			fits = ref.Type == reflect.TypeFor[string]()
		case "delivery":
			fits = of == reflect.TypeFor[protocol.DeliveryBody]()
		case "condition":
			fits = of == reflect.TypeFor[protocol.Condition]()
		case "query":
			fits = of == reflect.TypeFor[protocol.SavedView]()
		case "action":
			fits = of == reflect.TypeFor[protocol.Action]()
		}
		if !fits {
			t.Errorf("%s.%s needs a tag class that fits it (class.go), and has %q", of.Name(), f.Name, class)
		}
		tagged++
		return class != "text" && class != "hidden"
	})
	if tagged < 500 {
		t.Errorf("only %d fields were found", tagged)
	}
}
