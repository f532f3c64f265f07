package service

import (
	"context"
	"crypto/rand"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/monitoring/alert"
	"holdfast/backend/site"
)

// SourceToken holds the URL path and token with which a monitoring tool posts alerts.
type SourceToken struct {
	Path  string `json:"path" doc:"the path to post to, on the gateway of any node"`
	Token string `json:"token" doc:"shown only once; the previous token stops working when this one is committed"`
}

// IncidentAlerts lists the alerts that belong to an incident.
type IncidentAlerts struct {
	Firing   int         `json:"firing"`
	Cleared  int         `json:"cleared"`
	Unlisted int         `json:"unlisted" doc:"the number of further alerts that the monitoring tool omitted"`
	Alerts   []AlertView `json:"alerts" doc:"at most 20: firing ones first, then by severity"`
}

// AlertView is one alert of an incident.
type AlertView struct {
	Alert    site.RecordSummary `json:"alert"`
	Severity string             `json:"severity" doc:"as display text"`
	Count    int64              `json:"count" doc:"how often it was reported"`
	Start    time.Time          `json:"start"`
	End      time.Time          `json:"end,omitzero"`
}

const maxAlertsShown = 20

// CreateSourceToken replaces an alert source's token with a random one and returns it with the intake path. It stores only the token's
// hash, and clears an expiry date that has passed.
func CreateSourceToken(ctx context.Context, r *site.ReadContext, source *record.State) (SourceToken, error) {
	token := SourceToken{Path: alert.IntakePath + source.ID.String(), Token: "HA1-" + rand.Text()}
	mutations := []record.Mutation{source.SetMutation(alert.FieldToken, alert.HashToken(token.Token))}
	if until := source.Time(alert.FieldTokenUntil); !until.IsZero() && until.Before(r.AsOf) {
		mutations = append(mutations, source.SetMutation(alert.FieldTokenUntil, nil))
	}
	_, err := r.Desk.Edit(ctx, r.Actor, desk.Intent{Record: source.ID, Mutations: mutations})
	return token, err
}

// ListIncidentAlerts counts the firing and cleared alerts of an incident and of the tickets merged into it, and lists the first of
// them.
func ListIncidentAlerts(_ context.Context, r *site.ReadContext, incident *record.State) (IncidentAlerts, error) {
	view := IncidentAlerts{Alerts: []AlertView{}}
	merged, err := r.Desk.MergedFrom(incident)
	var incidents []string
	for _, state := range append(merged, incident) {
		incidents = append(incidents, state.ID.String())
	}
	view.Firing = addAlerts(r, &view, incidents, alert.Firing)
	view.Cleared = addAlerts(r, &view, incidents, alert.Cleared)
	return view, err
}

// addAlerts appends to view the alerts of the incidents that have the given status, most severe first, until it holds maxAlertsShown. It
// raises view.Unlisted to the highest count of omitted alerts among those, and returns the number of all alerts with that status.
func addAlerts(r *site.ReadContext, view *IncidentAlerts, incidents []string, status string) (count int) {
	for _, severity := range alert.Severities() {
		ids := r.Tables.For(alert.Kind).Matching(map[string][]string{
			alert.FieldIncident: incidents, trait.FieldStatus: {status}, alert.FieldSeverity: {severity.Key},
		})
		count += len(ids)
		for _, id := range ids[:min(len(ids), maxAlertsShown-len(view.Alerts))] {
			if state := r.Cache.Get(id); state != nil {
				view.Unlisted = max(view.Unlisted, int(state.Shown(alert.FieldOmitted).AsInteger()))
				view.Alerts = append(view.Alerts, AlertView{
					Alert: r.RecordSummary(id), Severity: severity.Label, Count: state.Fields[alert.FieldCount].Sum,
					Start: state.Time(trait.FieldStart), End: state.Time(trait.FieldEnd),
				})
			}
		}
	}
	return count
}
