package receive_test

import (
	"slices"
	"strings"
	"testing"

	"parley/integration/mail/receive"
)

func TestDisplayedHTMLRunsAndLoadsNothing(t *testing.T) {
	for html, want := range map[string]string{
		`<p onclick="x()">a</p><script>x()</script><style>p{color:red}</style>`:                                        `<p>a</p>`,
		`<img src="https://remote.example/p.png" srcset="https://remote.example/q.png" alt="Logo">`:                    `<img alt="Logo">`,
		`<div style="color: rgb(1, 2, 3); background: url(//remote.example/p); position: fixed">a</div>`:               `<div style="color: rgb(1, 2, 3)">a</div>`,
		`<table background="https://remote.example/p"><tr><td colspan="2">a</td></tr></table>`:                         `<table><tr><td colspan="2">a</td></tr></table>`,
		`<a href="javascript:x()">a</a><a href="/api/docs">b</a><a href="data:text/html,c">c</a>`:                      `<a>a</a><a>b</a><a>c</a>`,
		`<a href="https://shop.example/" target="_top">a</a>`:                                                          `<a href="https://shop.example/" rel="noreferrer noopener" target="_blank">a</a>`,
		`<meta http-equiv="refresh" content="0;url=//remote.example"><base href="//remote.example">a`:                  `a`,
		`<form action="//remote.example"><input name="p">a</form><iframe src="//remote.example"></iframe>`:             `a`,
		`<svg><image href="//remote.example"/></svg><img src="data:image/svg+xml;base64,AAAA" alt="a">`:                `<img alt="a">`,
		`<img src="cid:dot@x" alt="a"><img src="cid:other" alt="b"> src="cid:dot@x"`:                                   `<img src="data:image/gif;base64,R0lGODlhAQABAAAAADs=" alt="a"><img alt="b"> src=&#34;cid:dot@x&#34;`,
		"<meta charset=\"windows-1250\">krzes\xb3o <img src=\"data:image/gif;base64,R0lGODlhAQABAAAAADs=\" alt=\"a\">": `krzesło <img src="data:image/gif;base64,R0lGODlhAQABAAAAADs=" alt="a">`,
		`<img src="data:image/gif;base64,R0lGODlhAEAAQAAAADs=" alt="268 megapixels">`:                                  `<img alt="268 megapixels">`,
	} {
		raw := "From: ann@example.org\nContent-Type: multipart/related; boundary=b\n\n--b\nContent-Type: text/html\n\n" + html +
			"\n--b\nContent-Type: image/gif\nContent-ID: <dot@x>\n\nGIF89a\x01\x00\x01\x00\x00\x00\x00;\n--b--\n"
		if got := receive.Display([]byte(raw)).HTML; got != want {
			t.Errorf("%s\n got %s\nwant %s", html, got, want)
		}
	}
}

func TestDisplayedHeadersKeepTheirOrder(t *testing.T) {
	d := receive.Display([]byte("Received: by b\r\n\tfrom a\r\nSubject: =?utf-8?q?Gr=C3=BC=C3=9Fe?=\r\nReceived: by a\r\n\r\nNote: no header\r\n"))
	want := []receive.Header{{Name: "Received", Value: "by b from a"}, {Name: "Subject", Value: "Grüße"}, {Name: "Received", Value: "by a"}}
	if !slices.Equal(d.Headers, want) || strings.TrimSpace(d.Text) != "Note: no header" {
		t.Errorf("%+v", d)
	}
	if d := receive.Display([]byte("no e-mail\nat all")); d.Text != "no e-mail\nat all" {
		t.Errorf("%+v", d)
	}
}
