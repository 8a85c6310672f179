package service

import "strings"

// RolesText describes the roles that may use a command, for the reference pages.
func RolesText(c *Command) string {
	var who []string
	if c.May(Customer) {
		who = append(who, "customer")
	}
	for _, r := range []Role{Agent, Supervisor, Administrator} {
		if c.May(r) {
			who = append(who, r.String())
			break
		}
	}
	s := strings.Join(who, ", ")
	if c.Admin != "" {
		s += "; administrator " + c.Admin
	}
	return s
}
