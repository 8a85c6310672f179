// Bot runs the example bot. docs/integrate/bots.md shows how to connect it.
package main

import (
	"log"
	"net/http"
	"os"

	"parley/examples/bot/shopbot"
)

func main() {
	bot := &shopbot.Bot{Parley: os.Getenv("PARLEY_URL"), Secret: os.Getenv("BOT_SECRET"), Token: os.Getenv("BOT_TOKEN"), Client: http.DefaultClient}
	log.Fatal(http.ListenAndServe("127.0.0.1:8090", bot))
}
