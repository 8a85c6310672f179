package doctor

import "parley/node/config"

// examineBackups warns if nobody has chosen where backups go, whether they are encrypted, or how long they stay.
func examineBackups(c config.Config) Finding {
	b := c.Backup
	f := Finding{Name: "backups", Status: OK, Detail: "they are written to " + b.To}
	switch {
	case b.To == config.None:
		f.Detail = "none are made, because backup.to is none"
	case b.To == "":
		f.Detail = "no backup leaves this machine: a single node writes to " + c.LocalBackups() +
			", and a cluster makes none"
		f.Hint = "set backup.to to a place at another site, or to none"
	case b.Recipients == "":
		f.Hint = "backups contain all conversations and keys: set backup.recipients to a public key of age, " +
			"or to none. A new destination in S3 is refused until then"
	case b.Continuous && b.Keep == 0:
		f.Hint = "the continuous backup grows without limit, and keeps erased data: set backup.keep"
	}
	if f.Hint != "" {
		f.Status = Warn
	}
	return f
}
