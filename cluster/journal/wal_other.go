//go:build !linux

package journal

import "errors"

func openDirect(string) (directFile, error) { return nil, errors.ErrUnsupported }
