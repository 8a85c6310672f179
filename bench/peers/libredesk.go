//go:build linux

package main

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/gorilla/websocket"

	"parley/bench/fixture"
	"parley/bench/scenario"
)

// libreDeskConfig overrides the sample configuration, which listens on all addresses, checks for updates, logs everything, and allows one
// address 100 requests a minute.
const libreDeskConfig = `
[app]
log_level = "error"
env = "prod"
check_updates = false
encryption_key = %q
[app.server]
address = "%s"
socket = ""
disable_secure_cookies = true
[upload]
provider = "fs"
[db]
host = "127.0.0.1"
port = %d
user = "postgres"
password = %[5]q
database = "postgres"
[redis]
url = ""
address = "%[4]s"
password = %[5]q
[rate_limit.widget]
enabled = false
[rate_limit.auth]
enabled = false
`

// libreDeskFiles is a checkout in which LibreDesk is built.
type libreDeskFiles struct {
	databases
	program, sample, version string
}

func findLibreDesk(ctx context.Context, dir string) (f libreDeskFiles, err error) {
	if dir, err = filepath.Abs(dir); err != nil {
		return f, err
	}
	f.program, f.sample = filepath.Join(dir, "libredesk"), filepath.Join(dir, "config.sample.toml")
	for _, file := range []string{f.program, f.sample} {
		if _, err := os.Stat(file); err != nil {
			return f, fmt.Errorf("%w. Name a checkout of LibreDesk in which its program is built", err)
		}
	}
	printed, _ := exec.CommandContext(ctx, f.program, "--version").CombinedOutput()
	f.version = regexp.MustCompile(`v\d+\.\d+\.\d+`).FindString(string(printed))
	f.databases, err = findDatabases()
	return f, err
}

func (f libreDeskFiles) start(ctx context.Context, s *sandbox) (scenario.Protocol, error) {
	password := "Aa1-" + rand.Text()
	postgres, err := f.startPostgres(ctx, s, password)
	if err != nil {
		return nil, err
	}
	redis, err := f.startRedis(ctx, s, password)
	if err != nil {
		return nil, err
	}
	at, err := s.freeAddress()
	if err == nil {
		err = s.write("bench.toml", libreDeskConfig, (rand.Text() + rand.Text())[:32], at, postgres.Port, redis, password)
	}
	if err != nil {
		return nil, err
	}
	config := []string{"--config", f.sample, "--config", "bench.toml"}
	for _, step := range [][]string{{"--install", "--idempotent-install", "--yes"}, {"--upgrade", "--yes"}} {
		cmd := s.command(f.program, append(config, step...)...)
		cmd.Env = append(cmd.Env, "LIBREDESK_SYSTEM_USER_PASSWORD="+password)
		if err := cmd.Run(); err != nil {
			return nil, fmt.Errorf("libredesk %s: %w", step[0], err)
		}
	}
	if err := s.start(ctx, s.command(f.program, config...), listens(at)); err != nil {
		return nil, err
	}
	// Each conversation keeps a connection for its requests, as a browser does, and gives it up before the server would.
	d := &libreDesk{address: at.String(), password: password, http: &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: 1 << 16, IdleConnTimeout: 5 * time.Second}}}
	return d, d.prepare(ctx)
}

// libreDesk does what the pages of LibreDesk do: it sends messages with HTTP requests, and receives them over a WebSocket.
type libreDesk struct {
	sockets
	address, password string
	http              *http.Client
	inbox             string
	asAdmin, asAgent  http.Header // sign in the administrator, and the agent who gets the next conversation
	agentID           int
}

// prepare creates an inbox, and a role whose agents are told of their own conversations only.
func (d *libreDesk) prepare(ctx context.Context) (err error) {
	if d.asAdmin, err = d.signIn(ctx, "System"); err != nil {
		return err
	}
	role := map[string]any{"name": "Bench", "permissions": []string{"conversations:read", "conversations:read_assigned", "messages:read", "messages:write"}}
	if _, err := d.call(ctx, d.asAdmin, "POST /roles", role, nil); err != nil {
		return err
	}
	var inbox struct {
		UUID string `json:"uuid"`
	}
	_, err = d.call(ctx, d.asAdmin, "POST /inboxes", json.RawMessage(`{"name": "Bench", "channel": "livechat", "enabled": true,
		"config": {"colors": {"primary": "#000000"}, "launcher": {"position": "right"}, "visitors": {"allow_start_conversation": true}}}`), &inbox)
	d.inbox = inbox.UUID
	return err
}

func (d *libreDesk) signIn(ctx context.Context, login string) (http.Header, error) {
	cookies, err := d.call(ctx, nil, "POST /auth/login", map[string]any{"email": login, "password": d.password}, nil)
	signed := &http.Request{Header: http.Header{"Origin": {"http://localhost"}}}
	for _, c := range cookies {
		if signed.AddCookie(c); c.Name == "csrf_token" {
			signed.Header.Set("X-CSRFTOKEN", c.Value)
		}
	}
	return signed.Header, err
}

