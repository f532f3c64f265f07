package service

import (
	"cmp"

	"holdfast/backend/format/pdf"
	"holdfast/backend/site"
)

// BrandLetterhead gives a document the logo and colour of the emails and the portal.
func BrandLetterhead(v *site.Services, letterhead *pdf.Options) {
	brand := Branding(v.Config.Published().Configuration(), v.Desk.Records())
	letterhead.Organisation, letterhead.Logo, letterhead.Colour = cmp.Or(letterhead.Organisation, brand.Name), brand.Logo, &brand.Colour
}
