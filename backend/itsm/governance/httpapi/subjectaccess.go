package httpapi

import (
	"cmp"
	"context"
	"io"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/engine/audit"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
)

// givenOut is the answer to somebody who asks what is kept of them: why and for how long, and then each place.
func givenOut(ctx context.Context, r *api.Reading, in *personalInput, reader api.Localizer) (*huma.StreamResponse, error) {
	s, err := seek(ctx, r, in, reader)
	if err != nil {
		return nil, err
	}
	b := &binding{Reading: r, reader: reader}
	b.Title, b.Language, b.Notes = reader.Translate("Personal data"), in.Language, []string{reader.DateTime(r.AsOf)}
	b.purposes()
	b.Begin(cmp.Or(r.Desk.NameOf(s.person), strings.Join(s.found.Names, ", ")))
	for rest := s.found.Places; len(rest) > 0; {
		count := 1
		for count < len(rest) && rest[count].Record.ID == rest[0].Record.ID {
			count++
		}
		b.places(rest[:count])
		rest = rest[count:]
	}
	return api.Download("text/html", "personal-data.html", func(_ context.Context, w io.Writer) error { return b.Write(w) }), nil
}

// purposes adds the register of processing, as far as article 15 of the GDPR asks for it.
func (b *binding) purposes() {
	kind, _ := b.Kinds.Kind(governance.KindProcessing)
	for i, activity := range b.Shelf.All(governance.KindProcessing, nil) {
		if i == 0 {
			b.Begin(b.reader.Translate("What data is kept for"))
		}
		sheet := audit.Sheet{Title: activity.Text(trait.FieldTitle)}
		for _, name := range []string{governance.FieldPurpose, governance.FieldSubjects, governance.FieldData, governance.FieldRecipients, governance.FieldKeptFor} {
			field, _ := kind.Field(name)
			sheet.Say(b.reader.Translate(field.Label), activity.Text(name))
		}
		b.Add(sheet)
	}
}

// places adds those of one record.
func (b *binding) places(all []PersonalPlace) {
	sheet := audit.Sheet{Title: api.JoinNonEmpty(" ", all[0].Record.Number, all[0].Record.Title)}
	sheet.Say(b.reader.Translate("Created"), b.reader.DateTime(all[0].created))
	for _, place := range all {
		switch label := b.reader.Translate(place.Label); {
		case place.How == "former":
			sheet.Say(b.reader.Translatef("%s, formerly", label), place.Text)
		case place.How == "unread":
			sheet.Say(b.reader.Translate("File that could not be searched, not enclosed"), place.Text)
		case place.file != nil:
			sheet.Files = append(sheet.Files, b.enclosed(*place.file))
		default:
			sheet.Say(label, place.Text)
		}
	}
	b.Add(sheet)
}
