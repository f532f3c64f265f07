package portal

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"net/http"
	"strings"
	"time"

	"holdfast/backend/itsm/integration/connection"
)

const (
	sessionCookie  = "holdfast_visitor"
	returnCookie   = "holdfast_return"   // where they wanted to go
	providerCookie = "holdfast_provider" // state, nonce and verifier of a sign-in that is under way
	languageCookie = "holdfast_language"
	claimCookie    = "holdfast_claim" // an account at the provider whose address is still to be proved
)

const sessionTime = 8 * time.Hour

func (v *visit) signature(name, content string) string {
	mac := hmac.New(sha256.New, v.portal.Secret)
	mac.Write([]byte("portal " + v.house.ID.String() + name + " " + content))
	return hex.EncodeToString(mac.Sum(nil))
}

// seal has the browser keep a value that it cannot change, for a time. An empty one removes it.
func (v *visit) seal(name, value string, lasts time.Duration) {
	content := base64.RawURLEncoding.EncodeToString([]byte(v.services.Now().Add(lasts).UTC().Format(time.RFC3339) + " " + value))
	http.SetCookie(v.w, &http.Cookie{
		Name: name, Value: content + "." + v.signature(name, content), Path: connection.PortalPath, MaxAge: cmp.Or(int(lasts.Seconds()), -1),
		HttpOnly: true, SameSite: http.SameSiteLaxMode, Secure: strings.HasPrefix(v.address(), "https:"),
	})
}

// unseal gives "" for what is missing, forged or over.
func (v *visit) unseal(name string) string {
	cookie, err := v.r.Cookie(name)
	if err != nil {
		return ""
	}
	content, signature, _ := strings.Cut(cookie.Value, ".")
	plain, err := base64.RawURLEncoding.DecodeString(content)
	until, value, _ := strings.Cut(string(plain), " ")
	if err != nil || !hmac.Equal([]byte(signature), []byte(v.signature(name, content))) || until < v.services.Now().UTC().Format(time.RFC3339) {
		return ""
	}
	return value
}
