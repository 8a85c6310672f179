// Package secondfactor makes and checks TOTP codes (RFC 6238) and recovery codes. Both are derived from the key for secrets and a salt, so
// the log contains neither. The agent entity refuses a code that was used before.
package secondfactor

import (
	"bytes"
	"cmp"
	"crypto/subtle"
	"encoding/base32"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"image/png"
	"math/bits"
	"slices"
	"strings"
	"time"

	"github.com/pquerna/otp/hotp"
	"github.com/pquerna/otp/totp"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/protocol"
	"parley/service/backend"
)

const (
	stepSeconds   = 30
	recoveryCodes = 10
	qrPixels      = 200
	secretBytes   = 20 // as RFC 4226 recommends
)

var encoding = base32.StdEncoding.WithPadding(base32.NoPadding)

// Account has the codes of one agent.
type Account struct {
	Backend backend.Backend
	Agent   id.ID
}

func (a Account) secret(k centre.SecretKey, salt []byte) []byte {
	of := slices.Concat(a.Agent[:], salt)
	left, right := k.Derive("totp secret", of), k.Derive("totp secret, second half", of)
	return append(left[:], right[:]...)[:secretBytes]
}

// Setup returns the secret for a new salt. A client must never choose that salt.
func (a Account) Setup(salt id.ID) (*protocol.SecondFactorSetup, *protocol.Error) {
	c := a.Backend.Config()
	label := func(s string) string { return fmt.Sprintf("%.40s", strings.ReplaceAll(s, ":", " ")) }
	key, err := totp.Generate(totp.GenerateOpts{
		Issuer: label(cmp.Or(c.Settings.GetName(), "parley")), AccountName: label(c.Agent(a.Agent).GetLogin()),
		Secret: a.secret(backend.SecretKey(a.Backend), salt[:])})
	if err != nil {
		return nil, protocol.NewError(protocol.Internal)
	}
	var qr bytes.Buffer
	if picture, err := key.Image(qrPixels, qrPixels); err != nil || png.Encode(&qr, picture) != nil {
		return nil, protocol.NewError(protocol.Internal)
	}
	return &protocol.SecondFactorSetup{Setup: salt.String(), Secret: key.Secret(), QR: "data:image/png;base64," + base64.StdEncoding.EncodeToString(qr.Bytes())}, nil
}

// Confirm returns the command that completes a setup, and the recovery codes. The command is nil if the code is wrong.
func (a Account) Confirm(setup, code string, now time.Time) (*agt.Command, []string) {
	salt, err := hex.DecodeString(setup)
	if err != nil || len(salt) != len(id.ID{}) {
		return nil, nil
	}
	for _, k := range backend.ValidSecretKeys(a.Backend, now) { // the key may have been replaced since Setup
		if f := a.Match(k, salt, code, now); f.GetStep() != 0 {
			f.KeyVersion = k.Tag()
			return &agt.Command{Body: &agt.Command_SetSecondFactor{SetSecondFactor: f}}, a.recoveryCodes(k, salt)
		}
	}
	return nil, nil
}

// Match returns the time step of a code or the bit of a recovery code, or nil if it is neither. The app's clock may be one step off.
func (a Account) Match(k centre.SecretKey, salt []byte, code string, now time.Time) *agt.SecondFactor {
	code = normalize(code)
	present := now.Unix() / stepSeconds
	for step := present + 1; step >= present-1; step-- {
		if hotp.Validate(code, uint64(step), encoding.EncodeToString(a.secret(k, salt))) {
			return &agt.SecondFactor{Salt: salt, Step: step}
		}
	}
	for i, one := range a.recoveryCodes(k, salt) {
		if subtle.ConstantTimeCompare([]byte(normalize(one)), []byte(code)) == 1 {
			return &agt.SecondFactor{Salt: salt, UsedRecoveryCodes: 1 << i}
		}
	}
	return nil
}

func normalize(code string) string {
	return strings.ToLower(strings.Join(strings.Fields(strings.ReplaceAll(code, "-", "")), ""))
}

// recoveryCodes returns codes of 60 bits each.
func (a Account) recoveryCodes(k centre.SecretKey, salt []byte) (codes []string) {
	for i := range byte(recoveryCodes) {
		s := strings.ToLower(encoding.EncodeToString(k.Derive("recovery code", slices.Concat(a.Agent[:], salt, []byte{i})).Bytes()))
		codes = append(codes, s[:4]+"-"+s[4:8]+"-"+s[8:12])
	}
	return codes
}

// RecoveryCodesLeft returns how many recovery codes are unused. f may be nil.
func RecoveryCodesLeft(f *agt.SecondFactor) int {
	if f == nil {
		return 0
	}
	return recoveryCodes - bits.OnesCount32(f.UsedRecoveryCodes)
}
