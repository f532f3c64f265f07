package httpapi

import (
	"cmp"
	"context"
	"net/http"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type policyReadInput struct {
	web.ByID
	Body struct {
		Version string `json:"version" doc:"the id of the version that was read"`
	}
}

// registerPolicies adds the routes that return a policy's versions and readers, publish a version, and record that the user has read one.
func (s routes) registerPolicies(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/policies/{id}", "get-policy", "Get the versions and readers of a policy",
		web.WithID(s.Server, governanceservice.GetPolicy),
	)
	web.Handle(
		router, http.MethodPost, "/policies/{id}/versions", "publish-policy", "Publish the draft of a policy",
		web.WithID(s.Server, governanceservice.PublishPolicy),
	)
	web.Handle(
		router, http.MethodPost, "/policies/{id}/readings", "read-policy", "Confirm that you have read a version",
		web.WithReadContext(s.Server, acknowledgePolicy),
	)
}

// acknowledgePolicy records that the user has read a policy. It fails with fault.Conflict unless the named version is the one in force.
func acknowledgePolicy(ctx context.Context, r *site.ReadContext, in *policyReadInput) (site.RecordView, error) {
	state, err := r.Find(ctx, governance.KindPolicy, in.ID)
	if err != nil || governance.CurrentPolicyVersion(state).ID.String() != in.Body.Version {
		return site.RecordView{}, cmp.Or[error](
			err,
			fault.New(
				fault.Conflict, "api.confirmPolicy",
				i18n.T(
					"governance.policyVersionOutdated",
					"A different version of this policy is now active. Read that version before you confirm.",
				),
			),
		)
	}
	return r.RecordResponse(r.Desk.AppendEntry(
		ctx, r.Actor, state, governance.FieldAcknowledgements, governance.AcknowledgementEntry(governance.CurrentPolicyVersion(state).ID),
	))
}
