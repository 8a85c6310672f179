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
		case []any:
			for _, entry := range value {
				inner, _ := entry.(values)
				all = keepPasswords(inner, withSameURL(old[name], inner)) && all
			}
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

// withSameURL returns the entry of a list whose redacted URL is that of another entry, or nil. It
// prefers the one with the same name, because the passwords of two entries can differ.
func withSameURL(list any, entry values) values {
	hasURL := func(v values) bool {
		url, _ := v["url"].(string)
		return RedactURL(url) == entry["url"]
	}
	if entry["url"] == nil {
		return nil
	}
	named := namesake(list, entry)
	if hasURL(named) {
		return named
	}
	return entryWith(list, hasURL)
}
