package centrefile

import (
	"regexp"
	"strings"
)

// redacted stands for the user name and the password of a URL. The name goes too, because some services take a token in its place.
const redacted = "REDACTED@"

var userinfo = regexp.MustCompile(`(?i)^(\s*https?://)[^/?#]*@`)

// RedactURL returns a URL as files, plans and messages have it: without its user name and password.
func RedactURL(url string) string { return userinfo.ReplaceAllString(url, "${1}"+redacted) }

// HasRedactedURL reports whether a text has a URL from which RedactURL has removed something.
func HasRedactedURL(text string) bool { return strings.Contains(text, "://"+redacted) }

func isURL(field string) bool { return strings.HasSuffix(field, "url") }

// keepPasswords gives the redacted URLs of a file the passwords that the centre has for the same URLs, and reports whether all have one.
func keepPasswords(now, old values) (all bool) {
	all = true
	for name, value := range now {
		switch value := value.(type) {
		case values:
			inner, _ := old[name].(values)
			all = keepPasswords(value, inner) && all
		case string:
			switch stored, _ := old[name].(string); {
			case !isURL(name) || !HasRedactedURL(value):
			case RedactURL(stored) == value:
				now[name] = stored
			default:
				all = false
			}
		}
	}
	return all
}
