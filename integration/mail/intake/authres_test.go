package intake

import (
	"strings"
	"testing"

	"parley/integration/mail/receive"
)

func TestAuthenticationResults(t *testing.T) {
	const mx, office = "mx.shop.example", "mx.microsoft.com"
	const received, passes = "Received: from elsewhere", mx + "; dmarc=pass header.from=example.org"
	for _, tt := range []struct {
		name, server string
		headers      []string // the newest first
		want         bool
	}{
		{"OpenDKIM", mx, []string{mx + ";\r\n\tdkim=pass (2048-bit key; unprotected) header.d=example.org header.i=@example.org header.b=\"a;b=\";\r\n\tdkim-atps=neutral"}, true},
		{"version, comment and job", mx, []string{"MX.shop.example/4F2A (amavis) 1; spf = pass smtp.mailfrom=\"Ann@Example.org\""}, true},
		{"a result in a comment", mx, []string{mx + "; spf=fail (x; dmarc=pass (y) ) smtp.mailfrom=example.org"}, false},
		{"a result in an address", mx, []string{mx + `; spf=pass smtp.mailfrom="x; dmarc=pass "@evil.example`}, false},
		{"a property in a comment", mx, []string{mx + "; dkim=pass header.d=evil.example ( header.d=example.org )"}, false},
		{"DMARC of another From", mx, []string{mx + "; dmarc=pass header.from=evil.example"}, false},
		{"DMARC fails", mx, []string{mx + "; spf=pass smtp.mailfrom=example.org; dmarc=fail header.from=example.org"}, false},
		{"the second signature", mx, []string{mx + "; dkim=fail header.d=list.example; dkim=pass header.d=example.org"}, true},

		{"Microsoft", office, []string{received, "spf=pass (sender IP is 192.0.2.1)\r\n smtp.mailfrom=bounce.example; dkim=pass (signature was verified)\r\n header.d=example.org;dmarc=pass action=none header.from=example.org;compauth=pass reason=100"}, true},
		{"Microsoft with domains", office, []string{"spf=pass (sender IP is 192.0.2.1) smtp.mailfrom=example.org; shop.example; dkim=none (message not signed) header.d=none;shop.example; dmarc=bestguesspass action=none header.from=example.org;"}, true},
		{"below that of Microsoft", office, []string{"spf=fail smtp.mailfrom=example.org", "dmarc=pass header.from=example.org", office + "; dmarc=pass"}, false},
		{"below that of Google", "mx.google.com", []string{"mx.google.com; spf=softfail smtp.mailfrom=example.org", "mx.google.com; dkim=pass header.d=example.org"}, false},
		{"no name at another server", mx, []string{"dmarc=pass header.from=example.org"}, false},

		{"one for each filter", mx, []string{mx + "; dmarc=none (p=none dis=none) header.from=example.org", mx + "; dkim=none", mx + "; spf=pass smtp.mailfrom=example.org", received}, true},
		{"below the own Received", mx, []string{received, mx + "; arc=none smtp.remote-ip=192.0.2.1", passes}, true},
		{"a later filter fails", mx, []string{mx + "; dkim=pass header.d=example.org", mx + "; dmarc=fail"}, false},
		{"an older result of a method", mx, []string{mx + "; dkim=fail header.d=example.org", mx + "; dkim=pass header.d=example.org"}, false},
		{"older than SPF and DKIM", mx, []string{mx + "; spf=fail smtp.mailfrom=example.org; dkim=none", passes}, false},
		{"older than the delivery", mx, []string{mx + "; dkim=none", received, passes}, false},
		{"below that of another server", mx, []string{"relay.example; dmarc=fail", passes}, true},

		{"below an open comment", mx, []string{mx + "; spf=fail (oh", passes}, false},
		{"below a name in an open comment", mx, []string{"(" + mx, passes}, false},
		{"below nonsense", mx, []string{mx + "; what is this", passes}, false},
		{"below another version", mx, []string{mx + " 2; spf=fail", passes}, false},
		{"below none", mx, []string{mx + "; none", passes}, false},
		{"only in the text", mx, nil, false},
	} {
		var raw strings.Builder
		for _, h := range tt.headers {
			if h != received {
				h = "Authentication-Results: " + h
			}
			raw.WriteString(h + "\r\n")
		}
		raw.WriteString("From: ann@example.org\r\n\r\nAuthentication-Results: " + passes + "\r\n")
		m, err := receive.Parse([]byte(raw.String()))
		if err != nil {
			t.Fatal(err)
		}
		if got := authentic(m, tt.server); got != tt.want {
			t.Errorf("%s: confirmed = %v", tt.name, got)
		}
	}
}
