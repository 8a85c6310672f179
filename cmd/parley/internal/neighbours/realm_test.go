package neighbours_test

import (
	"encoding/json"
	"fmt"
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"parley/internal/testlevel"
	"parley/internal/testport"
)

const (
	clientID     = "chat.example.org"
	clientSecret = "a secret+with/signs:%"
	password     = "a password for tests" // of all users
)

// realm is a running Keycloak with the realm of testdata/realm.json.
type realm struct {
	url, issuer string
}

// startKeycloak starts Keycloak with a client that may return to redirectURI.
func startKeycloak(t *testing.T, redirectURI string) realm {
	t.Helper()
	// Keycloak writes into its own folder, so the test runs a copy.
	script, err := filepath.EvalSymlinks(testlevel.Program(t, "kc.sh"))
	must(t, err)
	home := t.TempDir()
	must(t, os.CopyFS(home, os.DirFS(filepath.Join(script, "../.."))))
	port := testport.Reserve(t)
	cmd := exec.Command(filepath.Join(home, "bin/kc.sh"), "start-dev", "--http-host=127.0.0.1", "--http-port="+port)
	cmd.Env = []string{
		"PATH=" + os.Getenv("PATH"), "JAVA_HOME=" + os.Getenv("JAVA_HOME"),
		"JAVA_OPTS_APPEND=-XX:TieredStopAtLevel=1", // starts faster
		"KC_BOOTSTRAP_ADMIN_USERNAME=admin", "KC_BOOTSTRAP_ADMIN_PASSWORD=" + password,
	}
	s := startServer(t, cmd)
	r := realm{url: "http://127.0.0.1:" + port}
	r.issuer = r.url + "/realms/company"
	s.await(t, func() error {
		_, err := r.adminToken()
		return err
	})
	values := strings.NewReplacer("REDIRECT_URI", redirectURI, "CLIENT_SECRET", clientSecret, "PASSWORD", password)
	must(t, r.admin(t).call(http.MethodPost, "", values.Replace(string(readFile(t, "testdata/realm.json"))), nil))
	return r
}

func (r realm) adminToken() (string, error) {
	answer, err := http.PostForm(r.url+"/realms/master/protocol/openid-connect/token", url.Values{
		"grant_type": {"password"}, "client_id": {"admin-cli"}, "username": {"admin"}, "password": {password},
	})
	if err != nil {
		return "", err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return "", fmt.Errorf("sign in as the administrator: %s", answer.Status)
	}
	var body struct {
		Token string `json:"access_token"`
	}
	err = json.NewDecoder(answer.Body).Decode(&body)
	return body.Token, err
}

// admin returns the API of all realms, with a new token, because one lasts only a minute.
func (r realm) admin(t *testing.T) api {
	t.Helper()
	token, err := r.adminToken()
	must(t, err)
	return api{client: http.DefaultClient, url: r.url + "/admin/realms", token: token}
}

// change sends a request to the API of the realm.
func (r realm) change(t *testing.T, method, path, body string) {
	t.Helper()
	must(t, r.admin(t).call(method, "/company"+path, body, nil))
}

var formAction = regexp.MustCompile(`<form id="kc-form-login"[^>]* action="([^"]+)"`)

// signIn fills in the sign-in form at address as a new browser, and returns the address to which Keycloak sends the browser.
func (r realm) signIn(t *testing.T, address, user string) *url.URL {
	t.Helper()
	cookies, err := cookiejar.New(nil)
	must(t, err)
	browser := &http.Client{
		Jar:           cookies,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	read := func(answer *http.Response, err error) (*http.Response, []byte) {
		must(t, err)
		defer answer.Body.Close()
		page, err := io.ReadAll(answer.Body)
		must(t, err)
		return answer, page
	}
	answer, page := read(browser.Get(address))
	form := formAction.FindSubmatch(page)
	if form == nil {
		t.Fatalf("no sign-in form: %s %s\n%s", answer.Status, answer.Header.Get("Location"), page)
	}
	credentials := url.Values{"username": {user}, "password": {password}}
	answer, page = read(browser.PostForm(html.UnescapeString(string(form[1])), credentials))
	back, err := answer.Location()
	if err != nil {
		t.Fatalf("%s is not sent back: %s\n%s", user, answer.Status, page)
	}
	return back
}
