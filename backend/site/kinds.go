package site

import (
	"context"
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// KindView describes a kind to clients.
type KindView struct {
	Name   string      `json:"name"`
	Label  string      `json:"label"`
	Plural string      `json:"many" doc:"the plural label"`
	Prefix string      `json:"prefix,omitempty"`
	Shared bool        `json:"shared"`
	Title  string      `json:"title"`
	Fields []FieldMeta `json:"fields"`
}

// FieldMeta describes a field to clients.
type FieldMeta struct {
	Name      string      `json:"name"`
	Label     string      `json:"label"`
	Type      string      `json:"type" enum:"text,markdown,choice,ref,instant,integer,flag,money,entry,link"`
	Rule      string      `json:"rule" enum:"register,text,set,list,counter,state,number,unique"`
	Target    string      `json:"target,omitempty"`
	Required  bool        `json:"required"`
	ReadOnly  bool        `json:"readOnly"`
	Choices   []Choice    `json:"choices,omitempty"`
	Day       bool        `json:"day,omitempty" doc:"for an instant: it is a date without a time, the same in every zone"`
	Custom    bool        `json:"own,omitempty" doc:"a custom field, defined in fields/*.yaml"`
	Secondary bool        `json:"aside,omitempty" doc:"a secondary field, which is not among the kind's main filters"`
	ShownWhen []ShownWhen `json:"shownWhen,omitempty" doc:"the field is shown only if one of these conditions is true"`
}

// ShownWhen is a condition that is true if a field has one of the given values.
type ShownWhen struct {
	Field  string   `json:"field"`
	Values []string `json:"values" nullable:"true"`
}

// visibilityConditions returns the JSON form of the conditions under which a field is shown, or nil if it always is.
func visibilityConditions(field record.Definition) []ShownWhen {
	var conditions []ShownWhen
	for _, condition := range field.ShownWhen {
		conditions = append(conditions, ShownWhen{Field: condition.Field, Values: condition.Values})
	}
	return conditions
}

// BuildKindView describes a kind with its fields.
func BuildKindView(v *Services, kind *record.Kind) KindView {
	view := KindView{
		Name: kind.Name, Label: kind.Label, Plural: kind.PluralLabel(), Prefix: kind.Prefix, Shared: kind.Shared, Title: kind.Title,
		Fields: make([]FieldMeta, 0, len(kind.Fields)),
	}
	for _, field := range kind.Fields {
		if field.Hidden || record.IsPlacementField(field.Name) {
			continue
		}
		view.Fields = append(view.Fields, FieldMeta{
			Name: field.Name, Label: field.Label, Type: string(field.Type), Rule: string(field.Rule), Target: field.Target,
			Required: field.Required, ReadOnly: v.IsReadOnly(kind.Name, field), Choices: v.Choices(kind.Name, field.Name),
			Secondary: !field.Facet && !field.Filter || field.Denominates, Day: field.Day,
			Custom: strings.HasPrefix(field.Name, record.CustomFieldPrefix), ShownWhen: visibilityConditions(field),
		})
	}
	return view
}

// KindDetail describes a kind of record with its workflow and the filters and sort orders of its lists.
type KindDetail struct {
	KindView
	States        []StateDetail   `json:"states" doc:"empty for a kind without a workflow"`
	Asked         []string        `json:"asked" doc:"fields that a new record needs"`
	Filters       []string        `json:"filters" doc:"the fields by which lists can be filtered"`
	Sorts         []string        `json:"sorts" doc:"the fields by which lists can be sorted"`
	Dates         []string        `json:"dates" nullable:"true" doc:"the date fields that accept range filters"`
	NumericFields []string        `json:"figures" doc:"the number and money fields that accept range filters"`
	Count         int             `json:"count" doc:"the number of records on this device"`
	May           KindPermissions `json:"may"`
	Traits        []string        `json:"traits" doc:"the groups of fields and rules that the kind is composed of, such as staged and discussed"`
	// Templates prefill the form for a new record.
	Templates []FormTemplate `json:"templates"`

	SharedStatuses []SharedStatus `json:"sharedStatuses,omitempty" doc:"the statuses of all kinds that share its list"`
}

// KindPermissions says what the current user may do with records of a kind. Individual records may be more restricted.
type KindPermissions struct {
	Create bool `json:"create"`
	Edit   bool `json:"edit"`
	Import bool `json:"import" doc:"tables can be imported as records of this kind"`
}

// StateDetail is a workflow state with its outgoing transitions.
type StateDetail struct {
	StatusView
	Initial bool              `json:"initial"`
	Steps   []StateTransition `json:"steps"`
}

// StateTransition is a transition to another state.
type StateTransition struct {
	To       string   `json:"to"`
	Label    string   `json:"label"`
	Required []string `json:"required" doc:"the fields that the transition requires"`
}

// KindList lists all kinds of records.
type KindList struct {
	Kinds []KindDetail `json:"kinds"`
}

// ListKinds returns every kind of record: its fields, workflow, filters, sort orders, templates and record count, and the actor's
// permissions.
func ListKinds(_ context.Context, r *ReadContext) (KindList, error) {
	counts := r.Tables.Counts()
	list := KindList{Kinds: make([]KindDetail, 0, len(r.Kinds))}
	for i := range r.Kinds {
		kind := &r.Kinds[i]
		may, err := r.Desk.RightsIn(r.Actor.Person, kind.Name)
		if err != nil {
			return KindList{}, err
		}
		table, view := r.Tables.For(kind.Name), BuildKindView(r.Services, kind)
		for _, counted := range kind.Counted {
			view.Fields = append(view.Fields, FieldMeta{
				Name: counted.Name, Label: counted.Label, Type: string(record.TypeInteger), Rule: string(record.RuleCounter),
				ReadOnly: true,
			})
		}
		may.Create = may.Create && !r.Presenter(kind.Name).CreatedByArea
		list.Kinds = append(list.Kinds, KindDetail{
			KindView:       view,
			States:         workflowStates(r.Services, kind.Name),
			SharedStatuses: sharedStatuses(r.Services, table.Kinds()),
			Asked:          requiredFields(r.Services, kind),
			Filters:        withoutHiddenFields(kind, table.Facets()),
			Sorts:          withoutInapplicableDue(kind, table.Orders()),
			Dates:          withoutInapplicableDue(kind, table.Dates()),
			NumericFields:  append([]string{}, table.NumericFields()...),
			Count:          counts[kind.Name],
			May:            KindPermissions{Create: may.Create, Edit: may.Edit, Import: may.Create && r.Extensions.IsImportable(kind)},
			Traits:         traitsOf(kind),
			Templates:      r.Templates(kind.Name),
		})
	}
	return list, nil
}

// requiredFields returns the fields that every new record needs: first those of the kind's definition, then those of its workflow. Fields
// that the definition requires only while they are shown (ShownWhen) are not taken from it.
func requiredFields(v *Services, kind *record.Kind) []string {
	required := []string{}
	for _, field := range kind.Fields {
		if field.Required && len(field.ShownWhen) == 0 {
			required = append(required, field.Name)
		}
	}
	for _, name := range v.Desk.RequiredOnCreation(kind.Name) {
		if !slices.Contains(required, name) {
			required = append(required, name)
		}
	}
	return required
}

// withoutInapplicableDue removes the SLA due date from names if the kind has no SLA targets.
func withoutInapplicableDue(kind *record.Kind, names []string) []string {
	if kind.Has(trait.HasSLA) {
		return names
	}
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return name == query.OrderDue })
}

