package text

import (
	"crypto/sha256"
	"math"
	"strings"
	"testing"

	"parley/engine/id"
)

func TestASideTokenNamesOnlyItsSideConversation(t *testing.T) {
	d := Derive(func(purpose string, value []byte) id.ID {
		sum := sha256.Sum256(append([]byte(purpose), value...))
		return id.FromBytes(sum[:16])
	})
	for _, side := range []uint32{1, 128, math.MaxUint32} {
		ref := SideRef{Conv: id.ID{7}, Side: side, Seq: 12}
		got, _ := d.FindSide(strings.ToUpper(d.SideMessageID("help@shop.example", ref)))
		if got != ref {
			t.Errorf("got %v, want %v", got, ref)
		}
		token := d.SideToken(ref)
		if _, ok := d.Conversation(token[1:]); ok {
			t.Errorf("%s is valid for the customer's thread", token)
		}
		for i := range token {
			changed := []byte(token)
			changed[i] ^= 1
			if _, ok := d.FindSide(string(changed), token[:i], "s"+d.Token(ref.Conv)); ok {
				t.Errorf("%s is accepted", changed)
			}
		}
	}
}
