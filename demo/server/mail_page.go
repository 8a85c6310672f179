package server

import (
	_ "embed"
	"html/template"
	"net/http"
	"regexp"
	"strings"
)

// MailPath is the address of the page with the e-mails that were sent.
const MailPath = "/demo/mail"

//go:embed mail_page.html
var mailHTML string

var mailTemplate = template.Must(template.New("mail").
	Funcs(template.FuncMap{"join": strings.Join, "lines": linesOf, "framed": framedMail}).
	Parse(mailHTML))

// line is a line of an e-mail. Only one that is a web address as a whole becomes a link.
type line struct {
	Text   string
	IsLink bool
}

var webAddress = regexp.MustCompile(`^https?://\S+$`)

func linesOf(text string) (all []line) {
	for l := range strings.Lines(text) {
		l = strings.TrimRight(l, "\r\n")
		all = append(all, line{l, webAddress.MatchString(l)})
	}
	return all
}

// framedMail returns the HTML of an e-mail for a sandboxed frame, whose links open in a new tab.
// The result is a plain string, so the template escapes all of it.
func framedMail(html string) string { return `<base target="_blank">` + html }

// ServeHTTP shows the e-mails, or for POST lets a customer write one. The caller must check that
// the request is from this machine.
func (m *Mail) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method == http.MethodPost {
		m.writeAsCustomer(w, r)
		return
	}
	h := w.Header()
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Cache-Control", "no-store")
	h.Set("Content-Security-Policy",
		"default-src 'none'; img-src data:; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'")
	page := map[string]any{"Sent": m.sent(), "Kept": keptMails, "Written": r.URL.Query().Has("written")}
	_ = mailTemplate.Execute(w, page) // the reader may have left
}

func (m *Mail) writeAsCustomer(w http.ResponseWriter, r *http.Request) {
	if err := http.NewCrossOriginProtection().Check(r); err != nil {
		http.Error(w, err.Error(), http.StatusForbidden)
		return
	}
	if err := m.deliver(r.Context(), customerMail(m.options.Now())); err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	http.Redirect(w, r, MailPath+"?written", http.StatusSeeOther)
}
