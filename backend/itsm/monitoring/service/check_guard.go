package service

import (
	"net/url"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/monitoring/check"
)

// refusePasswordInAddress runs on the author's device, because even a refused edit would take the password to every other one.
func refusePasswordInAddress(c *desk.GuardContext) (*record.Reason, error) {
	for _, values := range c.Values() {
		if address, err := url.Parse(strings.TrimSpace(values[check.FieldTarget].AsText())); err == nil && address.User != nil {
			return desk.Invalid(i18n.T(
				"monitoring.passwordInAddress",
				"Every device can read a check's address. Remove the user name and password, and check a page that needs no sign-in.",
			)), nil
		}
	}
	return nil, nil
}
