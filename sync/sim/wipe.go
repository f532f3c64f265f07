package sim

import (
	"fmt"
	"slices"
)

// requestWipe orders the revoked device to wipe its data when it next reaches a node. It revokes a desktop first if none is revoked.
func (w *world) requestWipe() error {
	if w.revocation.device == nil {
		if err := w.revokeDesktop(); err != nil {
			return err
		}
	}
	w.revocation.wipe = w.revocation.device != nil
	return nil
}

// wipeIfRequested wipes the revoked device if one of a and b is that device and the other a node that has refused it. A new desktop
// replaces it, and edits that only it held are lost. The wipe is skipped if others would wait for those, because users would readmit it.
func (w *world) wipeIfRequested(a, b *device) error {
	d, by := a, b
	if b == w.revocation.device {
		d, by = b, a
	}
	if !w.revocation.wipe || d != w.revocation.device || !by.node {
		return nil
	}
	why, err := revocationReason(by.store, d.ID())
	if err != nil || why == "" {
		return err
	}
	exclusive, err := w.heldOnlyBy(d)
	if err != nil || w.wouldOrphanEdits(d, exclusive) {
		return err
	}
	if err := w.markNumbersLost(d); err != nil {
		return err
	}
	w.tracef("%s removes its data", d.name)
	w.tally["wiped"]++
	for _, e := range exclusive {
		w.tracef("%s was on %s only and is lost", shortID(e.id), d.name)
		w.tally["wiped with its device"]++
		e.possiblyLost = true
	}
	w.disconnect(d)
	w.revocation.wipe, d.gone = false, true
	w.devices = slices.DeleteFunc(slices.Clone(w.devices), func(other *device) bool { return other == d })
	if err := d.store.Close(); err != nil {
		return err
	}
	if err := w.addDevice(fmt.Sprint("D", len(w.devices)+1, "+"), false, d.spaces); err != nil {
		return err
	}
	if replacement := w.devices[len(w.devices)-1]; d.upgraded {
		return w.upgradeDevice(replacement)
	}
	return nil
}
