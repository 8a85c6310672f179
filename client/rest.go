package client

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"
	"uuid"

	"parley/gateway/protocol"
)

// visitor begins the authorization of a customer.
const visitor = "Visitor "

// Visitor is the token of a customer, who is known by an inbox and a secret.
func Visitor(inbox, secret string) string { return visitor + inbox + ":" + secret }

// REST sends a command over HTTP with a token (an agent's, or what Visitor returns; empty = none) and decodes its answer into ok unless nil.
// Errors: *Error for what the server refused, or a proxy before it because it is busy.
func REST(ctx context.Context, base, token, cmd string, body, ok any) error {
	data, err := json.Marshal(body)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, base+"/api/v1/"+cmd, bytes.NewReader(data))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("Idempotency-Key", uuid.NewV7().String())
	if token != "" && !strings.HasPrefix(token, visitor) {
		token = "Bearer " + token
	}
	if token != "" {
		req.Header.Set("Authorization", token)
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return fmt.Errorf("%s: %w", cmd, err)
	}
	defer resp.Body.Close()
	answer, err := io.ReadAll(io.LimitReader(resp.Body, 64<<20))
	if err != nil {
		return fmt.Errorf("%s: %w", cmd, err)
	}
	if resp.StatusCode >= 300 {
		var problem struct {
			Error
			Title string `json:"title"`
		}
		_ = json.Unmarshal(answer, &problem) // without a code it is another server's answer
		problem.Message = problem.Title
		if problem.RetryAfterMS == 0 {
			problem.RetryAfterMS = protocol.RetryAfter(resp.Header, time.Now()).Milliseconds()
		}
		if problem.Code == "" && problem.RetryAfterMS > 0 {
			problem.Code, problem.Message = protocol.Busy, resp.Status
		}
		if problem.Code != "" {
			return fmt.Errorf("%s: %w", cmd, &problem.Error)
		}
		return fmt.Errorf("%s: %s: %s", cmd, resp.Status, answer)
	}
	if ok == nil {
		return nil
	}
	if err := json.Unmarshal(answer, ok); err != nil {
		return fmt.Errorf("%s: %w", cmd, err)
	}
	return nil
}
