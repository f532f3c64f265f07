package site

import (
	"context"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
)

// placeholderTitle stands in for the title of a record that the reader may not see.
var placeholderTitle = i18n.T("api.restrictedRecord", "Restricted record")

// SharedComputerAdvice tells the user of a shared desktop why a restricted record is not there, and where to open it.
var SharedComputerAdvice = i18n.T(
	"api.sharedComputerAdvice",
	"This computer is shared, so the record opens here only if everybody who signs in here is a member of its team. If you are a member, open it on your own computer or in a browser.",
)

type localeKey struct{}

// WithLocale returns a context whose reader speaks the language of locale.
func WithLocale(ctx context.Context, locale i18n.Locale) context.Context {
	return context.WithValue(ctx, localeKey{}, locale)
}

// RequestLocale returns the language of the request's Accept-Language header, or the zero Locale if it names no known language.
func RequestLocale(ctx context.Context) i18n.Locale {
	locale, _ := ctx.Value(localeKey{}).(i18n.Locale)
	return locale
}

// InRequestLanguage returns services that title placeholders and sort names in the language that withLocale noted.
func InRequestLanguage(ctx context.Context, services *Services) *Services {
	locale, chosen := ctx.Value(localeKey{}).(i18n.Locale)
	if !chosen {
		return services
	}
	return services.InLocale(locale)
}

// InLocale returns services that write the titles of placeholders and the labels of kept notes in a language.
func (se *Services) InLocale(locale i18n.Locale) *Services {
	translating := *se
	translating.Locale = locale
	return &translating
}

// isWithheld reports whether the reader gets only a record's placeholder. The result of a save can be the real record although its author
// is outside the team, because it does not come from the reader's store.
func isWithheld(v *Services, state *record.State) bool {
	return state.IsPlaceholder() || !identity.MayRead(v.Store, v.Actor.Person, state)
}

// placeholderRow returns the row that stands in for a restricted record.
func placeholderRow(v *Services, state *record.State) query.Row {
	return query.Row{
		ID: state.ID, Kind: state.Kind, Title: v.Locale.Text(placeholderTitle), Number: state.Text(record.FieldNumber),
		Provisional: v.Provisional(state),
	}
}

// PlaceholderView returns all that somebody outside a restricted record's team may know of it: its id, kind, site and number.
func PlaceholderView(v *Services, state *record.State) RecordView {
	row, space := placeholderRow(v, state), state.Space.Unrestricted()
	view := RecordView{
		ID: row.ID.String(), Kind: row.Kind, Space: string(space), Site: space.Site(), Provisional: row.Provisional,
		Title: row.Title, Fields: []FieldView{}, DuplicateOf: []Ref{}, Placeholder: true, SharedComputer: isSharedDesktop(v),
	}
	if row.Number != "" {
		view.Number = &row.Number
	}
	return view
}

// isSharedDesktop reports whether this device lacks a team's restricted records unless all its several users are members.
func isSharedDesktop(v *Services) bool {
	device := OwnDesktop(v)
	return device != nil && len(identity.PeopleOf(device)) > 1
}

// PlaceholderByNumber returns the placeholder of the restricted record with exactly this number, or nil if there is no such record or the
// reader may see it.
func PlaceholderByNumber(v *Services, number string) *record.State {
	id, found := v.Tables.RestrictedByNumber(number)
	if !found {
		return nil
	}
	state, err := v.Store.View(id)
	if err != nil || state == nil || !isWithheld(v, state) {
		return nil
	}
	return state.Placeholder()
}

// WithheldRecord is the cause of a desk.Restricted fault. FailureFrom adds its view to the response.
type WithheldRecord struct{ View RecordView }

// Error names the record by its id.
func (w *WithheldRecord) Error() string { return "the record " + w.View.ID + " is restricted" }

// CheckReadable returns a desk.Restricted fault if the reader gets only the record's placeholder.
func CheckReadable(v *Services, op string, state *record.State) error {
	if !isWithheld(v, state) {
		return nil
	}
	message := i18n.T("api.restricted", "This record is restricted. Only the members of its team can open it.")
	if number := v.NumberOf(state); number != "" {
		message = i18n.T(
			"api.restrictedNumber", "{{.number}} is a restricted record. Only the members of its team can open it.", "number", number,
		)
	}
	// A placeholder does not name its team, so a member whose device is still fetching the record cannot be told apart from an outsider.
	message = i18n.Join(" ", message, i18n.T("api.restrictedPending", "If you are a member, try again after the next sync."))
	view := PlaceholderView(v, state)
	if view.SharedComputer {
		message = sharedComputerRefusal(v.NumberOf(state))
	}
	return fault.Wrap(&WithheldRecord{view}, desk.Restricted, op, message)
}

// sharedComputerRefusal explains why even a member of its team may be unable to open a record on a shared desktop. number may be empty.
func sharedComputerRefusal(number string) i18n.Text {
	subject := i18n.T("api.restrictedOnShared", "This record is restricted to a team.")
	if number != "" {
		subject = i18n.T("api.restrictedNumberOnShared", "{{.number}} is restricted to a team.", "number", number)
	}
	return i18n.Join(" ", subject, SharedComputerAdvice, i18n.T(
		"api.restrictedPendingOnShared", "If everybody here is a member, try again after the next sync.",
	))
}

// Label returns the title of the referenced record. A placeholder's number follows its title, which all placeholders have in common.
func (r *Ref) Label() string {
	if r.Placeholder {
		return strings.TrimSpace(r.Title + " " + r.Number)
	}
	return r.Title
}
