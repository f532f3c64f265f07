package service

import (
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/maintenance"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

const phoneInspectionsMax = 1000

// PhoneInspections holds the inspections that a person may carry out offline.
type PhoneInspections struct {
	Inspections []PhoneInspection              `json:"inspections" doc:"by due date"`
	Forms       map[string]PhoneInspectionForm `json:"forms" doc:"by plan"`
	Omitted     int                            `json:"omitted" doc:"the number of inspections beyond the limit"`

	Fields   []ticketservice.PhoneFormField `json:"fields,omitempty" doc:"the required custom fields that a phone can fill in"`
	Currency string                         `json:"currency,omitempty" doc:"of the amounts among them"`
}

// PhoneInspection is an open inspection.
type PhoneInspection struct {
	ID       string `json:"id"`
	Title    string `json:"title"`
	Plan     string `json:"plan"`
	Asset    string `json:"asset"`
	Tag      string `json:"tag,omitempty"`
	Location string `json:"location,omitempty"`
	Due      string `json:"due,omitempty"`

	Pictures      []PhoneInspectionPicture `json:"pictures,omitempty"`
	Missing       []string                 `json:"missing,omitempty" doc:"the names of the required custom fields that are empty"`
	LastInspected time.Time                `json:"lastInspected,omitzero" doc:"when the asset was last inspected under this plan"`
	Meter         *LastMeterReading        `json:"meter,omitempty"`
}

// PhoneInspectionPicture is a photo that was attached before the form is finished.
type PhoneInspectionPicture struct {
	Name string `json:"name"`
	Path string `json:"path"`
}

// PhoneInspectionForm is what all inspections of a plan share.
type PhoneInspectionForm struct {
	Instructions string                       `json:"instructionsHtml"`
	Items        []maintenance.InspectionItem `json:"items"`
}

// BuildPhoneInspections builds the dataset "inspections". A person's own come first, then the unassigned ones at their site that belong
// to their teams or to none, and then those of their teams elsewhere.
func BuildPhoneInspections(_ context.Context, v *site.Services) (PhoneInspections, error) {
	data := PhoneInspections{Inspections: []PhoneInspection{}, Forms: map[string]PhoneInspectionForm{}}
	if rights, err := v.Desk.RightsIn(v.Actor.Person, maintenance.KindInspection); err != nil || !rights.Edit {
		return data, err
	}
	r := v.NewReadContext()
	p := newPlanner(r.Cache, r.Tables, r.AsOf)
	open := func(wanted map[string][]string) []query.Row {
		wanted[query.FacetPhase] = unfinishedPhases
		return slices.SortedFunc(slices.Values(rowsOf(p.inspections, p.inspections.Matching(wanted))), p.compareDue)
	}
	home := v.Actor.Site
	if person := r.Cache.Get(v.Actor.Person); person != nil {
		home = r.Cache.SiteOf(person, home)
	}
	rows := open(map[string][]string{trait.FieldAssignee: {v.Actor.Person.String()}})
	var elsewhere []query.Row
	for _, row := range open(map[string][]string{trait.FieldAssignee: {query.None}, trait.FieldTeam: append(v.MyTeams(), query.None)}) {
		if row.Space.Site() == home {
			rows = append(rows, row)
		} else if p.ref(&row, trait.FieldTeam) != (record.ID{}) {
			elsewhere = append(elsewhere, row)
		}
	}
	rows = append(rows, elsewhere...)
	rows, data.Omitted = rows[:min(len(rows), phoneInspectionsMax)], max(0, len(rows)-phoneInspectionsMax)
	slices.SortFunc(rows, p.compareDue)
	kind, _ := v.Kinds.Kind(maintenance.KindInspection)
	custom := requiredCustomFields(v, kind)
	data.Fields, data.Currency = custom.Fields, custom.Currency
	for _, row := range rows {
		plan, of := p.ref(&row, maintenance.FieldPlan), p.ref(&row, maintenance.FieldAsset)
		one := PhoneInspection{
			ID: row.ID.String(), Title: row.Title, Plan: plan.String(), Asset: of.String(), Due: dayText(p.day(&row, trait.FieldDueOn)),
		}
		if state := r.Cache.Get(of); state != nil {
			one.Tag, one.Location = state.Text(asset.FieldTag), state.Text(asset.FieldLocation)
		}
		one.LastInspected, one.Meter = p.lastInspected(plan, of), p.lastMeterReading(plan, of)
		if state := r.Cache.Get(row.ID); state != nil {
			for _, field := range desk.MissingCustomFields(kind, state) {
				one.Missing = append(one.Missing, field.Name)
			}
			for _, f := range entryfile.Of(state).Current() {
				if attachment.IsSafeImage(f.Media) {
					one.Pictures = append(one.Pictures, PhoneInspectionPicture{f.Name, attachment.Path(state.ID, f.ID)})
				}
			}
		}
		data.Inspections = append(data.Inspections, one)
		if _, isKnown := data.Forms[one.Plan]; !isKnown {
			data.Forms[one.Plan] = PhoneInspectionForm{instructionsOf(r, plan), formOf(r.Cache, plan)}
		}
	}
	return data, r.Cache.Err()
}

func requiredCustomFields(v *site.Services, kind *record.Kind) ticketservice.PhoneNewForm {
	var fields []site.FormField
	for _, field := range kind.Fields {
		if field.Required && strings.HasPrefix(field.Name, record.CustomFieldPrefix) {
			fields = append(fields, v.FormField(kind.Name, field, true))
		}
	}
	return ticketservice.BuildPhoneNewForm(v, kind, fields)
}

// PhoneInspectionInput is the input of the action "inspect". It is judged by the form that its author saw, which may have changed since.
type PhoneInspectionInput struct {
	Items   []maintenance.InspectionItem            `json:"items" minItems:"1" maxItems:"200"`
	Answers map[string]maintenance.InspectionAnswer `json:"answers" doc:"by the key of their item"`

	Photos   []phone.PhonePhoto `json:"photos,omitempty" maxItems:"500" doc:"each is named after its item"`
	Fields   map[string]any     `json:"fields,omitempty" doc:"the values of custom fields, by name"`
	Currency string             `json:"currency,omitempty" doc:"the currency that the author saw next to amounts"`
}

// InspectFromPhone records the results of an inspection, also if it was finished, cancelled or reassigned meanwhile.
func InspectFromPhone(ctx context.Context, v *site.Services, action phone.Action, in *PhoneInspectionInput) error {
	state, err := v.NewReadContext().Find(ctx, maintenance.KindInspection, action.Record.String())
	if err != nil {
		return err
	}
	return saveResults(ctx, v, state, action, in)
}

// PhoneInspectionPhoto is the input of the action "inspection-photo".
type PhoneInspectionPhoto struct {
	File phone.PhoneFile `json:"file"`
}

// PhotoFromPhone attaches a photo to an inspection.
func PhotoFromPhone(ctx context.Context, v *site.Services, action phone.Action, in *PhoneInspectionPhoto) error {
	if _, err := v.NewReadContext().Find(ctx, maintenance.KindInspection, action.Record.String()); err != nil {
		return err
	}
	return phone.Attach(ctx, v, action, in.File, "", "")
}
