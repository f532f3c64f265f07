package service

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/monitoring/alert"
)

// ActionCorrelate is the action of the leader's edits that make incidents of alerts, and tell them of their end.
const ActionCorrelate = "correlate"

const (
	// correlatedAtOnce keeps each edit small, so that people's own are decided in between.
	correlatedAtOnce = 500
	// forgottenAfter is when an alert that nobody works on and that its tool does not repeat counts as over.
	forgottenAfter = 24 * time.Hour
)

// Correlation is one look of the leader at the alerts. What it proposes has to be decided before the next one.
type Correlation struct {
	Now time.Time
	// Silence gives the change whose window covers an asset or a service now; zero: none does.
	Silence func(record.ID) record.ID
	// Sweep also looks at alerts that nothing happened to: a window may have ended, or an incident been closed.
	Sweep bool
}

type correlationPass struct {
	Correlation
	desk   *desk.Desk
	shelf  *desk.Shelf // of what is committed
	drafts []record.Draft
	sites  map[record.Space]*siteIncidents
	open   []string
}

// Correlate gives the system's next edits about alerts; none: all is done.
func Correlate(d *desk.Desk, look Correlation) ([]record.Draft, error) {
	c := &correlationPass{Correlation: look, desk: d, shelf: d.AgreedShelf(), sites: map[record.Space]*siteIncidents{}}
	steps := []func() error{c.report, c.settle}
	if look.Sweep {
		steps = slices.Insert(steps, 0, c.sweep)
	}
	for _, step := range steps {
		if err := cmp.Or(step(), c.shelf.Err()); err != nil || len(c.drafts) > 0 {
			return c.drafts, err
		}
	}
	return nil, nil
}

// some gives alerts with a handling and a status, the gravest first, and no more than are done at once.
func (c *correlationPass) some(handling, status string) (found []*record.State) {
	for _, severity := range alert.Severities() {
		for _, id := range c.desk.Having(alert.Kind, map[string][]string{
			alert.FieldHandling: {handling}, trait.FieldStatus: {status}, alert.FieldSeverity: {severity.Key},
		}) {
			if len(found) == correlatedAtOnce {
				return found
			}
			if one := c.shelf.One(id); one != nil && one.Shown(alert.FieldHandling).AsText() == handling && one.Shown(trait.FieldStatus).AsText() == status {
				found = append(found, one)
			}
		}
	}
	return found
}

func (c *correlationPass) propose(space record.Space, mutations ...record.Mutation) {
	c.drafts = append(c.drafts, record.Draft{Space: space, Action: ActionCorrelate, Mutations: mutations})
}

func setHandling(one *record.State, handling string) record.Mutation {
	return one.Setting(alert.FieldHandling, record.Text(handling))
}

func (c *correlationPass) silenceOf(one *record.State) record.ID {
	meaning := alert.MeaningOf(one)
	return cmp.Or(c.Silence(meaning.Asset), c.Silence(meaning.Service))
}

// report brings new alerts to the incident of their group. One that is over by now, or only informs, begins none.
func (c *correlationPass) report() error {
	groups := map[string]*alertGroup{}
	var all []*alertGroup
	for _, one := range slices.Concat(c.some(alert.Unseen, alert.Firing), c.some(alert.Unseen, alert.Cleared)) {
		if change := c.silenceOf(one); change != (record.ID{}) {
			c.propose(one.Space, setHandling(one, alert.Silenced), one.Setting(alert.FieldSilencedBy, record.Ref(change)))
			continue
		}
		group, informs := one.Shown(alert.FieldGroup).AsText(), one.Shown(alert.FieldSeverity).AsText() == alert.Info
		if groups[group] == nil {
			groups[group] = c.gatheringFor(one, alert.Fires(one) && !informs)
		}
		g := groups[group]
		if g == nil || informs {
			c.propose(one.Space, setHandling(one, alert.Settled))
			continue
		}
		if g.alerts = append(g.alerts, one); len(g.alerts) == 1 {
			all = append(all, g)
		}
	}
	for _, g := range all {
		if err := c.gather(g); err != nil {
			return err
		}
	}
	return nil
}

