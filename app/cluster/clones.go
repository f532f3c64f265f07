package cluster

import (
	"context"

	"holdfast/app/api"
	"holdfast/app/storewatch"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
)

// copiesTold names the note of how many edits that lost their ids were told of.
const copiesTold = "copies/told"

// tellCopies notes on a device's record that two copies of it wrote under one id, as soon as this replica holds what both wrote. So the administrators learn of
// it wherever they work: often the copy is the only one that ever sees it.
func (s *Replica) tellCopies(ctx context.Context) error {
	count := s.Store.SetAside()
	if told, err := storewatch.Progress(s.Store, copiesTold); err != nil || told >= count {
		return err
	}
	aside, err := s.Store.Quarantine(ctx)
	if err != nil {
		return err
	}
	seen := map[record.DeviceID]bool{}
	for _, q := range aside {
		device := q.Edit.Device
		if seen[device] {
			continue
		}
		seen[device] = true
		state, err := s.Store.View(identity.DeviceRecord(device))
		if err != nil {
			return err
		}
		if state == nil || state.Shown(identity.FieldCopied).AsFlag() {
			continue
		}
		_, err = s.Desk.Change(ctx, s.Maintainer(), desk.Intent{Record: state.ID, Action: "note_copy", Mutations: []record.Mutation{{
			Op: record.OpSet, Field: identity.FieldCopied, Value: record.Flag(true), Seen: state.SeenIn(identity.FieldCopied),
		}}})
		if err != nil {
			return err
		}
	}
	return storewatch.SetProgress(ctx, s.Store, copiesTold, count)
}

// copies says of which devices there are two copies: to who may shut devices out of all, to everybody of this one.
func (sh Admin) copies() ([]api.Check, error) {
	s, everywhere := sh.replica, true
	if person := s.Actor().Person; person != (record.ID{}) {
		may, err := s.Desk.May(person, []string{policy.DeviceRevoke})
		if err != nil {
			return nil, err
		}
		everywhere = may[policy.DeviceRevoke]
	}
	rows, err := s.everyDevice()
	if err != nil {
		return nil, err
	}
	var checks []api.Check
	for _, row := range rows {
		mine := record.DeviceID(row.ID) == s.device.ID()
		state, err := s.Store.View(row.ID)
		switch {
		case err != nil:
			return nil, err
		case !mine && !everywhere, state == nil, !state.Shown(identity.FieldCopied).AsFlag(), len(state.Shown(identity.FieldRevoked)) > 0:
		default:
			checks = append(checks, copyCheck(&row, mine))
		}
	}
	return checks, nil
}

func copyCheck(device *query.Row, mine bool) api.Check {
	if mine {
		return api.Check{
			Name:     "copied",
			About:    device.Title,
			Sentence: "This device's data was copied or restored while another copy of it was in use. Nothing is lost; use only one of the two.",
		}
	}
	return api.Check{
		Name:     "device_copied",
		About:    device.Title,
		Sentence: "Two copies of the device " + device.Title + " wrote under one name. Nothing is lost; if both are in use, let one of them join anew.",
	}
}
