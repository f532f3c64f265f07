package cluster

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site/storewatch"
	"holdfast/sync/enrol"
	"holdfast/sync/syncer"
)

// ProvisionalDevices returns the devices that joined without a node and whose admission is not committed yet, sorted by name.
func (r *Replica) ProvisionalDevices() ([]record.DeviceID, error) {
	rows, err := r.deviceRows()
	if err != nil {
		return nil, err
	}
	var devices []record.DeviceID
	for _, row := range rows {
		if !row.Pending {
			continue
		}
		state, err := r.Store.View(row.ID)
		if err != nil {
			return nil, err
		}
		if r.isProvisional(state) {
			devices = append(devices, record.DeviceID(row.ID))
		}
	}
	return devices, nil
}

// isProvisional reports whether a device's record, which may be nil, stems from an admission without a node that is not committed yet.
func (r *Replica) isProvisional(device *record.State) bool {
	if device == nil || device.Text(identity.FieldAdmittedWith) == "" {
		return false
	}
	committed, err := r.Store.Committed(device.ID)
	return err == nil && committed == nil
}

// VerifyAdmission checks the provisional certificate (DER) of a device that joined without a node, against the committed records in reader
// at now. It reports false for anything but a genuine provisional certificate. If the cluster does not accept a genuine one, the result's
// Refusal says why. An error means that the key or the records could not be read.
func (r *Replica) VerifyAdmission(reader record.Reader, certificate []byte, now time.Time) (membership.OfflineAdmission, bool, error) {
	spare, invalid := r.Trust.Verify(certificate)
	if invalid != nil || !spare.IsProvisional() {
		return membership.OfflineAdmission{}, false, nil
	}
	key, err := enrol.PublicKeyIn(certificate)
	if err != nil {
		return membership.OfflineAdmission{}, false, err
	}
	admission := membership.OfflineAdmission{
		Device: membership.DeviceInfo{Key: key, Name: spare.Name, Role: identity.RoleDesktop, Site: spare.Site(), Person: spare.Person},
		By:     spare.Grant.Person, On: spare.Grant.Device(), Method: string(spare.Grant.Method), Certificate: certificate,
	}
	facts, revokedAs, err := r.admissionFacts(reader, spare)
	if err != nil {
		return membership.OfflineAdmission{}, false, err
	}
	if refusal := enrol.CheckAdmission(spare, facts, now); refusal != nil {
		admission.Refusal = membership.Revocation{Why: fault.SentenceOf(refusal), As: cmp.Or(revokedAs, identity.Left)}
	}
	return admission, true, nil
}

// admissionFacts gathers what the committed records in reader say about a spare laptop's user and about the laptop that admitted it.
// revokedAs is identity.Left or identity.Compromised if the admitting laptop is revoked, even tentatively. If it is unknown, the facts are
// zero.
func (r *Replica) admissionFacts(reader record.Reader, spare enrol.Identity) (facts enrol.AdmissionFacts, revokedAs string, err error) {
	admitter, err := reader.Committed(identity.DeviceRecord(spare.Grant.Device()))
	if err != nil || admitter == nil {
		return facts, "", err
	}
	revokedAs, revocationErr := membership.KnownRevocation(r.Desk, reader, spare.Grant.Device())
	user, userErr := reader.Committed(spare.Grant.Person)
	roles, rolesErr := desk.RolesOf(reader, spare.Person)
	return enrol.AdmissionFacts{
		AdmitterActive:     revokedAs == "" && user != nil && identity.IsActive(user) && admitter.Ref(identity.FieldPerson) == user.ID,
		AdmitterAuthorised: membership.IsAuthorisedToAdmit(r.Desk, reader, admitter.ID),
		AdmitterSites:      identity.SitesOf(admitter),
		PersonActive:       len(roles) > 0,
	}, revokedAs, errors.Join(revocationErr, userErr, rolesErr)
}

// checkAdmission fails with fault.Forbidden if, by this device's records and clock, the cluster would refuse a spare laptop: its user is
// inactive, its certificate has expired, or the laptop that admitted it is revoked or no longer authorised.
func (r *Replica) checkAdmission(spare enrol.Identity) error {
	facts, _, err := r.admissionFacts(r.Store, spare)
	if err != nil {
		return err
	}
	return enrol.CheckAdmission(spare, facts, r.wall())
}

// acceptsProvisional reports whether a peer with a provisional certificate may sync. Once its record is committed, the certificate must
// agree with that; until then the admission must be one that the leader would accept. Even a tentative revocation refuses it.
func (r *Replica) acceptsProvisional(spare enrol.Identity) bool {
	if r.Desk == nil {
		return false
	}
	if revokedAs, err := membership.KnownRevocation(r.Desk, r.Store, spare.Device); err != nil || revokedAs != "" {
		return false
	}
	state, err := r.Store.Committed(identity.DeviceRecord(spare.Device))
	switch {
	case err != nil:
		return false
	case state == nil:
		return r.checkAdmission(spare) == nil
	}
	return isAdmissionOf(state, spare.Grant.Device(), spare.Person) && slices.Contains(identity.SitesOf(state), spare.Site())
}

// isAdmissionOf reports whether a device's record says that the laptop admitter admitted it, without a node, for person.
func isAdmissionOf(device *record.State, admitter record.DeviceID, person record.ID) bool {
	return device.Text(identity.FieldAdmittedOn) == admitter.String() && device.Ref(identity.FieldPerson) == person
}

// refusedPerAdmitterMax bounds the revoked devices of one admitting laptop that a node records when they ask for a certificate. Otherwise
// a stolen laptop could fill the device list after it was revoked.
const refusedPerAdmitterMax = 32