// withoutHiddenFields removes the kind's hidden fields from names.
func withoutHiddenFields(kind *record.Kind, names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		field, _ := kind.Field(name)
		return field.Hidden
	})
}

// traitsOf returns the names of a kind's traits.
func traitsOf(kind *record.Kind) []string {
	traits := make([]string, len(kind.Traits))
	for i, trait := range kind.Traits {
		traits[i] = string(trait)
	}
	return traits
}

// workflowStates returns a kind's states in the order of their definition.
func workflowStates(v *Services, kind string) []StateDetail {
	states := []StateDetail{}
	machine, ok := v.Desk.Workflow(kind)
	if !ok {
		return states
	}
	for _, state := range machine.States() {
		detail := StateDetail{
			StatusView: StatusView{Key: state.Key, Label: machine.Label(state.Key), Phase: string(state.Phase)},
			Initial:    state.Initial,
			Steps:      []StateTransition{},
		}
		for _, step := range machine.Next(state.Key) {
			detail.Steps = append(
				detail.Steps,
				StateTransition{To: step.To, Label: step.Label, Required: append([]string{}, machine.Required(state.Key, step.To)...)},
			)
		}
		states = append(states, detail)
	}
	return states
}

// SiteNames returns the codes and names of all sites, sorted by name.
func (se *Services) SiteNames() []SiteName {
	names := []SiteName{}
	for _, state := range se.Desk.Records().Find(identity.Site, nil) {
		// Two offline devices can give two sites one code.
		if code := state.Text(identity.FieldCode); !slices.ContainsFunc(names, func(older SiteName) bool { return older.Code == code }) {
			names = append(names, SiteName{Code: code, Name: state.Text(identity.FieldTitle)})
		}
	}
	slices.SortStableFunc(names, func(a, b SiteName) int { return se.CompareNames(a.Name, b.Name) })
	return names
}

// Meta is what a client needs to know to show and edit records.
type Meta struct {
	Kinds      []KindView `json:"kinds"`
	Sites      []SiteName `json:"sites"`
	AgentRoles []string   `json:"agentRoles,omitempty" doc:"the keys of the roles that may edit tickets"`
	// Currency is the organisation's base currency.
	Currency         string `json:"currency,omitempty"`
	OriginalCurrency string `json:"originalCurrency,omitempty" doc:"the currency of the stored amounts that name none"`

	Subcategories map[string][]string `json:"subcategories,omitempty" doc:"the names of the subcategories of tickets, by category key"`

	MissingSites MissingSites `json:"missingSites,omitempty" doc:"the sites that this device does not sync"`

	HiddenModules HiddenModules `json:"hiddenModules,omitzero"`
}

// GetMeta returns what a client needs to show and edit records: every kind with its fields and choices, and the sites.
func GetMeta(_ context.Context, r *ReadContext) (Meta, error) {
	meta := Meta{Kinds: make([]KindView, 0, len(r.Kinds))}
	for i := range r.Kinds {
		meta.Kinds = append(meta.Kinds, BuildKindView(r.Services, &r.Kinds[i]))
	}
	meta.Currency, meta.OriginalCurrency = r.Currencies().Base, r.Currencies().Original
	meta.AgentRoles = RolesWith(r.Desk, policy.TicketEdit)
	meta.Subcategories = map[string][]string{}
	for _, category := range r.Config.Published().Configuration().Categories {
		if len(category.Subcategories) > 0 {
			meta.Subcategories[category.Key] = category.Subcategories
		}
	}
	meta.Sites, meta.MissingSites, meta.HiddenModules = r.SiteNames(), r.MissingSites(), hiddenModules(r)
	return meta, nil
}

// SiteName is a site's code and name.
type SiteName struct {
	Code string `json:"code"`
	Name string `json:"name"`
	Zone string `json:"zone,omitempty" doc:"the site's IANA time zone, returned by /setup; omitted if the site has none"`
}
