package apitest_test

import (
	"strings"
	"testing"

	"parley/node/nodetest"
)

// The short address leads to the chat of the inbox. The target is relative, for a proxy that serves parley below a path. With .svg it is an
// icon.
func TestHostedPage(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		for path, want := range map[string]string{
			"/chat/" + inbox:              "../widget/?full=&key=" + inbox,
			"/chat/" + inbox + "?lang=de": "../widget/?full=&key=" + inbox + "&lang=de",
			"/chat/a%22%0D%0Ab?key=other": "../widget/?full=&key=a%22%0D%0Ab",
		} {
			if a := r.do(r.request("GET", path, "", nil)); a.status != 302 || a.header.Get("Location") != want {
				t.Errorf("%s: %d %q", path, a.status, a.header.Get("Location"))
			}
		}
		icon := r.do(r.request("GET", "/chat/"+inbox+".svg", "", nil))
		if icon.header.Get("Content-Type") != "image/svg+xml" || !strings.Contains(string(icon.body), ` d="M`) {
			t.Errorf("the icon: %d %s", icon.status, icon.body)
		}
		if a := r.do(r.request("GET", "/chat/other.svg", "", nil)); a.status != 404 {
			t.Errorf("the icon of no inbox: %d", a.status)
		}
	})
}
