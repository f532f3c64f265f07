package access

import (
	"net/url"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
)

// Fields of the portal, besides those in package connection. Browser access has FieldDirectory too.
const (
	FieldColour    = "house_colour"
	FieldDomains   = "house_domains"
	FieldNoLinks   = "no_mail_links"
	FieldDirectory = "portal_directory"
)

func portalKind() record.Kind {
	return connection.Define(connection.KindPortal, "Portal", connection.ServerFields(), []record.Definition{
		{Name: connection.FieldURL, Label: "Address (URL)", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldColour, Label: "Colour", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldDomains, Label: "Company email domains", Rule: record.RuleSet, Type: record.TypeText},
		{Name: FieldNoLinks, Label: "Disable sign-in by email", Rule: record.RuleRegister, Type: record.TypeFlag},
		{
			Name: FieldDirectory, Label: "Directory for sign-in", Rule: record.RuleRegister, Type: record.TypeRef,
			Target: connection.KindDirectory,
		},
		{Name: connection.FieldIssuer, Label: "OIDC issuer", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: connection.FieldClient, Label: "Client ID", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: connection.FieldSite, Label: "Target site", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Site},
	})
}

// PortalPath is the URL path at which a gateway serves the portal.
const PortalPath = "/portal/"

// PortalHeader marks the portal's pages, which tells them from those of another server at its address.
const PortalHeader = "Holdfast-Portal"

// PortalAddress returns a portal's public URL, ending in PortalPath, or "" if no valid address is set.
func PortalAddress(portal *record.State) string {
	written := portal.Text(connection.FieldURL)
	if !strings.Contains(written, "://") {
		written = "https://" + written
	}
	address, err := url.Parse(written)
	if err != nil || address.Host == "" {
		return ""
	}
	return address.Scheme + "://" + address.Host + PortalPath
}
