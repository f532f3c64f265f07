package drafts

import (
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// writeCached writes the cached draft with this key to disk, and records whether it is still unsaved. The caller holds mu.
func (d *Drafts) writeCached(key string) error {
	err := d.files.put(d.drafts[key])
	if err == nil {
		delete(d.unsaved, key)
		return nil
	}
	if fault.Is(err, fault.DiskFull) {
		err = fault.Wrap(
			err, fault.DiskFull, "drafts.Save",
			i18n.T(
				"drafts.diskFull",
				"The draft could not be saved, because the disk is full. Free some space, or copy your text before you close Holdfast.",
			),
		)
	}
	d.unsaved[key] = err
	return err
}

// Unsaved returns the keys of the drafts that are only in memory, each with the code of the error that prevented writing it.
func (d *Drafts) Unsaved() map[string]fault.Code {
	d.mu.Lock()
	defer d.mu.Unlock()
	codes := map[string]fault.Code{}
	for key, err := range d.unsaved {
		codes[key] = fault.CodeOf(err)
	}
	return codes
}

// WriteUnsaved tries again to write everybody's drafts that are only in memory, and returns how many of them remain.
func (d *Drafts) WriteUnsaved() (remaining int) {
	for _, person := range d.openedPeople() {
		remaining += person.WriteUnsaved()
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	for key := range d.unsaved {
		if d.writeCached(key) != nil {
			remaining++
		}
	}
	return remaining
}
