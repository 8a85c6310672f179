package bench

import (
	"context"
	"fmt"

	"parley/client"
)

// MaxRules is the limit of Chats.Rules, as in the centre.
const MaxRules = 1000

// createRules creates rules on messages whose conditions never hold. Their ids are fixed, so another run replaces them.
func (c Chats) createRules(ctx context.Context) error {
	conditions := [][3]string{
		{"text", "contains", "voucher x%d"}, {"text", "matches", `(?i)claim-%d\b`}, {"email", "is", "customer%d@rules.example"}, {"page", "contains", "/offer/%d"},
	}
	return forAll("creating rules", c.Rules, c.Progress, func(i int) error {
		condition := conditions[i/2%len(conditions)]
		return client.REST(ctx, c.URL, c.Token, "put_rule", map[string]any{
			"id": fmt.Sprintf("rul_be%030x", i), "name": fmt.Sprint("Bench ", i+1), "on": []string{"customer_message", "agent_message"}[i%2],
			"all":     []map[string]string{{"field": condition[0], "op": condition[1], "value": fmt.Sprintf(condition[2], i)}},
			"actions": []map[string]string{{"do": "set_priority", "value": "high"}},
		}, nil)
	})
}
