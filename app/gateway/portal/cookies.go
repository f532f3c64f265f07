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

	"holdfast/backend/itsm/access"
)

const (
	sessionCookie  = "holdfast_visitor"
	returnCookie   = "holdfast_return"   // the page to open after signing in
	providerCookie = "holdfast_provider" // the state, nonce and verifier of an OIDC sign-in in progress
	languageCookie = "holdfast_language"
	claimCookie    = "holdfast_claim" // an OIDC account whose e-mail address is not verified yet
)

const sessionLifetime = 8 * time.Hour

// cookieSignature returns an HMAC that ties a cookie's content to its name and to this portal.
func (v *visit) cookieSignature(name, content string) string {
	mac := hmac.New(sha256.New, v.portal.Secret)
	mac.Write([]byte("portal " + v.settings.ID.String() + name + " " + content))
	return hex.EncodeToString(mac.Sum(nil))
}

// setSignedCookie sets a cookie that the browser cannot alter and that expires after lifetime. A lifetime of zero deletes it.
func (v *visit) setSignedCookie(name, value string, lifetime time.Duration) {
	content := base64.RawURLEncoding.EncodeToString([]byte(v.services.Now().Add(lifetime).UTC().Format(time.RFC3339) + " " + value))
	http.SetCookie(v.w, &http.Cookie{
		Name: name, Value: content + "." + v.cookieSignature(name, content), Path: access.PortalPath,
		MaxAge: cmp.Or(int(lifetime.Seconds()), -1), HttpOnly: true, SameSite: http.SameSiteLaxMode,
		Secure: strings.HasPrefix(v.baseURL(), "https:"),
	})
}

// signedCookie returns a cookie's value, or "" if it is missing, forged or expired.
func (v *visit) signedCookie(name string) string {
	cookie, err := v.r.Cookie(name)
	if err != nil {
		return ""
	}
	content, signature, _ := strings.Cut(cookie.Value, ".")
	plain, err := base64.RawURLEncoding.DecodeString(content)
	until, value, _ := strings.Cut(string(plain), " ")
	if err != nil || !hmac.Equal([]byte(signature), []byte(v.cookieSignature(name, content))) ||
		until < v.services.Now().UTC().Format(time.RFC3339) {
		return ""
	}
	return value
}
