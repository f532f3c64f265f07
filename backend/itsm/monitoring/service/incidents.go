package service

import (
	"bytes"
	"slices"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/monitoring/alert"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// Once a site has so many open incidents from the alerts of such a time, all further ones make a single one.
const (
	stormIncidents = 10
	stormTime      = 10 * time.Minute
)

const (
	alertTag       = "alert"
	stormTag       = "alert-storm"
	alertAssetsMax = 20 // that a new incident is linked with
)

// alertGroup are the alerts that go to one incident.
type alertGroup struct {
	incident *record.State // nil: it is still to be made
	storm    bool
	alerts   []*record.State // the gravest first
}

// siteIncidents are those that alerts made at a site lately.
type siteIncidents struct {
	count int
	storm *alertGroup
}

// gatheringFor gives where an alert goes; nil: its group has no incident, and it does not begin one.
func (c *correlationPass) gatheringFor(one *record.State, begins bool) *alertGroup {
	for _, id := range c.desk.Having(alert.Kind, map[string][]string{alert.FieldGroup: {one.Shown(alert.FieldGroup).AsText()}, alert.FieldIncident: c.openIncidents()}) {
		if sibling := c.shelf.One(id); sibling != nil {
			if incident := c.shelf.One(sibling.Shown(alert.FieldIncident).AsRef()); c.goesOn(incident) && incident.Space == one.Space {
				return &alertGroup{incident: incident}
			}
		}
	}
	if !begins {
		return nil
	}
	site := c.siteOf(one.Space)
	if site.count++; site.count > stormIncidents {
		return site.storm
	}
	return &alertGroup{}
}

// openIncidents gives the ids of those that alerts made, and one that no record has: no ids would filter nothing.
func (c *correlationPass) openIncidents() []string {
	if c.open != nil {
		return c.open
	}
	c.open = []string{record.ID{}.String()}
	phases := []string{string(workflow.Open), string(workflow.Paused), desk.PhaseMerged}
	for _, incident := range c.shelf.All(ticket.Incident, map[string][]string{trait.FieldTags: {alertTag}, query.FacetPhase: phases}) {
		c.open = append(c.open, incident.ID.String())
		if c.Now.Sub(incident.Created.At.Time()) >= stormTime || !c.goesOn(incident) {
			continue
		}
		site := c.siteOf(incident.Space)
		site.count++
		if slices.ContainsFunc(desk.ElementsOf(incident)(trait.FieldTags), record.Text(stormTag).Equal) {
			site.storm.incident = incident
		}
	}
	return c.open
}

func (c *correlationPass) siteOf(space record.Space) *siteIncidents {
	if c.sites[space] == nil {
		c.sites[space] = &siteIncidents{storm: &alertGroup{storm: true}}
	}
	return c.sites[space]
}

// gather proposes one edit for an incident and its new alerts.
func (c *correlationPass) gather(g *alertGroup) error {
	first := g.alerts[0]
	var id record.ID
	var mutations []record.Mutation
	if g.incident != nil {
		id, mutations = g.incident.ID, graver(c.desk, g.incident, first)
	} else {
		draft, made, err := c.desk.DraftOf(desk.Actor{Site: first.Space.Site()}, c.incidentOf(g))
		if err != nil {
			return err
		}
		id, mutations = made, draft.Mutations
	}
	for _, one := range g.alerts {
		mutations = append(mutations, setHandling(one, alert.Reported), one.Setting(alert.FieldIncident, record.Ref(id)))
	}
	c.propose(first.Space, mutations...)
	return nil
}

func (c *correlationPass) incidentOf(g *alertGroup) desk.Creation {
	first := g.alerts[0]
	fields, tags := gravityOf(c.desk, first), []record.Value{record.Text(alertTag)}
	fields[ticket.FieldChannel] = record.Text("monitoring")
	if origin := c.shelf.One(first.Shown(alert.FieldOrigin).AsRef()); origin != nil {
		fields[trait.FieldCallerName] = origin.Shown(trait.FieldTitle)
	}
	if g.storm {
		fields[trait.FieldTitle] = record.Text("Alert storm")
		fields[trait.FieldUrgency] = record.Text(c.desk.Rulebook().Priorities.Urgencies()[0].Key)
		return desk.Creation{Kind: ticket.Incident, Fields: fields, Elements: map[string][]record.Value{trait.FieldTags: append(tags, record.Text(stormTag))}}
	}
	for _, name := range []string{trait.FieldTitle, trait.FieldDescription, trait.FieldTeam, trait.FieldService} {
		fields[name] = first.Shown(name)
	}
	var links []record.Value
	for _, one := range g.alerts {
		asset := record.Link{As: link.Affects, To: alert.MeaningOf(one).Asset}
		if asset.To != (record.ID{}) && len(links) < alertAssetsMax && !slices.ContainsFunc(links, asset.Value().Equal) {
			links = append(links, asset.Value())
		}
	}
	return desk.Creation{Kind: ticket.Incident, Fields: fields, Elements: map[string][]record.Value{trait.FieldTags: tags, record.FieldLinks: links}}
}

// gravityOf gives impact and urgency as far as an alert has others than the usual ones.
func gravityOf(d *desk.Desk, one *record.State) map[string]record.Value {
	fields, matrix := map[string]record.Value{}, d.Rulebook().Priorities
	severity := one.Shown(alert.FieldSeverity).AsText()
	if severity == alert.Critical {
		fields[trait.FieldImpact] = record.Text(matrix.Impacts()[0].Key)
	}
	if severity == alert.Critical || severity == alert.High {
		fields[trait.FieldUrgency] = record.Text(matrix.Urgencies()[0].Key)
	}
	return fields
}

// graver raises an incident to what a further alert says, but never against what a person chose.
func graver(d *desk.Desk, incident, one *record.State) (mutations []record.Mutation) {
	gravity := gravityOf(d, one)
	for _, name := range desk.PriorityInputs {
		chosen := slices.ContainsFunc(incident.Fields[name].Values, func(held record.Held) bool { return held.Author != record.ID{} })
		if value := gravity[name]; alert.Fires(one) && len(value) > 0 && !chosen && !value.Equal(incident.Shown(name)) {
			mutations = append(mutations, incident.Setting(name, value))
		}
	}
	return mutations
}

// afterClearing gives what happens to an incident when so many of its alerts, or of those merged into it, have cleared. If these were the last, it is resolved
// where nobody has touched it, and otherwise those who have are told.
func afterClearing(d *desk.Desk, incident *record.State, cleared int) ([]record.Mutation, error) {
	const words = "All its alerts have cleared."
	together, err := ticketservice.MergedFrom(d, incident)
	together = append(together, incident)
	var ids []string
	for _, one := range together {
		ids = append(ids, one.ID.String())
	}
	if err != nil || len(d.Having(alert.Kind, map[string][]string{alert.FieldIncident: ids, alert.FieldHandling: {alert.Reported}})) > cleared {
		return nil, err
	}
	people := touchedBy(together...)
	if step, resolves := ticketservice.ResolveAsAnswered(d, incident, incident, ticketservice.PartsAnswer{Text: words, Resolve: "went_away"}); resolves && len(people) == 0 {
		step.Record, step.From = incident.ID, incident.Shown(trait.FieldStatus).AsText()
		incident.Complete(&step)
		return []record.Mutation{step}, nil
	}
	note, err := d.NewEntry(incident, trait.FieldNotes, words)
	mutations := []record.Mutation{note}
	if assignee := incident.Shown(trait.FieldAssignee).AsRef(); assignee != (record.ID{}) && !slices.Contains(people, assignee) {
		people = append(people, assignee)
	}
	if d.PhaseOf(incident) == desk.PhaseMoved { // it takes notes only
		return mutations, err
	}
	for _, person := range people {
		mutations = append(mutations, record.Mutation{Op: record.OpAdd, Record: incident.ID, Field: trait.FieldMentioned, Value: record.Ref(person)})
	}
	return mutations, err
}

// touchedBy gives the people of whom something stands on some records.
func touchedBy(states ...*record.State) (people []record.ID) {
	for _, state := range states {
		people = append(people, state.Changed.Author)
		for _, field := range state.Fields {
			for _, held := range field.Values {
				people = append(people, held.Author)
			}
			for _, item := range field.Items {
				people = append(people, item.Author)
			}
		}
	}
	slices.SortFunc(people, func(a, b record.ID) int { return bytes.Compare(a[:], b[:]) })
	return slices.DeleteFunc(slices.Compact(people), func(id record.ID) bool { return id == record.ID{} })
}
