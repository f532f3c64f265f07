package program

import (
	"cmp"
	"context"
	"errors"
	"os"

	"github.com/google/uuid"

	"holdfast/app/device/encryptedcopy"
	"holdfast/app/device/vault"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/store"
	"holdfast/backend/site"
	"holdfast/backend/site/broadcast"
)

// IsEncrypted reports whether the data folder is encrypted and unlocked.
func (p *Program) IsEncrypted() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.folder.Key != nil
}

// EncryptsByDefault reports whether a site that is set up now is encrypted unless the user declines. A node is not, because it must start
// while nobody is logged in.
func (p *Program) EncryptsByDefault(ctx context.Context) bool {
	return p.config.Role != Node && p.folder.CanEncryptWithKeyring(ctx)
}

// Encrypt encrypts the data folder of the open site with the passphrase, or else with the one that the program was started with or the
// keyring, and returns the recovery code. Requests wait meanwhile. After a failure, the site continues unencrypted.
func (p *Program) Encrypt(ctx context.Context, passphrase string) (recoveryCode string, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(p.ctx, cancel)()
	p.mu.Lock()
	defer p.mu.Unlock()
	passphrase = cmp.Or(passphrase, p.config.Keys.Passphrase)
	if err := p.checkEncryptable(passphrase); err != nil {
		return "", err
	}
	encrypted, err := encryptedcopy.Begin(p.folder, passphrase, store.Disk{})
	if err != nil {
		return "", err
	}
	membership := p.site.replica.Trust.Membership()
	p.drafts.WriteUnsaved()
	err = p.site.close()
	if p.site = nil; err == nil {
		err = encrypted.Commit(ctx)
	}
	defer p.changes.Send(site.ChangeEvent{IDs: []string{}, Kinds: []string{broadcast.AllKinds}, Config: true, Sync: true})
	if settleErr := p.folder.SettleConversion(); settleErr != nil {
		return "", errors.Join(settleErr, err)
	}
	// The folder decides, because a commit that reported an error may have taken effect.
	if _, openErr := vault.Open(p.folder.Dir, vault.Credentials{Recovery: encrypted.RecoveryCode}); openErr == nil {
		p.folder.Key, recoveryCode = encrypted.Key, encrypted.RecoveryCode
		err = p.drafts.Reopen(encrypted.Key)
	}
	var openErr error
	p.site, openErr = p.openExistingSite(context.WithoutCancel(ctx), membership, true)
	return recoveryCode, errors.Join(err, openErr)
}

// checkEncryptable refuses a folder that is encrypted, has no site, is being repaired or cannot be written. It also refuses a protection
// with which a node would not start again unattended. The caller holds mu.
func (p *Program) checkEncryptable(passphrase string) error {
	const op = "program.Encrypt"
	switch {
	case p.folder.Key != nil || p.lockedBy != "":
		return fault.New(fault.Conflict, op, i18n.T("program.alreadyEncrypted", "The data on this computer is already encrypted."))
	case p.site == nil:
		return fault.New(fault.Conflict, op, i18n.T("program.nothingToEncrypt", "There is no data to encrypt yet. Create or join a site."))
	case p.config.Role == Node && passphrase != p.config.Keys.Passphrase,
		passphrase == "" && (p.config.Role == Node || p.site.actor().Person == uuid.Nil):
		return NodeNeedsPassphraseError()
	}
	// The conversion deletes a damaged database, which until the repair is complete may be all that is left of some work.
	damaged, err := p.site.store.Incomplete()
	if _, statErr := os.Stat(damaged); statErr == nil {
		return fault.New(fault.Conflict, op, i18n.T(
			"program.repairBeforeEncrypting",
			"The repair of a damaged database is not complete. Sync with another device, or move {{.folder}} to a safe place, then try again. Nothing was changed.",
			"folder", damaged,
		))
	}
	return cmp.Or(err, p.site.store.CheckWritable())
}

// NodeNeedsPassphraseError refuses to encrypt a node's folder in a way that its next start could not unlock.
func NodeNeedsPassphraseError() error {
	return fault.New(fault.Invalid, "program.Encrypt", i18n.T(
		"program.nodeNeedsPassphrase",
		"A node starts without a keyring, so it needs its passphrase at every start. Set passphrase-file or HOLDFAST_PASSPHRASE for the node, restart it, and then encrypt it with that passphrase. Nothing was changed.",
	))
}
