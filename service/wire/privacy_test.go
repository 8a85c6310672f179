package wire_test

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/service/wire"
)

// forCustomers lists the fields of events, views and configuration that reach customers. All others are private, also those that are
// added later: a field gets into this list only if docs/internals/rules.md 2.5 allows it. The names of agents, inboxes and the centre are not listed,
// because an alias and a public name replace them here.
var forCustomers = strings.Fields(`
centre.APIKey.name conv.Posted.by
centre.Agent.alias centre.Inbox.public_name centre.Queue.name centre.Topic.name
centre.Attribute.choices centre.Attribute.key centre.Attribute.name
centre.Inbox.brand centre.Inbox.consent centre.Inbox.consent_link centre.Inbox.id centre.Inbox.links centre.Inbox.logo centre.Inbox.notice
centre.Inbox.name_label centre.Inbox.email_label centre.Inbox.subject_label centre.Inbox.topic_label centre.Inbox.text_label
conv.BotAssigned.bot conv.HandedOver.bot centre.Integration.name
conv.Assigned.agent conv.Joined.agent conv.Left.agent
conv.Attachment.hash conv.Attachment.height conv.Attachment.name conv.Attachment.size conv.Attachment.type conv.Attachment.width
conv.Choice.label conv.Choice.value conv.Posted.value
conv.ArticleCard.id conv.ArticleCard.title conv.ArticleCard.url
conv.Closed.continues_in
conv.KindSet.subject conv.Mail.why conv.MessageRef.pub conv.Posted.text conv.Rated.comment conv.Resolved.close_at
conv.Started.greeting conv.Started.name conv.Started.number conv.Started.previous conv.Started.proactive conv.Started.proactive_agent conv.Started.queue
conv.View.agent conv.View.ended_at conv.View.id conv.View.last_at conv.View.number conv.View.pub conv.View.started_at conv.View.subject
`)

// marks fills messages with values by which their fields are found again.
type marks struct {
	of  map[protoreflect.FullName]string // as the value is written in JSON
	ids map[id.ID]bool
}

func (m *marks) fill(to protoreflect.Message, deep int) {
	fields := to.Descriptor().Fields()
	for i := range fields.Len() {
		f := fields.Get(i)
		if o := f.ContainingOneof(); o != nil && to.WhichOneof(o) != nil || f.Message() != nil && deep == 0 {
			continue
		}
		switch {
		case f.IsMap(), f.IsList() && f.Enum() != nil:
		case f.IsList() && f.Message() != nil:
			one := to.Mutable(f).List().AppendMutable()
			m.fill(one.Message(), deep-1)
		case f.IsList():
			to.Mutable(f).List().Append(m.value(f))
		case f.Message() != nil:
			m.fill(to.Mutable(f).Message(), deep-1)
		default:
			if v := m.value(f); v.IsValid() {
				to.Set(f, v)
			}
		}
	}
}

func (m *marks) value(f protoreflect.FieldDescriptor) protoreflect.Value {
	name := f.FullName()
	sum := sha256.Sum256([]byte(name))
	number := 1<<30 + int32(sum[0])<<16 + int32(sum[1])<<8 + int32(sum[2])
	m.of[name] = strconv.Itoa(int(number))
	switch f.Kind() {
	case protoreflect.StringKind:
		m.of[name] = "=" + string(name) + "="
		return protoreflect.ValueOfString(m.of[name])
	case protoreflect.BytesKind:
		m.of[name] = hex.EncodeToString(sum[:16])
		m.ids[id.ID(sum[:16])] = true
		return protoreflect.ValueOfBytes(sum[:16])
	case protoreflect.Int32Kind:
		return protoreflect.ValueOfInt32(number)
	case protoreflect.Int64Kind:
		return protoreflect.ValueOfInt64(int64(number))
	case protoreflect.Uint64Kind:
		return protoreflect.ValueOfUint64(uint64(number))
	case protoreflect.DoubleKind:
		return protoreflect.ValueOfFloat64(float64(number))
	}
	delete(m.of, name) // a flag or a word of a list says little, and cannot be told apart
	return protoreflect.Value{}
}

// config returns a configuration in which every identifier that was used so far names an object of each kind.
func (m *marks) config() *centre.Config {
	c := &centre.Config{}
	for range 2 { // the objects name others
		all := reflect.ValueOf(c).Elem()
		for _, f := range all.Fields() {
			switch {
			case !f.CanSet():
			case f.Kind() == reflect.Pointer:
				f.Set(reflect.New(f.Type().Elem()))
				m.fill(f.Interface().(proto.Message).ProtoReflect(), 3)
			case f.Kind() == reflect.Map:
				one := reflect.New(f.Type().Elem().Elem())
				m.fill(one.Interface().(proto.Message).ProtoReflect(), 3)
				f.Set(reflect.MakeMap(f.Type()))
				for i := range m.ids {
					f.SetMapIndex(reflect.ValueOf(i), one)
				}
			}
		}
	}
	for _, a := range c.Attributes {
		for _, b := range c.Inboxes {
			b.Form = []string{a.Key}
		}
	}
	return c
}

// Every field of the engine's events, views and configuration has a value of its own here, and what customers get is searched for all of
// them.
func TestCustomersGetOnlyListedFields(t *testing.T) {
	m := &marks{of: map[protoreflect.FullName]string{}, ids: map[id.ID]bool{}}
	view := &conv.View{}
	m.fill(view.ProtoReflect(), 3)
	var events []*conv.Event
	kinds := (&conv.Event{}).ProtoReflect().Descriptor().Oneofs().Get(0).Fields()
	for i := range kinds.Len() {
		e := &conv.Event{}
		m.fill(e.ProtoReflect().Mutable(kinds.Get(i)).Message(), 3)
		events = append(events, e)
	}
	config := m.config()
	delete(config.Agents, id.FromBytes(view.Last.By)) // the last message is that of a program
	scope := wire.ScopeOf(centre.CustomerReader, view, config)
	sent := []any{wire.ConvOf(view, config, nil)}
	for _, b := range config.Inboxes {
		sent = append(sent, wire.Inbox(b, config))
	}
	for _, e := range events {
		if e.GetPosted() != nil {
			reply := wire.ChannelReply("", &event.Event{By: event.Agent(id.FromBytes(view.Agent)), Body: e}, view, config)
			sent = append(sent, reply.From)
		}
		for _, by := range []event.Author{{}, event.System, event.Agent(id.FromBytes(view.Agent))} {
			public, _ := wire.Public(scope, &event.Event{Pub: 1, By: by, Body: e})
			sent = append(sent, public)
		}
	}
	text, err := json.Marshal(sent)
	if err != nil {
		t.Fatal(err)
	}
	var found []string
	for name, value := range m.of {
		if strings.Contains(string(text), value) {
			found = append(found, strings.TrimPrefix(string(name), "parley."))
		}
	}
	slices.Sort(found)
	for _, f := range found {
		if !slices.Contains(forCustomers, f) {
			t.Errorf("customers get %s", f)
		}
	}
	for _, f := range forCustomers {
		if !slices.Contains(found, f) {
			t.Errorf("customers no longer get %s", f)
		}
	}
}
