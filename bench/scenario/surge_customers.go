package scenario

import (
	"context"
	"fmt"
	"strconv"
	"time"
	"uuid"

	"github.com/golang-jwt/jwt/v5"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/client"
	"parley/internal/backoff"
)

// CustomerKind says who the customers of a rush are. The zero value is Announced.
type CustomerKind string

// The kinds of customer. Only the first is announced in the handshake.
const (
	Announced   CustomerKind = "announced"   // a new visitor of the widget
	Unannounced CustomerKind = "unannounced" // a new visitor of another client
	SignedIn    CustomerKind = "signed-in"   // a new customer with a token of the site
	Former      CustomerKind = "former"      // an anonymous customer with an ended conversation
)

// population makes the customers of one rush.
type population struct {
	kind        CustomerKind
	gateways    []string
	inbox       string
	identityKey string   // of SignedIn
	secrets     []string // of Former
}

// newPopulation prepares the server for so many customers of a kind.
func (s Surge) newPopulation(ctx context.Context, f *fixture.Fixture, kind CustomerKind, size int) (*population, error) {
	p := &population{kind: kind, gateways: s.Gateways, inbox: f.Inboxes[0]}
	switch kind {
	case SignedIn:
		p.identityKey = client.NewSecret()
		key := object{"inbox": p.inbox, "secret": p.identityKey}
		return p, f.API.Do(ctx, "put_identity_key", key, nil)
	case Former:
		p.secrets = make([]string, size)
		return p, measure.ForAll("creating former customers", size, s.Progress, func(i int) error {
			p.secrets[i] = client.NewSecret()
			first := p.customer(i)
			first.ends = true
			for late := time.Now().Add(s.People.Patience); ctx.Err() == nil; backoff.Sleep(ctx, fixture.LeastAgain) {
				_, err := first.start()
				if !temporary(err) || time.Now().After(late) {
					return err
				}
			}
			return ctx.Err()
		})
	}
	return p, nil
}

// customer returns the customer with a number, from 0.
func (p *population) customer(number int) newcomer {
	n := newcomer{
		gateway: p.gateways[number%len(p.gateways)],
		path:    "/ws",
		key:     uuid.NewV7().String(),
	}
	secret, identity := client.NewSecret(), ""
	switch p.kind {
	case "", Announced:
		n.path += "?visitor=1"
	case Former:
		secret = p.secrets[number]
	case SignedIn:
		identity = fmt.Sprintf(`,"identity":%q,"former":%q`, p.token(number), client.NewSecret())
	}
	n.hello = `{"role":"customer","inbox":"` + p.inbox + `","secret":"` + secret + `"` + identity + `}`
	return n
}

func (p *population) token(number int) string {
	now := time.Now()
	claims := jwt.RegisteredClaims{
		Audience:  []string{p.inbox},
		Subject:   strconv.Itoa(number),
		IssuedAt:  jwt.NewNumericDate(now),
		ExpiresAt: jwt.NewNumericDate(now.Add(15 * time.Minute)),
	}
	token, _ := jwt.NewWithClaims(jwt.SigningMethodHS256, claims).SignedString([]byte(p.identityKey)) // any bytes are a key
	return token
}
