package healthmonitor

import (
	"cmp"
	"context"
	"errors"

	"github.com/google/uuid"

	"holdfast/app/node/health"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/monitoring/alert"
	monitoringservice "holdfast/backend/itsm/monitoring/service"
)

// sourceID is the id of the alert source in whose name failing checks are reported. It is created with the first alert.
var sourceID = uuid.NewSHA1(uuid.NameSpaceURL, []byte("holdfast:health"))

// sourceTitle is not translated, because alert rules match it.
const sourceTitle = "Holdfast"

// seriesOf returns the alert.FieldSeries of a check's alerts.
func seriesOf(check *health.Check) string {
	return (&alert.Signal{Series: check.Series()}).SeriesID(sourceID).String()
}

// firingAlerts returns the firing alerts of all checks, by series.
func firingAlerts(records *desk.RecordCache) map[string]*record.State {
	firing := map[string]*record.State{}
	wanted := map[string][]string{alert.FieldOrigin: {sourceID.String()}, trait.FieldStatus: {alert.Firing}}
	for _, state := range records.Find(alert.Kind, wanted) {
		if alert.IsFiring(state) {
			firing[state.Text(alert.FieldSeries)] = state
		}
	}
	return firing
}

// updateAlerts raises an alert for each check that has kept failing. It clears those whose check has kept passing, or whose node was
// removed. The leader does all of this, except that a node reports the loss of the quorum itself. The caller holds roundMu.
func (m *Monitor) updateAlerts(ctx context.Context, report *health.Report, isLeader bool) error {
	records := m.Env.Desk.Records()
	firing := firingAlerts(records)
	if records.Err() != nil {
		return records.Err()
	}
	var errs []error
	isUnresolved := map[string]bool{}
	for i := range report.Checks {
		check := &report.Checks[i]
		series := seriesOf(check)
		isUnresolved[series] = check.State != health.OK
		isResponsible := isLeader || check.Name == health.Quorum && check.Node.ID == m.Env.Device.String()
		needsAlert := check.State == health.Failing && !check.IsAdvisory && firing[series] == nil
		if isResponsible && needsAlert && m.streaks.Extend(series, check.RaiseDelay()) {
			errs = append(errs, m.raise(ctx, records, check))
		}
	}
	for series, state := range firing {
		// An alert that cleared before the leader had processed it would open no incident.
		isProcessed := state.Text(alert.FieldHandling) != alert.Unprocessed
		if isLeader && isProcessed && !isUnresolved[series] && m.streaks.Extend(state.ID.String(), health.ClearAfter) {
			errs = append(errs, monitoringservice.ClearAlert(ctx, m.Env, state))
		}
	}
	return errors.Join(errs...)
}

// raise records the alert of a failing check, unless an administrator has archived the alert source.
func (m *Monitor) raise(ctx context.Context, records *desk.RecordCache, check *health.Check) error {
	source, err := m.source(ctx, records)
	if err != nil || source.Archived {
		return err
	}
	locale, wording := m.Env.Desk.Locale(), check.Wording()
	signal := alert.Signal{
		Series: check.Series(), Group: check.Group(), Start: m.now().Add(-check.RaiseDelay()),
		Title: locale.Text(wording.Problem), Text: locale.Text(i18n.Join(": ", wording.Label, check.Value)),
		Labels: map[string]string{"check": check.Name}, Presentation: alert.Presentation{IsPlainText: true, Advice: wording.Advice},
	}
	if check.Node != nil {
		signal.Host = check.Node.Name
	}
	if check.IsAboutAvailability() || check.Name == health.Database {
		signal.Severity = alert.High
	}
	return monitoringservice.RecordSignals(ctx, m.Env, source, source.Space.Site(), []alert.Signal{signal})
}

// source returns the alert source, and creates it if necessary. It belongs to the first site, so that nodes which cannot reach each other
// still choose the same one.
func (m *Monitor) source(ctx context.Context, records *desk.RecordCache) (*record.State, error) {
	site := m.Env.Site()
	if first := records.FirstSite(); first != nil {
		site = cmp.Or(first.Text(identity.FieldCode), site)
	}
	description := m.Env.Desk.Locale().Text(i18n.T(
		"health.sourceDescription", "Holdfast reports the failing health checks of its own nodes through this source. It needs no token.",
	))
	return m.Env.Desk.Create(ctx, desk.Actor{Site: site}, desk.Creation{
		ID: sourceID, Kind: alert.KindSource, Action: desk.ActionUpsert,
		Fields: map[string]record.Value{trait.FieldTitle: record.Text(sourceTitle), trait.FieldDescription: record.Text(description)},
	})
}
