package portal

import (
	"cmp"
	"crypto/rand"
	"embed"
	"errors"
	"html/template"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"github.com/google/uuid"

	"holdfast/app/gateway/htmlpage"
	"holdfast/app/gateway/signin"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/access"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// visit is the context of one request. The templates use its exported fields and methods by name.
type visit struct {
	portal   *portal
	w        http.ResponseWriter
	r        *http.Request
	node     *signin.Node
	services *site.Services
	records  *desk.RecordCache
	settings *record.State // the portal's connection record
	person   *record.State // nil unless somebody is signed in

	returnPage string // the page to open after signing in, if a mailed link names one

	Locale       i18n.Locale
	Template     string
	Title        string
	ErrorMessage i18n.Text
	NoticeInPage bool // the page shows the error or confirmation where it belongs, instead of at the top
	Page         any
}

//go:embed templates
var templateFiles embed.FS

var pages = sync.OnceValue(func() *template.Template { return template.Must(template.ParseFS(templateFiles, "templates/*.html")) })

// newVisit loads the portal's settings, the signed-in person and the language for a request.
func (p *portal) newVisit(w http.ResponseWriter, r *http.Request) (*visit, error) {
	node, err := p.Node()
	if err != nil {
		return nil, err
	}
	committed := node.Services.Desk.CommittedRecords()
	v := &visit{
		portal: p, w: w, r: r, node: node, services: node.Services, records: node.Services.Desk.Records(),
		settings: accessservice.ActivePortal(committed),
	}
	if v.settings == nil {
		return nil, fault.New(
			fault.Unavailable, "portal",
			i18n.T(
				"portal.notSetUp",
				"The self-service portal is not available. An administrator can set it up in Holdfast under Integrations.",
			),
		)
	}
	id, _ := v.session()
	if person := cmp.Or(committed.Get(id), v.records.Get(id)); person != nil && identity.IsActive(person) {
		v.person, v.services = person, v.services.AsRequester(id)
	}
	v.chooseLanguage()
	return v, committed.Err()
}

// chooseLanguage sets the language from the query, else the cookie, else Accept-Language, else the person or their site, else English. A
// choice in the query is saved in the cookie.
func (v *visit) chooseLanguage() {
	const year = 365 * 24 * time.Hour
	v.Locale = cmp.Or(v.preferredLocale(), i18n.For(v.records.LanguageOf(cmp.Or(v.person, &record.State{})), "en"))
	if v.r.URL.Query().Get("language") != "" {
		v.setSignedCookie(languageCookie, v.Locale.Tag(), year)
	}
}

// preferredLocale returns the language that the visitor or their browser asks for, or the zero Locale if Holdfast does not have it.
func (v *visit) preferredLocale() i18n.Locale {
	return i18n.For(v.r.URL.Query().Get("language"), v.signedCookie(languageCookie), v.r.Header.Get("Accept-Language"))
}

// readForm parses the request's form, and fails with fault.Invalid if it is malformed or too large; only a signed-in visitor gets extra
// room for files. It keeps files in memory, because a temporary file would not be encrypted.
func (v *visit) readForm() error {
	sizeMax := int64(formBytesMax)
	if v.person != nil {
		sizeMax += filesBytesMax
	}
	v.r.Body = http.MaxBytesReader(v.w, v.r.Body, sizeMax)
	err := cmp.Or(v.r.ParseForm(), v.r.ParseMultipartForm(sizeMax))
	if err != nil && !errors.Is(err, http.ErrNotMultipart) || len(v.r.Form.Encode()) > formBytesMax {
		return fault.New(
			fault.Invalid, "portal",
			i18n.T(
				"portal.submissionTooLarge",
				"Your message is too large. Attachments are limited to 25 MB in total. Please shorten the text or remove some files.",
			),
		)
	}
	return nil
}

// render writes a page, with status 422 if an error message is set. If reading a record has failed, it returns that error instead.
func (v *visit) render(page, title string, content any) error {
	status := http.StatusOK
	if !v.ErrorMessage.IsZero() {
		status = http.StatusUnprocessableEntity
	}
	if v.records.Err() != nil {
		return v.records.Err()
	}
	return v.renderWithStatus(status, page, title, content)
}

// renderWithStatus writes a page between the common head and foot. It writes nothing if a template fails.
func (v *visit) renderWithStatus(status int, page, title string, content any) error {
	v.Template, v.Title, v.Page = page, title, content
	return htmlpage.Write(v.w, status, pages(), page, v)
}

// renderError shows the error page: 404 or 400 with the error's message, and otherwise 503 with a general message, logging the cause.
func (v *visit) renderError(err error) {
	status := map[fault.Code]int{fault.NotFound: http.StatusNotFound, fault.Invalid: http.StatusBadRequest}[fault.CodeOf(err)]
	if v.ErrorMessage = fault.MessageOf(err); status == 0 {
		v.node.Log.Warn("a portal page failed", "page", v.r.Pattern, "error", err)
		status, v.ErrorMessage = http.StatusServiceUnavailable,
			i18n.T(
				"portal.unavailable",
				"We cannot process your request at the moment. Please try again later, or call the service desk.",
			)
	}
	title := i18n.T("portal.errorTitle", "Something went wrong")
	if status == http.StatusNotFound {
		title = i18n.T("portal.notFoundTitle", "Page not found")
	}
	v.NoticeInPage = true
	if v.renderWithStatus(status, "failed", v.Localize(title), nil) != nil {
		http.Error(v.w, v.Localize(v.ErrorMessage), status)
	}
}

// scriptHeader marks a form that the page's script sends. The script opens the next page itself, because it cannot read a redirect.
const scriptHeader = "Portal-Script"

// redirect responds with a 303 redirect to a page below the portal's path, or names that page to the script. It always returns nil.
func (v *visit) redirect(page string) error {
	if v.r.Header.Get(scriptHeader) != "" {
		v.w.Header().Set("Location", access.PortalPath+page)
		v.w.WriteHeader(http.StatusNoContent)
		return nil
	}
	http.Redirect(v.w, v.r, access.PortalPath+page, http.StatusSeeOther)
	return nil
}

// baseURL returns the portal's address. It never comes from the request, because an attacker could then make a sign-in link point to
// their own server.
func (v *visit) baseURL() string {
	return cmp.Or(access.PortalAddress(v.settings), v.portal.Address)
}

// requestedRecord returns the record whose id is in the URL, or nil if it does not exist or is archived.
func (v *visit) requestedRecord() *record.State {
	id, _ := uuid.Parse(v.r.PathValue("id")) // an invalid id matches no record
	if state := v.records.Get(id); state != nil && !state.Archived {
		return state
	}
	return nil
}

// site returns the code of the visitor's site, or else the portal's.
func (v *visit) site() string {
	return v.records.SiteOf(v.person, v.node.SiteFor(v.records, v.settings))
}

// zone returns the time zone of the visitor's site, or else of the portal's.
func (v *visit) zone() *time.Location { return v.services.ZoneOfSite(v.site()) }

// isOwnDomain reports whether an address is in one of the organisation's mail domains.
func (v *visit) isOwnDomain(address string) bool {
	return slices.ContainsFunc(v.settings.Texts(access.FieldDomains), func(domain string) bool {
		return mail.Domain(domain) == mail.Domain(address)
	})
}

// IsMember reports whether the visitor is signed in and belongs to the organisation.
func (v *visit) IsMember() bool { return v.person != nil && v.belongsToOrganisation(v.person) }

// belongsToOrganisation reports whether a person is in the organisation's directory, has a role, or has an address in one of its domains.
func (v *visit) belongsToOrganisation(person *record.State) bool {
	inDirectory := person.Text(identity.FieldDirectoryID) != ""
	return inDirectory || len(person.Texts(identity.FieldRoles)) > 0 || v.isOwnDomain(person.Text(identity.FieldEmail))
}

// Name returns the visitor's name, or "" before they sign in.
func (v *visit) Name() string { return cmp.Or(v.person, &record.State{}).Text(identity.FieldTitle) }

// DraftOwner returns the signed-in person's id, or the zero id. The browser stores unsent form text under it, so that people who share
// a browser do not get each other's text.
func (v *visit) DraftOwner() string { return cmp.Or(v.person, &record.State{}).ID.String() }

// PortalName returns the title of the portal.
func (v *visit) PortalName() string { return v.settings.Text(trait.FieldTitle) }

// Welcome returns the organisation's welcome text.
func (v *visit) Welcome() template.HTML {
	return v.RenderMarkdown(v.settings.Text(trait.FieldDescription))
}

// apiPaths rewrites the addresses of pictures, files and articles in rendered Markdown, so that they point to the portal.
var apiPaths = strings.NewReplacer(
	`src="`+web.Base+"/", `src="`+access.PortalPath, `href="`+web.Base+"/records/", `href="`+access.PortalPath+"records/",
	`href="`+knowledge.AddressPrefix, `href="`+access.PortalPath+"articles/",
)

// RenderMarkdown converts Markdown to safe HTML, with the addresses of attachments pointing to the portal. Each picture links to its
// full size.
func (v *visit) RenderMarkdown(text string) template.HTML {
	html := apiPaths.Replace(markdown.WithAnchors(v.services.Markdown.HTML(text)))
	return template.HTML(linkPictures(html, v.Localize(i18n.T("portal.openPicture", "Open picture in full size"))))
}

// FormValue returns a submitted field, trimmed and with normalised line endings.
func (v *visit) FormValue(name string) string { return strings.TrimSpace(v.formText(name)) }

// formText is like FormValue, but keeps the indentation of the first line.
func (v *visit) formText(name string) string {
	text := strings.TrimRightFunc(strings.ToValidUTF8(strings.ReplaceAll(v.r.Form.Get(name), "\r\n", "\n"), ""), unicode.IsSpace)
	blank := text[:len(text)-len(strings.TrimSpace(text))]
	return text[strings.LastIndex(blank, "\n")+1:]
}

// IdempotencyKey returns the token that makes a form count only once: the submitted one, or else a new random one.
func (v *visit) IdempotencyKey() string { return cmp.Or(v.FormValue("once"), rand.Text()) }

// FormatTime formats an instant in the time zone of the visitor's site.
func (v *visit) FormatTime(at clock.Stamp) string {
	return v.Locale.DateTime(at.Time().In(v.zone()))
}

// ZoneNote names the time zone that FormatTime uses.
func (v *visit) ZoneNote() string {
	return v.Localize(i18n.T("portal.timeZone", "Time zone: {{.zone}}", "zone", v.zone().String()))
}
