package service

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/monitoring/alert"
)

// actionCorrelate is the action of the leader's edits that turn alerts into incidents, and update those when the alerts clear.
const actionCorrelate = "correlate"

const (
	// maxAlertsPerPass keeps each edit small, so that people's edits are decided in between.
	maxAlertsPerPass = 500
	// staleAlertAge is the time after which an alert is cleared if nobody works on it and its tool does not repeat it.
	staleAlertAge = 24 * time.Hour
)

// Correlation holds the parameters of one correlation pass. Its edits must be decided before the next pass.
type Correlation struct {
	Now time.Time
	// Silence returns the change whose window currently covers an asset or a service, or zero.
	Silence func(record.ID) record.ID
	// Sweep also checks unchanged alerts, because a change window may have ended or an incident may have been closed.
	Sweep bool
	// Leading is how long this node has been the leader. Repeats of an alert may have found no node before that.
	Leading time.Duration
}

type correlationPass struct {
	Correlation
	desk    *desk.Desk
	records *desk.RecordCache // committed records
	drafts  []record.Draft
	sites   map[record.Space]*siteIncidents
	open    []string
}

// correlateAlerts returns the next system edits that attach new alerts to incidents or update incidents whose alerts have cleared, or none
// if there is nothing to do. With params.Sweep, stale alerts and ended change windows are handled first. It saves nothing.
func correlateAlerts(d *desk.Desk, params Correlation) ([]record.Draft, error) {
	c := &correlationPass{Correlation: params, desk: d, records: d.CommittedRecords(), sites: map[record.Space]*siteIncidents{}}
	steps := []func() error{c.assignNewAlerts, c.settleClearedAlerts}
	if params.Sweep {
		steps = slices.Insert(steps, 0, c.sweep)
	}
	for _, step := range steps {
		if err := cmp.Or(step(), c.records.Err()); err != nil || len(c.drafts) > 0 {
			return c.drafts, err
		}
	}
	return nil, nil
}

// nextAlerts returns at most maxAlertsPerPass alerts with the given status and processing stage (alert.FieldHandling), the most severe
// first.
func (c *correlationPass) nextAlerts(handling, status string) (found []*record.State) {
	for _, severity := range alert.Severities() {
		for _, id := range c.desk.Having(alert.Kind, map[string][]string{
			alert.FieldHandling: {handling}, trait.FieldStatus: {status}, alert.FieldSeverity: {severity.Key},
		}) {
			if len(found) == maxAlertsPerPass {
				return found
			}
			if state := c.records.Get(id); state != nil && state.Shown(alert.FieldHandling).AsText() == handling &&
				state.Shown(trait.FieldStatus).AsText() == status {
				found = append(found, state)
			}
		}
	}
	return found
}

// propose adds a system edit with these mutations to c.drafts, the result of matching alerts to incidents. Nothing is saved yet.
func (c *correlationPass) propose(space record.Space, mutations ...record.Mutation) {
	c.drafts = append(c.drafts, record.Draft{Space: space, Action: actionCorrelate, Mutations: mutations})
}

// setHandling returns the mutation that records how far the leader has processed an alert, such as alert.Silenced.
func setHandling(state *record.State, handling string) record.Mutation {
	return state.SetMutation(alert.FieldHandling, record.Text(handling))
}

// silencingChange returns the change whose window covers an alert's asset or service, or zero.
func (c *correlationPass) silencingChange(state *record.State) record.ID {
	classification := alert.ClassificationOf(state)
	return cmp.Or(c.Silence(classification.Asset), c.Silence(classification.Service))
}

// assignNewAlerts proposes adding new alerts to the incident of their group, which is created if necessary. An alert within a change
// window is silenced instead. One that has already cleared, or is only informational, creates no incident.
func (c *correlationPass) assignNewAlerts() error {
	groups := map[string]*alertGroup{}
	var all []*alertGroup
	for _, state := range slices.Concat(c.nextAlerts(alert.Unprocessed, alert.Firing), c.nextAlerts(alert.Unprocessed, alert.Cleared)) {
		if change := c.silencingChange(state); change != (record.ID{}) {
			c.propose(state.Space, setHandling(state, alert.Silenced), state.SetMutation(alert.FieldSilencedBy, record.Ref(change)))
			continue
		}
		// A restricted alert must not share an incident with others.
		group := state.RestrictedTo().String() + state.Shown(alert.FieldGroup).AsText()
		isInformational := state.Shown(alert.FieldSeverity).AsText() == alert.Info
		if groups[group] == nil {
			groups[group] = c.groupFor(state, alert.IsFiring(state) && !isInformational)
		}
		g := groups[group]
		if g == nil || isInformational {
			c.propose(state.Space, setHandling(state, alert.Settled))
			continue
		}
		if g.alerts = append(g.alerts, state); len(g.alerts) == 1 {
			all = append(all, g)
		}
	}
	for _, g := range all {
		if err := c.proposeGroup(g); err != nil {
			return err
		}
	}
	return nil
}

