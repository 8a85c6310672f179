package conversation_test

import (
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"pgregory.net/rapid"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// Each field of a random view is changed in turn, so the test also covers fields that SeenBy will use later.
func TestSameReadersCoversSeenBy(t *testing.T) {
	config := begun(t, centre.Style_LIVE_RETURN).cfg
	config.Queues[sales] = &centre.Queue{Id: sales.Bytes()}
	config.Inboxes[inbox].Topics = []*centre.Topic{{Name: "buy", Queue: sales.Bytes()}}
	config.Settings = &centre.Settings{}
	outsider, lead := name("outsider"), name("lead")
	config.Agents[seller] = &centre.Agent{Id: seller.Bytes(), Role: centre.Role_AGENT, Queues: []*centre.Member{{Queue: sales.Bytes()}}}
	config.Agents[outsider] = &centre.Agent{Id: outsider.Bytes(), Role: centre.Role_AGENT}
	config.Agents[lead] = &centre.Agent{Id: lead.Bytes(), Role: centre.Role_SUPERVISOR}
	teamLead := name("team lead")
	config.Agents[teamLead] = &centre.Agent{Id: teamLead.Bytes(), Role: centre.Role_SUPERVISOR, Access: "own_queues"}
	config.Teams = map[id.ID]*centre.Team{name("team"): {Members: [][]byte{seller.Bytes()}, Supervisors: [][]byte{teamLead.Bytes()}}}
	config.Index()
	ids := rapid.SampledFrom([]id.ID{{}, support, sales, inbox, ana, seller, outsider})
	change := func(t *rapid.T, v *conv.View, f protoreflect.FieldDescriptor) {
		m := v.ProtoReflect()
		m.Clear(f)
		switch {
		case rapid.Bool().Draw(t, "empty"):
		case f.Name() == "invitations":
			v.Invitations = []*conv.Invitation{{Agent: ids.Draw(t, "invited").Bytes()}}
		case f.IsList() && f.Kind() == protoreflect.BytesKind:
			m.Mutable(f).List().Append(protoreflect.ValueOfBytes(ids.Draw(t, "id").Bytes()))
		case f.IsList():
		case f.Kind() == protoreflect.BytesKind:
			m.Set(f, protoreflect.ValueOfBytes(ids.Draw(t, "id").Bytes()))
		case f.Kind() == protoreflect.StringKind:
			m.Set(f, protoreflect.ValueOfString("buy"))
		case f.Kind() == protoreflect.BoolKind:
			m.Set(f, protoreflect.ValueOfBool(true))
		case f.Kind() == protoreflect.Int64Kind:
			m.Set(f, protoreflect.ValueOfInt64(1))
		case f.Kind() == protoreflect.EnumKind:
			m.Set(f, protoreflect.ValueOfEnum(f.Enum().Values().Get(rapid.IntRange(0, f.Enum().Values().Len()-1).Draw(t, "value")).Number()))
		}
	}
	rapid.Check(t, func(t *rapid.T) {
		v := &conv.View{Queue: support.Bytes(), Inbox: inbox.Bytes()}
		fields := v.ProtoReflect().Descriptor().Fields()
		for i := range 3 * fields.Len() {
			next, f := proto.CloneOf(v), fields.Get(i%fields.Len())
			next.Invitations = v.Invitations // views share the lists that an event does not change
			change(t, next, f)
			for agent := range config.Agents {
				if conversation.SameReaders(v, next) && conversation.SeenBy(v, config, agent) != conversation.SeenBy(next, config, agent) {
					t.Fatalf("%s changes whether %q sees the conversation", f.Name(), agent[:])
				}
			}
			v = next
		}
	})
}
