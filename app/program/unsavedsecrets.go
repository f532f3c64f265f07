package program

import (
	"bytes"

	"holdfast/app/device/drafts"
	"holdfast/app/device/vault"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/membership"
	"holdfast/sync/enrol"
)

// UnconfirmedSecrets returns the secrets that were created here and that nobody has confirmed writing down. It leaves out secrets that were
// replaced since, and a recovery key that is not committed yet.
func (p *Program) UnconfirmedSecrets() (drafts.Secrets, error) {
	s := p.currentSite()
	if s == nil {
		return drafts.Secrets{}, nil // an unfinished first run creates new ones
	}
	saved, err := p.drafts.UnconfirmedSecrets()
	if err != nil || saved.IsEmpty() {
		return saved, err
	}
	if saved.RecoveryCode != "" {
		if _, err := vault.Open(p.config.Data, vault.Credentials{Recovery: saved.RecoveryCode}); fault.Is(err, vault.RecoveryWrong) {
			saved.RecoveryCode = ""
		}
	}
	if saved.RecoveryKey == "" {
		return saved, nil
	}
	recipient, err := membership.BackupRecipient(s.store)
	if err != nil {
		return drafts.Secrets{}, err
	}
	key, err := enrol.ParseRecoveryKey(saved.RecoveryKey)
	if err != nil {
		return drafts.Secrets{}, err
	}
	if own, err := key.PublicKey(); err != nil || !bytes.Equal(own, recipient) {
		saved.RecoveryKey = ""
		return saved, fault.Wrap(
			err, fault.Internal, "program.Unwritten",
			i18n.T("program.keyNotComparable", "The recovery key cannot be compared with the cluster's."),
		)
	}
	return saved, nil
}

// secretsToWriteDown returns the recovery code as a secret to store until the user confirms writing it down, or no secrets unless keep is
// set. It is set for a folder that is encrypted by default too, because the caller may not expect a code and drop it.
func secretsToWriteDown(keep bool, recoveryCode string) drafts.Secrets {
	if !keep {
		return drafts.Secrets{}
	}
	return drafts.Secrets{RecoveryCode: recoveryCode}
}
