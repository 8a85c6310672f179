//go:build !unix

package datadir

// GiveToOwner does nothing, because a new file gets the permissions of its folder.
func GiveToOwner(string) (onlyRoot bool, err error) { return false, nil }
