package wire

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

func TestTheProtocolListsEveryReason(t *testing.T) {
	lists := func(body reflect.Type, field, word string) {
		if f, _ := body.FieldByName(field); word != "" && !slices.Contains(strings.Split(f.Tag.Get("enum"), ","), word) {
			t.Errorf("%s.%s lacks %q", body, field, word)
		}
	}
	for reason, word := range closeReasons {
		if conv.CloseReason(reason) != conv.CloseReason_TICKET { // no event has it
			lists(reflect.TypeFor[protocol.PublicClosed](), "Reason", word)
		}
	}
	for _, word := range handovers {
		lists(reflect.TypeFor[protocol.HandedOverBody](), "Why", word)
		lists(reflect.TypeFor[protocol.Row](), "Handover", word)
	}
}
