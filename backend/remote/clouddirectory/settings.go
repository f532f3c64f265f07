// Package clouddirectory reads people, groups and managed devices from Microsoft Entra ID with Intune, and from Google Workspace. It never
// writes to them. Its errors name the permission or the setting that an administrator must correct.
package clouddirectory

import (
	"net/mail"
	"regexp"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/directory"
	"holdfast/backend/remote"
)

const op = "clouddirectory"

var domainName = regexp.MustCompile(`^[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)+$`)

// setting returns a text field without the white space that copying it may have added.
func setting(directory *record.State, field string) string {
	return strings.TrimSpace(directory.Text(field))
}

// ValidateSettings checks the form of those settings of a cloud directory that are not empty.
func ValidateSettings(conn *record.State) error {
	tenant := setting(conn, connection.FieldTenant)
	if tenant != "" && uuid.Validate(tenant) != nil && !domainName.MatchString(tenant) {
		return fault.New(fault.Invalid, op, invalidTenant)
	}
	if client := setting(conn, connection.FieldClient); client != "" && uuid.Validate(client) != nil {
		return fault.New(fault.Invalid, op, invalidClient)
	}
	if written := setting(conn, directory.FieldAdministrator); written != "" {
		parsed, err := mail.ParseAddress(written)
		if err != nil || parsed.Address != written || strings.HasSuffix(written, ".gserviceaccount.com") {
			return fault.New(fault.Invalid, op, invalidAdministrator)
		}
	}
	for _, field := range []string{connection.FieldSignInURL, connection.FieldGraphURL, connection.FieldAdminAPIURL} {
		address := connection.ServiceURL(conn, field, "")
		if _, err := remote.ParseServiceURL(address); address != "" && err != nil {
			return fault.New(fault.Invalid, op, invalidAddresses)
		}
	}
	return nil
}

// checkedTrust validates a directory's settings and returns the certificates that it trusts. The sign-in address and the address in
// apiField must be set together, so that neither a secret nor a token of one cloud goes to another.
func checkedTrust(directory *record.State, apiField string) (remote.Trust, error) {
	if err := ValidateSettings(directory); err != nil {
		return remote.Trust{}, err
	}
	if (connection.ServiceURL(directory, connection.FieldSignInURL, "") == "") != (connection.ServiceURL(directory, apiField, "") == "") {
		return remote.Trust{}, fault.New(fault.Invalid, op, invalidAddresses)
	}
	return remote.NewTrust(directory.Text(connection.FieldCertificate))
}
