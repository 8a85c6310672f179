package journal

import (
	"os"
	"syscall"
)

func openDirect(name string) (directFile, error) {
	return os.OpenFile(name, os.O_WRONLY|syscall.O_DIRECT, 0)
}
