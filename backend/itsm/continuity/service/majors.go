package service

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change/changeconfig"
	"holdfast/backend/itsm/continuity/continuityconfig"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/site"
)

// OpenMajor is a major incident with its next deadlines.
type OpenMajor struct {
	Major     site.RecordSummary `json:"major"`
	UpdateDue time.Time          `json:"updateDue,omitzero"`
	NoUpdates bool               `json:"noUpdates,omitempty" doc:"no status update has been posted yet; the first is due on acceptance"`
	ReviewDue time.Time          `json:"reviewDue,omitzero"`
	Yours     bool               `json:"yours" doc:"you lead it, or are responsible for communication while it is active"`
}

// OpenMajorView returns a major incident's summary, the deadlines of its next update and its review, and whether it is the user's
// responsibility.
func OpenMajorView(r *site.ReadContext, state *record.State) OpenMajor {
	published, declarations := r.Config.Published(), Declarations(r.Cache, state)
	view := OpenMajor{
		Major: r.RecordSummary(state.ID), NoUpdates: major.LastUpdate(declarations).IsZero(),
		UpdateDue: continuityconfig.MajorIncidentRules(published.Configuration()).UpdateDue(state, declarations),
	}
	if resolved := major.InStateSince(state, major.Resolved); !resolved.IsZero() {
		view.ReviewDue = changeconfig.Rules(published.Configuration()).ReviewDue(resolved)
	}
	hasRole := func(role string) bool {
		return slices.ContainsFunc(declarations, func(s *record.State) bool {
			return s.Ref(role) == r.Actor.Person && (s.ID == state.ID || s.Text(trait.FieldStatus) != major.Rejected)
		})
	}
	view.Yours = hasRole(major.FieldLead) || hasRole(major.FieldCommunication) && !view.UpdateDue.IsZero()
	return view
}

// MajorUpdateRequest is a status update to send for a major incident.
type MajorUpdateRequest struct {
	Text    string `json:"text"`
	Callers bool   `json:"callers,omitempty" doc:"send it as a reply on the ticket and all its open child tickets"`
	Public  bool   `json:"public,omitempty" doc:"publish it on the status page"`
	Heading string `json:"heading,omitempty" doc:"the title of the outage that the first public update creates; defaults to the service's name"`
	Others  string `json:"others,omitempty" doc:"the people whom you informed directly, and how"`
}

// SendMajorUpdate records a status update on a major incident. On request, it also sends the update to the requesters and publishes it
// on the status page.
func SendMajorUpdate(ctx context.Context, r *site.ReadContext, state *record.State, in MajorUpdateRequest) (site.RecordView, error) {
	update := MajorUpdate{
		Update:       major.Update{Text: in.Text, Public: in.Public, Others: in.Others},
		ToRequesters: in.Callers, Heading: in.Heading,
		Next: r.AsOf.Add(continuityconfig.MajorIncidentRules(r.Config.Published().Configuration()).Interval(state)),
	}
	if err := postMajorUpdate(ctx, r.Desk, r.Actor, state, update); err != nil {
		return site.RecordView{}, err
	}
	return r.RecordResponse(r.Store.View(state.ID))
}
