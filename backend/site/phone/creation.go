package phone

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// PhoneCreationInput is what a person entered into a phone's form for a new record.
type PhoneCreationInput struct {
	Fields map[string]any `json:"fields" doc:"values by field"`
	Photos []PhonePhoto   `json:"photos,omitempty" maxItems:"10"`

	Currency string `json:"currency,omitempty" doc:"the currency that the author saw next to amounts"`
}

// ParseCreation converts the input of a form that offers the given fields and all custom ones. The services that it returns still know
// the custom fields that were removed while the phone was offline.
func ParseCreation(
	v *site.Services, action Action, kindName string, offered []string, in *PhoneCreationInput,
) (*site.Services, desk.Creation, error) {
	offline := v
	for name := range in.Fields {
		if !slices.Contains(offered, name) && !strings.HasPrefix(name, record.CustomFieldPrefix) {
			return nil, desk.Creation{}, ErrNotOnPhone()
		}
		kind, _ := offline.Desk.Kinds().Kind(kindName)
		offline = offline.WithDesk(desk.WithEarlierField(offline.Desk, kind, name))
	}
	kind, _ := offline.Kinds.Kind(kindName)
	c := desk.Creation{ID: action.Record, Kind: kindName, Fields: map[string]record.Value{}}
	needed, err := needsSeenCurrency(v, kind, &record.State{Kind: kindName}, in.Currency, slices.Collect(maps.Keys(in.Fields))...)
	if needed {
		c.Fields[record.FieldCurrency] = record.Text(in.Currency)
	}
	if err == nil {
		err = site.SetCreationFields(offline, &c, in.Fields)
	}
	return offline, c, err
}

// Create creates a record with its photos in one edit, because the author may be unable to edit it afterwards, for example if it
// is restricted. It fails with CodeUploadIncomplete if the record may be created but a photo has not arrived yet.
func Create(ctx context.Context, v *site.Services, c desk.Creation, photos []PhonePhoto) error {
	draft, _, err := v.Desk.CreationDraft(v.Actor, c)
	if err == nil {
		err = v.Desk.CheckLocally("api.createFromPhone", draft)
	}
	if err != nil {
		return errors.Join(err, UploadsOf(v).abandonPhotos(photos))
	}
	files, err := UploadsOf(v).ReceivePhotos(ctx, photos)
	if err != nil {
		return err
	}
	c.Items = map[string][]record.Value{attachment.Field: files}
	_, err = v.Desk.Create(ctx, v.Actor, c)
	return err
}

// Redirect lets the current action edit an existing record instead of creating the one that it names. It reports whether the action
// has been saved there before.
func Redirect(ctx context.Context, v *site.Services, action Action, to *record.State) (isSaved bool, err error) {
	timing := action.timing
	timing.record = to.ID
	timing.follow(to.Created.When())
	history, err := v.Unfiltered().Store.History(ctx, to.ID)
	return slices.ContainsFunc(history, func(row record.Change) bool { return timing.action.Made(row.Edit, row.Author, row.At) }), err
}
