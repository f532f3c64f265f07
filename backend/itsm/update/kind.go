package update

import (
	"crypto/sha256"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Kind is the record kind that carries a signed manifest, with the packages as its attachments.
const Kind = "software_update"

// Fields of an update.
const (
	FieldManifest  = "update_manifest"
	FieldWithdrawn = "update_withdrawn"
)

// Definition returns the record kind of an update.
func Definition() record.Kind {
	return trait.Compose(record.Kind{
		Name: Kind, Label: "Holdfast update", Shared: true, Title: trait.FieldTitle, Fields: []record.Definition{
			{Name: trait.FieldTitle, Label: "Title", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldManifest, Label: "Signed manifest", Rule: record.RuleRegister, Type: record.TypeEntry},
			{Name: FieldWithdrawn, Label: "Update withdrawn", Rule: record.RuleRegister, Type: record.TypeFlag},
			attachment.Definition(),
		},
	}, trait.Privileged)
}

// RecordID returns the id of the only record that may carry this manifest, so that a withdrawn update cannot return in another one.
func (s Signed) RecordID() record.ID {
	const customUUIDVersion = 8
	return uuid.NewHash(sha256.New(), uuid.Nil, s.Manifest, customUUIDVersion)
}

// Value returns the content of FieldManifest.
func (s Signed) Value() record.Value {
	return record.Named(map[string]record.Value{"manifest": record.Bytes(s.Manifest), "signature": record.Bytes(s.Signature)})
}

// Update is what a record says. None of it can be trusted before Signed is verified.
type Update struct {
	Manifest
	Signed    Signed
	Withdrawn bool
	Files     []attachment.File
}

// Read decodes a record. It returns false unless the record holds a valid manifest that belongs to its id.
func Read(state *record.State) (Update, bool) {
	stored := state.Shown(FieldManifest).AsNamed()
	signed := Signed{Manifest: stored["manifest"].AsBytes(), Signature: stored["signature"].AsBytes()}
	manifest, err := ParseManifest(signed.Manifest)
	if err != nil || signed.RecordID() != state.ID {
		return Update{}, false
	}
	return Update{Manifest: manifest, Signed: signed, Withdrawn: IsWithdrawn(state), Files: attachment.Of(state)}, true
}

// IsWithdrawn reports whether an update's record is withdrawn or archived.
func IsWithdrawn(state *record.State) bool {
	return state.Archived || state.Shown(FieldWithdrawn).AsFlag()
}

// Has reports whether a package is attached. Only the content counts, because the attachment's name is not signed.
func (u Update) Has(p Package) bool {
	return slices.ContainsFunc(u.Files, func(f attachment.File) bool { return f.Blob == p.Hash() && f.Size == p.Size })
}
