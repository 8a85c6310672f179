package agent

import (
	"reflect"
	"testing"

	"parley/engine/msg/agt"
)

func TestShallowCopyHasAllFields(t *testing.T) {
	v := &agt.View{}
	for field, value := range reflect.ValueOf(v).Elem().Fields() {
		switch {
		case !field.IsExported():
		case value.Kind() == reflect.Slice:
			value.Set(reflect.MakeSlice(field.Type, 1, 1))
		case value.Kind() == reflect.Pointer:
			value.Set(reflect.New(field.Type.Elem()))
		case value.Kind() == reflect.Bool:
			value.SetBool(true)
		default:
			value.Set(reflect.ValueOf(rune('a' + field.Index[0])).Convert(field.Type))
		}
	}
	if got := shallowCopy(v); !reflect.DeepEqual(got, v) {
		t.Errorf("got  %#v\nwant %#v", got, v)
	}
}
