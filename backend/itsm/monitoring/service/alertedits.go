package service

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/monitoring/alert"
	"holdfast/backend/itsm/monitoring/check"
)

// actionAlert is the action of the system edits that record what monitoring tools report.
const actionAlert = "alert"

// AlertEdits returns the system edits for the signals of one call from an alert source or a check at a site. Each creates, counts or
// clears one alert, and needs no leader. Creating and counting are separate edits, because if two nodes receive the same signal, only
// one creation takes effect.
func AlertEdits(d *desk.Desk, origin record.ID, site string, signals []alert.Signal, now time.Time) ([]record.Draft, error) {
	h := &signalRecorder{
		desk: d, records: d.Records(), origin: origin, site: site, sites: d.SiteCodes(d.Views(), nil), now: now,
		created: map[record.ID]*record.State{},
	}
	for i := range signals {
		if err := h.add(&signals[i]); err != nil {
			return nil, err
		}
	}
	return h.drafts, h.records.Err()
}

// signalRecorder collects the edits for the signals of one call.
type signalRecorder struct {
	desk    *desk.Desk
	records *desk.RecordCache
	origin  record.ID
	site    string
	sites   []string
	now     time.Time
	created map[record.ID]*record.State // by this call; they have only an id and a space
	drafts  []record.Draft
}

// add collects the edits for one monitoring signal: it finds or creates its alert, and counts or clears it unless it is archived. A signal
// with the tool's own event id (Occurrence) also clears other firing alerts about the same condition. A clearing signal without that id
// clears them all, and creates an alert only if it has an end time and the condition has no alert yet.
func (r *signalRecorder) add(s *alert.Signal) error {
	start, end := s.Times(r.now)
	series := []string{s.SeriesID(r.origin).String()}
	firing := r.records.Find(alert.Kind, map[string][]string{alert.FieldSeries: series, trait.FieldStatus: {alert.Firing}})
	id := s.AlertID(r.origin, r.now)
	target := cmp.Or(r.created[id], r.records.Get(id))
	switch {
	case s.Occurrence != "":
		// the end of earlier occurrences was lost
		r.clearAll(slices.DeleteFunc(firing, func(state *record.State) bool { return state.ID == id }), start)
	case s.Clear:
		r.clearAll(firing, end)
		if s.End.IsZero() || len(r.desk.Having(alert.Kind, map[string][]string{alert.FieldSeries: series})) > 0 {
			return nil // a script may report every minute that all is well
		}
	case target == nil:
		target = cmp.Or(cmp.Or(firing...), r.alertEndedAfter(series, s.Start))
	}
	if target == nil {
		if err := r.createAlert(id, s); err != nil {
			return err
		}
		target = r.created[id]
	}
	switch {
	case target.Archived:
	case !s.Clear:
		r.write(target, record.Mutation{Op: record.OpCount, Record: target.ID, Field: alert.FieldCount, Delta: 1})
		if timeout := timeoutValue(s); r.created[id] == nil && !timeout.Equal(target.Shown(alert.FieldTimeout)) {
			r.write(target, target.SetMutation(alert.FieldTimeout, timeout))
		}
	case r.created[id] != nil || alert.IsFiring(target):
		r.write(target, clearMutation(target, end))
	}
	return nil
}

// timeoutValue returns the value of alert.FieldTimeout for a signal.
func timeoutValue(s *alert.Signal) record.Value {
	if s.Timeout == 0 {
		return nil
	}
	return record.Integer(int64(s.Timeout / time.Minute))
}

// alertEndedAfter returns an alert that ended after at, or nil, so that a late signal joins it instead of creating a new one. series
// holds the id of the monitored condition whose alerts are searched (see alert.Signal.SeriesID).
func (r *signalRecorder) alertEndedAfter(series []string, at time.Time) *record.State {
	if at.IsZero() {
		return nil
	}
	for _, state := range r.records.Find(alert.Kind, map[string][]string{alert.FieldSeries: series}) {
		if state.Time(trait.FieldEnd).After(at) {
			return state
		}
	}
	return nil
}

