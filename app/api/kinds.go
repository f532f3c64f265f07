package api

import (
	"context"
	"slices"
	"strings"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// KindDetail is a kind of record with the way through its states, and what can be asked of its lists.
type KindDetail struct {
	KindView
	States  []StateDetail `json:"states" doc:"empty for a kind without a life cycle"`
	Asked   []string      `json:"asked" doc:"fields that a new record needs"`
	Filters []string      `json:"filters" doc:"what its lists can be filtered by"`
	Sorts   []string      `json:"sorts" doc:"what its lists can be sorted by"`
	Dates   []string      `json:"dates" nullable:"true" doc:"what its lists can be cut into spans of time by"`
	Figures []string      `json:"figures" doc:"numbers and amounts that its lists can be cut into spans by"`
	Count   int           `json:"count" doc:"how many records of it are here"`
	May     KindRights    `json:"may"`
	Traits  []string      `json:"traits" doc:"the groups of fields and rules that the kind is composed of, such as staged and discussed"`
	// Templates fill the form of a new one in advance.
	Templates []FormTemplate `json:"templates"`
}

// KindRights say what whoever works here may do with the records of a kind. A single one may ask for more.
type KindRights struct {
	Create bool `json:"create"`
	Edit   bool `json:"edit"`
	Import bool `json:"import" doc:"tables can be brought in as records of it"`
}

// StateDetail is a state of a life cycle with the steps that lead out of it.
type StateDetail struct {
	StatusView
	Initial bool        `json:"initial"`
	Steps   []StateStep `json:"steps"`
}

// StateStep leads to another state.
type StateStep struct {
	To       string   `json:"to"`
	Label    string   `json:"label"`
	Required []string `json:"required" doc:"fields that a record needs for it"`
}

// KindList are all kinds of records.
type KindList struct {
	Kinds []KindDetail `json:"kinds"`
}

func (s *Server) listKinds(_ context.Context, _ *None) (*Body[KindList], error) {
	v, err := s.Services("api.listKinds")
	if err != nil {
		return nil, err
	}
	counts := v.Tables.Counts()
	list := KindList{Kinds: make([]KindDetail, 0, len(v.Kinds))}
	for i := range v.Kinds {
		kind := &v.Kinds[i]
		may, err := v.Desk.Permissions().RightsIn(v.Actor.Person, kind.Name)
		if err != nil {
			return nil, err
		}
		table, view := v.Tables.For(kind.Name), kindView(v, kind)
		for _, counted := range kind.Counted {
			view.Fields = append(view.Fields, FieldMeta{
				Name: counted.Name, Label: counted.Label, Type: string(record.TypeInteger), Rule: string(record.RuleCounter), ReadOnly: true,
			})
		}
		list.Kinds = append(list.Kinds, KindDetail{
			KindView:  view,
			States:    statesOf(v, kind.Name),
			Asked:     requiredFields(v, kind),
			Filters:   table.Facets(),
			Sorts:     promisedOnly(kind, table.Orders()),
			Dates:     promisedOnly(kind, table.Dates()),
			Figures:   append([]string{}, table.Figures()...),
			Count:     counts[kind.Name],
			May:       KindRights{Create: may.Create, Edit: may.Edit, Import: may.Create && v.Extensions.importable(kind)},
			Traits:    traitsOf(kind),
			Templates: v.Templates(kind.Name),
		})
	}
	return Respond(list, nil)
}

// requiredFields names the fields that a new record of a kind needs: those of its definition, then those of its life cycle.
func requiredFields(v *Services, kind *record.Kind) []string {
	asked := []string{}
	for _, field := range kind.Fields {
		if field.Required && len(field.ShownWhen) == 0 {
			asked = append(asked, field.Name)
		}
	}
	for _, name := range v.Desk.Asked(kind.Name) {
		if !slices.Contains(asked, name) {
			asked = append(asked, name)
		}
	}
	return asked
}

// promisedOnly leaves out when a promise runs out, of records that no service level promises anything of.
func promisedOnly(kind *record.Kind, names []string) []string {
	if kind.Has(trait.Promised) {
		return names
	}
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return name == query.OrderDue })
}

func traitsOf(kind *record.Kind) []string {
	traits := make([]string, len(kind.Traits))
	for i, trait := range kind.Traits {
		traits[i] = string(trait)
	}
	return traits
}

