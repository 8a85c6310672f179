package admin

import (
	"cmp"
	"context"
	"crypto/subtle"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
)

// Operator is what only those may do who can read the node's data folder. The operations port itself is open to monitoring.
type Operator struct {
	Key    string // is in the data folder; empty: all requests are refused
	Link   func(ctx context.Context, agent id.ID) (string, error)
	Pause  func(context.Context) PauseStatus
	Resume func(ctx context.Context, withhold bool) error

	Services func(*centre.Config) []Service
}

// Service is a server that the centre uses. POST /admin/services answers with all of them.
type Service struct {
	Kind   string `json:"kind"`   // such as webhook, model or smtp
	Scheme string `json:"scheme"` // http or https; for SMTP and IMAP the security of the account
	Host   string `json:"host"`   // with its port, unless that is the default of http or https
}

// The kinds of services that outgoing.allow does not restrict.
const (
	SMTP      = "smtp"
	IMAP      = "imap"
	MailOAuth = "mail-oauth"
)

// OperatorRequest is the body of the requests below /admin.
type OperatorRequest struct {
	Key      string `json:"key"`
	Login    string `json:"login,omitempty"`    // of link; empty: the only administrator
	Withhold bool   `json:"withhold,omitempty"` // of resume: the e-mails from the backup are not sent

	NewCentre bool `json:"new_centre,omitempty"` // of init: existing backups do not prevent it

	Version uint32        `json:"version,omitempty"` // of the key for secrets: the current one, as the operator has seen it
	Overlap time.Duration `json:"overlap,omitempty"` // of a rotation
	DryRun  bool          `json:"dry_run,omitempty"`
}

// SignInLink is the answer of POST /admin/link.
type SignInLink struct {
	Login string `json:"login"`
	Name  string `json:"name"`
	URL   string `json:"url"`
}

// PauseStatus is the answer of POST /admin/pause.
type PauseStatus struct {
	Paused   bool      `json:"paused"`
	BackupAt time.Time `json:"backup_at,omitzero"`
	Waiting  int       `json:"waiting"` // e-mails
}

// InitPath is the page with which parley init asks a node without data to create a centre.
const InitPath = "/admin/init"

// RunningPath is the page with which a node confirms that it runs on a data folder, also before it serves.
const RunningPath = "/admin/running"

// InitStatus is the answer of POST /admin/init.
type InitStatus struct {
	Waiting string `json:"waiting,omitempty"` // why the node has no centre yet; empty: it has one
	Created bool   `json:"created"`           // this process has created the centre
	Warning string `json:"warning,omitempty"` // why the node could not look for backups before that
}

// OperatorPage returns a page that answers only requests with the key of the data folder.
func OperatorPage(key string, do func(context.Context, OperatorRequest) (any, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var asked OperatorRequest
		if !readRequest(w, r, &asked) {
			return
		}
		if key == "" || subtle.ConstantTimeCompare([]byte(asked.Key), []byte(key)) != 1 {
			const problem = "this node does not run on that data folder: give its folder with --data or --config"
			http.Error(w, problem, http.StatusForbidden)
			return
		}
		answer, err := do(r.Context(), asked)
		if err != nil {
			writeError(w, err)
			return
		}
		writeJSON(w, answer)
	}
}

func (s *Server) operatorPages() map[string]http.HandlerFunc {
	o := s.opts.Operator
	page := func(do func(context.Context, OperatorRequest) (any, error)) http.HandlerFunc {
		return OperatorPage(o.Key, do)
	}
	return map[string]http.HandlerFunc{
		"POST /admin/link":  page(s.signInLink),
		"POST /admin/pause": page(func(ctx context.Context, _ OperatorRequest) (any, error) { return o.Pause(ctx), nil }),
		"POST /admin/resume": page(func(ctx context.Context, r OperatorRequest) (any, error) {
			return struct{}{}, o.Resume(ctx, r.Withhold)
		}),
		"POST /admin/secret-key":             page(s.secretKeyStatus),
		"POST /admin/secret-key/rotate":      page(s.rotateSecretKey),
		"POST /admin/secret-key/end-overlap": page(s.endOverlap),
		"POST /admin/services": page(func(context.Context, OperatorRequest) (any, error) {
			return o.Services(s.opts.Core.Actors.Config()), nil
		}),
	}
}

func (s *Server) signInLink(ctx context.Context, r OperatorRequest) (any, error) {
	a, err := accountOf(s.opts.Core.Actors.Config(), r.Login)
	if err != nil {
		return nil, err
	}
	url, err := s.opts.Operator.Link(ctx, id.FromBytes(a.Id))
	if err != nil {
		return nil, err
	}
	s.opts.Logger.Info("an operator has created a sign-in link", "agent", id.Format(id.Agent, id.FromBytes(a.Id)))
	return SignInLink{Login: loginOf(a), Name: a.Name, URL: url}, nil
}

// accountOf returns the agent with a sign-in name or an id, or for an empty one the only administrator.
func accountOf(c *centre.Config, login string) (*centre.Agent, error) {
	var administrators []string
	var last *centre.Agent
	for _, a := range c.Agents {
		if a.FullAdministrator() {
			administrators, last = append(administrators, loginOf(a)), a
		}
	}
	slices.Sort(administrators)
	all := strings.Join(administrators, ", ")
	byID, _ := id.Parse(id.Agent, login)
	switch a := cmp.Or(c.ByLogin(login), c.Agent(byID)); {
	case login == "" && len(administrators) == 1:
		return last, nil
	case login == "":
		return nil, fmt.Errorf("name one of the administrators: %s", all)
	case a == nil:
		return nil, fmt.Errorf("nobody has the sign-in name %q. The administrators are: %s", login, all)
	case a.Deactivated:
		return nil, fmt.Errorf("the account %s is deactivated. An administrator can activate it: %s", login, all)
	default:
		return a, nil
	}
}

// loginOf returns the sign-in name of an agent, or the id of one who has none.
func loginOf(a *centre.Agent) string { return cmp.Or(a.Login, id.Format(id.Agent, id.FromBytes(a.Id))) }
