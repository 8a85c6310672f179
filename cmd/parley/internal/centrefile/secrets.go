package centrefile

import (
	"slices"

	"golang.org/x/text/unicode/norm"
)

// eachSecret calls visit for each variable in the values of a file. path is the field as refusals name it. stored says whether the centre has
// that secret for the same server and user, so that a command without it keeps it.
func eachSecret(now, old values, prefix string, visit func(v variable, path string, stored bool)) {
	for name, value := range now {
		switch value := value.(type) {
		case variable:
			stored := old[name] != nil
			for _, owner := range []string{"host", "user", "url", "token_url", "client"} {
				stored = stored && now[owner] == old[owner]
			}
			if len(now) == 1 && len(old) > 1 { // without the secret, the record would be empty, which removes it
				stored = false
			}
			visit(value, prefix+name, stored)
		case values:
			inner, _ := old[name].(values)
			eachSecret(value, inner, prefix+name+".", visit)
		}
	}
}

// same reports whether a value of a file is that of the centre. Secrets cannot be compared, so they differ only if the centre lacks one.
func same(now, old any) bool {
	switch old := old.(type) {
	case variable:
		return true
	case string:
		text, ok := now.(string)
		return ok && norm.NFC.String(text) == norm.NFC.String(old) // editors store accents in two ways
	case []any:
		items, _ := now.([]any)
		return slices.EqualFunc(items, old, same)
	case values:
		fields, ok := now.(values)
		for _, record := range []values{fields, old} {
			for name := range record {
				ok = ok && same(fields[name], old[name])
			}
		}
		return ok
	}
	return now == old
}
