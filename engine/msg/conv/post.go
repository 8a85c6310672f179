package conv

// BeginsNothing reports whether a message of a messaging channel is dropped if its customer has no conversation that could take it.
func (x *Post) BeginsNothing() bool { return x.GetNotice() || x.GetReaction() }
