package site

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
)

// PhoneCreationInput is what a person entered into a phone's form for a new record.
type PhoneCreationInput struct {
	Fields map[string]any `json:"fields" doc:"values by field"`
	Photos []PhonePhoto   `json:"photos,omitempty" maxItems:"10"`

	Currency string `json:"currency,omitempty" doc:"the currency that the author saw next to amounts"`
}

// PhonePhoto is one of several files of an action.
type PhonePhoto struct {
	ID string `json:"id" format:"uuid" doc:"the id of its upload"`
	PhoneFile
}

// ParsePhoneCreation converts the input of a form that offers the given fields and all custom ones. The services that it returns still know
// the custom fields that were removed while the phone was offline.
func ParsePhoneCreation(
	v *Services, action PhoneAction, kindName string, offered []string, in *PhoneCreationInput,
) (*Services, desk.Creation, error) {
	offline := *v
	for name := range in.Fields {
		if !slices.Contains(offered, name) && !strings.HasPrefix(name, record.CustomFieldPrefix) {
			return nil, desk.Creation{}, ErrNotOnPhone()
		}
		kind, _ := offline.Desk.Kinds().Kind(kindName)
		offline.Desk = desk.WithEarlierField(offline.Desk, kind, name)
	}
	offline.Kinds = offline.Desk.Kinds()
	kind, _ := offline.Kinds.Kind(kindName)
	c := desk.Creation{ID: action.Record, Kind: kindName, Fields: map[string]record.Value{}}
	needed, err := needsSeenCurrency(v, kind, &record.State{Kind: kindName}, in.Currency, slices.Collect(maps.Keys(in.Fields))...)
	if needed {
		c.Fields[record.FieldCurrency] = record.Text(in.Currency)
	}
	if err == nil {
		err = SetCreationFields(&offline, &c, in.Fields)
	}
	return &offline, c, err
}

// CreateFromPhone creates a record with its photos in one edit, because the author may be unable to edit it afterwards, for example if it
// is restricted. It fails with CodeUploadIncomplete if the record may be created but a photo has not arrived yet.
func CreateFromPhone(ctx context.Context, v *Services, c desk.Creation, photos []PhonePhoto) error {
	draft, _, err := v.Desk.CreationDraft(v.Actor, c)
	if err == nil {
		err = v.Desk.CheckLocally("api.createFromPhone", draft)
	}
	if err != nil {
		return errors.Join(err, abandonPhotos(v, photos))
	}
	files, err := ReceivePhotos(ctx, v, photos)
	if err != nil {
		return err
	}
	c.Items = map[string][]record.Value{attachment.Field: files}
	_, err = v.Desk.Create(ctx, v.Actor, c)
	return err
}

// abandonPhotos deletes what was uploaded of some photos.
func abandonPhotos(v *Services, photos []PhonePhoto) (err error) {
	for _, photo := range photos {
		if id, invalid := ParseID(photo.ID); invalid == nil {
			err = errors.Join(err, v.Files.AbandonUpload(PhoneUploadID(v, id)))
		}
	}
	return err
}

// ReceivePhotos stores uploaded photos and returns their entries for the field of attachments. It fails with CodeUploadIncomplete, and
// keeps all uploads, until the last one has arrived.
func ReceivePhotos(ctx context.Context, v *Services, photos []PhonePhoto) (entries []record.Value, err error) {
	const op = "api.receivePhotos"
	uploads := make([]record.ID, len(photos))
	for i, photo := range photos {
		id, err := ParseID(photo.ID)
		if err == nil {
			err = CheckPhoneFileSize(photo.Size)
		}
		if err != nil {
			return nil, err
		}
		if uploads[i] = PhoneUploadID(v, id); v.Files.UploadedBytes(uploads[i]) < photo.Size {
			return nil, fault.New(CodeUploadIncomplete, op, i18n.T(
				"api.phonePhotoMissing", "The photo “{{.name}}” has not been uploaded completely. Try again.", "name", photo.Name,
			))
		}
	}
	for i, photo := range photos {
		f := (&UploadRequest{Name: photo.Name, Size: photo.Size, Media: photo.Media}).ToFile(record.ID{})
		want, err := ParseContentHash(op, photo.SHA256)
		if err == nil {
			f.Blob, err = v.Files.FinishUpload(ctx, uploads[i], f.Size, want)
		}
		if err != nil {
			return nil, err
		}
		entries = append(entries, f.Value())
	}
	return entries, nil
}

// RedirectAction lets the current action edit an existing record instead of creating the one that it names. It reports whether the action
// has been saved there before.
func RedirectAction(ctx context.Context, v *Services, to *record.State) (isSaved bool, err error) {
	timing := v.actionTiming
	timing.record = to.ID
	timing.follow(to.Created.When())
	history, err := v.all().Store.History(ctx, to.ID)
	return slices.ContainsFunc(history, func(row record.Change) bool { return timing.action.Made(row.Edit, row.Author, row.At) }), err
}

// DescribeValue returns a field's label with a value, as a person reads them.
func DescribeValue(v *Services, kind string, field record.Definition, value record.Value) i18n.Text {
	return i18n.Join(": ", i18n.Term(field.Label), v.displayText(kind, field, value))
}