// statesOf gives the states of a kind in the order of its definition.
func statesOf(v *Services, kind string) []StateDetail {
	states := []StateDetail{}
	machine, ok := v.Desk.Machine(kind)
	if !ok {
		return states
	}
	for _, state := range machine.States() {
		detail := StateDetail{StatusView: StatusView{state.Key, machine.Label(state.Key), string(state.Phase)}, Initial: state.Initial, Steps: []StateStep{}}
		for _, step := range machine.Next(state.Key) {
			detail.Steps = append(
				detail.Steps,
				StateStep{To: step.To, Label: step.Label, Required: append([]string{}, machine.Required(state.Key, step.To)...)},
			)
		}
		states = append(states, detail)
	}
	return states
}

// sitesMax is how many sites are named at once.
const sitesMax = 200

// namedSites gives the organisation's sites by name.
func namedSites(v *Services) ([]SiteName, error) {
	names := []SiteName{}
	page, err := v.Tables.For("site").List(query.Request{Order: query.OrderTitle, Limit: sitesMax})
	if err != nil {
		return nil, err
	}
	for _, row := range page.Rows {
		if state, err := v.Store.View(row.ID); err == nil && state != nil {
			names = append(names, SiteName{Code: state.Shown("code").AsText(), Name: row.Title})
		}
	}
	return names, nil
}

// KindView describes a kind to clients.
type KindView struct {
	Name   string      `json:"name"`
	Label  string      `json:"label"`
	Many   string      `json:"many" doc:"what people call several"`
	Prefix string      `json:"prefix,omitempty"`
	Shared bool        `json:"shared"`
	Title  string      `json:"title"`
	Fields []FieldMeta `json:"fields"`
}

// FieldMeta describes a field to clients.
type FieldMeta struct {
	Name     string   `json:"name"`
	Label    string   `json:"label"`
	Type     string   `json:"type" enum:"text,markdown,choice,ref,instant,integer,flag,money,entry,link"`
	Rule     string   `json:"rule" enum:"register,text,set,list,counter,state,number,unique"`
	Target   string   `json:"target,omitempty"`
	Required bool     `json:"required"`
	ReadOnly bool     `json:"readOnly"`
	Choices  []Choice `json:"choices,omitempty"`
	Day      bool     `json:"day,omitempty" doc:"of an instant: it is a date without a time, the same in every zone"`
	Own      bool     `json:"own,omitempty" doc:"the organisation added it, in fields/*.yaml"`
	Aside    bool     `json:"aside,omitempty" doc:"lists can be filtered by it, but it is not among what a record is known by first"`
	// ShownWhen: one of these must hold.
	ShownWhen []ShownWhen `json:"shownWhen,omitempty" doc:"it is asked for only when one of these holds"`
}

// ShownWhen says that a field has one of some values.
type ShownWhen struct {
	Field  string   `json:"field"`
	Values []string `json:"values" nullable:"true"`
}

// Meta is what a client needs to know to show and edit records.
type Meta struct {
	Kinds []KindView `json:"kinds"`
	Sites []SiteName `json:"sites"`
}

func (s *Server) meta(_ context.Context, _ *None) (*Body[Meta], error) {
	v, err := s.Services("api.meta")
	if err != nil {
		return nil, err
	}
	meta := Meta{Kinds: make([]KindView, 0, len(v.Kinds))}
	for i := range v.Kinds {
		meta.Kinds = append(meta.Kinds, kindView(v, &v.Kinds[i]))
	}
	meta.Sites, err = namedSites(v)
	return Respond(meta, err)
}

func shownWhen(field record.Definition) []ShownWhen {
	var conditions []ShownWhen
	for _, condition := range field.ShownWhen {
		conditions = append(conditions, ShownWhen{Field: condition.Field, Values: condition.Values})
	}
	return conditions
}

// kindView describes a kind with its fields.
func kindView(v *Services, kind *record.Kind) KindView {
	view := KindView{
		Name: kind.Name, Label: kind.Label, Many: kind.Several(), Prefix: kind.Prefix, Shared: kind.Shared, Title: kind.Title,
		Fields: make([]FieldMeta, 0, len(kind.Fields)),
	}
	for _, field := range kind.Fields {
		view.Fields = append(view.Fields, FieldMeta{
			Name: field.Name, Label: field.Label, Type: string(field.Type), Rule: string(field.Rule), Target: field.Target,
			Required: field.Required, ReadOnly: v.derived(kind.Name, field), Choices: v.Choices(kind.Name, field.Name),
			Aside: !field.Facet && !field.Filter, Day: field.Day, Own: strings.HasPrefix(field.Name, record.OwnPrefix), ShownWhen: shownWhen(field),
		})
	}
	return view
}
