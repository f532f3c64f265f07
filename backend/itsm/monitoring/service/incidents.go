package service

import (
	"bytes"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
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

// Once alerts have created stormIncidents open incidents at a site within stormTime, all further alerts go to one storm incident.
const (
	stormIncidents = 10
	stormTime      = 10 * time.Minute
)

const (
	alertTag       = "alert"
	stormTag       = "alert-storm"
	maxAlertAssets = 20 // linked to a new incident
)

// alertGroup holds the alerts that go to one incident.
type alertGroup struct {
	incident *record.State // nil if it has to be created
	sibling  *record.State // an earlier alert of the same group in that incident, if any
	storm    bool
	alerts   []*record.State // the most severe first
}

// siteIncidents counts the incidents that alerts have recently created at a site.
type siteIncidents struct {
	count int
	storm *alertGroup
}

// groupFor chooses an alert's incident, as an alertGroup: the unresolved incident of a related alert (same alert.FieldGroup), or else a
// new one, which it counts for the site. Beyond stormIncidents recent incidents, a site's further alerts share one "alert storm" incident.
// It returns nil if no related alert has an incident and mayCreate is false.
func (c *correlationPass) groupFor(state *record.State, mayCreate bool) *alertGroup {
	for _, id := range c.desk.Having(alert.Kind, map[string][]string{
		alert.FieldGroup: {state.Shown(alert.FieldGroup).AsText()}, alert.FieldIncident: c.openIncidents(),
	}) {
		if sibling := c.records.Get(id); sibling != nil {
			if incident := c.records.Get(sibling.Shown(alert.FieldIncident).AsRef()); c.isUnresolved(incident) &&
				incident.Space == state.Space {
				return &alertGroup{incident: incident, sibling: sibling}
			}
		}
	}
	if !mayCreate {
		return nil
	}
	site := c.incidentsAt(state.Space)
	if site.count++; site.count > stormIncidents {
		return site.storm
	}
	return &alertGroup{}
}

// openIncidents returns the ids of the open incidents that alerts created, and the zero id, because an empty filter would match everything.
// The first call caches them, and adds the recent ones to each site's count and remembers its storm incident.
func (c *correlationPass) openIncidents() []string {
	if c.open != nil {
		return c.open
	}
	c.open = []string{record.ID{}.String()}
	phases := []string{string(workflow.Open), string(workflow.Paused), desk.PhaseMerged}
	for _, incident := range c.records.Find(ticket.Incident, map[string][]string{trait.FieldTags: {alertTag}, query.FacetPhase: phases}) {
		c.open = append(c.open, incident.ID.String())
		if c.Now.Sub(incident.Created.At.Time()) >= stormTime || !c.isUnresolved(incident) {
			continue
		}
		site := c.incidentsAt(incident.Space)
		site.count++
		if isStorm(incident) {
			site.storm.incident = incident
		}
	}
	return c.open
}

// incidentsAt returns a site's count of incidents that alerts recently created, and the group that collects further alerts into a single
// incident once there are too many (an alert storm). It creates both on first use.
func (c *correlationPass) incidentsAt(space record.Space) *siteIncidents {
	if c.sites[space] == nil {
		c.sites[space] = &siteIncidents{storm: &alertGroup{storm: true}}
	}
	return c.sites[space]
}

// proposeGroup proposes one edit that creates or escalates an incident and attaches its new alerts.
func (c *correlationPass) proposeGroup(g *alertGroup) error {
	first := g.alerts[0]
	var id record.ID
	var mutations []record.Mutation
	if g.incident != nil {
		id, mutations = g.incident.ID, escalate(c.desk, g.incident, first)
		title, isGrouped := groupTitle(g, c.desk.Locale())
		if isGrouped && title != g.incident.Text(trait.FieldTitle) && !isSetByPerson(g.incident, trait.FieldTitle) && !isStorm(g.incident) {
			mutations = append(mutations, g.incident.SetMutation(trait.FieldTitle, record.Text(title)))
		}
	} else {
		draft, createdID, err := c.desk.CreationDraft(desk.Actor{Site: first.Space.Site()}, c.incidentCreation(g))
		if err != nil {
			return err
		}
		id, mutations = createdID, draft.Mutations
	}
	for _, state := range g.alerts {
		mutations = append(mutations, setHandling(state, alert.Reported), state.SetMutation(alert.FieldIncident, record.Ref(id)))
	}
	c.propose(first.Space, mutations...)
	return nil
}

// incidentCreation returns the request to create the incident for a group of alerts, based on the most severe one and linked to up to
// maxAlertAssets of their assets. An alert storm gets a generic title, the highest urgency and no links instead. It saves nothing.
func (c *correlationPass) incidentCreation(g *alertGroup) desk.Creation {
	first := g.alerts[0]
	fields, tags := impactAndUrgency(c.desk, first), []record.Value{record.Text(alertTag)}
	fields[ticket.FieldChannel] = record.Text("monitoring")
	if origin := c.records.Get(first.Shown(alert.FieldOrigin).AsRef()); origin != nil {
		fields[trait.FieldCallerName] = origin.Shown(trait.FieldTitle)
	}
	fields[record.FieldRestrictedTo] = record.Ref(first.RestrictedTo())
	if g.storm {
		fields[trait.FieldTitle] = record.Text(c.desk.Locale().Text(i18n.T("monitoring.alertStorm", "Alert storm")))
		fields[trait.FieldUrgency] = record.Text(c.desk.Rulebook().Priorities.Urgencies()[0].Key)
		return desk.Creation{
			Kind: ticket.Incident, Fields: fields,
			Elements: map[string][]record.Value{trait.FieldTags: append(tags, record.Text(stormTag))},
		}
	}
	for _, name := range []string{trait.FieldTitle, trait.FieldDescription, trait.FieldTeam, trait.FieldService} {
		fields[name] = first.Shown(name)
	}
	if title, isGrouped := groupTitle(g, c.desk.Locale()); isGrouped {
		fields[trait.FieldTitle], fields[trait.FieldDescription] = record.Text(title), record.Text(groupDescription(g, c.desk.Locale()))
	}
	var links []record.Value
	for _, state := range g.alerts {
		asset := record.Link{As: link.Affects, To: alert.ClassificationOf(state).Asset}
		if asset.To != (record.ID{}) && len(links) < maxAlertAssets && !slices.ContainsFunc(links, asset.Value().Equal) {
			links = append(links, asset.Value())
		}
	}
	return desk.Creation{
		Kind: ticket.Incident, Fields: fields, Elements: map[string][]record.Value{trait.FieldTags: tags, record.FieldLinks: links},
	}
}

// impactAndUrgency returns the incident fields that follow from an alert's severity: the highest impact and urgency for a critical alert,
// the highest urgency for a high one, and none otherwise.
func impactAndUrgency(d *desk.Desk, state *record.State) map[string]record.Value {
	fields, matrix := map[string]record.Value{}, d.Rulebook().Priorities
	severity := state.Shown(alert.FieldSeverity).AsText()
	if severity == alert.Critical {
		fields[trait.FieldImpact] = record.Text(matrix.Impacts()[0].Key)
	}
	if severity == alert.Critical || severity == alert.High {
		fields[trait.FieldUrgency] = record.Text(matrix.Urgencies()[0].Key)
	}
	return fields
}

// escalate returns the mutations that raise an incident's impact and urgency to those of state, a further alert. It returns none unless
// that alert is firing, and skips a field that a person has set.
func escalate(d *desk.Desk, incident, state *record.State) (mutations []record.Mutation) {
	values := impactAndUrgency(d, state)
	for _, name := range desk.PriorityInputs {
		chosen := isSetByPerson(incident, name)
		if value := values[name]; alert.IsFiring(state) && len(value) > 0 && !chosen && !value.Equal(incident.Shown(name)) {
			mutations = append(mutations, incident.SetMutation(name, value))
		}
	}
	return mutations
}

func isStorm(incident *record.State) bool {
	return slices.ContainsFunc(desk.ElementsOf(incident)(trait.FieldTags), record.Text(stormTag).Equal)
}

func isSetByPerson(state *record.State, field string) bool {
	return slices.ContainsFunc(state.Fields[field].Values, func(current record.Held) bool { return current.Author != record.ID{} })
}

// mutationsForClearedAlerts returns the mutations for an incident whose last alerts have just cleared; clearedCount is their number. It
// resolves an incident that nobody has edited, and otherwise adds a note that mentions its editors and assignee. It returns none while
// the incident, or one merged into it, has further alerts.
func mutationsForClearedAlerts(d *desk.Desk, incident *record.State, clearedCount int) ([]record.Mutation, error) {
	family, err := d.MergedFrom(incident)
	family = append(family, incident)
	var ids []string
	for _, state := range family {
		ids = append(ids, state.ID.String())
	}
	if err != nil || len(d.Having(alert.Kind, map[string][]string{
		alert.FieldIncident: ids, alert.FieldHandling: {alert.Reported},
	})) > clearedCount {
		return nil, err
	}
	people := editorsOf(family...)
	locale := d.LocaleFor(d.Records().Get(incident.Ref(trait.FieldAssignee)))
	message := locale.Text(i18n.T("monitoring.allAlertsCleared", "All alerts for this incident have cleared."))
	if step, resolves := ticketservice.ResolveChild(
		d, incident, incident, ticketservice.ChildReply{Text: message, Resolve: "went_away"},
	); resolves && len(people) == 0 {
		step.Record, step.From = incident.ID, incident.Shown(trait.FieldStatus).AsText()
		incident.FillSeen(&step)
		return []record.Mutation{step}, nil
	}
	note, err := d.NewEntry(incident, trait.FieldNotes, message)
	mutations := []record.Mutation{note}
	if assignee := incident.Shown(trait.FieldAssignee).AsRef(); assignee != (record.ID{}) && !slices.Contains(people, assignee) {
		people = append(people, assignee)
	}
	if d.PhaseOf(incident) == desk.PhaseMoved { // a moved ticket takes only notes
		return mutations, err
	}
	for _, person := range people {
		mutations = append(mutations, record.Mutation{
			Op: record.OpAdd, Record: incident.ID, Field: trait.FieldMentioned, Value: record.Ref(person),
		})
	}
	return mutations, err
}

// isNumberRepair reports whether an edit gave the record a former number, as every number repair after a recovery does.
func isNumberRepair(state *record.State, edit record.EditID) bool {
	return slices.ContainsFunc(state.Fields[record.FieldFormerNumbers].Elements, func(former record.Element) bool {
		return slices.Contains(former.Adds, edit)
	})
}

// editorsOf returns the people who last edited the records, or wrote any of their current values or entries. Numbers do not count,
// because a device repairs them automatically in its user's name.
func editorsOf(states ...*record.State) (people []record.ID) {
	for _, state := range states {
		if !isNumberRepair(state, state.Changed.Edit) {
			people = append(people, state.Changed.Author)
		}
		for name, field := range state.Fields {
			if name == record.FieldNumber {
				continue
			}
			for _, current := range field.Values {
				people = append(people, current.Author)
			}
			for _, item := range field.Items {
				people = append(people, item.Author)
			}
		}
	}
	slices.SortFunc(people, func(a, b record.ID) int { return bytes.Compare(a[:], b[:]) })
	return slices.DeleteFunc(slices.Compact(people), func(id record.ID) bool { return id == record.ID{} })
}
