package service

import (
	"context"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/update"
)

// ReportVersion saves a desktop's version in its own record, in its owner's name, unless the record has it. It does nothing until the
// organisation has an update, because nobody follows a rollout before that, and the report is one more unsynced edit.
func ReportVersion(ctx context.Context, d *desk.Desk, device record.DeviceID, version string) error {
	records := d.Records()
	state := records.Get(identity.DeviceRecord(device))
	if state == nil || update.VersionNumber(version) == "" || state.Text(identity.FieldVersion) == version {
		return records.Err()
	}
	owner := state.Ref(identity.FieldPerson)
	if owner == (record.ID{}) || len(records.Find(update.Kind, nil)) == 0 {
		return records.Err()
	}
	report := state.SetMutation(identity.FieldVersion, record.Text(version))
	_, err := d.Edit(ctx, desk.Actor{Person: owner}, desk.Intent{
		Record: state.ID, Action: "note_version", Mutations: []record.Mutation{report},
	})
	return err
}

// isVersionReport reports whether a mutation of a device sets a version number and nothing else.
func isVersionReport(m *record.Mutation) bool {
	return m.Field == identity.FieldVersion && m.Op == record.OpSet && len(m.With) == 0 && update.VersionNumber(m.Value.AsText()) != ""
}

// guardVersionReport requires the usual permission for devices from anybody who reports the version of a device that is not theirs.
func guardVersionReport(c *desk.GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		if !isVersionReport(&c.Mutations[i]) {
			continue
		}
		device, err := c.Reader.Committed(c.Mutations[i].Record)
		if err != nil {
			return nil, err
		}
		if device == nil || device.Kind != identity.Device || device.Ref(identity.FieldPerson) == c.Author {
			continue
		}
		roles, err := desk.RolesOf(c.Reader, c.Author)
		if err != nil {
			return nil, err
		}
		if decision := c.Desk.Rulebook().Policy.May(roles, policy.DeviceInvite); !decision.Allowed {
			return desk.Forbidden(decision.Reason), nil
		}
	}
	return nil, nil
}
