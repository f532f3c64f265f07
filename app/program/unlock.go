package program

import (
	"context"
	"slices"

	"holdfast/app/api"
	"holdfast/app/device/datafolder"
	"holdfast/app/device/vault"
	"holdfast/backend/core/fault"
	"holdfast/sync/enrol"
)

// unlockableCodes are the errors that the user can resolve in the interface. A wrong recovery code is not among them: it was given on
// the command line, where the error is read.
var unlockableCodes = []fault.Code{vault.PassphraseMissing, vault.PassphraseWrong, vault.KeyringMissing, vault.KeyringChanged}

// canUnlockInInterface reports whether err means that the data folder is locked in a way that the user can resolve on the unlock screen.
func canUnlockInInterface(err error) bool {
	return err != nil && slices.Contains(unlockableCodes, fault.CodeOf(err))
}

// Locked returns the error code that keeps the data folder locked, or "" if it is open.
func (p *Program) Locked() fault.Code {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.lockedBy
}

// NeedsCode reports whether the folder was opened with its recovery code and will need it at the next start, too.
func (p *Program) NeedsCode() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.folder.NeedsCode
}

// Unlock unlocks an encrypted data folder with what the user entered, and opens its site. With a recovery code, the passphrase becomes
// the new one; the caller must have had it typed twice. It does nothing if the folder is open.
func (p *Program) Unlock(ctx context.Context, with api.UnlockOptions) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.lockedBy == "" {
		return nil
	}
	keys := datafolder.Keys{
		Keyring: p.config.Keys.Keyring, Passphrase: with.Passphrase, Again: with.Passphrase, Recovery: with.RecoveryCode,
	}
	if err := p.folder.Unlock(keys); err != nil {
		return err
	}
	membership, err := enrol.LoadMembership(p.folder.Path("device", "membership.json"))
	if err == nil {
		err = p.resumeSite(ctx, membership)
	}
	if err != nil {
		p.folder.Key = nil
		return err
	}
	p.lockedBy = ""
	if err := p.drafts.Reopen(p.folder.Key); err != nil { // the user can work without the drafts
		p.config.Log.Warn("saved drafts cannot be read", "error", err)
	}
	return nil
}
