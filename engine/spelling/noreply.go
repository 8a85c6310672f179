package spelling

import "regexp"

var noReply = regexp.MustCompile(`^(no[-_.]?reply|do[-_.]?not[-_.]?reply|(mailer|mailer-daemon|wordpress|www-data|website|forms?|notifications?)[@+])`)

// NoReply reports whether an e-mail address in lower case is one from which programs send, and to which nobody should answer.
func NoReply(address string) bool { return noReply.MatchString(address) }