// registerAdmission returns the committed person and sites of a device that wants to exchange its provisional certificate. If the edit that
// admitted it was lost or parked, this node records the admission itself. It waits up to admissionTimeout for the commit, and fails with
// fault.Unavailable after that or without a leader. It fails with enrol.DeviceRevoked if the certificate is not genuine or the device's
// record stems from another admission.
func (s *Service) registerAdmission(ctx context.Context, certificate []byte) (enrol.Identity, error) {
	const op = "program.registerAdmission"
	r := s.replica
	undecided := fault.New(
		fault.Unavailable, op, i18n.T("cluster.admissionUndecided", "The nodes have not confirmed the admission of this device yet."),
	)
	refused := fault.New(enrol.DeviceRevoked, op, enrol.RefusalMessage(enrol.DeviceRevoked, ""))
	if s.node == nil || s.node.Leader().Leader.IsZero() {
		return enrol.Identity{}, undecided
	}
	admission, genuine, err := r.VerifyAdmission(r.Store, certificate, s.wall())
	if err != nil || !genuine {
		return enrol.Identity{}, cmp.Or(err, error(refused))
	}
	id := identity.DeviceRecord(record.DeviceOf(admission.Device.Key))
	if recorded, err := s.recordMissingAdmission(ctx, id, admission); err != nil || !recorded {
		return enrol.Identity{}, cmp.Or(err, error(refused))
	}
	ctx, cancel := context.WithTimeout(ctx, admissionTimeout)
	defer cancel()
	var state *record.State
	if err := storewatch.Until(ctx, r.Store, func() (done bool, err error) {
		state, err = r.Store.Committed(id)
		return state != nil, err
	}); err != nil {
		return enrol.Identity{}, undecided
	}
	if state.Text(identity.FieldAdmittedOn) != admission.On.String() {
		return enrol.Identity{}, refused
	}
	return enrol.Identity{Person: state.Ref(identity.FieldPerson), Sites: identity.SitesOf(state)}, nil
}

// recordMissingAdmission saves a system edit that creates the record id of a spare laptop, unless it exists, even tentatively. It reports
// true in both cases. It reports false, and saves nothing, if the admission is refused and the admitting laptop already has
// refusedPerAdmitterMax revoked devices.
func (s *Service) recordMissingAdmission(ctx context.Context, id record.ID, admission membership.OfflineAdmission) (bool, error) {
	s.admissionMu.Lock()
	defer s.admissionMu.Unlock()
	if state, err := s.replica.Store.View(id); err != nil || state != nil {
		return true, err
	}
	if admission.Refusal.Why != "" {
		s.replica.CatchUp(ctx)
		devices, err := s.replica.deviceStates()
		refused := slices.DeleteFunc(devices, func(device *record.State) bool {
			return device.Text(identity.FieldAdmittedOn) != admission.On.String() || device.Text(identity.FieldRevoked) == ""
		})
		if err != nil || len(refused) >= refusedPerAdmitterMax {
			return false, err
		}
	}
	_, err := membership.AdmitOffline(ctx, s.replica.Desk, desk.Actor{}, admission)
	return true, err
}

// exchangeRetryInterval is how often a device with a provisional certificate asks the nodes for an ordinary one.
const exchangeRetryInterval = 15 * time.Second

// exchangeProvisionalCertificate returns when this device has an ordinary certificate or ctx has ended. It asks the nodes as soon as its
// admission is committed, and otherwise every exchangeRetryInterval, because the edit that admitted it may be lost or refused.
func (s *Service) exchangeProvisionalCertificate(ctx context.Context) {
	sawCommit := false
	for s.replica.Trust.Identity().IsProvisional() && ctx.Err() == nil {
		wait, cancel := context.WithTimeout(ctx, exchangeRetryInterval)
		err := storewatch.Until(wait, s.replica.Store, func() (bool, error) {
			if sawCommit {
				return false, nil
			}
			sawCommit = s.replica.SitesOf(s.device.ID()) != nil
			return sawCommit, nil
		})
		if err != nil {
			<-wait.Done() // a closed store must not make this loop spin
		}
		cancel()
		if !s.awaitsFirstNodeContact() {
			s.askNodesForCertificate(ctx)
		}
	}
}

// awaitsFirstNodeContact reports whether this spare laptop's admission is still tentative and no node has accepted or refused a session
// with it yet. It should not ask for a certificate until then, so that the admitting person's edit reaches the leader first and the history
// names them instead of a node.
func (s *Service) awaitsFirstNodeContact() bool {
	own, err := s.replica.Store.View(identity.DeviceRecord(s.device.ID()))
	return err == nil && s.replica.isProvisional(own) && !slices.ContainsFunc(s.syncer.Status().Peers, func(p syncer.PeerStatus) bool {
		return p.Role == enrol.Node && (p.Connected || p.LastError != nil && p.LastError.Code != fault.Unavailable)
	})
}

// askNodesForCertificate asks each known node in turn, connected ones first, until one replaces this device's provisional certificate, and
// then restarts the sync sessions. A refusal is only logged, because another node or a later attempt may succeed.
func (s *Service) askNodesForCertificate(ctx context.Context) {
	connected := s.ConnectedNodes()
	var near, far []enrol.Peer
	for _, peer := range s.syncer.KnownPeers() {
		if slices.Contains(connected, peer.Device) {
			near = append(near, peer)
		} else if peer.Role == enrol.Node {
			far = append(far, peer)
		}
	}
	for _, peer := range append(near, far...) {
		err := s.renewAt(ctx, append(peer.Addresses, s.syncer.Gateways(peer.Device)...))
		if err == nil {
			s.syncer.RestartSessions() // Peers judge a session by the certificate with which it began.
			return
		}
		s.log.Debug("the provisional certificate could not be exchanged yet", "error", err)
	}
}
