package googletest

import (
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"net/http"
	"slices"
	"strings"
	"sync"
)

const serviceAccount = "holdfast@northlake.iam.gserviceaccount.com"

// privateKey is short, because generating a key of Google's length would slow down the tests.
var privateKey = sync.OnceValue(func() *rsa.PrivateKey {
	key, err := rsa.GenerateKey(rand.Reader, 1024)
	if err != nil {
		panic(err)
	}
	return key
})

// claims are the contents of a service account's assertion.
type claims struct{ Iss, Sub, Aud, Scope string }

func scopeURL(name string) string {
	return "https://www.googleapis.com/auth/admin.directory." + name + ".readonly"
}

// Key returns the service account's JSON key.
func (s *Server) Key() string {
	der, _ := x509.MarshalPKCS8PrivateKey(privateKey()) // neither encoding can fail for these values
	file, _ := json.MarshalIndent(Object{
		"type": "service_account", "client_email": serviceAccount, "private_key_id": "1", "token_uri": s.URL + "/token",
		"private_key": string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der})),
	}, "", "  ")
	return string(file)
}

// ExpireTokens makes all access tokens that have been issued invalid.
func (s *Server) ExpireTokens() {
	s.mu.Lock()
	defer s.mu.Unlock()
	clear(s.tokens)
}

// verify returns the claims of an assertion, and whether the service account has signed it.
func verify(assertion string) (c claims, valid bool) {
	parts := strings.Split(assertion, ".")
	if len(parts) != 3 {
		return c, false
	}
	payload, _ := base64.RawURLEncoding.DecodeString(parts[1]) // a damaged part fails below
	signature, _ := base64.RawURLEncoding.DecodeString(parts[2])
	digest := sha256.Sum256([]byte(parts[0] + "." + parts[1]))
	valid = json.Unmarshal(payload, &c) == nil && rsa.VerifyPKCS1v15(&privateKey().PublicKey, crypto.SHA256, digest[:], signature) == nil
	return c, valid
}

// issueToken implements the JWT bearer grant. Every address in the administrator's domain counts as a user.
func (s *Server) issueToken(w http.ResponseWriter, r *http.Request) {
	refuse := func(status int, code, text string) {
		respond(w, status, Object{"error": code, "error_description": text})
	}
	isUndelegated := func(scope string) bool {
		return !slices.ContainsFunc(s.settings.Scopes, func(name string) bool { return scopeURL(name) == scope })
	}
	switch c, valid := verify(r.PostFormValue("assertion")); {
	case r.PostFormValue("grant_type") != "urn:ietf:params:oauth:grant-type:jwt-bearer":
		refuse(http.StatusBadRequest, "unsupported_grant_type", "Invalid grant_type")
	case !valid || c.Iss != serviceAccount || c.Aud != s.URL+"/token":
		refuse(http.StatusBadRequest, "invalid_grant", "Invalid JWT Signature.")
	case !strings.HasSuffix(c.Sub, "@northlake.example"):
		refuse(http.StatusBadRequest, "invalid_grant", "Invalid email or User ID")
	case slices.ContainsFunc(strings.Fields(c.Scope), isUndelegated):
		refuse(
			http.StatusUnauthorized, "unauthorized_client",
			"Client is unauthorized to retrieve access tokens using this method, or client not authorized for any of the scopes requested.",
		)
	default:
		token := rand.Text()
		s.tokens[token] = c
		respond(w, http.StatusOK, Object{"access_token": token, "expires_in": 3599, "token_type": "Bearer"})
	}
}
