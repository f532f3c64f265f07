// Package linkbuttonconfig loads the link buttons of a configuration.
package linkbuttonconfig

import (
	"fmt"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/linkbutton"
	"holdfast/backend/itsm/ticket"
)

const (
	sectionName = "link buttons"
	file        = "interface/link-buttons.yaml"
)

// IntuneID is the placeholder for the id under which Intune has reported an asset.
const IntuneID = "intune_id"

// Section returns the configuration section that describes and loads the link buttons.
func Section() config.Section {
	button := config.Object("",
		config.Required("label", config.Text("the button's text")),
		config.Required("address", config.Text("with the names of fields in braces, such as {serial} or {email}")),
		config.Required("show_on", config.List("", config.OneOf("a page", linkbutton.OnAssets, linkbutton.OnPeople, linkbutton.OnTickets))),
	)
	return config.Section{
		Name: sectionName,
		Files: []config.FileShape{{
			Pattern: file,
			Means:   i18n.T("linkbutton.about", "Buttons that open an asset, a person or a ticket in another tool."),
			Shape: config.Object("",
				config.Optional("schemes", config.List("what may be opened besides https", config.Text("such as rdp"))),
				config.Optional("buttons", config.List("in display order", button)),
			),
		}},
		Load: func(l *config.Loader) any { return load(l) },
	}
}

// SettingsOf returns the link buttons of a configuration.
func SettingsOf(c *config.Configuration) linkbutton.Settings {
	return config.SectionValue[linkbutton.Settings](c, sectionName)
}

// HasPlaceholder reports whether a field's value can be put into an address.
func HasPlaceholder(field record.Definition) bool {
	isSingle := field.Rule != record.RuleSet && field.Rule != record.RuleList
	return isSingle && !field.Hidden && slices.Contains([]record.Type{record.TypeText, record.TypeChoice, record.TypeInteger}, field.Type)
}

func load(l *config.Loader) (settings linkbutton.Settings) {
	if _, exists := l.Tree()[file]; !exists {
		return settings
	}
	d := l.Read(file, &settings)
	if d == nil {
		return settings
	}
	defer l.Collect(d)
	known := placeholders(l.Configuration().Kinds())
	for i, button := range settings.Buttons {
		path := fmt.Sprintf("buttons[%d].address", i)
		switch scheme := linkbutton.Scheme(button.Address); {
		case scheme == "":
			d.AddProblem(path, i18n.T("linkbutton.noScheme", "The address must begin with a scheme, such as https://."), nil)
		case linkbutton.HasLoneBrace(button.Address):
			d.AddProblem(
				path, i18n.T("linkbutton.loneBrace", "A brace in “{{.address}}” has no counterpart.", "address", button.Address), nil,
			)
		case linkbutton.IsUnsafe(scheme):
			d.AddProblem(
				path, i18n.T("linkbutton.unsafe", "Addresses with the scheme “{{.scheme}}” are never opened.", "scheme", scheme), nil,
			)
		case !settings.Allows(button.Address):
			d.AddProblem(path, i18n.T(
				"linkbutton.notAllowed", "Add “{{.scheme}}” to the allowed schemes, or use an https address.", "scheme", scheme,
			), nil)
		}
		for _, name := range linkbutton.Placeholders(button.Address) {
			d.CheckAllowed(path, name, known, config.UnknownField)
		}
	}
	return settings
}

// placeholders returns the names that an address may use.
func placeholders(kinds record.Catalogue) []string {
	names := []string{IntuneID}
	for _, name := range []string{asset.Asset, identity.Person, ticket.Incident, ticket.Request} {
		kind, _ := kinds.Kind(name)
		for _, field := range kind.Fields {
			if HasPlaceholder(field) {
				names = append(names, field.Name)
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
