package cluster

import (
	"context"
	"os"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// Rename changes the name in a device's record, which is the name that is shown. Its certificate keeps the name that it was enrolled
// with.
func (s *Service) Rename(ctx context.Context, id, name string) error {
	const op = "program.Rename"
	state, err := s.deviceToManage(ctx, op, id)
	if err != nil {
		return err
	}
	if name, err = ParseDeviceName(name); err != nil {
		return err
	}
	if name == "" {
		return fault.New(fault.Invalid, op, i18n.T("cluster.nameRequired", "Enter a name for the device."))
	}
	if state.Shown(identity.FieldTitle).AsText() == name {
		return nil
	}
	_, err = s.replica.Desk.Edit(ctx, s.replica.operator(ctx), desk.Intent{
		Record: state.ID, Action: "rename", Mutations: []record.Mutation{state.SetMutation(identity.FieldTitle, record.Text(name))},
	})
	return err
}

// ParseDeviceName trims a device name that a person typed. It fails with fault.Invalid if the name is too long.
func ParseDeviceName(typed string) (string, error) {
	name := strings.TrimSpace(typed)
	if len(name) > limit.NameBytesMax {
		return "", fault.New(
			fault.Invalid, "program.deviceNamed",
			i18n.T("cluster.nameTooLong", "This name is too long for a device. Choose a shorter one."),
		)
	}
	return name, nil
}

// DefaultDeviceName returns the computer's host name, or a placeholder if it has none.
func DefaultDeviceName() string {
	name, err := os.Hostname()
	if err != nil || name == "" {
		return "This device"
	}
	return name
}
