//go:build !linux

package measure

import "errors"

// UsableCores returns nil, because Pin is not possible.
func UsableCores() []int { return nil }

// Pin is only possible on Linux.
func Pin(int, []int) error { return errors.ErrUnsupported }
