// Shop is a company's end of two tools of an assistant. It needs only the standard library.
// docs/integrate/tools.md shows how to connect it.
package main

import (
	"encoding/base64"
	"flag"
	"log"
	"net/http"
	"os"
	"strings"
)

func main() {
	listen := flag.String("listen", "127.0.0.1:8091", "the address on which the shop listens")
	flag.Parse()
	secret, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(os.Getenv("BOT_SECRET"), "whsec_"))
	if err != nil || len(secret) == 0 {
		log.Fatal("set BOT_SECRET to the assistant's secret, which begins with whsec_")
	}
	log.Printf("listening on %s", *listen)
	log.Fatal(http.ListenAndServe(*listen, newShop(secret, sampleOrders())))
}

// sampleOrders returns orders by their numbers. customer@example.org is the sample customer of
// parley's tests.
func sampleOrders() map[string]*order {
	sample := account{userID: "u-1", email: "customer@example.org"}
	other := account{userID: "u-2", email: "jonas@example.org"}
	return map[string]*order{
		"1001": {
			owner: sample, Item: "Hiking boots", Total: "129.00 EUR", Status: shipped,
			Tracking: "https://parcels.example.org/1001",
		},
		"1002": {owner: sample, Item: "Rain jacket", Total: "89.00 EUR", Status: paid},
		"2001": {owner: other, Item: "Tent", Total: "249.00 EUR", Status: paid},
	}
}
