package wire

import (
	"reflect"
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// Objects of the configuration are translated field by field, using the lists of settings in engine/centre. The types of the
// protocol are generated from these lists and have the same fields in the same order. Settings change rarely, so reflection is
// fast enough.

// objectOut converts an object of the configuration to its type in the protocol.
func objectOut[T any](settings *centre.Object, i id.ID, from proto.Message) T {
	var to T
	fields, message := reflect.ValueOf(&to).Elem(), from.ProtoReflect()
	if settings.ID != 0 {
		fields.Field(0).SetString(id.Format(settings.ID, i))
	}
	for n := range settings.Settings {
		s, f := &settings.Settings[n], fieldOf(settings, fields, n)
		if s.Type == centre.Opening && !message.Has(descriptor(s, message)) {
			continue // an empty one would be a value of its own
		}
		if f.Kind() == reflect.Pointer {
			f.Set(reflect.New(f.Type().Elem()))
			if f = f.Elem(); f.Kind() == reflect.Slice {
				f.Set(reflect.MakeSlice(f.Type(), 0, 0)) // for nil, protocol.AppendJSON would copy the whole configuration
			}
		}
		valueOut(s, message, f)
	}
	return to
}

func fieldOf(settings *centre.Object, fields reflect.Value, n int) reflect.Value {
	if settings.ID != 0 {
		n++
	}
	return fields.Field(n)
}

func descriptor(s *centre.Setting, m protoreflect.Message) protoreflect.FieldDescriptor {
	return m.Descriptor().Fields().ByName(protoreflect.Name(s.Name))
}

func valueOut(s *centre.Setting, message protoreflect.Message, to reflect.Value) {
	d := descriptor(s, message)
	v := message.Get(d)
	switch s.Type {
	case centre.Number, centre.Length:
		to.SetInt(v.Int())
	case centre.Flag:
		to.SetBool(v.Bool())
	case centre.Reference:
		to.SetString(id.Format(s.Refers, id.FromBytes(v.Bytes())))
	case centre.Choice:
		if d.Enum() != nil {
			if n := int(v.Enum()); n >= 1 && n <= len(s.Words) {
				to.SetString(s.Words[n-1].Word)
			}
			return
		}
		to.SetString(v.String())
	case centre.List:
		for i := range v.List().Len() {
			to.Set(reflect.Append(to, reflect.ValueOf(v.List().Get(i).String())))
		}
	case centre.References:
		ids := make([]string, v.List().Len())
		for i := range ids {
			ids[i] = id.Format(s.Refers, id.FromBytes(v.List().Get(i).Bytes()))
		}
		to.Set(reflect.ValueOf(ids))
	case centre.Members:
		for i := range v.List().Len() {
			m := v.List().Get(i).Message().Interface().(*centre.Member)
			to.Set(reflect.Append(to, reflect.ValueOf(protocol.Member{Queue: id.Format(id.Queue, id.FromBytes(m.Queue)), Rank: m.Rank})))
		}
	case centre.Topics:
		for i := range v.List().Len() {
			to.Set(reflect.Append(to, reflect.ValueOf(topicOut(v.List().Get(i).Message().Interface().(*centre.Topic)))))
		}
	case centre.Skills:
		for i := range v.List().Len() {
			skill := v.List().Get(i).Message().Interface().(*centre.Skill)
			to.Set(reflect.Append(to, reflect.ValueOf(protocol.Skill{Name: skill.Name, Level: skill.Level})))
		}
	case centre.Overflow:
		for i := range v.List().Len() {
			to.Set(reflect.Append(to, reflect.ValueOf(overflowStepOut(v.List().Get(i).Message().Interface().(*centre.OverflowStep)))))
		}
	case centre.Opening:
		to.Set(reflect.ValueOf(hoursOut(v.Message().Interface().(*centre.BusinessHours))))
	default:
		to.SetString(v.String())
	}
}

// ReadObject converts an object of the protocol to its message in the configuration. given lists the optional settings that the
// sender has set. bad is the first invalid field, or empty if all are valid.
func ReadObject(settings *centre.Object, from any, to proto.Message) (given []string, bad string) {
	fields, message := reflect.Indirect(reflect.ValueOf(from)), to.ProtoReflect()
	if settings.ID != 0 {
		i, err := id.Parse(settings.ID, fields.Field(0).String())
		if err != nil || i.IsZero() {
			return nil, "id"
		}
		message.Set(message.Descriptor().Fields().ByName("id"), protoreflect.ValueOfBytes(i.Bytes()))
	}
	for n := range settings.Settings {
		s, f := &settings.Settings[n], fieldOf(settings, fields, n)
		if f.Kind() == reflect.Pointer {
			if f.IsNil() {
				if s.Unset != 0 {
					message.Set(descriptor(s, message), number(s, s.Unset))
				}
				continue
			}
			f = f.Elem()
		}
		if s.Optional() {
			given = append(given, s.Name)
		}
		if !valueIn(s, f, message) {
			return nil, s.Name
		}
	}
	return given, ""
}

// valueIn converts one field. It returns false if the value does not have the type of the field. The limits are checked by the
// org entity.
func valueIn(s *centre.Setting, from reflect.Value, message protoreflect.Message) bool {
	d := descriptor(s, message)
	switch s.Type {
	case centre.Number, centre.Length:
		message.Set(d, number(s, from.Int()))
	case centre.Flag:
		message.Set(d, protoreflect.ValueOfBool(from.Bool()))
	case centre.Reference:
		i, err := id.Parse(s.Refers, from.String())
		switch {
		case from.String() == "" && (!s.Must || s.Refers == id.Pool): // the org entity chooses the pool
			return true
		case err != nil || i.IsZero():
			return false
		}
		message.Set(d, protoreflect.ValueOfBytes(i.Bytes()))
	case centre.Choice:
		if d.Enum() == nil {
			message.Set(d, protoreflect.ValueOfString(from.String()))
			return true
		}
		n := slices.IndexFunc(s.Words, func(w centre.Word) bool { return w.Word == from.String() })
		if n < 0 {
			return false
		}
		message.Set(d, protoreflect.ValueOfEnum(protoreflect.EnumNumber(n+1)))
	case centre.List:
		for _, one := range from.Interface().([]string) {
			message.Mutable(d).List().Append(protoreflect.ValueOfString(one))
		}
	case centre.References:
		for _, one := range from.Interface().([]string) {
			i, err := id.Parse(s.Refers, one)
			if err != nil || i.IsZero() {
				return false
			}
			message.Mutable(d).List().Append(protoreflect.ValueOfBytes(i.Bytes()))
		}
	case centre.Members:
		for _, m := range from.Interface().([]protocol.Member) {
			queue, err := id.Parse(id.Queue, m.Queue)
			if err != nil || queue.IsZero() {
				return false
			}
			message.Mutable(d).List().Append(protoreflect.ValueOfMessage((&centre.Member{Queue: queue.Bytes(), Rank: m.Rank}).ProtoReflect()))
		}
	case centre.Topics:
		for _, t := range from.Interface().([]protocol.Topic) {
			topic, ok := readTopic(t)
			if !ok {
				return false
			}
			message.Mutable(d).List().Append(protoreflect.ValueOfMessage(topic.ProtoReflect()))
		}
	case centre.Skills:
		for _, skill := range from.Interface().([]protocol.Skill) {
			message.Mutable(d).List().Append(protoreflect.ValueOfMessage((&centre.Skill{Name: skill.Name, Level: skill.Level}).ProtoReflect()))
		}
	case centre.Overflow:
		for _, s := range from.Interface().([]protocol.OverflowStep) {
			step, ok := readOverflowStep(s)
			if !ok {
				return false
			}
			message.Mutable(d).List().Append(protoreflect.ValueOfMessage(step.ProtoReflect()))
		}
	case centre.Opening:
		hours, ok := readHours(from.Interface().(protocol.Hours))
		if hours != nil {
			message.Set(d, protoreflect.ValueOfMessage(hours.ProtoReflect()))
		}
		return ok
	default:
		message.Set(d, protoreflect.ValueOfString(from.String()))
	}
	return true
}

func number(s *centre.Setting, n int64) protoreflect.Value {
	if s.Type == centre.Length {
		return protoreflect.ValueOfInt64(n)
	}
	return protoreflect.ValueOfInt32(int32(n))
}
