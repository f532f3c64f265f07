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
)

// ActionAlert is the action of the system's edits that write down what monitoring reports.
const ActionAlert = "alert"

// AlertEdits gives the system's edits for the signals of one call, of a source or a check at a site. Each makes, counts or clears one alert, and needs no leader.
// Making and counting are two edits, because of two nodes that are told the same only one makes it.
func AlertEdits(d *desk.Desk, origin record.ID, site string, signals []alert.Signal, now time.Time) ([]record.Draft, error) {
	h := &signalRecorder{desk: d, shelf: d.Shelf(), origin: origin, site: site, sites: d.SiteCodes(d.Views(), nil), now: now, made: map[record.ID]*record.State{}}
	for i := range signals {
		if err := h.hear(&signals[i]); err != nil {
			return nil, err
		}
	}
	return h.drafts, h.shelf.Err()
}

type signalRecorder struct {
	desk   *desk.Desk
	shelf  *desk.Shelf
	origin record.ID
	site   string
	sites  []string
	now    time.Time
	made   map[record.ID]*record.State // by this call; they have an id and a space only
	drafts []record.Draft
}

func (h *signalRecorder) hear(s *alert.Signal) error {
	start, end := s.Times(h.now)
	series := []string{s.SeriesAt(h.origin).String()}
	firing := h.shelf.All(alert.Kind, map[string][]string{alert.FieldSeries: series, trait.FieldStatus: {alert.Firing}})
	id := s.RecordAt(h.origin, h.now)
	meant := cmp.Or(h.made[id], h.shelf.One(id))
	switch {
	case s.Occurrence != "":
		h.clearAll(slices.DeleteFunc(firing, func(one *record.State) bool { return one.ID == id }), start) // their end was lost
	case s.Clear:
		h.clearAll(firing, end)
		if s.End.IsZero() || len(h.desk.Having(alert.Kind, map[string][]string{alert.FieldSeries: series})) > 0 {
			return nil // a script may say every minute that all is well
		}
	case meant == nil:
		meant = cmp.Or(cmp.Or(firing...), h.overtaking(series, s.Start))
	}
	if meant == nil {
		if err := h.begin(id, s); err != nil {
			return err
		}
		meant = h.made[id]
	}
	switch {
	case meant.Archived:
	case !s.Clear:
		h.write(meant, record.Mutation{Op: record.OpCount, Record: meant.ID, Field: alert.FieldCount, Delta: 1})
	case h.made[id] != nil || alert.Fires(meant):
		h.write(meant, clearing(meant, end))
	}
	return nil
}

// overtaking gives the alert of a series that ended after an instant: a signal from before that comes late, and begins nothing.
func (h *signalRecorder) overtaking(series []string, at time.Time) *record.State {
	if at.IsZero() {
		return nil
	}
	for _, one := range h.shelf.All(alert.Kind, map[string][]string{alert.FieldSeries: series}) {
		if one.Time(trait.FieldEnd).After(at) {
			return one
		}
	}
	return nil
}

func (h *signalRecorder) clearAll(firing []*record.State, at time.Time) {
	for _, one := range firing {
		if !one.Time(trait.FieldStart).Truncate(time.Second).After(at) {
			h.write(one, clearing(one, at))
		}
	}
}

func (h *signalRecorder) write(to *record.State, m record.Mutation) {
	h.drafts = append(h.drafts, record.Draft{Space: to.Space, Action: ActionAlert, Mutations: []record.Mutation{m}})
}

func clearing(one *record.State, at time.Time) record.Mutation {
	m := record.Mutation{
		Op: record.OpTransition, Record: one.ID, Field: trait.FieldStatus, From: alert.Firing, Value: record.Text(alert.Cleared),
		With: []record.Pair{{Field: trait.FieldEnd, Value: record.Instant(clock.At(at))}},
	}
	one.Complete(&m)
	return m
}

func (h *signalRecorder) begin(id record.ID, s *alert.Signal) error {
	site := strings.ToUpper(s.Labels["site"])
	if !slices.Contains(h.sites, site) {
		site = h.site
	}
	start, end := s.Times(h.now)
	draft, _, err := h.desk.DraftOf(desk.Actor{Site: site}, desk.Creation{ID: id, Kind: alert.Kind, Action: ActionAlert, Fields: map[string]record.Value{
		trait.FieldTitle: record.Text(s.Title), trait.FieldDescription: record.Text(s.Text), trait.FieldStart: record.Instant(clock.At(start)),
		alert.FieldOrigin: record.Ref(h.origin), alert.FieldHost: record.Text(s.Host), alert.FieldUnlisted: record.Integer(int64(s.Unlisted)),
		alert.FieldSeries: record.Text(s.SeriesAt(h.origin).String()), alert.FieldGroup: record.Text(site + " " + s.GroupAt(h.origin).String()),
		alert.FieldSeverity: record.Text(cmp.Or(s.Severity, alert.Warning)), alert.FieldHandling: record.Text(alert.Unseen),
		alert.FieldService: record.Ref(s.Service), alert.FieldAsset: record.Ref(s.Asset), trait.FieldTeam: record.Ref(s.Team),
	}})
	h.made[id] = &record.State{ID: id, Space: draft.Space}
	if s.Clear { // the leader must never see it firing
		draft.Mutations = append(draft.Mutations, clearing(h.made[id], end))
	}
	h.drafts = append(h.drafts, draft)
	return err
}

// isAlertEditObsolete reports whether another node has made or cleared an alert already.
func isAlertEditObsolete(state *record.State, e *record.Edit) bool {
	op := e.Mutations[0].Op
	return state != nil && (op == record.OpCreate || state.Space != e.Space || op == record.OpTransition && !alert.Fires(state))
}
