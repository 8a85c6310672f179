package service

import (
	"net/url"
	"regexp"
	"strings"
)

// Page reads the address of a page and removes what could be a secret. Agents see it, and it may be stored.
func (r *Reader) Page(address string) string {
	return WithoutSecrets(r.LimitText("page", address, 2000))
}

var (
	login       = regexp.MustCompile(`^(\w+://)[^/?#]*@`)
	parameter   = regexp.MustCompile(`[?&;#][^=&;#]*=[^&;#]+`)
	secretName  = regexp.MustCompile(`token|secret|passw|pwd|signature|session|jwt|credential|api_?key|^(o?auth|pass|pin|otp|key|code|sig|sid|hash|hmac|nonce|state|ticket)$`)
	secretValue = regexp.MustCompile(`[A-Za-z0-9]{20,}`)
)

// WithoutSecrets removes the values of parameters that sites use to sign people in, such as the code of a link in an e-mail: by the name
// of the parameter, or because the value has 20 letters and digits in a row.
func WithoutSecrets(address string) string {
	address = login.ReplaceAllString(address, "$1")
	return parameter.ReplaceAllStringFunc(address, func(p string) string {
		name, value, _ := strings.Cut(p, "=")
		if plain, err := url.QueryUnescape(name[1:]); err == nil && !secretName.MatchString(strings.ToLower(plain)) && !isRandom(value) {
			return p
		}
		return name + "="
	})
}

// route matches a fragment that is a path, such as #/orders/7 or #!/orders/7, up to its parameters.
var route = regexp.MustCompile(`^(!?/[^?&;#=]*)(?:[?&;#]|$)`)

// WithoutAnchor removes the part of an address from # on. It keeps a route, by which a single-page
// application names its pages, but not the route's parameters.
func WithoutAnchor(address string) string {
	page, fragment, _ := strings.Cut(address, "#")
	if found := route.FindStringSubmatch(fragment); found != nil {
		return page + "#" + found[1]
	}
	return page
}

func isRandom(value string) bool {
	run := secretValue.FindString(value)
	return strings.ContainsAny(run, "0123456789") && strings.Trim(run, "0123456789") != ""
}
