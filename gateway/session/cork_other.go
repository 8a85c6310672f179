//go:build !linux

package session

import "net"

func cork(net.Conn) {}
