package admin

import (
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/agent"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/gatewaytest"
	"parley/node/core"
)

func TestTheStatusNamesWhoIsLeft(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n, clusterVersion := gatewaytest.Start(t, gatewaytest.Options{}), uint32(4)
		s := &Server{opts: Options{Core: &core.Core{Actors: n.Node}, ClusterVersion: func() uint32 { return clusterVersion },
			Now: time.Now, Rand: rand.Reader, Logger: slog.New(slog.DiscardHandler)}}
		renew := func(tag uint32) {
			n.Do(event.Agent(gatewaytest.Ana), id.Ref{Kind: id.Agent, ID: gatewaytest.Ana},
				&agt.Command{Body: &agt.Command_SetSecondFactor{SetSecondFactor: &agt.SecondFactor{Salt: []byte{byte(tag)}, KeyVersion: tag}}})
			hash := fmt.Appendf(nil, "%-31s%d", agent.DisplayTokenPrefix, tag)
			n.Agent(gatewaytest.Ana, &agt.Command{Body: &agt.Command_OpenToken{OpenToken: &agt.OpenToken{TokenHash: hash, ValidMs: 86_400_000, Name: "Floor"}}})
			time.Sleep(time.Second)
		}
		pending := func(answer any, err error) (all []string) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
			for _, c := range answer.(SecretKeyStatus).Pending {
				all = append(all, fmt.Sprint(c.Kind, " ", c.Name, " ", max(0, time.Until(c.Until))))
			}
			return all
		}
		expect := func(when string, got []string, left string) {
			t.Helper()
			if want := []string{"display_link ana: Floor " + left, "second_factor ana " + left}; !slices.Equal(got, want) {
				t.Errorf("%s: %q, want %q", when, got, want)
			}
		}
		ctx := t.Context()
		renew(0)
		if _, err := s.rotateSecretKey(ctx, OperatorRequest{DryRun: true}); err == nil || !strings.Contains(err.Error(), "raise-version") {
			t.Errorf("at cluster version 4: %v", err)
		}
		clusterVersion = 5
		expect("in a dry run", pending(s.rotateSecretKey(ctx, OperatorRequest{Overlap: time.Hour, DryRun: true})), "1h0m0s")
		expect("after the rotation", pending(s.rotateSecretKey(ctx, OperatorRequest{Overlap: time.Hour, Version: 1})), "1h0m0s")
		if _, err := s.rotateSecretKey(ctx, OperatorRequest{Version: 1}); !errors.Is(err, errKeyChanged) {
			t.Errorf("for a plan that is out of date: %v", err)
		}
		expect("after the overlap", pending(s.endOverlap(ctx, OperatorRequest{Version: 2})), "0s")
		renew(2)
		if got := pending(s.secretKeyStatus(ctx, OperatorRequest{})); got != nil {
			t.Errorf("when all have acted: %q", got)
		}
	})
}

func TestAnAssistantNeedsANewSigningSecretOnlyForTools(t *testing.T) {
	assistant := &centre.Assistant{Url: "https://model.test/v1"}
	bot := &centre.Integration{Kind: &centre.Integration_Bot{Bot: &centre.Bot{Assistant: assistant}}}
	if signsRequests(bot) {
		t.Error("it is listed without tools")
	}
	assistant.Tools = []*centre.Tool{{Url: "https://shop.test/orders"}}
	if !signsRequests(bot) {
		t.Error("it is not listed with a tool")
	}
}
