package service

import (
	"cmp"

	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/format/branding"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailconfig"
)

// Branding returns the organisation's branding. Without a name of its own it has the letterhead's, and without a colour the portal's.
func Branding(c *config.Configuration, records *desk.RecordCache) branding.Branding {
	return CompleteBranding(mailconfig.Branding(c), c, records)
}

// CompleteBranding is like Branding, for settings that may not be published yet.
func CompleteBranding(settings mailconfig.Settings, c *config.Configuration, records *desk.RecordCache) branding.Branding {
	brand := branding.Branding{Name: cmp.Or(settings.Name, c.Letterhead.Organisation), Colour: branding.DefaultColour, Logo: settings.Logo}
	if settings.Colour != nil {
		brand.Colour = *settings.Colour
		return brand
	}
	for _, portal := range records.Find(connection.KindPortal, nil) {
		if colour, valid := branding.ParseColour(portal.Text(access.FieldColour)); valid && connection.IsActive(portal) {
			brand.Colour = colour
			break
		}
	}
	return brand
}
