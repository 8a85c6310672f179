package intake

import (
	"regexp"
	"strings"

	"parley/engine/centre"
	"parley/integration/mail/receive"
)

// doubtful reports whether the From of a message may be forged. checkedBy is as in Take.
func doubtful(m *receive.Mail, checkedBy string) bool {
	switch checkedBy {
	case centre.CheckedByNone:
		return false
	case "":
		return failsDMARC(m)
	}
	return !authentic(m, checkedBy)
}

// namesServer reports whether checkedBy is the name of a server.
func namesServer(checkedBy string) bool { return checkedBy != "" && checkedBy != centre.CheckedByNone }

// failsDMARC reports whether the newest result of DMARC for the sender's domain is a failure, whichever server has
// written it. A failure can be believed without the name of the server, because a sender gains nothing by adding one.
func failsDMARC(m *receive.Mail) bool {
	for _, h := range m.Trace {
		if h.Received {
			continue
		}
		_, results, _ := parseResults(h.Value)
		for _, r := range results {
			checked := r.props["header.from"]
			if r.method == "dmarc" && (checked == "" || aligned(checked, senderDomain(m))) {
				return r.value == "fail"
			}
		}
	}
	return false
}

func senderDomain(m *receive.Mail) string {
	return m.From.Address[strings.LastIndexByte(m.From.Address, '@')+1:]
}

// authentic reports whether the own server has confirmed the domain of a sender: by DMARC, or where the domain has no policy, by SPF or DKIM for
// the same domain. server is the name with which its Authentication-Results begin (RFC 8601).
//
// Senders can add such headers too, and those stand below the real ones. So the newest header of the server counts, and with one header for
// each filter also those that follow it before the next Received, each only for the methods that no newer one has reported.
func authentic(m *receive.Mail, server string) bool {
	domain := senderDomain(m)
	reported, confirmed, own := map[string]bool{}, false, false
	// Microsoft and Google write one header, so any header below it is the sender's.
	oneHeader := microsoft.MatchString(server) || strings.EqualFold(server, centre.CheckedByGoogle)
	for _, h := range m.Trace {
		if h.Received && own {
			break
		}
		if h.Received {
			continue
		}
		name, results, readable := parseResults(h.Value)
		nameless := name == "" && microsoft.MatchString(server)
		if !nameless && !strings.EqualFold(name, server) && (readable || name != "") {
			continue
		}
		if own = true; !readable {
			break
		}
		passed := false
		for _, r := range results {
			switch pass := r.value == "pass"; {
			case reported[r.method]:
			case r.method == "dmarc" && r.value == "fail":
				return false
			case r.method == "dmarc":
				passed = passed || pass && (r.props["header.from"] == "" || aligned(r.props["header.from"], domain))
			case r.method == "spf":
				confirmed = confirmed || pass && aligned(r.props["smtp.mailfrom"], domain)
			case r.method == "dkim":
				confirmed = confirmed || pass && (aligned(r.props["header.d"], domain) || aligned(r.props["header.i"], domain))
			}
		}
		if passed {
			return true
		}
		for _, r := range results {
			reported[r.method] = true
		}
		if oneHeader || len(results) == 0 || reported["spf"] && reported["dkim"] { // DMARC is checked after both, so its header is no older
			break
		}
	}
	return confirmed
}

// microsoft matches the names of Microsoft 365, which writes one header and leaves out its name.
var microsoft = regexp.MustCompile(`(?i)(^|\.)(microsoft|outlook|office365)\.com$`)

// aligned reports whether a domain, or that of an address, is the sender's or contains it.
func aligned(checked, domain string) bool {
	checked = checked[strings.LastIndexByte(checked, '@')+1:]
	return strings.Contains(checked, ".") && (domain == checked || strings.HasSuffix(domain, "."+checked))
}

// pair is a method with its result, or a property. A method may have a version.
var pair = regexp.MustCompile(`([\w.-]+)(?:\s*/\s*\d+)?\s*=\s*(\S*)`)

// result is that of one method, in lower case.
type result struct {
	method, value string
	props         map[string]string
}

// parseResults reads an Authentication-Results. The name is empty if the header has none. The package authres of go-msgauth knows neither
// comments nor quoted strings, nor the header of Microsoft 365.
func parseResults(header string) (name string, results []result, readable bool) {
	text, readable := withoutComments(strings.ToLower(header))
	parts := strings.Split(text, ";")
	if words := strings.Fields(parts[0]); len(words) > 0 && !strings.Contains(words[0], "=") {
		name, _, _ = strings.Cut(words[0], "/") // OpenDKIM can append the id of its job
		readable = readable && (len(words) == 1 || len(words) == 2 && words[1] == "1")
		parts = parts[1:]
	}
	for _, part := range parts {
		pairs := pair.FindAllStringSubmatch(part, -1)
		if part = strings.TrimSpace(part); len(pairs) == 0 || !strings.HasPrefix(part, pairs[0][0]) {
			readable = readable && (part == "" || part == "none" || name == "") // Microsoft puts the recipient's domain between the results
			continue
		}
		r := result{method: pairs[0][1], value: pairs[0][2], props: map[string]string{}}
		for _, p := range pairs[1:] {
			r.props[p[1]] = p[2]
		}
		results = append(results, r)
	}
	return name, results, readable
}

// withoutComments replaces comments by a space, and removes the quotes of strings and the separators in them. It reports whether all of them
// are closed.
func withoutComments(header string) (string, bool) {
	var out strings.Builder
	depth, quoted, escaped := 0, false, false
	for _, r := range header {
		switch {
		case escaped:
			escaped = false
		case r == '\\' && (quoted || depth > 0):
			escaped = true
		case r == '"' && depth == 0:
			quoted = !quoted
		case quoted && strings.ContainsRune("; \t\r\n=", r):
			out.WriteByte('_')
		case r == '(' && !quoted:
			depth++
		case r == ')' && !quoted:
			if depth--; depth < 0 {
				return out.String(), false
			}
			out.WriteByte(' ')
		case depth == 0:
			out.WriteRune(r)
		}
	}
	return out.String(), depth == 0 && !quoted
}
