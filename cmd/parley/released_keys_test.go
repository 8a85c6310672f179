package main

import (
	"encoding/json"
	"path/filepath"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"
)

// releasedKeys has what depends on the keys of a centre after they were replaced.
type releasedKeys struct {
	AppSecret    string `json:"app_secret"`    // of the authenticator app of the agent vera
	RecoveryCode string `json:"recovery_code"` // one of hers
	Cluster      any    `json:"cluster"`       // the data folder's authority and gossip key, as in cluster status
}

// rotateSecretKey replaces the key for secrets twice. The first overlap is ended by the operator, and
// the second by itself. No overlap can last as long as the fixtures are used.
func rotateSecretKey(t *testing.T, dir string) {
	for _, command := range [][]string{
		{"rotate", "--overlap", "1h"}, {"end-overlap"}, {"rotate", "--overlap", "1s"},
	} {
		args := append([]string{"admin", "secret-key"}, command...)
		runProgram(t, *recordWith, append(args, "--yes", "--data", dir)...)
	}
}

// rotateClusterKeys replaces the authority and the gossip key of a stopped node.
func rotateClusterKeys(t *testing.T, dir string) {
	keys := filepath.Join(dir, "keys")
	runProgram(t, *recordWith, "cluster", "rotate-keys", "all", "--dir", keys, "--lasts", certificatesLast)
}

// clusterKeys returns the fingerprints of the authority and the gossip key that a node uses.
func clusterKeys(t *testing.T, path string, n *program) any {
	var status struct{ Nodes []struct{ Keys any } }
	do(t, json.Unmarshal(runProgram(t, path, "cluster", "status", "--json", "--ops", n.ops()), &status))
	keys := status.Nodes[0].Keys
	return []any{at(keys, "authority", "uses").(string), at(keys, "gossip", "uses").(string)}
}

// addSecondFactor creates the agent vera, whose second factor is derived from the key for secrets.
func (c *releasedCentre) addSecondFactor(t *testing.T, base, admin string) {
	call := restCaller(t, base)
	vera := call(admin, "put_agent", map[string]any{
		"name": "Vera Holm", "login": "vera", "role": "agent",
		"queues": []any{map[string]any{"queue": membersQueue, "rank": 1}},
	})
	call(admin, "set_password", map[string]any{"agent": vera["id"], "password": c.Password})
	session := c.token(t, base, "vera")
	setup := call(session, "begin_second_factor", nil)
	c.Keys = &releasedKeys{AppSecret: setup["secret"].(string)}
	set := map[string]any{"setup": setup["setup"], "code": c.Keys.appCode(t), "present": c.Password}
	c.Keys.RecoveryCode = call(session, "set_second_factor", set)["recovery_codes"].([]any)[0].(string)
}

func (k *releasedKeys) appCode(t *testing.T) string {
	code, err := totp.GenerateCode(k.AppSecret, time.Now())
	do(t, err)
	return code
}

// compareSecretKey checks that a node has the rotated key for secrets: vera's second factor works.
func (c *releasedCentre) compareSecretKey(t *testing.T, base string) {
	t.Helper()
	for _, code := range []string{c.Keys.appCode(t), c.Keys.RecoveryCode} {
		restCaller(t, base)("", "login", map[string]any{"login": "vera", "password": c.Password, "code": code})
	}
}
