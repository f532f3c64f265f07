package connector

import (
	"cmp"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
)

// Batch collects new deliveries.
type Batch struct {
	Records *desk.RecordCache
	site    string
	drafts  []record.Draft
	drafted map[record.ID]bool // the deliveries in drafts
	err     error
}

// NewBatch returns an empty batch. site is the code of this device's site.
func NewBatch(records *desk.RecordCache, site string) *Batch {
	return &Batch{Records: records, site: site, drafted: map[record.ID]bool{}}
}

// Add drafts the delivery id about a record through the connection via, unless via is nil or the delivery exists already. For a mail, to
// is the recipient and payload the notice's key. Otherwise to is zero, and payload is a webhook's JSON body or a chat post's template.
func (b *Batch) Add(via, about *record.State, id, to record.ID, payload string) {
	if via == nil || b.Records.Get(id) != nil || b.drafted[id] {
		return
	}
	draft, _, err := b.Records.Desk().CreationDraft(desk.Actor{Site: b.site}, desk.Creation{
		ID: id, Kind: connection.KindDelivery, Site: about.Space.Site(), Action: desk.ActionUpsert, Fields: map[string]record.Value{
			trait.FieldTitle: about.Shown(trait.FieldNumber), connection.FieldConnection: record.Ref(via.ID),
			connection.FieldAbout:     record.Ref(about.ID),
			connection.FieldRecipient: record.Ref(to), connection.FieldTopic: record.Text(payload),
			connection.FieldDeliveryStatus: record.Text(connection.Waiting),
		},
	})
	if b.err = cmp.Or(b.err, err); err == nil {
		b.drafts, b.drafted[id] = append(b.drafts, draft), true
	}
}

// Drafts returns the edits that create the deliveries.
func (b *Batch) Drafts() []record.Draft { return b.drafts }

// Err returns the first error in reading records or drafting a delivery.
func (b *Batch) Err() error { return cmp.Or(b.Records.Err(), b.err) }
