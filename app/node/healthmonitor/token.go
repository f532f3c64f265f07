package healthmonitor

import (
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/record"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/site"
)

// tokenPrefix tells a metrics token from Holdfast's other secrets.
const tokenPrefix = "HM1-"

// hashToken returns the stored form of a token. Tokens are random, so an unsalted hash reveals nothing.
func hashToken(token string) record.Value {
	hash := sha256.Sum256([]byte(token))
	return record.Text(hex.EncodeToString(hash[:]))
}

// storeToken replaces the hash of the metrics token in the name of the request's actor. A nil hash revokes the token.
func (m *Monitor) storeToken(ctx context.Context, hash record.Value) error {
	actor, err := m.Cluster.Operator(ctx)
	if err != nil {
		return err
	}
	state, err := m.Env.Store.View(clusterrecovery.ClusterID)
	if err != nil {
		return err
	}
	if state == nil { // creating the record here could collide with the edit that stores the first recovery key
		return fault.New(fault.Conflict, "healthmonitor.storeToken", i18n.T(
			"health.tokenNeedsKey", "The cluster is not fully set up yet. Run “holdfast recovery-key” on a node first.",
		))
	}
	state, err = m.Env.Desk.Edit(ctx, actor, desk.Intent{
		Record: state.ID, Mutations: []record.Mutation{state.SetMutation(clusterrecovery.FieldMetricsToken, hash)},
	})
	if err == nil && len(hash) > 0 {
		site.NoteIssued(ctx, m.Env.Desk, state.Origin(clusterrecovery.FieldMetricsToken))
	}
	return err
}

// authorize fails with fault.Forbidden unless token is the committed metrics token. Anybody could have written a tentative one.
func (m *Monitor) authorize(token string) error {
	state, err := m.Env.Store.Committed(clusterrecovery.ClusterID)
	if err != nil {
		return err
	}
	if state == nil || subtle.ConstantTimeCompare(state.Shown(clusterrecovery.FieldMetricsToken), hashToken(token)) != 1 {
		return fault.New(fault.Forbidden, "healthmonitor.authorize", i18n.T(
			"health.invalidToken",
			"The metrics token is missing or not valid. Create one with “holdfast health token”, and send it as a bearer token.",
		))
	}
	return accessservice.UseToken(m.Env.Desk, state)
}
