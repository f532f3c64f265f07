package service

import (
	"bytes"
	"cmp"
	"context"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/htmldoc"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
	"holdfast/backend/site/emergencypack"
	"holdfast/backend/site/print"
)

// PackSettings holds the settings and the status of this device's emergency pack.
type PackSettings struct {
	emergencypack.Order
	Encrypted  bool      `json:"encrypted,omitempty"`
	Passphrase string    `json:"passphrase,omitempty" writeOnly:"true" doc:"at least 12 characters; unchanged if omitted. It is not stored"`
	Written    time.Time `json:"written,omitzero" readOnly:"true" doc:"when the pack was last written to the folder"`
	Trouble    i18n.Text `json:"trouble,omitzero" readOnly:"true" doc:"why the pack is out of date"`
}

// PackStatus returns the settings and status of this device's emergency pack. An error in reading them is reported in Trouble.
func PackStatus(pack *emergencypack.Writer) PackSettings {
	settings, err := pack.State()
	if err != nil {
		settings.Trouble = fault.MessageOf(err)
	}
	return PackSettings{Order: settings.Order, Encrypted: settings.Lock != nil, Written: settings.Written, Trouble: settings.Trouble}
}

// validatePackSettings checks that the site and the emergency role in the settings exist, where they are set.
func validatePackSettings(ctx context.Context, r *site.ReadContext, order emergencypack.Order) error {
	site, err := r.SiteByCode(order.Site)
	if err == nil && site == nil && order.Site != "" {
		return fault.New(
			fault.Invalid, "api.checkOrder", i18n.T("continuity.unknownSite", "No site has the code “{{.code}}”.", "code", order.Site),
		)
	}
	if err == nil && order.Role != "" {
		_, err = r.Find(ctx, plan.KindRole, order.Role)
	}
	return err
}

// EmergencyPack renders the pack's files from this device's current data.
func EmergencyPack(ctx context.Context, v *site.Services, settings emergencypack.State) (emergencypack.Files, error) {
	localizer, err := (&site.LocaleParams{Language: settings.Language, Zone: settings.Zone}).Localizer(v)
	if err != nil {
		return emergencypack.Files{}, err
	}
	return RenderPack(ctx, v.NewReadContext(), settings, localizer)
}

// RenderPack renders the emergency pack as a PDF and an HTML page. If settings.Lock is set, it returns only the page, encrypted and
// with the PDF embedded.
func RenderPack(
	ctx context.Context, r *site.ReadContext, settings emergencypack.State, localizer site.Localizer,
) (emergencypack.Files, error) {
	r = r.WithoutRestricted().NewReadContext() // whoever finds the pack can read it
	letter, err := print.For(r.Services).Letterhead(
		localizer.Text(i18n.T("continuity.emergencyPack", "Emergency pack")), settings.Site, localizer,
	)
	if err := cmp.Or(err, validatePackSettings(ctx, r, settings.Order)); err != nil {
		return emergencypack.Files{}, err
	}
	letter.Large = true
	letter.Marking = r.MissingSitesOf(nil, strings.Fields(settings.Site)).Warning(localizer.Locale)
	sheets, page := pdf.New(letter), htmldoc.New(letter)
	if letter.Marking != "" {
		page.Note(letter.Marking)
	}
	if err := (&packBuilder{ReadContext: r, order: settings.Order, localizer: localizer}).render(ctx, sheets, page); err != nil {
		return emergencypack.Files{}, err
	}
	var pdf, html bytes.Buffer
	if err := sheets.Write(&pdf); err != nil {
		return emergencypack.Files{}, err
	}
	if settings.Lock != nil {
		err = page.WriteLocked(&html, settings.Lock, pdf.Bytes())
		return emergencypack.Files{HTML: html.Bytes()}, err
	}
	err = page.Write(&html)
	return emergencypack.Files{PDF: pdf.Bytes(), HTML: html.Bytes()}, err
}

// SavePackSettings validates and saves the emergency pack's settings, including its encryption, and returns the new status.
func SavePackSettings(ctx context.Context, r *site.ReadContext, pack *emergencypack.Writer, settings PackSettings) (PackSettings, error) {
	if err := validatePackSettings(ctx, r, settings.Order); err != nil {
		return PackSettings{}, err
	}
	err := pack.Configure(ctx, settings.Order, settings.Encrypted, settings.Passphrase)
	return PackStatus(pack), err
}
