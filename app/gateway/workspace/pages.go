package workspace

import (
	_ "embed"
	"errors"
	"fmt"
	"html/template"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"sync"

	"holdfast/app/gateway/htmlpage"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/access"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/connection"
)

//go:embed pages.html
var pagesText string

var pages = sync.OnceValue(func() *template.Template { return template.Must(template.New("").Parse(pagesText)) })

// bodyBytesMax limits a form or a passkey's response.
const bodyBytesMax = 64 << 10

// signInRoutes returns the handler for everything below access.SignInPath. A request's context must hold its visit.
func signInRoutes() http.Handler {
	mux := http.NewServeMux()
	for route, handle := range map[string]func(*visit) error{
		"GET {$}": (*visit).signInPage, "GET done": (*visit).donePage, "POST directory": (*visit).signInByPassword,
		"GET provider": (*visit).redirectToProvider, "GET callback": (*visit).providerCallback,
		"POST passkey/options": (*visit).beginPasskeySignIn, "POST passkey": (*visit).finishPasskeySignIn,
		"GET setup/{token}": (*visit).setupPage, "GET setup/{token}/provider": (*visit).linkProviderAccount,
		"POST setup/{token}/passkey/options": (*visit).beginRegistration, "POST setup/{token}/passkey": (*visit).finishRegistration,
		"GET session": (*visit).checkSession, "POST session": (*visit).checkSession, "POST sign-out": (*visit).signOut,
		"GET static/{file}": (*visit).staticFile,
	} {
		mux.HandleFunc(strings.Replace(route, " ", " "+access.SignInPath, 1), func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Security-Policy", "default-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'self'")
			w.Header().Set("X-Content-Type-Options", "nosniff")
			w.Header().Set("Referrer-Policy", "same-origin")
			w.Header().Set("Cache-Control", "no-store")
			v := r.Context().Value(visitKey{}).(*visit)
			v.r, r.Body = r, http.MaxBytesReader(w, r.Body, bodyBytesMax)
			if err := handle(v); err != nil {
				v.fail(err)
			}
		})
	}
	return mux
}

// staticFile serves the style sheet, icon and script of the sign-in pages.
func (v *visit) staticFile() error {
	htmlpage.ServeAsset(v.w, v.r, v.r.PathValue("file"))
	return nil
}

// refusal is a failed sign-in whose message is meant for the visitor. The text of any other error is only logged.
type refusal struct{ message i18n.Text }

func (r refusal) Error() string { return r.message.String() }

var unavailable = i18n.T("workspace.unavailable", "The server cannot handle this at the moment. Try again in a few minutes.")

// fail answers a failed request: with problem JSON for the passkey script, and otherwise with the sign-in page and a message.
func (v *visit) fail(err error) {
	status, message := http.StatusServiceUnavailable, unavailable
	if refused, is := errors.AsType[refusal](err); is {
		status, message = http.StatusUnprocessableEntity, refused.message
	} else {
		v.node.Log.Warn("a sign-in to browser access failed", "page", v.r.Pattern, "error", err)
	}
	if strings.Contains(v.r.Pattern, "/passkey") || v.render(status, "sign-in", page{Error: message}) != nil {
		v.refuse(status, "sign_in_failed", message)
	}
}

// page is what pages.html shows.
type page struct {
	Error  i18n.Text
	Person string // for whom a setup link was made

	// render sets the remaining fields.
	Locale                               i18n.Locale
	Path, Next, Login                    string
	Passkey, Directory, Provider, Portal bool
}

// render writes a page between the common head and foot. It writes nothing if a template fails.
func (v *visit) render(status int, name string, p page) error {
	_, notAnIP := netip.ParseAddr(v.origin.Hostname())
	p.Locale, p.Path, p.Next, p.Login = v.locale, v.r.URL.Path, v.next(), v.r.PostFormValue("login")
	p.Passkey = notAnIP != nil // browsers bind passkeys to host names only
	p.Directory, p.Provider = connection.IsActive(v.directory()), v.settings.Text(connection.FieldIssuer) != ""
	p.Portal = accessservice.ActivePortal(v.records) != nil
	return htmlpage.Write(v.w, status, pages(), name, p)
}

// next returns the path to open after signing in. Callers append it to the configured origin, so it cannot lead to another website.
func (v *visit) next() string {
	if path := v.r.URL.Query().Get("next"); strings.HasPrefix(path, "/") {
		return path
	}
	return "/"
}

// signInPage shows the sign-in methods that are set up.
func (v *visit) signInPage() error { return v.render(http.StatusOK, "sign-in", page{}) }

// donePage ends a sign-in in a second window, which a page opens when its session has expired.
func (v *visit) donePage() error { return v.render(http.StatusOK, "done", page{}) }

// pageMessages are the messages that pages.html refers to by id.
var pageMessages = []i18n.Text{
	i18n.T("portal.signIn", "Sign in"),
	i18n.T("portal.signInWithProvider", "Sign in with your work account"),
	i18n.T("portal.userName", "User name"),
	i18n.T("portal.password", "Password"),
	i18n.T("workspace.title", "Sign in to Holdfast"),
	i18n.T("workspace.signInWithPasskey", "Sign in with a passkey"),
	i18n.T("workspace.passkeyCancelled", "The passkey was not used. Try again, or choose another sign-in method."),
	i18n.T("workspace.firstTime", "If you cannot sign in yet, ask an administrator for a setup link."),
	i18n.T("workspace.toPortal", "Report an issue or request a service in the self-service portal"),
	i18n.T("workspace.setupTitle", "Set up sign-in"),
	i18n.T("workspace.setupFor", "This link adds one sign-in method for:"),
	i18n.T("workspace.passkeyName", "Name of the passkey, such as “Work laptop”"),
	i18n.T("workspace.createPasskey", "Create passkey"),
	i18n.T("workspace.linkAccount", "Link your work account"),
	i18n.T("workspace.done", "You are signed in. You can close this window and continue where you left off."),
}

// T returns the message with an id in the visitor's language.
func (p page) T(id string) (string, error) {
	at := slices.IndexFunc(pageMessages, func(message i18n.Text) bool { return message.ID() == id })
	if at < 0 {
		return "", fmt.Errorf("unknown message %s", id)
	}
	return p.Locale.Text(pageMessages[at]), nil
}
