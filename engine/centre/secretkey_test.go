package centre_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
)

func clusterHash(purpose string, value []byte) id.ID {
	return centre.KeyedHash(make([]byte, 32), purpose, value)
}

func TestVersionOneIsTheClustersKey(t *testing.T) {
	k := (*centre.SecretKeys)(nil).Current(clusterHash)
	// The value was computed with another implementation of HMAC, from the purposes of release 0.3.0.
	if got := k.SigningSecret([]byte("salt")); k.Tag() != 0 || got != "whsec_jo014NIl9o1V1LtCmq9RQSavr0lgi1W2VgheefLdZa0=" {
		t.Errorf("tag %d, secret %s", k.Tag(), got)
	}
}

func TestRequestsAreSignedWithWhatReceiversMayHave(t *testing.T) {
	now := time.UnixMilli(1_000_000)
	var first *centre.SecretKeys
	second := first.Next(strings.Repeat("2", 32), time.Hour.Milliseconds(), now)
	third := second.Next(strings.Repeat("3", 32), time.Hour.Milliseconds(), now)
	secret := func(k *centre.SecretKeys, salt string) string {
		return k.Current(clusterHash).SigningSecret([]byte(salt))
	}
	old := &centre.Salts{Current: []byte("a")}
	replaced := &centre.Salts{Current: []byte("b"), KeyVersion: 2, Previous: []byte("a"), PreviousUntil: now.Add(time.Minute).UnixMilli()}
	for _, c := range []struct {
		name  string
		keys  *centre.SecretKeys
		salts *centre.Salts
		after time.Duration
		want  []string
	}{
		{"no rotation", first, old, 0, []string{secret(first, "a")}},
		{"in the overlap", second, old, 0, []string{secret(second, "a"), secret(first, "a")}},
		{"after it", second, old, time.Hour, []string{secret(second, "a")}},
		{"ended early, on a slow clock", second.WithoutOverlap(), old, -time.Minute, []string{secret(second, "a")}},
		{"the next overlap", third, old, 0, []string{secret(third, "a"), secret(second, "a")}},
		{"while the receiver switches", second, replaced, 0, []string{secret(second, "b"), secret(second, "a"), secret(first, "a")}},
		{"when it has switched", second, replaced, time.Minute, []string{secret(second, "b")}},
	} {
		t.Run(c.name, func(t *testing.T) {
			at := now.Add(c.after)
			got := (&centre.Integration{Salts: c.salts}).Secrets(c.keys.Valid(clusterHash, at), at)
			if !slices.Equal(got, c.want) || len(slices.Compact(slices.Sorted(slices.Values(got)))) != len(got) {
				t.Errorf("got %v, want %v", got, c.want)
			}
		})
	}
}
