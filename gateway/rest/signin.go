package rest

import (
	"context"
	"net/http"
	"reflect"

	"parley/gateway/protocol"
	"parley/service/accounts"
)

// addSignInRoutes adds the routes of single sign-on and of forgotten passwords.
func (a *API) addSignInRoutes() {
	anonymous(a, "sign_in_methods", "Return the ways to sign in.",
		func(context.Context, string, *protocol.Empty) (*protocol.SignInMethods, *protocol.Error) {
			return a.Auth.Methods(a.Accounts), nil
		})
	anonymous(a, "begin_sso", "Begin a sign-in at the identity provider.",
		func(context.Context, string, *protocol.Empty) (*protocol.BeginSSOOK, *protocol.Error) {
			return a.Auth.BeginSSO(a.Accounts)
		})
	anonymous(a, "finish_sso", "Sign in with the code of the identity provider.",
		func(ctx context.Context, from string, b *protocol.FinishSSO) (*protocol.TokenOK, *protocol.Error) {
			return a.Auth.FinishSSO(ctx, a.Accounts, from, b)
		})
	anonymous(a, "forgot_password", "Send a link for a new password. The answer is the same for every name.",
		func(_ context.Context, from string, b *protocol.ForgotPassword) (*protocol.Empty, *protocol.Error) {
			return &protocol.Empty{}, a.Auth.ForgotPassword(a.Accounts, from, b)
		})
	anonymous(a, "reset_password", "Set a new password with that link, and end all sessions.",
		func(ctx context.Context, from string, b *protocol.ResetPassword) (*protocol.Empty, *protocol.Error) {
			return &protocol.Empty{}, a.Auth.ResetPassword(ctx, from, b)
		})
}

// anonymous adds a route that needs no sign-in. do gets the caller's network.
func anonymous[B, O any](a *API, name, summary string, do func(ctx context.Context, from string, b *B) (*O, *protocol.Error)) {
	op := a.plain(sessionTag, name, http.MethodPost, "/api/v1/"+name, summary, reflect.TypeFor[B](), reflect.TypeFor[O]())
	a.operation(op, func(w http.ResponseWriter, r *http.Request) *protocol.Error {
		var b B
		if err := a.read(w, r, &b); err != nil {
			return err
		}
		ctx, cancel := context.WithTimeout(r.Context(), accounts.ProviderWithin)
		defer cancel()
		ok, err := do(ctx, network(r), &b)
		if err == nil {
			a.ok(w, ok)
		}
		return err
	})
}
