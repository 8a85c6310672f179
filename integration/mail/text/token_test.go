package text_test

import (
	"crypto/sha256"
	"strings"
	"testing"

	"parley/engine/id"
	"parley/integration/mail/text"
)

func derive(key string) text.Derive {
	return func(purpose string, value []byte) id.ID {
		sum := sha256.Sum256([]byte(key + purpose + string(value)))
		return id.FromBytes(sum[:16])
	}
}

func TestARepliedMessageFindsItsConversation(t *testing.T) {
	ours, conv := derive("ours"), id.ID{1, 2, 3, 15: 9}
	address := ours.ReplyAddress("help.desk@shop.example", conv)
	mid := "<" + ours.MessageID("help@shop.example", conv, 7) + ">"
	for name, try := range map[string]struct {
		conv id.ID
		ok   bool
	}{
		"address":               first(ours.FromAddress(address)),
		"with a name":           first(ours.FromAddress(`"Shop, help" <` + address + `>`)),
		"in capitals":           first(ours.FromAddress(strings.ToUpper(address))),
		"references":            first(ours.FromMessageIDs("<x.1@gmail.example>\r\n " + mid)),
		"references in capital": first(ours.FromMessageIDs(strings.ToUpper(mid))),
	} {
		if !try.ok || try.conv != conv {
			t.Errorf("%s: %v %v", name, try.conv, try.ok)
		}
	}
	other := derive("theirs")
	for _, forged := range []string{"", "help@shop.example", "+c", "@", address[:len(address)/2], other.ReplyAddress("help@shop.example", conv), strings.Replace(address, "+c", "+cb", 1)} {
		if c, ok := ours.FromAddress(forged); ok {
			t.Errorf("%q leads to %v", forged, c)
		}
	}
	if c, ok := ours.FromMessageIDs("<" + other.MessageID("a@b.example", conv, 7) + "> <c.@x> <>"); ok {
		t.Errorf("forged references lead to %v", c)
	}
}

func TestALongAddressStays(t *testing.T) {
	ours, conv := derive("ours"), id.ID{1}
	if a := ours.ReplyAddress(strings.Repeat("a", 26)+"@b.example", conv); strings.IndexByte(a, '@') != 64 {
		t.Errorf("26 letters: %s", a)
	}
	long := strings.Repeat("a", 27) + "@b.example"
	if a := ours.ReplyAddress(long, conv); a != long {
		t.Errorf("27 letters: %s", a)
	}
}

type found = struct {
	conv id.ID
	ok   bool
}

func first(conv id.ID, ok bool) found { return found{conv, ok} }
