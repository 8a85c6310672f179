package conv

// BeginsNothing reports whether a message of a messaging channel is dropped if its customer has no conversation that could take it.
func (x *Post) BeginsNothing() bool { return x.GetNotice() || x.GetReaction() }

// DoubtForged is the doubt of an e-mail whose sender the centre's mail server has not confirmed.
const DoubtForged = "forged"

// DoubtOtherSender is the doubt of an answer from somebody to whom the e-mail was not sent.
const DoubtOtherSender = "other_sender"

// Forwarded reports whether an agent has forwarded the e-mail for the customer. Such a message names another sender and no recipients.
func (x *MailPeople) Forwarded() bool {
	return x.GetFrom() != "" && !x.InCopy && len(x.To)+len(x.Cc) == 0
}