// addAgent creates the agent of the next conversations, and connects.
func (d *libreDesk) addAgent(ctx context.Context, number int) (err error) {
	login := fmt.Sprintf("agent%d@example.org", number)
	agent := map[string]any{"first_name": "Agent", "email": login, "roles": []string{"Bench"}, "enabled": true, "availability_status": "online", "new_password": d.password}
	var created struct {
		ID int `json:"id"`
	}
	if _, err := d.call(ctx, d.asAdmin, "POST /agents", agent, &created); err != nil {
		return err
	}
	if _, err := d.call(ctx, d.asAdmin, fmt.Sprintf("PUT /agents/%d", created.ID), agent, nil); err != nil { // sets the password
		return err
	}
	if d.asAgent, err = d.signIn(ctx, login); err != nil {
		return err
	}
	d.agentID = created.ID
	d.agent, err = d.dial(ctx, "ws://"+d.address+"/ws", d.asAgent, d.reader("ping"))
	return err
}

func (d *libreDesk) Open(ctx context.Context, number int, got func(scenario.Side, string)) (scenario.Send, error) {
	if number%fixture.PerAgent == 0 {
		if err := d.addAgent(ctx, number); err != nil {
			return nil, err
		}
	}
	var started struct {
		Token        string `json:"session_token"`
		Conversation struct {
			UUID string `json:"uuid"`
		} `json:"conversation"`
	}
	visitor, agent := http.Header{"X-Libredesk-Inbox-Id": {d.inbox}}, d.asAgent
	if _, err := d.call(ctx, visitor, "POST /widget/chat/conversations/init", map[string]any{"message": "Hello"}, &started); err != nil {
		return nil, err
	}
	visitor.Set("Authorization", "Bearer "+started.Token)
	conv := started.Conversation.UUID
	if _, err := d.call(ctx, d.asAdmin, "PUT /conversations/"+conv+"/assignee/user", map[string]any{"assignee_id": d.agentID}, nil); err != nil {
		return nil, err
	}
	customer, err := d.dial(ctx, "ws://"+d.address+"/widget/ws", nil, d.reader(`{"type":"ping"}`))
	if err != nil {
		return nil, err
	}
	customer.listen(conv, scenario.Customer, got)
	d.agent.listen(conv, scenario.Agent, got)
	send := func(ctx context.Context, by scenario.Side, text string) (err error) {
		if by == scenario.Customer {
			_, err = d.call(ctx, visitor, "POST /widget/chat/conversations/"+conv+"/message", map[string]any{"message": text}, nil)
		} else {
			_, err = d.call(ctx, agent, "POST /conversations/"+conv+"/messages", map[string]any{"message": text, "sender_type": "agent"}, nil)
		}
		return err
	}
	return send, customer.request(ctx, func(uint64) error {
		return customer.write(websocket.TextMessage, fmt.Appendf(nil, `{"type":"join","token":%q,"data":{"inbox_id":%q}}`, started.Token, d.inbox))
	})
}

// joinRequest is the id of the only request on a customer's WebSocket.
const joinRequest = 1

// reader returns what reads a WebSocket, and sends a ping every 10 s. The server closes that of a customer after 20 s without one.
func (*libreDesk) reader(ping string) func(*socket) error {
	return func(s *socket) error {
		go func() {
			for {
				select {
				case <-time.After(10 * time.Second):
					_ = s.write(websocket.TextMessage, []byte(ping))
				case <-s.done:
					return
				}
			}
		}()
		for {
			_, data, err := s.ws.ReadMessage()
			if err != nil {
				return err
			}
			var event struct {
				Type string `json:"type"`
				Data struct {
					Conv    string `json:"conversation_uuid"`
					Preview string `json:"preview"`      // for agents
					Text    string `json:"text_content"` // for customers
				} `json:"data"`
			}
			_ = json.Unmarshal(data, &event) // other events have other forms
			switch event.Type {
			case "new_message":
				s.deliver(event.Data.Conv, cmp.Or(event.Data.Text, event.Data.Preview))
			case "joined":
				s.answer(joinRequest, nil)
			case "error":
				s.answer(joinRequest, fmt.Errorf("refused: %s", data))
			}
		}
	}
}

// call sends a request such as "POST /roles", and decodes the data of its answer into ok unless nil.
func (d *libreDesk) call(ctx context.Context, as http.Header, request string, body, ok any) ([]*http.Cookie, error) {
	data, err := json.Marshal(body)
	if err != nil {
		return nil, err
	}
	method, path, _ := strings.Cut(request, " ")
	req, err := http.NewRequestWithContext(ctx, method, "http://"+d.address+"/api/v1"+path, bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	maps.Copy(req.Header, as)
	req.Header.Set("Content-Type", "application/json")
	resp, err := d.http.Do(req)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	if data, err = io.ReadAll(resp.Body); err != nil {
		return nil, fmt.Errorf("%s: %w", request, err)
	}
	if resp.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s: %s: %.200s", request, resp.Status, data)
	}
	if ok != nil {
		err = json.Unmarshal(data, &struct {
			Data any `json:"data"`
		}{ok})
	}
	return resp.Cookies(), err
}

func (d *libreDesk) Close() {
	d.sockets.Close()
	d.http.CloseIdleConnections()
}
