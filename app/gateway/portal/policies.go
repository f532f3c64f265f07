package portal

import (
	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
)

// policyView is the version of a policy that is in force. The draft is never shown.
type policyView struct {
	ID, Version  record.ID
	Title, Text  string
	Edition      string      // the version's number and date
	Acknowledged clock.Stamp // zero until the visitor has acknowledged this version
}

// policies returns the policies of which the visitor is a required reader.
func (v *visit) policies() (all []policyView) {
	for _, policy := range governanceservice.PoliciesFor(v.records, v.person.ID) {
		version := governance.CurrentPolicyVersion(policy)
		view := policyView{ID: policy.ID, Version: version.ID, Title: policy.Text(trait.FieldTitle), Edition: v.Localize(i18n.T(
			"portal.policyVersion", "Version {{.number}}, published on {{.date}}", "number",
			len(policy.Fields[governance.FieldVersions].Items), "date", v.Locale.Date(version.When().Time().In(v.zone())),
		))}
		view.Text, _ = trait.SplitComment(version.Value)
		if at, read := governance.Acknowledgements(policy)[v.person.ID]; read {
			view.Acknowledged = clock.At(at)
		}
		all = append(all, view)
	}
	return all
}

// requestedPolicy returns the policy whose id is in the URL, or nil unless the visitor is one of its required readers.
func (v *visit) requestedPolicy() *policyView {
	for _, policy := range v.policies() {
		if policy.ID.String() == v.r.PathValue("id") {
			return &policy
		}
	}
	return nil
}

// policyListPage lists the policies that apply to the visitor.
func (v *visit) policyListPage() error {
	return v.render("policies", v.Localize(i18n.T("portal.policies", "Policies")), v.policies())
}

// policyPage shows a policy, with a button to acknowledge it unless the visitor has done so.
func (v *visit) policyPage() error {
	policy := v.requestedPolicy()
	if policy == nil {
		return errPageNotFound
	}
	return v.render("policy", policy.Title, policy)
}

// submitAcknowledgement records that the visitor has read a policy. If another version has been published since they opened it, it shows
// that one instead.
func (v *visit) submitAcknowledgement() error {
	policy := v.requestedPolicy()
	switch {
	case policy == nil:
		return errPageNotFound
	case policy.Version.String() != v.FormValue("version"):
		v.ErrorMessage = i18n.T("portal.policyOutdated", "A new version of this policy has been published. Please read it and confirm again.")
		return v.policyPage()
	case policy.Acknowledged == 0:
		entry := record.Mutation{
			Op: record.OpAppend, Record: policy.ID, Field: governance.FieldAcknowledgements, By: v.person.ID,
			Item: uuid.NewSHA1(v.person.ID, policy.Version[:]), Value: governance.AcknowledgementEntry(policy.Version),
		}
		draft := desk.SystemDraft(v.records.Get(policy.ID).Space, desk.ActionPortal, []record.Mutation{entry})
		if err := v.save([]record.Draft{draft}, nil); err != nil {
			return err
		}
	}
	return v.redirect("policies/" + policy.ID.String() + "?sent=policy")
}
