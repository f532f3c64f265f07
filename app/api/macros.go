package api

import (
	"context"
	"net/http"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/service/automation"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Macro is a predefined set of edits that a user applies with one key press.
type Macro struct {
	Key      string      `json:"key"`
	Label    string      `json:"label"`
	Digit    int         `json:"digit,omitempty" doc:"the shortcut key while the macro list is open"`
	Kinds    []string    `json:"kinds"`
	Effects  []i18n.Text `json:"says" doc:"a description of each edit"`
	Reply    string      `json:"reply,omitempty" doc:"the reply to the requester; placeholders in braces are filled in for each record"`
	Note     string      `json:"note,omitempty" doc:"the internal note"`
	Category string      `json:"category,omitempty" doc:"the category that it sets, which may restrict a ticket"`
}

// Macros lists the macros for some kinds.
type Macros struct {
	Macros []Macro `json:"macros"`
}

type macrosInput struct {
	Kind []string `query:"kind,explode" minItems:"1" doc:"the kinds of the selected records"`
}

// registerMacros adds the route that lists the macros.
func (s *routes) registerMacros(router *web.Router) {
	web.Handle(router, http.MethodGet, "/macros", "list-macros", "List the macros", web.WithReadContext(s.Server, listMacros))
}

// listMacros responds with the published macros for the requested kinds, each with a description of its edits.
func listMacros(_ context.Context, r *site.ReadContext, in *macrosInput) (Macros, error) {
	all := Macros{Macros: []Macro{}}
	for _, macro := range automation.MacrosFor(r.Config.Published().Macros(), in.Kind) {
		all.Macros = append(all.Macros, Macro{
			Key: macro.Key, Label: macro.Label, Digit: macro.Digit, Kinds: macro.Kinds,
			Effects: site.DescribeAction(r.Services, macro.Kinds[0], &macro.Do), Reply: macro.Do.Reply, Note: macro.Do.Note,
			Category: macro.Do.Fields["category"],
		})
	}
	return all, nil
}

// findMacro returns the macro with a key, or nil if key is empty. An unknown key is fault.Invalid.
func findMacro(v *site.Services, key string) (*automation.Macro, error) {
	if key == "" {
		return nil, nil
	}
	macros := v.Config.Published().Macros()
	at := slices.IndexFunc(macros, func(macro automation.Macro) bool { return macro.Key == key })
	if at < 0 {
		return nil, fault.New(
			fault.Invalid, "api.macroCalled",
			i18n.T("api.unknownMacro", "There is no macro “{{.key}}”. It may have been removed from the configuration.", "key", key),
		)
	}
	return &macros[at], nil
}
