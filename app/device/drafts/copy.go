package drafts

// CopyTo stores everybody's drafts, and what is stored like them, in target, which may have another key.
func (d *Drafts) CopyTo(target *Drafts) error {
	if _, err := d.allPeople(); err != nil {
		return err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	for person, own := range d.people {
		if err := own.CopyTo(target.For(person)); err != nil {
			return err
		}
	}
	target.mu.Lock()
	defer target.mu.Unlock()
	if err := d.ensureLoaded(); err != nil {
		return err
	}
	if err := target.ensureLoaded(); err != nil {
		return err
	}
	for _, draft := range d.drafts {
		if err := target.put(draft); err != nil {
			return err
		}
	}
	return nil
}
