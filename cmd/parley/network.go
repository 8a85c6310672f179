package main

import (
	"net/http"
	"os"

	"parley/internal/outgoing"
	"parley/node/config"
)

// useNetwork gives the proxy and the authorities of a node's configuration to a command that talks to a centre or to another product.
// These use the default client of net/http, as the Go client does.
func useNetwork(configFile string) error {
	if configFile == "" && os.Getenv("PARLEY_OUTGOING_PROXY") == "" && os.Getenv("PARLEY_OUTGOING_CA_FILE") == "" {
		return nil // other settings of a node do not matter here, even if they are invalid
	}
	loaded, err := loadConfig(configFile, config.Flags{})
	if err != nil {
		return err
	}
	network, err := loaded.Outgoing.Network(os.ReadFile)
	if err == nil && network != (outgoing.Network{}) {
		http.DefaultTransport = outgoing.NewTransport(outgoing.Options{Network: network, Trusted: true}, nil)
	}
	return err
}
