package api

import (
	"context"
	"maps"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/automation"
)

// Macro is something that people do to records by one key.
type Macro struct {
	Key   string   `json:"key"`
	Label string   `json:"label"`
	Digit int      `json:"digit,omitempty" doc:"the key that does it once the list is open"`
	Kinds []string `json:"kinds"`
	Says  []string `json:"says" doc:"what it changes, in words"`
	Reply string   `json:"reply,omitempty" doc:"what whoever asked is told; words in braces are filled in for each record"`
	Note  string   `json:"note,omitempty" doc:"what colleagues are told"`
}

// Macros are those for records of some kinds.
type Macros struct {
	Macros []Macro `json:"macros"`
}

type macrosInput struct {
	Kind []string `query:"kind,explode" minItems:"1" doc:"the kinds of the records that are meant"`
}

func (s *Server) registerMacros(router huma.API) {
	Handle(router, http.MethodGet, "/macros", "list-macros", "What people do to records by one key", s.macros)
}

func (s *Server) macros(_ context.Context, in *macrosInput) (*Body[Macros], error) {
	v, err := s.Services("api.macros")
	if err != nil {
		return nil, err
	}
	all := Macros{Macros: []Macro{}}
	for _, macro := range automation.Offered(v.Config.Words().Macros(), in.Kind) {
		all.Macros = append(all.Macros, Macro{
			Key: macro.Key, Label: macro.Label, Digit: macro.Digit, Kinds: macro.Kinds, Says: actionSaid(v, macro.Kinds[0], &macro.Do),
			Reply: macro.Do.Reply, Note: macro.Do.Note,
		})
	}
	return Respond(all, nil)
}

// actionSaid puts what an action changes into words: "Status: On hold".
func actionSaid(v *Services, kindName string, do *automation.Action) []string {
	said := []string{}
	kind, known := v.Kinds.Kind(kindName)
	if !known {
		return said
	}
	say := func(field, key string) {
		definition, _ := kind.Field(field)
		said = append(said, definition.Label+": "+v.Label(kindName, field, key))
	}
	if do.Status != "" {
		say(lifeCycle(kind), do.Status)
	}
	for _, field := range slices.Sorted(maps.Keys(do.Fields)) {
		word := do.Fields[field]
		if me := v.Ref(v.Actor.Person); word == automation.Me && me != nil {
			word = me.Title
		} else if id, found := v.referencedIn(kindName, do.File, field, word); found {
			word = v.Desk.NameOf(id)
		}
		say(field, word)
	}
	for _, tag := range do.Tags {
		say(trait.FieldTags, tag)
	}
	return said
}

// macroCalled gives the macro with a key; nil for none.
func macroCalled(v *Services, key string) (*automation.Macro, error) {
	if key == "" {
		return nil, nil
	}
	macros := v.Config.Words().Macros()
	at := slices.IndexFunc(macros, func(macro automation.Macro) bool { return macro.Key == key })
	if at < 0 {
		return nil, fault.Newf(fault.Invalid, "api.macroCalled", "There is no macro %q. It may have been taken out of the configuration.", key)
	}
	return &macros[at], nil
}
