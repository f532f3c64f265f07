package cluster

import (
	"context"
	"slices"
	"time"

	"holdfast/sync/enrol"
)

// renewalTick is how often a device looks whether its certificate is to be renewed, renewalAgain how long it waits after an attempt in vain;
// renewalTime bounds one attempt.
const (
	renewalTick  = time.Hour
	renewalAgain = 5 * time.Minute
	renewalTime  = time.Minute
)

// keepRenewed renews this device's certificate while it runs: the next connection shows the new one, nothing restarts.
func (sh *Service) keepRenewed(life context.Context) {
	for {
		wait := renewalTick
		if sh.replica.Trust.RenewalDue(sh.wall()) {
			if err := sh.RenewCertificate(life); err != nil && life.Err() == nil {
				sh.log.Warn("the certificate of this device could not be renewed yet", "error", err)
				wait = renewalAgain
			}
		}
		timer := time.NewTimer(wait)
		select {
		case <-life.Done():
			timer.Stop()
			return
		case <-timer.C:
		}
	}
}

// RenewCertificate asks for a new certificate: at the given addresses first, then at the nodes that this device knows, itself among them.
func (sh *Service) RenewCertificate(ctx context.Context, at ...string) error {
	ctx, cancel := context.WithTimeout(ctx, renewalTime)
	defer cancel()
	trust := sh.replica.Trust
	addresses := slices.Clone(at)
	for _, peer := range sh.introductions() {
		if peer.Role == enrol.Node {
			addresses = append(addresses, peer.Addresses...)
		}
	}
	renewed, err := enrol.Applicant{
		Device: trust.Device(), Name: trust.Identity().Name, Addresses: sh.Addresses(), Hosts: []string{"localhost", "127.0.0.1"},
		Wall: sh.wall, Random: sh.random,
	}.Renew(ctx, trust.Membership(), addresses)
	if err != nil {
		return err
	}
	if err := enrol.SaveMembership(sh.folder.Path("device", "membership.json"), renewed.Membership); err != nil {
		return err
	}
	return trust.Replace(renewed.Membership)
}

// Reconnect reaches the nodes of this device's cluster where they are now. Who was away for longer than a certificate lasts gets a new one there first: without
// it nobody would talk to them.
func (sh *Service) Reconnect(ctx context.Context, addresses []string) error {
	if sh.replica.Trust.RenewalDue(sh.wall()) {
		if err := sh.RenewCertificate(ctx, addresses...); err != nil {
			return err
		}
	}
	return sh.syncer.Call(ctx, addresses...)
}
