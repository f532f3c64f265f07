package cluster

import (
	"context"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/storewatch"
)

// clonesReportedKey is the metadata key of the number of quarantined edits that were reported already.
const clonesReportedKey = "copies/told"

// reportClones marks a device's record once this replica holds edits that two copies of the device wrote under the same id. Often only
// the copy notices, and the mark lets administrators see it everywhere.
func (r *Replica) reportClones(ctx context.Context) error {
	count := r.Store.QuarantineCount()
	if reported, err := storewatch.Progress(r.Store, clonesReportedKey); err != nil || reported >= count {
		return err
	}
	quarantined, err := r.Store.Quarantine(ctx)
	if err != nil {
		return err
	}
	seen := map[record.DeviceID]bool{}
	for _, q := range quarantined {
		device := q.Edit.Device
		if seen[device] || q.FollowsErasure {
			continue
		}
		seen[device] = true
		state, err := r.Store.View(identity.DeviceRecord(device))
		if err != nil {
			return err
		}
		if state == nil || state.Shown(identity.FieldCopied).AsFlag() {
			continue
		}
		_, err = r.Desk.Edit(ctx, r.Maintainer(), desk.Intent{Record: state.ID, Action: "note_copy", Mutations: []record.Mutation{{
			Op: record.OpSet, Field: identity.FieldCopied, Value: record.Flag(true), Seen: state.SeenIn(identity.FieldCopied),
		}}})
		if err != nil {
			return err
		}
	}
	return storewatch.SetProgress(ctx, r.Store, clonesReportedKey, count)
}

// cloneChecks returns a warning for each cloned device that is not revoked. People who may not revoke devices are warned only about
// this one.
func (s *Service) cloneChecks() ([]site.Check, error) {
	replica, seesAll := s.replica, true
	if person := replica.Actor().Person; person != (record.ID{}) {
		may, err := replica.Desk.May(person, []string{policy.DeviceRevoke})
		if err != nil {
			return nil, err
		}
		seesAll = may[policy.DeviceRevoke]
	}
	rows, err := replica.deviceRows()
	if err != nil {
		return nil, err
	}
	var checks []site.Check
	for _, row := range rows {
		mine := record.DeviceID(row.ID) == replica.device.ID()
		state, err := replica.Store.View(row.ID)
		switch {
		case err != nil:
			return nil, err
		case !mine && !seesAll, state == nil, !state.Shown(identity.FieldCopied).AsFlag(), len(state.Shown(identity.FieldRevoked)) > 0:
		default:
			checks = append(checks, cloneCheck(&row, mine))
		}
	}
	return checks, nil
}

// cloneCheck returns the warning that two copies of a device wrote under one id. mine selects the wording for this device itself.
func cloneCheck(device *query.Row, mine bool) site.Check {
	if mine {
		return site.Check{
			Name:  "copied",
			About: device.Title,
			Sentence: i18n.T(
				"cluster.ownClone",
				"This device's data was copied or restored while another copy of it was in use. No data was lost. Use only one of the two copies.",
			),
		}
	}
	return site.Check{
		Name:  "device_copied",
		About: device.Title,
		Sentence: i18n.T(
			"cluster.clone",
			"Two copies of the device {{.device}} saved edits under the same identity. No data was lost. If both are in use, let one of them join again as a new device.",
			"device", device.Title,
		),
	}
}
