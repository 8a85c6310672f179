package main

import (
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"sync"
)

// The statuses of an order.
const (
	paid      = "paid, not yet shipped"
	shipped   = "shipped"
	cancelled = "cancelled and refunded"
)

// order is an order. Its exported fields go to the model, which may tell them to the customer.
type order struct {
	Item     string `json:"item"`
	Total    string `json:"total"`
	Status   string `json:"status"`
	Tracking string `json:"tracking_url,omitempty"`

	owner account
}

// account is a customer of the shop.
type account struct{ userID, email string }

// call is the part of parley's request that the shop needs.
type call struct {
	Key       string
	Tool      string
	Arguments struct{ Order string } // the customer can choose them
	Customer  customer               // parley has filled it in
}

// customer is who writes in the conversation.
type customer struct {
	Verified      bool   `json:"verified"`
	SiteID        string `json:"site_id"`
	EmailVerified bool   `json:"email_verified"`
	Email         string `json:"email"`
}

// is reports whether the customer has signed in to an account, or has proven its address.
func (c customer) is(a account) bool {
	if c.Verified {
		return c.SiteID == a.userID
	}
	return c.EmailVerified && strings.EqualFold(c.Email, a.email)
}

// answer is an answer to parley. A status of 4xx says that nothing was changed.
type answer struct {
	status int
	body   []byte
}

func newAnswer(status int, value any) answer {
	body, _ := json.Marshal(value) // orders and strings always encode
	return answer{status, body}
}

func refusal(status int, reason string) answer {
	return newAnswer(status, map[string]string{"error": reason})
}

// shop keeps its data in memory. A real one stores the answer to a change in the same transaction
// as the change, with a unique index on the key.
type shop struct {
	secret []byte

	mu struct {
		sync.Mutex
		orders  map[string]*order // by number
		answers map[string]answer // to changes, by key
	}
}

func newShop(secret []byte, orders map[string]*order) *shop {
	s := &shop{secret: secret}
	s.mu.orders = orders
	s.mu.answers = map[string]answer{}
	return s
}

// ServeHTTP answers the call of a tool.
func (s *shop) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(io.LimitReader(r.Body, 1<<20))
	if err != nil || !signed(s.secret, r.Header, body) {
		http.Error(w, "the signature is not valid", http.StatusUnauthorized)
		return
	}
	var request struct {
		Type string
		Data call
	}
	if json.Unmarshal(body, &request) != nil || request.Type != "tool.called" {
		http.Error(w, "this is not the call of a tool", http.StatusBadRequest)
		return
	}
	a := s.run(request.Data)
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(a.status)
	_, _ = w.Write(a.body) // parley repeats a call whose answer is lost
}

func (s *shop) run(c call) answer {
	s.mu.Lock()
	defer s.mu.Unlock()
	first, repeated := s.mu.answers[c.Key]
	if repeated {
		return first
	}
	o := s.mu.orders[c.Arguments.Order]
	switch {
	case o == nil || !c.Customer.is(o.owner): // one answer, so that nobody learns which orders exist
		return refusal(http.StatusNotFound, "This customer has no order with this number.")
	case c.Tool == "look_up_order":
		return newAnswer(http.StatusOK, o)
	case c.Tool == "cancel_order":
		s.mu.answers[c.Key] = o.cancel()
		return s.mu.answers[c.Key]
	}
	return refusal(http.StatusNotFound, "There is no such tool.")
}

// cancel does not refuse with 409, because parley takes that status for "still in progress".
func (o *order) cancel() answer {
	if o.Status != paid {
		return refusal(http.StatusUnprocessableEntity, "The order is already "+o.Status+".")
	}
	o.Status = cancelled // a real shop also returns the payment
	return newAnswer(http.StatusOK, o)
}
