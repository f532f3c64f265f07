package remotetest

import (
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"testing"
)

// The credentials of the only OAuth client that Google knows.
const (
	GoogleClientID     = "1234.apps.googleusercontent.com"
	GoogleClientSecret = "GOCSPX-test"
)

// Google is an OAuth server that follows Google's "OAuth 2.0 for Mobile & Desktop Apps". Its access tokens are Password, which the mail
// servers of this package accept with XOAUTH2.
type Google struct {
	URL string

	mu            sync.Mutex
	codes         map[string]googleCode
	refreshTokens map[string]bool
}

// GoogleChoice is what a person does on the consent page.
type GoogleChoice struct {
	Account string // the default is the request's login_hint
	Scopes  string // the scopes that stay ticked; the default is all
	Error   string // such as access_denied
}

type googleCode struct {
	request url.Values
	choice  GoogleChoice
}

// StartGoogle starts the server on loopback.
func StartGoogle(t testing.TB) *Google {
	g := &Google{codes: map[string]googleCode{}, refreshTokens: map[string]bool{}}
	routes := http.NewServeMux()
	routes.HandleFunc("POST /token", g.serveToken)
	server := httptest.NewServer(routes)
	t.Cleanup(server.Close)
	g.URL = server.URL
	return g
}

// Consent checks the address of a consent page, and returns the address to which Google redirects after a person's choice.
func (g *Google) Consent(t testing.TB, page string, choice GoogleChoice) string {
	t.Helper()
	query, isConsentPage := strings.CutPrefix(page, g.URL+"/o/oauth2/v2/auth?")
	request, err := url.ParseQuery(query)
	if !isConsentPage || err != nil || request.Get("client_id") != GoogleClientID || request.Get("response_type") != "code" ||
		request.Get("code_challenge_method") != "S256" || !strings.HasPrefix(request.Get("redirect_uri"), "http://127.0.0.1:") {
		t.Fatalf("Google would show an error for %s", page)
	}
	response := url.Values{"state": {request.Get("state")}, "error": {choice.Error}}
	if choice.Error == "" {
		code := "4/" + rand.Text()
		response = url.Values{"state": {request.Get("state")}, "code": {code}}
		g.mu.Lock()
		defer g.mu.Unlock()
		g.codes[code] = googleCode{request, choice}
	}
	return request.Get("redirect_uri") + "/?" + response.Encode()
}

// Revoke ends every consent.
func (g *Google) Revoke() {
	g.mu.Lock()
	defer g.mu.Unlock()
	clear(g.refreshTokens)
}

func (g *Google) serveToken(w http.ResponseWriter, r *http.Request) {
	g.mu.Lock()
	defer g.mu.Unlock()
	status, body := g.issueToken(r)
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // the client reports a broken response
}

func (g *Google) issueToken(r *http.Request) (status int, body map[string]any) {
	refusal := func(code, description string) map[string]any {
		return map[string]any{"error": code, "error_description": description}
	}
	token := map[string]any{"access_token": Password, "expires_in": 3599, "token_type": "Bearer"}
	if r.PostFormValue("client_id") != GoogleClientID || r.PostFormValue("client_secret") != GoogleClientSecret {
		return http.StatusUnauthorized, refusal("invalid_client", "Unauthorized")
	}
	if r.PostFormValue("grant_type") == "refresh_token" {
		if !g.refreshTokens[r.PostFormValue("refresh_token")] {
			return http.StatusBadRequest, refusal("invalid_grant", "Token has been expired or revoked.")
		}
		return http.StatusOK, token
	}
	code, issued := g.codes[r.PostFormValue("code")]
	delete(g.codes, r.PostFormValue("code"))
	challenge := sha256.Sum256([]byte(r.PostFormValue("code_verifier")))
	switch {
	case !issued || r.PostFormValue("grant_type") != "authorization_code":
		return http.StatusBadRequest, refusal("invalid_grant", "Bad Request")
	case base64.RawURLEncoding.EncodeToString(challenge[:]) != code.request.Get("code_challenge"):
		return http.StatusBadRequest, refusal("invalid_grant", "Invalid code verifier.")
	case r.PostFormValue("redirect_uri") != code.request.Get("redirect_uri"):
		return http.StatusBadRequest, refusal("redirect_uri_mismatch", "Bad Request")
	}
	claims, _ := json.Marshal(map[string]any{
		"iss": "https://accounts.google.com", "aud": GoogleClientID, "email_verified": true,
		"email": cmp.Or(code.choice.Account, code.request.Get("login_hint")),
	})
	refreshToken := "1//" + rand.Text()
	g.refreshTokens[refreshToken] = true
	token["refresh_token"], token["scope"] = refreshToken, cmp.Or(code.choice.Scopes, code.request.Get("scope"))
	token["id_token"] = "e30." + base64.RawURLEncoding.EncodeToString(claims) + ".unsigned"
	return http.StatusOK, token
}