// settle takes note of alerts that have cleared, and with the last one tells their incident.
func (c *correlationPass) settle() error {
	byIncident := map[*record.State][]*record.State{}
	var incidents []*record.State
	for _, one := range c.some(alert.Reported, alert.Cleared) {
		incident := c.standingFor(c.shelf.One(one.Shown(alert.FieldIncident).AsRef()))
		if !c.goesOn(incident) || incident.Space != one.Space {
			c.propose(one.Space, setHandling(one, alert.Settled))
			continue
		}
		if byIncident[incident] = append(byIncident[incident], one); len(byIncident[incident]) == 1 {
			incidents = append(incidents, incident)
		}
	}
	for _, incident := range incidents {
		mutations, err := afterClearing(c.desk, incident, len(byIncident[incident]))
		if err != nil {
			return err
		}
		for _, one := range byIncident[incident] {
			mutations = append(mutations, setHandling(one, alert.Settled))
		}
		c.propose(incident.Space, mutations...)
	}
	return nil
}

// standingFor gives the incident that one was merged into, also by way of others, or else itself.
func (c *correlationPass) standingFor(incident *record.State) *record.State {
	for met := map[record.ID]bool{}; incident != nil && !met[incident.ID]; {
		met[incident.ID] = true
		incident = cmp.Or(c.shelf.One(c.desk.MergedInto(incident)), incident)
	}
	return incident
}

// goesOn reports whether somebody still has to do with an incident, be it in another one or at another site.
func (c *correlationPass) goesOn(incident *record.State) bool {
	if incident = c.standingFor(incident); incident == nil || incident.Archived {
		return false
	}
	phase := c.desk.PhaseOf(incident)
	return phase != string(workflow.Resolved) && phase != string(workflow.Closed)
}

// sweep has alerts reported anew that outlast their window, or that their tool repeats after their incident has ended.
func (c *correlationPass) sweep() error {
	for _, one := range c.shelf.All(alert.Kind, map[string][]string{trait.FieldStatus: {alert.Firing}}) {
		incident, heard := c.standingFor(c.shelf.One(one.Shown(alert.FieldIncident).AsRef())), one.Changed.At
		switch handling := one.Shown(alert.FieldHandling).AsText(); {
		case !alert.Fires(one), handling == alert.Unseen, c.goesOn(incident):
		case handling == alert.Silenced:
			if c.silenceOf(one) == (record.ID{}) {
				c.propose(one.Space, setHandling(one, alert.Unseen), one.Setting(alert.FieldSilencedBy, nil))
			}
		case handling == alert.Reported && incident != nil && heard > incident.Changed.At:
			c.propose(one.Space, setHandling(one, alert.Unseen))
		case c.Now.Sub(heard.Time()) >= forgottenAfter:
			c.propose(one.Space, setHandling(one, alert.Settled), clearing(one, max(heard, cmp.Or(incident, one).Changed.At).Time()))
		}
	}
	return nil
}

// isCorrelationObsolete reports whether anything that an edit builds on has moved on: another leader was quicker, or a person took the incident up.
func isCorrelationObsolete(r record.Reader, e *record.Edit) (bool, error) {
	for i := range e.Mutations {
		m := &e.Mutations[i]
		state, err := r.Committed(m.Record)
		if err != nil {
			return false, err
		}
		if state == nil {
			continue // the edit makes it
		}
		field := state.Fields[m.Field]
		replaces := m.Op == record.OpSet || m.Op == record.OpTransition
		unseen := replaces && slices.ContainsFunc(field.Seen(), func(id record.EditID) bool { return !slices.Contains(m.Seen, id) })
		if unseen || m.Op == record.OpTransition && state.Kind != alert.Kind && len(touchedBy(state)) > 0 {
			return true, nil
		}
	}
	return false, nil
}
