package apitest_test

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"math/big"
	"net/http"
	"net/url"
	"strings"
	"sync"

	"parley/gateway/protocol"
)

// pushServices plays the push services, which deliver notifications to phones.
type pushServices struct {
	mu     sync.Mutex
	phones map[string]*closedBrowser // phones by endpoint
}

// closedBrowser is a browser without an open page. It decrypts notifications according to RFC 8291, with code that is
// independent of the sender's library.
type closedBrowser struct {
	makers  *pushServices
	private *ecdh.PrivateKey
	auth    []byte
	serverK []byte // the key it subscribed with
	url     string
	answers []http.Response // to the next tries, in order; then 201
	got     []pushed
}

type pushed struct {
	Tag, Title, Body, URL, Accept string
	Reason                        string
	Lasts                         int64
	header                        http.Header
}

// phone returns a closedBrowser with an endpoint below push.test.
func (m *pushServices) phone(name string, serverKey string) *closedBrowser {
	seed := sha256.Sum256([]byte(name))
	private, err := ecdh.P256().NewPrivateKey(seed[:])
	k, err2 := base64.RawURLEncoding.DecodeString(serverKey)
	if err := errors.Join(err, err2); err != nil {
		panic(err)
	}
	p := &closedBrowser{makers: m, private: private, auth: seed[:16], serverK: k, url: "https://eu.push.test/" + url.PathEscape(name)}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.phones == nil {
		m.phones = map[string]*closedBrowser{}
	}
	m.phones[p.url] = p
	return p
}

// subscription returns the browser's subscription, which the page sends to the gateway.
func (p *closedBrowser) subscription() protocol.SubscribePush {
	encode := base64.RawURLEncoding.EncodeToString
	return protocol.SubscribePush{Endpoint: p.url, P256dh: encode(p.private.PublicKey().Bytes()), Auth: encode(p.auth),
		Site: "https://support.example.com", Offers: true, Messages: true}
}

// next sets the responses of the service to the next attempts.
func (p *closedBrowser) next(status ...int) {
	p.makers.mu.Lock()
	defer p.makers.mu.Unlock()
	for _, s := range status {
		p.answers = append(p.answers, http.Response{StatusCode: s, Header: http.Header{"Retry-After": {"3"}}})
	}
}

// heard returns the notifications that the phone has shown since the last call.
func (p *closedBrowser) heard() []pushed {
	p.makers.mu.Lock()
	defer p.makers.mu.Unlock()
	got := p.got
	p.got = nil
	return got
}

// RoundTrip implements http.RoundTripper.
func (m *pushServices) RoundTrip(r *http.Request) (*http.Response, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return nil, err
	}
	p := m.phones[r.URL.String()]
	answer := http.Response{StatusCode: http.StatusCreated}
	switch {
	case p == nil:
		answer.StatusCode = http.StatusGone
	case len(body) >= 2600: // as Mozilla's service does for Firefox on Android
		answer.StatusCode = http.StatusRequestEntityTooLarge
	case len(p.answers) > 0:
		answer, p.answers = p.answers[0], p.answers[1:]
	default:
		n, err := p.read(r.Header, body)
		if err != nil {
			return nil, err
		}
		p.got = append(p.got, n)
	}
	answer.Body, answer.Request = io.NopCloser(strings.NewReader("")), r
	return &answer, nil
}

// read checks the sender of a message and decrypts it, according to RFC 8292 and 8291.
func (p *closedBrowser) read(h http.Header, body []byte) (n pushed, err error) {
	if err := p.vouched(h.Get("Authorization")); err != nil {
		return n, err
	}
	salt, keyLen := body[:16], int(body[20])
	sender, sealed := body[21:21+keyLen], body[21+keyLen:]
	public, err := ecdh.P256().NewPublicKey(sender)
	if err != nil {
		return n, err
	}
	shared, err := p.private.ECDH(public)
	if err != nil {
		return n, err
	}
	derive := func(secret, salt []byte, info string, size int) []byte {
		k, err2 := hkdf.Key(sha256.New, secret, salt, info, size)
		err = errors.Join(err, err2)
		return k
	}
	input := derive(shared, p.auth, "WebPush: info\x00"+string(p.private.PublicKey().Bytes())+string(sender), 32)
	key, nonce := derive(input, salt, "Content-Encoding: aes128gcm\x00", 16), derive(input, salt, "Content-Encoding: nonce\x00", 12)
	block, err2 := aes.NewCipher(key)
	if err := errors.Join(err, err2); err != nil {
		return n, err
	}
	gcm, err := cipher.NewGCM(block)
	if err != nil {
		return n, err
	}
	plain, err := gcm.Open(nil, nonce, sealed, nil)
	if err != nil {
		return n, err
	}
	n.header = h
	return n, json.Unmarshal([]byte(strings.TrimRight(string(plain), "\x00\x02")), &n)
}

// vouched checks that the sender has the key with which the phone subscribed.
func (p *closedBrowser) vouched(authorization string) error {
	token, key, _ := strings.Cut(strings.TrimPrefix(authorization, "vapid t="), ", k=")
	dot := strings.LastIndexByte(token, '.')
	if dot < 0 {
		return errors.New("no token")
	}
	signed, signature := token[:dot], token[dot+1:]
	raw, err := base64.RawURLEncoding.DecodeString(signature)
	if err != nil || len(raw) != 64 || key != base64.RawURLEncoding.EncodeToString(p.serverK) {
		return errors.New("not signed, or with another key")
	}
	public, err := ecdsa.ParseUncompressedPublicKey(elliptic.P256(), p.serverK)
	if err != nil {
		return err
	}
	sum := sha256.Sum256([]byte(signed))
	if !ecdsa.Verify(public, sum[:], new(big.Int).SetBytes(raw[:32]), new(big.Int).SetBytes(raw[32:])) {
		return errors.New("the signature is wrong")
	}
	return nil
}
