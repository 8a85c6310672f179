package centre_test

import (
	"testing"

	"parley/engine/centre"
)

func TestAnInboxListsSitesAsBrowsersNameThem(t *testing.T) {
	inbox := &centre.Inbox{Origins: []string{"https://shop.example", "https://www.shop.example:443", "http://[::1]:3000", "http://shop.example:8080"}}
	for origin, want := range map[string]bool{
		"https://shop.example": true, "https://www.shop.example": true, "http://[::1]:3000": true, "http://shop.example:8080": true,
		"http://shop.example": false, "http://www.shop.example": false, "http://[::1]": false, "https://shop.example.evil.example": false, "null": false, "": false,
	} {
		if got := inbox.Lists(origin); got != want {
			t.Errorf("%q: %t, want %t", origin, got, want)
		}
	}
}

func TestSiteIsTheEntryThatMatchesAnAddress(t *testing.T) {
	for address, want := range map[string]string{
		"https://shop.example":       "https://shop.example",
		"https://shop.example:443":   "https://shop.example:443",
		"http://localhost:8080":      "http://localhost:8080",
		"http://192.0.2.1":           "http://192.0.2.1",
		"https://a---b.shop.example": "https://a---b.shop.example",
		"https://Shop.example/cart":  "https://shop.example",
		"https://shop.example:":      "https://shop.example",
		"https://shop.example:08443": "https://shop.example:8443",
		"https://bücher.example":     "https://xn--bcher-kva.example",
		"https://straße.example":     "https://xn--strae-oqa.example",
		"http://[0:0::1]:3000":       "http://[::1]:3000",

		"https://*.shop.example": "", "https://*": "", "https://.shop.example": "", "https://my_shop.example": "",
		"https://a.example,b.example": "", "https://shop.example:0": "", "https://shop.example:65536": "",
		"http://127.1": "", "http://192.0.2.01": "", "shop.example": "", "ftp://shop.example": "", "": "",
	} {
		got := centre.Site(address)
		if got != want || centre.Site(got) != got {
			t.Errorf("%q: %q, want %q", address, got, want)
		}
		if inbox := (&centre.Inbox{Origins: []string{got}}); got != "" && !inbox.Lists(centre.Origin(got)) {
			t.Errorf("%q does not match its site", got)
		}
	}
}
