// Package whatsapptest imitates Meta's side of the WhatsApp Cloud API for tests. It follows Meta's
// OpenAPI description of version 23.0, the samples of the library pywa (25.0), and later additions
// such as user ids. It shares no code with package cloudapi, so that one checks the other.
package whatsapptest

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
)

// The account that a Server has.
const (
	Version       = "v25.0"
	AccountID     = "200300400"
	PhoneNumberID = "100200300"
	PhoneNumber   = "+49 30 5550100"
	AccessToken   = "EAAtest-access-token"
	AppSecret     = "test-app-secret"
	CallbackURL   = "https://chat.example/whatsapp/webhook"
)

// Server is the Graph API, below the path /v25.0. A request that Meta's description does not allow fails the test.
type Server struct {
	t   testing.TB
	mux http.ServeMux
	mu  struct {
		sync.Mutex
		sent   []Sent
		files  map[string]File
		script []http.HandlerFunc
	}
}

// Sent is a message that the server has accepted.
type Sent struct {
	ID, To, Reference string
	Type              string
	Content           string // the JSON of the field that Type names, with sorted keys
	File              File   // of a message with media
}

// File is uploaded, or sent by a customer.
type File struct {
	Name, Type, Data string
}

// New returns a server whose account has the approved templates follow_up, follow_up_plain and parcel.
func New(t testing.TB) *Server {
	s := &Server{t: t}
	s.mu.files = map[string]File{}
	base := "/" + Version + "/"
	s.mux.HandleFunc("POST "+base+PhoneNumberID+"/messages", s.message)
	s.mux.HandleFunc("POST "+base+PhoneNumberID+"/media", s.upload)
	s.mux.HandleFunc("GET "+base+PhoneNumberID, phoneNumber)
	s.mux.HandleFunc("GET "+base+AccountID+"/subscribed_apps", func(w http.ResponseWriter, _ *http.Request) {
		answer(w, Object{"data": []Object{{"whatsapp_business_api_data": Object{"id": "7001", "name": "Support"}}}})
	})
	s.mux.HandleFunc("GET "+base+AccountID+"/message_templates", templates)
	s.mux.HandleFunc("GET "+base+"{media}", s.locate)
	s.mux.HandleFunc("GET /attachments/{media}", func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.WriteString(w, s.file(r.PathValue("media")).Data) // the client may stop reading
	})
	s.mux.HandleFunc("/", noSuchObject)
	return s
}

func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if given := r.Header.Get("Authorization"); given != "Bearer "+AccessToken {
		Error(http.StatusUnauthorized, 190, "Malformed access token "+strings.TrimPrefix(given, "Bearer "))(w, r)
		return
	}
	if proof := r.URL.Query().Get("appsecret_proof"); proof != "" && proof != sign([]byte(AccessToken), AppSecret) {
		Error(http.StatusBadRequest, 100, "Invalid appsecret_proof provided in the API argument")(w, r)
		return
	}
	s.mux.ServeHTTP(w, r)
}

func phoneNumber(w http.ResponseWriter, _ *http.Request) {
	answer(w, Object{
		"id": PhoneNumberID, "display_phone_number": PhoneNumber, "verified_name": "Example Shop", "webhook_configuration": Object{"application": CallbackURL},
	})
}

// Error returns a handler that answers with an error of the Graph API.
func Error(status, code int, message string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(status)
		answer(w, Object{"error": Object{"message": message, "type": "OAuthException", "code": code, "fbtrace_id": "AbCdEf"}})
	}
}

var noSuchObject = Error(http.StatusBadRequest, 100, "Unsupported request. The object does not exist, or cannot be loaded due to missing permissions.")

func answer(w http.ResponseWriter, body Object) {
	_ = json.NewEncoder(w).Encode(body) // the client may have gone
}

// refuse fails the test because of an invalid request.
func (s *Server) refuse(w http.ResponseWriter, r *http.Request, err error) {
	s.t.Errorf("whatsapptest: %s %s: %v", r.Method, r.URL.Path, err)
	Error(http.StatusBadRequest, 100, err.Error())(w, r)
}

// Script lets handlers answer the next valid messages, one each, in place of the server. nil accepts a message as usual.
func (s *Server) Script(handlers ...http.HandlerFunc) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.script = append(s.mu.script, handlers...)
}

// Sent returns the accepted messages in their order.
func (s *Server) Sent() []Sent {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.mu.sent)
}

func (s *Server) message(w http.ResponseWriter, r *http.Request) {
	var m Object
	body, _ := io.ReadAll(r.Body) // an incomplete body is no JSON
	if err := json.Unmarshal(body, &m); err != nil || r.Header.Get("Content-Type") != "application/json" {
		s.refuse(w, r, fmt.Errorf("the request is not JSON: %.100s", body))
		return
	}
	sent, err := s.check(m)
	if err != nil {
		s.refuse(w, r, err)
		return
	}
	s.mu.Lock()
	var scripted http.HandlerFunc
	if len(s.mu.script) > 0 {
		scripted, s.mu.script = s.mu.script[0], s.mu.script[1:]
	}
	if scripted == nil {
		sent.ID = fmt.Sprintf("wamid.out%d", len(s.mu.sent)+1)
		s.mu.sent = append(s.mu.sent, sent)
	}
	s.mu.Unlock()
	if scripted != nil {
		r.Header.Set("Reference", sent.Reference)
		scripted(w, r)
		return
	}
	answer(w, Object{"messaging_product": "whatsapp", "contacts": []Object{{"input": sent.To}}, "messages": []Object{{"id": sent.ID}}})
}

// Reference returns the biz_opaque_callback_data of the message that a handler of Script answers.
func Reference(r *http.Request) string { return r.Header.Get("Reference") }

// Store keeps a file, and returns its media id.
func (s *Server) Store(f File) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	mediaID := strconv.Itoa(9001 + len(s.mu.files))
	s.mu.files[mediaID] = f
	return mediaID
}

func (s *Server) file(mediaID string) File {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.mu.files[mediaID]
}

func (s *Server) upload(w http.ResponseWriter, r *http.Request) {
	part, header, err := r.FormFile("file")
	if err != nil || r.FormValue("messaging_product") != "whatsapp" || r.FormValue("type") != header.Header.Get("Content-Type") {
		s.refuse(w, r, fmt.Errorf("the form needs file, messaging_product and the file's type: %v", r.Form))
		return
	}
	defer part.Close()
	data, _ := io.ReadAll(part) // the form has been read completely
	answer(w, Object{"id": s.Store(File{Name: header.Filename, Type: r.FormValue("type"), Data: string(data)})})
}

func (s *Server) locate(w http.ResponseWriter, r *http.Request) {
	mediaID := r.PathValue("media")
	f := s.file(mediaID)
	if f == (File{}) {
		noSuchObject(w, r)
		return
	}
	answer(w, Object{"messaging_product": "whatsapp", "id": mediaID, "mime_type": f.Type, "file_size": len(f.Data), "url": "http://" + r.Host + "/attachments/" + mediaID})
}
