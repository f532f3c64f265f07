package portal

import (
	"bytes"
	"cmp"
	"crypto/rand"
	_ "embed"
	"errors"
	"html/template"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/connector"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/integration/connection"
)

// visit is one request, and what the templates may ask of it.
type visit struct {
	portal   *portal
	w        http.ResponseWriter
	r        *http.Request
	node     *connector.Connector
	services *api.Services
	shelf    *desk.Shelf
	house    *record.State // the portal's record
	me       *record.State // nil: nobody has signed in

	Language string
	Title    string
	Mistake  string
	Page     any
}

//go:embed pages.html
var pagesText string

var pages = sync.OnceValue(func() *template.Template { return template.Must(template.New("").Parse(pagesText)) })

func (p *portal) begin(w http.ResponseWriter, r *http.Request) (*visit, error) {
	node, err := p.Node()
	if err != nil {
		return nil, err
	}
	agreed := node.Services.Desk.AgreedShelf()
	v := &visit{portal: p, w: w, r: r, node: node, services: node.Services, shelf: node.Services.Desk.Shelf(), house: connector.Portal(agreed)}
	if v.house == nil {
		return nil, fault.New(fault.Unavailable, "portal", "No portal is open here. An administrator sets one up in Holdfast, under Connections.")
	}
	id, _ := uuid.Parse(v.unseal(sessionCookie)) // anything else is nobody
	if person := cmp.Or(agreed.One(id), v.shelf.One(id)); person != nil && identity.Works(person) {
		v.me, v.services = person, v.services.As(id)
	}
	v.chooseLanguage()
	return v, agreed.Err()
}

func (v *visit) chooseLanguage() {
	const year = 365 * 24 * time.Hour
	chosen := v.r.URL.Query().Get("language")
	v.Language = "en"
	if strings.HasPrefix(cmp.Or(chosen, v.unseal(languageCookie), v.r.Header.Get("Accept-Language")), identity.German) {
		v.Language = identity.German
	}
	if chosen != "" {
		v.seal(languageCookie, v.Language, year)
	}
}

// readForm keeps files in memory: a temporary file would not be encrypted.
func (v *visit) readForm() error {
	most := int64(formBytesMax)
	if v.me != nil {
		most += filesBytesMax
	}
	v.r.Body = http.MaxBytesReader(v.w, v.r.Body, most)
	err := cmp.Or(v.r.ParseForm(), v.r.ParseMultipartForm(most))
	if err != nil && !errors.Is(err, http.ErrNotMultipart) || len(v.r.Form.Encode()) > formBytesMax {
		return fault.New(fault.Invalid, "portal", "That is too much: files may have 25 MB together. Go back and send less.")
	}
	return nil
}

func (v *visit) show(page, title string, content any) error {
	status := http.StatusOK
	if v.Mistake != "" {
		status = http.StatusUnprocessableEntity
	}
	if v.shelf.Err() != nil {
		return v.shelf.Err()
	}
	return v.write(status, page, title, content)
}

func (v *visit) write(status int, page, title string, content any) error {
	v.Title, v.Page = title, content
	var out bytes.Buffer
	for _, part := range []string{"head", page, "foot"} {
		if err := pages().ExecuteTemplate(&out, part, v); err != nil {
			return err
		}
	}
	v.w.Header().Set("Content-Type", "text/html; charset=utf-8")
	v.w.WriteHeader(status)
	_, _ = out.WriteTo(v.w) // the visitor has gone
	return nil
}

func (v *visit) fail(err error) {
	status := map[fault.Code]int{fault.NotFound: http.StatusNotFound, fault.Invalid: http.StatusBadRequest}[fault.CodeOf(err)]
	if v.Mistake = fault.SentenceOf(err); status == 0 {
		v.node.Log.Warn("a page of the portal fails", "page", v.r.Pattern, "error", err)
		status, v.Mistake = http.StatusServiceUnavailable, "That does not work right now. Go back and try again later, or call the service desk."
	}
	if v.write(status, "failed", v.Say("That did not work"), nil) != nil {
		http.Error(v.w, v.Mistake, status)
	}
}

func (v *visit) goTo(page string) error {
	http.Redirect(v.w, v.r, connection.PortalPath+page, http.StatusSeeOther)
	return nil
}

// address never follows from the request: whoever asks for a link could have it lead to themselves.
func (v *visit) address() string { return cmp.Or(connection.PortalAddress(v.house), v.portal.Address) }

// named gives the record that the address names; nil: there is none.
func (v *visit) named() *record.State {
	id, _ := uuid.Parse(v.r.PathValue("id")) // anything else names none
	if state := v.shelf.One(id); state != nil && !state.Archived {
		return state
	}
	return nil
}

func (v *visit) site() string { return v.shelf.SiteOf(v.me, v.node.SiteFor(v.shelf, v.house)) }

func (v *visit) zone() *time.Location { return v.services.ZoneOfSite(v.site()) }

func (v *visit) ofTheHouse(address string) bool {
	return slices.ContainsFunc(v.house.Texts(connection.FieldDomains), func(domain string) bool { return mail.Domain(domain) == mail.Domain(address) })
}

// Member reports whether the visitor belongs to the house.
func (v *visit) Member() bool {
	if v.me == nil {
		return false
	}
	vouched := v.me.Text(identity.FieldDirectoryID) != ""
	return vouched || len(v.me.Texts(identity.FieldRoles)) > 0 || v.ofTheHouse(v.me.Text(identity.FieldEmail))
}

// Name gives the visitor's; "" before they sign in.
func (v *visit) Name() string { return cmp.Or(v.me, &record.State{}).Text(identity.FieldTitle) }

// Owner tells the drafts of people apart who share a browser.
func (v *visit) Owner() string { return cmp.Or(v.me, &record.State{}).ID.String() }

// House gives what the portal is called.
func (v *visit) House() string { return v.house.Text(trait.FieldTitle) }

// Welcome gives the house's own words.
func (v *visit) Welcome() template.HTML { return v.Prose(v.house.Text(trait.FieldDescription)) }

// Say gives the portal's words in the visitor's language.
func (v *visit) Say(words string) string {
	if v.Language == identity.German {
		return cmp.Or(inGerman[words], words)
	}
	return words
}

// Prose gives Markdown as safe HTML, with its pictures at the portal's addresses.
func (v *visit) Prose(text string) template.HTML {
	return template.HTML(strings.ReplaceAll(v.services.Markdown.HTML(text), `src="`+api.Base+"/", `src="`+connection.PortalPath))
}

// Typed gives what the visitor sent in a field.
func (v *visit) Typed(name string) string {
	return strings.TrimSpace(strings.ToValidUTF8(strings.ReplaceAll(v.r.Form.Get(name), "\r\n", "\n"), ""))
}

// Once gives what makes a form count once, however often it is sent.
func (v *visit) Once() string { return cmp.Or(v.Typed("once"), rand.Text()) }

// When gives an instant at the visitor's site.
func (v *visit) When(at clock.Stamp) string {
	local := at.Time().In(v.zone())
	return pdf.Moment(local, v.Language == identity.German) + " " + local.Location().String()
}
