package send

import (
	"testing"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

func TestLinkLeadsToTheConversationOrIsLeftOut(t *testing.T) {
	hosted := "https://chat.shop.co.uk/chat/" + id.Format(id.Inbox, inbox)
	for _, tt := range []struct {
		name, page, mailPage, want string
	}{
		{"an allowed site", "https://listed.example/tents?order=7", "", "https://listed.example/tents"},
		{"the hosted page", hosted, "", hosted},
		{"the site of the hosted page", "https://www.shop.co.uk/tents", "", hosted},
		{"that site without HTTPS", "http://www.shop.co.uk/tents", "", ""},
		{"another site", "https://other.co.uk/tents", "", ""},
		{"an app or an e-mail", "", "", ""},
		{"the setting", "https://other.co.uk/tents", "https://other.co.uk/help", "https://other.co.uk/help"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			s, _ := newSender(t, nil, nil)
			s.ChatURL = "https://chat.shop.co.uk/"
			i := &centre.Inbox{Id: inbox.Bytes(), Origins: []string{"https://listed.example"}, MailPage: tt.mailPage}
			if got := s.link(i, &conv.View{Page: tt.page}); got != tt.want {
				t.Errorf("got %q, want %q", got, tt.want)
			}
		})
	}
}