// settleClearedAlerts proposes marking the cleared alerts of incidents as fully processed. When an incident's last alert has cleared,
// the same edit resolves the incident or adds a note to it.
func (c *correlationPass) settleClearedAlerts() error {
	byIncident := map[*record.State][]*record.State{}
	var incidents []*record.State
	for _, state := range c.nextAlerts(alert.Reported, alert.Cleared) {
		incident := c.followMerges(c.records.Get(state.Shown(alert.FieldIncident).AsRef()))
		if !c.isUnresolved(incident) || incident.Space != state.Space {
			c.propose(state.Space, setHandling(state, alert.Settled))
			continue
		}
		if byIncident[incident] = append(byIncident[incident], state); len(byIncident[incident]) == 1 {
			incidents = append(incidents, incident)
		}
	}
	for _, incident := range incidents {
		mutations, err := mutationsForClearedAlerts(c.desk, incident, len(byIncident[incident]))
		if err != nil {
			return err
		}
		for _, state := range byIncident[incident] {
			mutations = append(mutations, setHandling(state, alert.Settled))
		}
		c.propose(incident.Space, mutations...)
	}
	return nil
}

// followMerges returns the incident that one was merged into, directly or through others, or else the incident itself.
func (c *correlationPass) followMerges(incident *record.State) *record.State {
	for visited := map[record.ID]bool{}; incident != nil && !visited[incident.ID]; {
		visited[incident.ID] = true
		incident = cmp.Or(c.records.Get(c.desk.MergedInto(incident)), incident)
	}
	return incident
}

// isUnresolved reports whether an incident still needs work, even if it was merged or moved to another site.
func (c *correlationPass) isUnresolved(incident *record.State) bool {
	if incident = c.followMerges(incident); incident == nil || incident.Archived {
		return false
	}
	return !c.desk.IsFinished(incident)
}

// sweep proposes the edits that time alone makes necessary for firing alerts without an unresolved incident. It queues an alert for
// correlation again if its change window is over or its tool repeated it after the incident ended, and clears one without a signal for
// staleAlertAge. An alert whose timeout has passed is cleared even if its incident is unresolved.
func (c *correlationPass) sweep() error {
	for _, state := range c.records.Find(alert.Kind, map[string][]string{trait.FieldStatus: {alert.Firing}}) {
		incident, lastSignal := c.followMerges(c.records.Get(state.Shown(alert.FieldIncident).AsRef())), state.Changed.At
		switch handling := state.Shown(alert.FieldHandling).AsText(); {
		case !alert.IsFiring(state), handling == alert.Unprocessed:
		case hasTimedOut(state, min(c.Now.Sub(lastSignal.Time()), c.Leading)):
			if err := c.clearTimedOut(state, incident); err != nil {
				return err
			}
		case c.isUnresolved(incident):
		case handling == alert.Silenced:
			if c.silencingChange(state) == (record.ID{}) {
				c.propose(state.Space, setHandling(state, alert.Unprocessed), state.SetMutation(alert.FieldSilencedBy, nil))
			}
		case handling == alert.Reported && incident != nil && lastSignal > incident.Changed.At:
			c.propose(state.Space, setHandling(state, alert.Unprocessed))
		case c.Now.Sub(lastSignal.Time()) >= staleAlertAge:
			c.propose(
				state.Space, setHandling(state, alert.Settled),
				clearMutation(state, max(lastSignal, cmp.Or(incident, state).Changed.At).Time()),
			)
		}
	}
	return nil
}

// hasTimedOut reports whether an alert's tool has promised to repeat it, and has been silent for longer than it should.
func hasTimedOut(state *record.State, silence time.Duration) bool {
	minutes := state.Shown(alert.FieldTimeout).AsInteger()
	return minutes > 0 && silence >= time.Duration(minutes)*time.Minute
}

// clearTimedOut proposes clearing an alert as of its last signal. A note tells its incident, if any, that no recovery was reported.
func (c *correlationPass) clearTimedOut(state, incident *record.State) error {
	mutations := []record.Mutation{clearMutation(state, state.Changed.At.Time())}
	if c.isUnresolved(incident) && incident.Space == state.Space {
		note, err := c.desk.NewEntry(incident, trait.FieldNotes, c.desk.Locale().Text(i18n.T(
			"monitoring.alertTimedOut",
			"The monitoring tool has stopped repeating “{{.alert}}” without reporting a recovery, so the alert was cleared. This happens during maintenance, and also if the tool itself is down.",
			"alert", markdown.Escape(state.Text(trait.FieldTitle)),
		)))
		if err != nil {
			return err
		}
		mutations = append(mutations, note)
	}
	c.propose(state.Space, mutations...)
	return nil
}

// isCorrelationObsolete reports whether a system edit that matches alerts to incidents is out of date: a value that it replaces has changed
// since it was proposed, or it would change the status of an incident that a person has edited.
func isCorrelationObsolete(r record.Reader, e *record.Edit) (bool, error) {
	for i := range e.Mutations {
		m := &e.Mutations[i]
		state, err := r.Committed(m.Record)
		if err != nil {
			return false, err
		}
		if state == nil {
			continue // the edit creates it
		}
		field := state.Fields[m.Field]
		replaces := m.Op == record.OpSet || m.Op == record.OpTransition
		unseen := replaces && slices.ContainsFunc(field.Seen(), func(id record.EditID) bool { return !slices.Contains(m.Seen, id) })
		if unseen || m.Op == record.OpTransition && state.Kind != alert.Kind && len(editorsOf(state)) > 0 {
			return true, nil
		}
	}
	return false, nil
}
