package main

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"parley/bench/fixture"
	"parley/client"
	"parley/cmd/parley/internal/seaweedtest"
	"parley/demo"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/integration/mail/mailtest"
	"parley/internal/openai/openaitest"
	"parley/internal/outgoing/outgoingtest"
	"parley/internal/testlevel"
	"parley/internal/testport"
)

// startTinyproxy starts a proxy with the password hunter2, which passes all requests on to another one. It returns its address.
func startTinyproxy(t *testing.T, upstream string) string {
	program, port := testlevel.Program(t, "tinyproxy"), testport.Reserve(t)
	conf := fmt.Sprintf("Listen 127.0.0.1\nPort %s\nTimeout 60\nLogLevel Error\nBasicAuth ida hunter2\nUpstream http %s\n", port, strings.TrimPrefix(upstream, "http://"))
	runProxy(t, port, program, "-d", "-c", configFile(t, conf))
	return "127.0.0.1:" + port
}

// The network has no DNS for public names, tinyproxy is the only way out, and all certificates are from a private authority.
func TestCompanyNetwork(t *testing.T) {
	testlevel.CI(t)
	buckets := s3mem.New()
	do(t, buckets.CreateBucket("files"))
	var reached sync.Map // by host
	mux := http.NewServeMux()
	mux.Handle("s3.example.com/", gofakes3.New(buckets).Server())
	mux.Handle("model.example.com/", openaitest.Say("[CHAT] Hello!"))
	mux.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "{}") })
	internet := outgoingtest.StartProxy(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		reached.Store(r.Host, true)
		mux.ServeHTTP(w, r)
	}))
	proxy := startTinyproxy(t, internet.URL)
	dns := &kubelet{t: t}
	dns.names.Store("inside.example.com.", byte(9))
	dns.serveDNS()
	mail, err := mailtest.Start()
	do(t, err)
	defer mail.Close()
	dir := filepath.Join(t.TempDir(), "data")
	for name, value := range map[string]string{
		"POD_DNS": dns.dns, "PARLEY_OUTGOING_PROXY": "http://ida:hunter2@" + proxy, "PARLEY_OUTGOING_CA_FILE": configFile(t, string(internet.Authority)),
		"PARLEY_ATTACHMENTS_STORE": "s3://files", "PARLEY_S3_ENDPOINT": "https://s3.example.com", "PARLEY_S3_REGION": "us-east-1",
		"AWS_ACCESS_KEY_ID": seaweedtest.AccessKey, "AWS_SECRET_ACCESS_KEY": seaweedtest.SecretKey,
		"OTEL_EXPORTER_OTLP_ENDPOINT": "https://traces.example.com", "OTEL_BSP_SCHEDULE_DELAY": "50", "OTEL_TRACES_SAMPLER": "always_on",
	} {
		t.Setenv(name, value)
	}
	node := startProgram(t, "parley-pod", dir, "--join", "", "--demo")
	_, link, _ := strings.Cut(string(runProgram(t, "parley-pod", "admin", "link", "--data", dir)), "#link=")
	token, err := fixture.Redeem(t.Context(), node.at.URL, strings.TrimSpace(link))
	do(t, err)
	type object = map[string]any
	call := func(command string, body any, want string) (id string) {
		t.Helper()
		var answer json.RawMessage
		do(t, client.REST(t.Context(), node.at.URL, token, command, body, &answer))
		if !strings.Contains(string(answer), want) {
			t.Errorf("%s answers %s, want %s", command, answer, want)
		}
		var made struct{ ID string }
		do(t, json.Unmarshal(answer, &made))
		return made.ID
	}
	// run runs a command with further variables, and looks for each pattern in what it prints.
	run := func(command string, env []string, patterns ...string) {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), "parley-pod", strings.Fields(command)...)
		cmd.Env = append(os.Environ(), env...)
		out, _ := cmd.CombinedOutput() // the patterns tell whether it has failed
		for _, pattern := range patterns {
			if !regexp.MustCompile("(?m)"+pattern).Match(out) || strings.Contains(string(out), "hunter") {
				t.Errorf("%s with %q lacks %q, or has the password:\n%s", command, env, pattern, out)
			}
		}
	}

	inbox := id.Format(id.Inbox, demo.ShopInbox)
	for _, url := range []string{"https://crm.example.com/secret-path", "http://plain.example.com/", "https://inside.example.com/"} {
		call("test_webhook", object{"id": call("put_webhook", object{"url": url, "events": []string{"conversation.rated"}}, "")}, `"ok":true`)
	}
	assistant := call("put_bot", object{"name": "Ada", "model": object{"url": "https://model.example.com/v1", "name": "m"}}, "")
	call("test_assistant", object{"id": assistant, "inbox": inbox, "text": "Hello"}, "Hello!")
	account := func(port int) protocol.MailServer {
		return protocol.MailServer{Host: "127.0.0.1", Port: int32(port), User: mailtest.User, Password: mailtest.Password}
	}
	accounts := protocol.PutMail{Inbox: inbox, SMTP: &protocol.SMTP{MailServer: account(mail.SMTP), From: mailtest.User}, IMAP: &protocol.IMAP{MailServer: account(mail.IMAP), CheckedBy: "none"}}
	call("put_mail", accounts, "")
	call("test_mail", object{"inbox": inbox}, `"ok":true`)
	accounts.IMAP = nil
	call("put_mail", accounts, "")
	call("test_mail", object{"inbox": inbox, "to": "ida@example.com"}, `"sent"`)
	call("put_mail", object{"inbox": inbox, "imap": account(mail.IMAP), "smtp": object{
		"host": "127.0.0.1", "port": mail.SMTP, "user": mailtest.User, "from": mailtest.User,
		"oauth": object{"token_url": "https://login.example.com/token", "client": "c", "refresh_token": "r"},
	}}, "")
	call("test_mail", object{"inbox": inbox, "to": "ida@example.com"}, "has answered 200 OK without a token")
	run("import chatwoot --dry-run --account 1 --from https://chatwoot.example.com --url "+node.at.URL, []string{"CHATWOOT_TOKEN=t", "PARLEY_TOKEN=" + token})
	for _, host := range []string{"s3", "traces", "chatwoot"} {
		eventually(t, host+" is reached", func() bool { _, ok := reached.Load(host + ".example.com"); return ok })
	}

	doctor := "doctor --ops-port 0 --gossip-port 0 --link-port 0 --data " + dir + " --port " + node.at.URL[strings.LastIndex(node.at.URL, ":")+1:]
	run(doctor, nil, `^ok +port .* is in use`, `^ok +proxy +`+proxy, `^ok +s3 +s3://files at https://s3.example.com can be read`,
		`^ok +webhook +https://crm.example.com, through the proxy, answers`, `^ok +webhook +http://plain.example.com,`, `^ok +model `, `^ok +smtp `, `^ok +imap `, `^ok +mail-oauth `,
		`^warn +webhook +https://inside.example.com: 127.0.1.9 is a private`) // only the demo allows loopback
	run(doctor, []string{"PARLEY_OUTGOING_CA_FILE=", "PARLEY_OUTGOING_NO_PROXY=model.example.com"},
		`^warn +webhook +https://crm.*unknown authority\n.*outgoing.ca_file`, `^warn +smtp .*unknown authority`, `^warn +model .*model.example.com was not found`)
	run(doctor, []string{"PARLEY_OUTGOING_PROXY=http://" + proxy},
		`^warn +s3 .*the proxy `+proxy+` asks for`, `^warn +model .*the proxy `+proxy+` asks for`, `^warn +webhook +http://plain.*the proxy `+proxy+` asks for`)
	run(doctor, []string{"PARLEY_OUTGOING_PROXY=http://ida:hunter3@" + proxy}, `^warn +model .*the proxy `+proxy+` refuses the user name`, `^warn +webhook +http://plain.*the proxy `+proxy)
	empty := []string{"PARLEY_OUTGOING_CA_FILE=" + configFile(t, "")}
	run(doctor, empty, `^fail +outgoing +outgoing.ca_file: .* has no certificate`)
	run("serve --data "+dir, empty, `^parley: outgoing.ca_file: .* has no certificate`)
	node.stop(t)
	run(doctor, nil, `^warn +services .*not tried\n.*no node runs`)
}
