package service

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/change"
	"holdfast/backend/site"
)

// BuildNotice collects the facts for a change notice. It names the impacted services that are live or listed in the change, or else the
// change's assets.
func BuildNotice(v *site.Services, state *record.State, localizer site.Localizer) *change.Notice {
	at := func(field string) string {
		instant := state.Shown(field).AsInstant().Time()
		return localizer.DateTimeWithZone(instant)
	}
	notice := &change.Notice{
		State: state.Shown(trait.FieldStatus).AsText(), CloseCode: state.Shown(change.FieldClosureCode).AsText(),
		Title: state.Shown(trait.FieldTitle).AsText(), Reason: state.Shown(change.FieldReason).AsText(),
		Start: at(trait.FieldStart), End: at(trait.FieldEnd), Outage: state.Shown(change.FieldOutage).AsFlag(),
		Contact: v.Desk.NameOf(cmp.Or(state.Shown(trait.FieldOwner).AsRef(), state.Shown(change.FieldImplementer).AsRef())),
	}
	named := state.Refs(change.FieldServices)
	touched := v.Refs(slices.DeleteFunc(ImpactedRecords(v, state), func(id record.ID) bool {
		impacted := v.RecordSummary(id)
		return impacted.Kind != catalog.Service || impacted.Status != catalog.StageLive && !slices.Contains(named, id)
	}))
	if len(touched) == 0 {
		touched = v.Refs(state.Refs(change.FieldAssets))
	}
	for _, ref := range touched {
		notice.Affected = append(notice.Affected, ref.Title)
	}
	slices.Sort(notice.Affected)
	return notice
}

// NoticeRecipients returns the people to notify of a change: its watchers, and the users, owners and deputies of the impacted assets and
// services. The actor, inactive people and those who may not read the change are left out.
func NoticeRecipients(v *site.Services, state *record.State) ([]*record.State, error) {
	ids := state.Refs(trait.FieldWatchers)
	for _, id := range ImpactedRecords(v, state) {
		impacted, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if impacted != nil {
			ids = append(
				ids, impacted.Shown(asset.FieldUser).AsRef(), impacted.Shown(trait.FieldOwner).AsRef(),
				impacted.Shown(catalog.FieldDeputy).AsRef(),
			)
		}
	}
	seen := map[record.ID]bool{{}: true, v.Actor.Person: true}
	var affected []*record.State
	for _, id := range ids {
		if seen[id] {
			continue
		}
		seen[id] = true
		person, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if person != nil && identity.IsActive(person) && identity.MayRead(v.Desk.Views(), id, state) {
			affected = append(affected, person)
		}
	}
	return affected, nil
}