// clearAll collects the edits that clear the firing alerts which started no later than at, with at as their end time.
func (r *signalRecorder) clearAll(firing []*record.State, at time.Time) {
	for _, state := range firing {
		if !state.Time(trait.FieldStart).Truncate(time.Second).After(at) {
			r.write(state, clearMutation(state, at))
		}
	}
}

// write collects a system edit of an alert with one mutation. Nothing is saved yet.
func (r *signalRecorder) write(to *record.State, m record.Mutation) {
	r.drafts = append(r.drafts, record.Draft{Space: to.Space, Action: actionAlert, Mutations: []record.Mutation{m}})
}

// clearMutation returns the transition that clears a firing alert and sets its end time.
func clearMutation(state *record.State, at time.Time) record.Mutation {
	m := record.Mutation{
		Op: record.OpTransition, Record: state.ID, Field: trait.FieldStatus, From: alert.Firing, Value: record.Text(alert.Cleared),
		With: []record.Pair{{Field: trait.FieldEnd, Value: record.Instant(clock.At(at))}},
	}
	state.FillSeen(&m)
	return m
}

// createAlert collects the edit that creates an alert from a signal, at the site that siteOf chooses. A clearing signal creates the alert
// already cleared.
func (r *signalRecorder) createAlert(id record.ID, s *alert.Signal) error {
	site := r.siteOf(s)
	start, end := s.Times(r.now)
	draft, _, err := r.desk.CreationDraft(desk.Actor{Site: site}, desk.Creation{
		ID: id, Kind: alert.Kind, Action: actionAlert,
		Fields: map[string]record.Value{
			trait.FieldTitle: record.Text(s.Title), trait.FieldDescription: record.Text(alertDescription(s, r.desk.Locale())),
			alert.FieldGroupName: record.Text(s.GroupName), alert.FieldTimeout: timeoutValue(s),
			trait.FieldStart: record.Instant(clock.At(start)), alert.FieldOrigin: record.Ref(r.origin),
			alert.FieldHost: record.Text(s.Host), alert.FieldOmitted: record.Integer(int64(s.Omitted)),
			alert.FieldSeries:   record.Text(s.SeriesID(r.origin).String()),
			alert.FieldGroup:    record.Text(site + " " + s.GroupID(r.origin).String()),
			alert.FieldSeverity: record.Text(cmp.Or(s.Severity, alert.Warning)), alert.FieldHandling: record.Text(alert.Unprocessed),
			alert.FieldService: record.Ref(s.Service), alert.FieldAsset: record.Ref(s.Asset), trait.FieldTeam: record.Ref(s.Team),
		},
	})
	r.created[id] = &record.State{ID: id, Space: draft.Space}
	if s.Clear { // the leader must never see it firing
		draft.Mutations = append(draft.Mutations, clearMutation(r.created[id], end))
	}
	r.drafts = append(r.drafts, draft)
	return err
}

// isAlertEditObsolete reports whether to drop a system edit of an alert: it would create one that exists or clear one that has cleared,
// as when another node was faster, or the alert is in another space than the edit. state is the alert, or nil if there is none yet.
func isAlertEditObsolete(state *record.State, e *record.Edit) bool {
	op := e.Mutations[0].Op
	return state != nil && (op == record.OpCreate || state.Space != e.Space || op == record.OpTransition && !alert.IsFiring(state))
}

// siteOf returns the site that a signal's "site" label names, or else that of its asset, or else the recorder's. A check reports what one
// site sees, wherever its asset is.
func (r *signalRecorder) siteOf(s *alert.Signal) string {
	if labelled := strings.ToUpper(s.Labels["site"]); slices.Contains(r.sites, labelled) {
		return labelled
	}
	about, origin := r.records.Get(s.Asset), r.records.Get(r.origin)
	if about != nil && slices.Contains(r.sites, about.Space.Site()) && (origin == nil || origin.Kind != check.Kind) {
		return about.Space.Site()
	}
	return r.site
}
