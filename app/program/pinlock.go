package program

import (
	"bytes"

	"holdfast/app/device/pinlock"
	"holdfast/backend/desk/membership"
	"holdfast/backend/site"
	"holdfast/sync/enrol"
)

// PINLock returns who can sign in at this computer, and who has.
func (p *Program) PINLock() *pinlock.Lock { return p.pinLock }

// openPINLock loads the PINs of the people who use this computer. The interface gets a change event when a session begins or ends.
func (p *Program) openPINLock() *pinlock.Lock {
	return pinlock.Open(pinlock.Config{
		File: p.folder.Path("device", "pins.json"), Wall: p.config.Wall, Random: p.config.Random, Log: p.config.Log,
		OnChange: func() { p.changes.Send(site.ChangeEvent{IDs: []string{}, Kinds: []string{}, Sync: true}) },
	})
}

// IsRecoveryKey reports whether text is the cluster's current recovery key, as far as this device knows.
func (p *Program) IsRecoveryKey(text string) bool {
	s := p.currentSite()
	key, err := enrol.ParseRecoveryKey(text)
	if s == nil || err != nil {
		return false
	}
	recipient, err := membership.BackupRecipient(s.store)
	if err != nil {
		return false
	}
	own, err := key.PublicKey()
	return err == nil && bytes.Equal(own, recipient)
}
