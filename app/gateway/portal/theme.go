package portal

import (
	"cmp"
	"fmt"

	"holdfast/app/gateway/htmlpage"
	"holdfast/backend/format/branding"
	mailservice "holdfast/backend/itsm/mail/service"
)

// The backgrounds with the least contrast to an accent in each colour scheme. No background in frontend/portal/styles has less.
var (
	darkestLightBackground = branding.Colour{R: 0xe0, G: 0xe0, B: 0xe0}
	lightestDarkBackground = branding.Colour{R: 0x3c, G: 0x3c, B: 0x3c}
)

// Brand returns the organisation's name, colour and logo.
func (v *visit) Brand() branding.Branding {
	return mailservice.Branding(v.services.Config.Published().Configuration(), v.records)
}

// themeStylesheet serves the organisation's colour as a style sheet.
func (v *visit) themeStylesheet() error {
	htmlpage.ServeRevalidated(v.w, v.r, "colour.css", []byte(themeRules(v.Brand())))
	return nil
}

// themeRules returns the custom properties that depend on the branding: the colour itself, the text on it, and a shade of it that is
// readable as text in each colour scheme.
func themeRules(brand branding.Branding) string {
	backdrop := cmp.Or(brand.Logo, &branding.Logo{Backdrop: branding.White}).Backdrop
	return fmt.Sprintf(
		":root { --brand: %s; --on-brand: %s; --accent-light: %s; --accent-dark: %s; --logo-backdrop: %s; }\n",
		brand.Colour.Hex(), brand.Colour.Text().Hex(), brand.Colour.ReadableOn(darkestLightBackground).Hex(),
		brand.Colour.ReadableOn(lightestDarkBackground).Hex(), backdrop.Hex(),
	)
}

// logo serves the organisation's logo, or fails with errPageNotFound if it has none.
func (v *visit) logo() error {
	logo := v.Brand().Logo
	if logo == nil {
		return errPageNotFound
	}
	v.w.Header().Set("Content-Type", logo.Media)
	htmlpage.ServeRevalidated(v.w, v.r, "logo", logo.Content)
	return nil
}
