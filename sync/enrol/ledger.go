package enrol

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"io/fs"
	"maps"
	"os"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// IssuedInvite is the issuer's record of an invite. It lacks the secret, so it cannot admit anybody.
type IssuedInvite struct {
	ID        InviteID          `cbor:"1,keyasint"`
	Verifier  ed25519.PublicKey `cbor:"2,keyasint"` // checks the proof of the secret
	Role      Role              `cbor:"3,keyasint"`
	Site      string            `cbor:"4,keyasint"`
	Person    record.ID         `cbor:"5,keyasint"` // zero: whoever joins
	Expires   time.Time         `cbor:"6,keyasint"`
	Issued    time.Time         `cbor:"7,keyasint"`
	IssuedBy  record.ID         `cbor:"8,keyasint"` // a person
	UsedBy    record.DeviceID   `cbor:"9,keyasint"` // zero: not used yet
	UsedAt    time.Time         `cbor:"10,keyasint"`
	Withdrawn bool              `cbor:"11,keyasint"`
	Grant     []byte            `cbor:"12,keyasint,omitempty"` // signed; only in an invite that a laptop issued
	// IssuedWith is the sign-in method with which IssuedBy had signed in at the gateway, or zero.
	IssuedWith record.ID `cbor:"13,keyasint,omitzero"`
}

// Ledger records invites. Changes are durable when a call returns, and calls may come from several goroutines. Only the node that
// issued an invite knows it. If that node's file is copied or restored, the cluster still limits the invite to one device
// (IssuerConfig.OnAdmit).
type Ledger interface {
	// Add keeps a new invite.
	Add(ctx context.Context, i IssuedInvite) error
	// Find returns an invite, or the error InviteUnknown.
	Find(ctx context.Context, id InviteID) (IssuedInvite, error)
	// Use marks an invite as used by a device, at most once. The same device may do so again, since its first answer may have been lost;
	// another one gets the fault InviteUsed.
	Use(ctx context.Context, id InviteID, device record.DeviceID, at time.Time) error
	// Withdraw invalidates an invite. It fails with InviteUsed if the invite was used.
	Withdraw(ctx context.Context, id InviteID) error
	// List returns all invites, newest first.
	List(ctx context.Context) ([]IssuedInvite, error)
}

func unknownInviteError(op string) error {
	return fault.New(InviteUnknown, op, refusalMessages[InviteUnknown])
}

// use marks the invite as used by a device. The same device may repeat it; another gets InviteUsed, and a withdrawn invite gives
// InviteUnknown.
func (i *IssuedInvite) use(device record.DeviceID, at time.Time) error {
	switch {
	case i.Withdrawn:
		return unknownInviteError("enrol.Ledger.Use")
	case i.UsedBy == device:
		return nil
	case !i.UsedBy.IsZero():
		return fault.New(
			InviteUsed,
			"enrol.Ledger.Use",
			i18n.T(
				"enrol.inviteUsedOn",
				"This invitation was used by another device on {{.at}}. Each invitation is valid for one device; ask for a new one.", "at",
				formatTime(i.UsedAt),
			),
		)
	}
	i.UsedBy, i.UsedAt = device, at.UTC()
	return nil
}

// FileLedger is a Ledger in one small file.
type FileLedger struct {
	path    string
	mu      sync.Mutex
	invites map[InviteID]IssuedInvite
}

var _ Ledger = (*FileLedger)(nil)

type ledgerFile struct {
	Format  int            `cbor:"1,keyasint"`
	Invites []IssuedInvite `cbor:"2,keyasint"`
}

const ledgerFormat = 1

// OpenFileLedger reads the ledger at path, an absent file being an empty one. A file that cannot be read is never replaced.
func OpenFileLedger(path string) (*FileLedger, error) {
	const op = "enrol.OpenFileLedger"
	l := &FileLedger{path: path, invites: map[InviteID]IssuedInvite{}}
	raw, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return l, nil
	}
	if err != nil {
		return nil, fault.Wrap(
			err,
			diskfile.Code(err),
			op,
			i18n.T(
				"enrol.ledgerUnreadable",
				"The list of invitations {{.path}} could not be read. Give this user read permission. The file was not changed.", "path",
				path,
			),
		)
	}
	var stored ledgerFile
	if err := record.Decode(raw, &stored); err != nil {
		return nil, fault.Wrap(
			err,
			fault.Corrupt,
			op,
			i18n.T(
				"enrol.ledgerDamaged",
				"The list of invitations {{.path}} is damaged. Move the file elsewhere: open invitations become invalid, but nothing else is lost.",
				"path", path,
			),
		)
	}
	if stored.Format > ledgerFormat {
		return nil, fault.New(
			fault.NewerFormat, op,
			i18n.T(
				"enrol.ledgerNewer",
				"The list of invitations {{.path}} was written by a newer version of Holdfast. Start the newer version.", "path", path,
			),
		)
	}
	for _, i := range stored.Invites {
		l.invites[i.ID] = i
	}
	return l, nil
}

