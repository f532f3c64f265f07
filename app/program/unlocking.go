package program

import (
	"context"
	"slices"

	"holdfast/app/api"
	"holdfast/app/datafolder"
	"holdfast/app/vault"
	"holdfast/backend/core/fault"
	"holdfast/sync/enrol"
)

// askable are the faults that somebody can help with in the interface. A wrong recovery code is none: it was given on a command line, by someone who reads the
// answer there.
var askable = []fault.Code{vault.PassphraseMissing, vault.PassphraseWrong, vault.KeyringMissing, vault.KeyringChanged}

func canBeAsked(err error) bool { return err != nil && slices.Contains(askable, fault.CodeOf(err)) }

// Locked gives the code of what keeps the data folder shut; "" where it is open.
func (p *Program) Locked() fault.Code {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.shut
}

// NeedsCode reports whether the folder was opened with its recovery code and will need it at the next start, too.
func (p *Program) NeedsCode() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.folder.NeedsCode
}

// Unlock opens an encrypted data folder with what a person gives, and enters its site. Whoever asks has had a new passphrase typed twice. It does nothing where
// the folder is open.
func (p *Program) Unlock(ctx context.Context, with api.Unlocking) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.shut == "" {
		return nil
	}
	keys := datafolder.Keys{Keyring: p.config.Keys.Keyring, Passphrase: with.Passphrase, Again: with.Passphrase, Recovery: with.RecoveryCode}
	if err := p.folder.Unlock(keys); err != nil {
		return err
	}
	membership, err := enrol.LoadMembership(p.folder.Path("device", "membership.json"))
	if err == nil {
		err = p.goOn(ctx, membership)
	}
	if err != nil {
		p.folder.Key = nil
		return err
	}
	p.shut = ""
	if err := p.drafts.Reopen(p.folder.Key); err != nil { // people can work without them
		p.config.Log.Warn("what was typed before cannot be read", "error", err)
	}
	return nil
}
