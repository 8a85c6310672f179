package whatsapp

import "parley/engine/centre"

// Addresses returns where the requests of a channel go.
func Addresses(channel *centre.Integration) []string {
	if channel.Url != "" {
		return []string{channel.Url}
	}
	return []string{graphURL, "https://lookaside.fbsbx.com"} // files come from the second one
}
