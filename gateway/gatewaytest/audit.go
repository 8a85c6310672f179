package gatewaytest

import (
	"fmt"

	"parley/gateway/protocol"
)

// AuditLine returns an entry of the audit log in one line.
func AuditLine(e protocol.AuditEntry) string {
	s := e.Kind + " " + e.By.Name
	if e.Object != nil {
		s += fmt.Sprintf(" %s %q new=%v", e.Object.Kind, e.Object.Name, e.New)
	}
	for _, c := range e.Changes {
		s += fmt.Sprintf(" %s:%v>%v", c.Field, c.From, c.To)
		if c.Secret {
			s += "secret"
		}
	}
	return s
}
