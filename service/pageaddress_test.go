package service_test

import (
	"testing"

	"parley/service"
)

func TestSecretsAreRemovedFromAddresses(t *testing.T) {
	for address, want := range map[string]string{
		"https://shop.example/tents?size=2&page=3":                   "https://shop.example/tents?size=2&page=3",
		"https://shop.example/find?keyword=tent&postcode=10115":      "https://shop.example/find?keyword=tent&postcode=10115",
		"https://shop.example/reset?token=abc&lang=en":               "https://shop.example/reset?token=&lang=en",
		"https://shop.example/cb?code=1&state=2#access_token=3&x=4":  "https://shop.example/cb?code=&state=#access_token=&x=4",
		"https://shop.example/?reset%54oken=abc":                     "https://shop.example/?reset%54oken=",
		"https://shop.example/?q=tent-for-two-people-from-2024":      "https://shop.example/?q=tent-for-two-people-from-2024",
		"https://shop.example/?v=eyJhbGciOiJIUzI1NiIsInR5cCI6.e30.x": "https://shop.example/?v=",
		"https://ana:secret@shop.example/@ana":                       "https://shop.example/@ana",
		"/tents?%zz=1":                                               "/tents?%zz=",
		"":                                                           "",
	} {
		if got := service.WithoutSecrets(address); got != want {
			t.Errorf("%s: %s, want %s", address, got, want)
		}
	}
}

func TestOnlyARouteIsKeptOfAFragment(t *testing.T) {
	const page = "https://shop.example/?lang=en"
	for fragment, want := range map[string]string{
		"":                         "",
		"#reviews":                 "",
		"#/orders/7":               "#/orders/7",
		"#!/orders/7":              "#!/orders/7",
		"#/orders/7?tab=2&mail=a":  "#/orders/7",
		"#/orders/7;tab=2":         "#/orders/7",
		"#/orders/7#top":           "#/orders/7",
		"#access_token=a/b":        "",
		"#/access_token=a&state=b": "",
	} {
		if got := service.WithoutAnchor(page + fragment); got != page+want {
			t.Errorf("%s: %s, want %s", fragment, got, page+want)
		}
	}
}
