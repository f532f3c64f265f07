package clouddirectory

import "holdfast/backend/core/i18n"

// The providers, as messages name them.
const (
	microsoft = "Microsoft Graph"
	google    = "Google Workspace"
)

// privileges names what the Google administrator's role must allow for each scope.
var privileges = map[string]string{
	userScope: "Users > Read", groupScope: "Groups > Read", chromeScope: "Manage ChromeOS Devices", mobileScope: "Mobile Device Management",
}

var (
	invalidTenant = i18n.T(
		"clouddirectory.invalidTenant",
		"“Tenant ID” must be the Directory (tenant) ID from the app registration's overview, or a domain such as example.onmicrosoft.com.",
	)
	invalidClient = i18n.T(
		"clouddirectory.invalidClient",
		"“Client ID” must be a GUID. Copy the Application (client) ID from the app registration's overview.",
	)
	invalidAdministrator = i18n.T(
		"clouddirectory.invalidAdministrator",
		"“Administrator email” must be the address of a Google Workspace administrator, not that of the service account.",
	)
	invalidAddresses = i18n.T(
		"clouddirectory.invalidAddresses",
		"Enter both the sign-in address and the Graph or Admin SDK address, each starting with https://, or leave both empty.",
	)
	invalidKey = i18n.T(
		"clouddirectory.invalidKey",
		"This is not the JSON key of a Google service account. Paste the whole content of the key file.",
	)
	scopeGroupMissing = i18n.T(
		"clouddirectory.scopeGroupMissing",
		"The group in “Limit to group” does not exist, or its name is not unique, so nothing was changed. Enter its ID or email address.",
	)
	orgUnitEmpty = i18n.T(
		"clouddirectory.orgUnitEmpty",
		"Google Workspace has no users in the unit in “Limit to organisational unit”, so nothing was changed. Enter its full path, such as /Staff/Berlin.",
	)
	microsoftSignInRefused = i18n.T(
		"clouddirectory.microsoftSignInRefused",
		"Microsoft Entra ID did not issue an access token. Check “Tenant ID” and “Client ID”, and enter the client secret again.",
	)
	googleSignInRefused = i18n.T(
		"clouddirectory.googleSignInRefused",
		"Google did not issue an access token. Check that “Administrator email” names an active user, and that the service account exists and is enabled.",
	)
	intuneUnlicensed = i18n.T(
		"clouddirectory.intuneUnlicensed",
		"The tenant has no active Intune licence, so no devices were read. Add a licence, or turn off “Import Intune devices”.",
	)
	adminAPIDisabled = i18n.T(
		"clouddirectory.adminAPIDisabled",
		"The Admin SDK API is not enabled. Enable it in the Google Cloud project of the service account.",
	)
)

func permissionMissing(permission string) i18n.Text {
	return i18n.T(
		"clouddirectory.permissionMissing",
		"The app registration lacks the Microsoft Graph application permission {{.permission}}. Add it under API permissions, and grant admin consent.",
		"permission", permission,
	)
}

func scopeMissing(scope string) i18n.Text {
	return i18n.T(
		"clouddirectory.scopeMissing",
		"The service account lacks the scope {{.scope}}. In the Google Admin console, add it to the account's domain-wide delegation. That can take up to 24 hours to apply.",
		"scope", scope,
	)
}

func privilegeMissing(privilege string) i18n.Text {
	return i18n.T(
		"clouddirectory.privilegeMissing",
		"The user in “Administrator email” lacks the privilege “{{.privilege}}”. In the Google Admin console, assign an admin role that has it for the whole organisation.",
		"privilege", privilege,
	)
}

func throttled(provider string) i18n.Text {
	return i18n.T(
		"clouddirectory.throttled",
		"{{.provider}} is throttling requests. Holdfast waits as long as it asks, and then continues.",
		"provider", provider,
	)
}

func unavailable(provider string) i18n.Text {
	return i18n.T(
		"clouddirectory.unavailable",
		"{{.provider}} is temporarily unavailable. Holdfast keeps trying.",
		"provider", provider,
	)
}

func noValidResponse(provider string) i18n.Text {
	return i18n.T(
		"clouddirectory.noValidResponse",
		"{{.provider}} is not responding, or its response is invalid. Check the directory's addresses, and the firewall and proxy of the sync nodes.",
		"provider", provider,
	)
}

// IsThrottling reports whether one of Messages says that the provider has only asked for a pause.
func IsThrottling(message i18n.Text) bool { return message.ID() == throttled("").ID() }

// Messages returns this package's messages with every argument that they can have, so that a stored error can be translated.
func Messages() []i18n.Text {
	all := []i18n.Text{
		invalidTenant, invalidClient, invalidAdministrator, invalidAddresses, invalidKey, scopeGroupMissing, orgUnitEmpty,
		microsoftSignInRefused, googleSignInRefused, intuneUnlicensed, adminAPIDisabled,
		permissionMissing(userPermission), permissionMissing(groupPermission), permissionMissing(devicePermission),
	}
	for scope, privilege := range privileges {
		all = append(all, scopeMissing(scope), privilegeMissing(privilege))
	}
	for _, provider := range []string{microsoft, google} {
		all = append(all, throttled(provider), unavailable(provider), noValidResponse(provider))
	}
	return all
}