// Add stores an invite and saves the file. At most limit.InvitesMax are kept; those that expire first are dropped.
func (l *FileLedger) Add(_ context.Context, i IssuedInvite) error {
	return l.update(i.ID, func(invite *IssuedInvite, _ bool) error { *invite = i; return nil })
}

// Find returns an invite, even a used, withdrawn or expired one, or the error InviteUnknown.
func (l *FileLedger) Find(_ context.Context, id InviteID) (IssuedInvite, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	i, found := l.invites[id]
	if !found {
		return IssuedInvite{}, unknownInviteError("enrol.FileLedger.Find")
	}
	return i, nil
}

// Use marks an invite as used by a device and saves the file. The same device may repeat it. Errors: InviteUnknown, InviteUsed.
func (l *FileLedger) Use(_ context.Context, id InviteID, device record.DeviceID, at time.Time) error {
	return l.update(id, func(invite *IssuedInvite, found bool) error {
		if !found {
			return unknownInviteError("enrol.FileLedger.Use")
		}
		return invite.use(device, at)
	})
}

// Withdraw marks an unused invite as withdrawn and saves the file. Errors: InviteUnknown, InviteUsed.
func (l *FileLedger) Withdraw(_ context.Context, id InviteID) error {
	return l.update(id, func(invite *IssuedInvite, found bool) error {
		if !found {
			return unknownInviteError("enrol.FileLedger.Withdraw")
		}
		if !invite.UsedBy.IsZero() {
			return fault.New(
				InviteUsed, "enrol.FileLedger.Withdraw",
				i18n.T("enrol.withdrawUsed", "This invitation has already been used. Revoke the device that joined with it instead."),
			)
		}
		invite.Withdrawn = true
		return nil
	})
}

// List returns all invites, the most recently issued first.
func (l *FileLedger) List(context.Context) ([]IssuedInvite, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return sortedNewestFirst(l.invites, func(i IssuedInvite) time.Time { return i.Issued }), nil
}

// update lets rule modify one invite and saves the ledger. For an unknown id, rule gets a zero invite and found is false; the invite is
// then added. If rule or saving fails, the invite stays as it was.
func (l *FileLedger) update(id InviteID, rule func(invite *IssuedInvite, found bool) error) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	before, found := l.invites[id]
	after := before
	if err := rule(&after, found); err != nil {
		return err
	}
	l.invites[id] = after
	if err := l.save(); err != nil {
		if found {
			l.invites[id] = before
		} else {
			delete(l.invites, id)
		}
		return err
	}
	return nil
}

// save replaces the file with the current invites, after dropping those that expire first if there are more than limit.InvitesMax. The
// caller holds mu.
func (l *FileLedger) save() error {
	kept := sortedNewestFirst(l.invites, func(i IssuedInvite) time.Time { return i.Expires })
	for _, surplus := range kept[min(len(kept), limit.InvitesMax):] {
		delete(l.invites, surplus.ID)
	}
	raw, err := record.Encode(ledgerFile{Format: ledgerFormat, Invites: kept[:min(len(kept), limit.InvitesMax)]})
	if err != nil {
		return err
	}
	return diskfile.Replace(l.path, raw, secretMode)
}

// sortedNewestFirst returns the invites sorted by the time that at returns, latest first.
func sortedNewestFirst(invites map[InviteID]IssuedInvite, at func(IssuedInvite) time.Time) []IssuedInvite {
	all := slices.AppendSeq(make([]IssuedInvite, 0, len(invites)), maps.Values(invites))
	slices.SortFunc(all, func(a, b IssuedInvite) int {
		return cmp.Or(at(b).Compare(at(a)), slices.Compare(a.ID[:], b.ID[:]))
	})
	return all
}
