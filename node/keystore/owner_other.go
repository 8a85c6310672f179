//go:build !unix

package keystore

import "io/fs"

// copyOwner does nothing, because a new file gets the permissions of its folder.
func copyOwner(string, fs.FileInfo) error { return nil }
