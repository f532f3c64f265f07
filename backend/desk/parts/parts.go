// Package parts assembles a desk with the parts that every program needs.
package parts

import (
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/desk/merging"
	"holdfast/backend/desk/offline"
	"holdfast/backend/desk/restriction"
)

// NewDesk returns a desk whose modules are its own parts, followed by those of the configuration. It fails as desk.New does.
func NewDesk(c desk.Config) (*desk.Desk, error) {
	own := []desk.Module{restriction.Module(), approvals.Module(), erasure.Module(), merging.Module(), offline.Module()}
	c.Modules = append(own, c.Modules...)
	return desk.New(c)
}
