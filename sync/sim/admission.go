package sim

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/enrol"
	"holdfast/sync/node"
	"holdfast/sync/session"
	"holdfast/sync/session/memory"
)

// admission tracks the one spare laptop that a run admits without a leader.
type admission struct {
	spare, admitter *device // nil until then
	trust           *enrol.Trust
	certificate     []byte // the spare laptop's provisional one
	leaderless      bool   // no node decides anything
	withdrawn       bool   // the leaders know that the admitting laptop is no longer authorised
}

// The action of the edit that creates a spare laptop's record, and the field that holds its certificate.
const (
	actionAdmit      = "admit"
	certificateField = "certificate"
)

// isSpare reports whether id is that of the simulation's spare laptop. It is false until one has been admitted.
func (w *world) isSpare(id record.DeviceID) bool {
	return w.admission.spare != nil && w.admission.spare.ID() == id
}

// involvesSpare reports whether d is the spare laptop or the one that admitted it. Revoking those is left to admitSpare, because a run
// tracks only one revoked device.
func (w *world) involvesSpare(d *device) bool {
	return w.admission.spare != nil && (w.isSpare(d.ID()) || d.ID() == w.admission.admitter.ID())
}

// isRecordedOn reports whether r holds the spare laptop's committed record.
func (w *world) isRecordedOn(r record.Reader) bool {
	s, err := r.Committed(record.ID(w.admission.spare.ID()))
	return err == nil && s != nil && s.Kind == deviceKind
}

// admitSpare suspends all leaders for some steps, and lets a random desktop admit a new one that knows only that desktop. The admission
// may be lost, refused, revoked or recorded twice.
func (w *world) admitSpare() error {
	by := pick(w, w.desktops())
	if by.disk.limitedSpace > 0 || w.revocation.device != nil && w.revocation.device.ID() == by.ID() {
		return nil
	}
	if err := w.addDevice("S", false, by.spaces); err != nil {
		return err
	}
	spare := w.devices[len(w.devices)-1]
	spare.roster = memory.NewRoster(spare.PublicKey(), by.PublicKey())
	w.admission = admission{spare: spare, admitter: by, leaderless: true}
	method := pick(w, []enrol.GrantMethod{enrol.AuthorisedDevice, enrol.WithRecoveryKey})
	w.tally["spare: "+string(method)]++
	w.tracef("the leader is lost, and %s admits %s (%s)", by.name, spare.name, method)
	if err := w.certify(method); err != nil {
		return err
	}
	w.scheduleAfter(15+w.rand.IntN(60), rareEvent{"leader back", 0, func(w *world) error {
		w.admission.leaderless = false
		return nil
	}})
	if err := w.recordInRandomWay(method); err != nil {
		return err
	}
	return w.startWorkOnSpare()
}

// certify creates a certificate authority for the simulation, signs the admitting laptop's grant with it, and stores the spare laptop's
// provisional certificate and the matching trust in a.admission.
func (w *world) certify(method enrol.GrantMethod) error {
	random, by, spare := newRandomSource(w.rand.Uint64()), w.admission.admitter, w.admission.spare
	authority, err := enrol.NewAuthority(clusterName, func() time.Time { return w.now }, random)
	if err != nil {
		return err
	}
	if w.admission.trust, err = enrol.NewTrust(authority.Certificate()); err != nil {
		return err
	}
	sites := []string{site.Site()}
	grant, err := authority.SignGrant(enrol.Grant{
		Key: by.PublicKey(), Person: by.person, Sites: sites, Method: method, Expires: w.now.Add(enrol.OfflineInviteValidity).Unix(),
	})
	if err != nil {
		return err
	}
	signer, err := enrol.NewDevice(bytes.NewReader(by.key.Seed()))
	if err != nil {
		return err
	}
	identity := enrol.Identity{Cluster: authority.Cluster(), Role: enrol.Desktop, Name: spare.name, Person: spare.person, Sites: sites}
	w.admission.certificate, err = enrol.IssueProvisional(signer, grant, identity, spare.PublicKey(), w.now, random)
	return err
}

// recordInRandomWay saves the edit that records the spare laptop on the laptop that admitted it, unless it randomly simulates the loss of
// that edit. It may then also withdraw that laptop's authorisation, revoke the spare laptop, or have a node record the admission too.
func (w *world) recordInRandomWay(method enrol.GrantMethod) error {
	by, spare, mayRevoke := w.admission.admitter, w.admission.spare, w.revocation.device == nil
	if w.chance(15) {
		w.tally["spare: admission lost"]++
		return nil
	}
	if err := w.saveAdmission(by); err != nil {
		return err
	}
	switch {
	case w.chance(40) && (mayRevoke || method == enrol.WithRecoveryKey):
		w.admission.withdrawn = true // That must not affect an admission with the recovery key.
		if method == enrol.AuthorisedDevice {
			w.revocation.device = spare
		}
	case w.chance(40) && mayRevoke:
		w.tally["spare: revoked before its commit"]++
		w.revocation.device = spare
		_, err := w.saveRevocation(by, spare, pick(w, []string{reasonLeft, reasonCompromised}))
		return err
	case w.chance(60):
		return w.saveAdmission(pick(w, w.nodes()))
	}
	return nil
}

// startWorkOnSpare connects the spare laptop with the one that admitted it, lets it download, and makes its first edits.
func (w *world) startWorkOnSpare() error {
	spare := w.admission.spare
	w.partitionSide[spare] = w.partitionSide[w.admission.admitter]
	if err := w.connect(w.admission.admitter, spare); err != nil {
		return err
	}
	for range 3 {
		if err := errors.Join(w.deliverSome(), w.editOn(spare), w.poll(spare)); err != nil {
			return err
		}
	}
	return nil
}

// saveAdmission saves on a device the edit that creates the spare laptop's record.
func (w *world) saveAdmission(on *device) error {
	id := record.ID(w.admission.spare.ID())
	certificate := record.Text(base64.StdEncoding.EncodeToString(w.admission.certificate))
	return w.save(on, &savedEdit{record: id, op: opRevocation, creates: true}, record.Draft{
		Space: record.Organisation, Author: on.person, Action: actionAdmit, Mutations: []record.Mutation{
			{Op: record.OpCreate, Record: id, Kind: deviceKind},
			{Op: record.OpSet, Record: id, Field: certificateField, Value: certificate},
		},
	})
}

// registrationRound is the round of healing after which the spare laptop asks the leader to exchange its certificate.
const registrationRound = 3

// registerIfMissing has the leader record the spare laptop's admission itself if that is not committed by round registrationRound of the
// simulation's final sync. The leader restarts first, so that this edit does not queue behind its own edits that wait for the spare
// laptop's.
func (w *world) registerIfMissing(leader *device, round int) error {
	if w.admission.spare == nil || round != registrationRound || w.isRecordedOn(leader.store) {
		return nil
	}
	if err := w.killAndReopen(leader, leader.dir); err != nil {
		return err
	}
	return w.saveAdmission(leader)
}

// tallyDelivery updates the run's statistics for a message delivered while there is no leader. It counts the data that the spare laptop
// receives, and those of its edits that reach others.
func (w *world) tallyDelivery(to *endpoint, m session.Message) {
	if !w.admission.leaderless {
		return
	}
	switch m := m.(type) {
	case *session.Commits, *session.Snapshot:
		w.tally["spare: received without a leader"] += btoi(w.isSpare(to.device.ID()))
	case *session.Edits:
		held := w.isSpare(m.Incarnation.Device) && to.device.store.HeldSequence(m.Space, m.Incarnation) > 0
		w.tally["spare: handed on an edit without a leader"] += btoi(held && !w.isSpare(to.device.ID()))
	}
}

// admissionRoster is a device's roster, in which the spare laptop is known by its provisional certificate or its committed record.
type admissionRoster struct {
	*world
	of *device
}

// KeyOf returns a device's public key if the simulated device knows it, from its roster or, for the spare laptop, from the committed
// admission.
func (r admissionRoster) KeyOf(id record.DeviceID) ed25519.PublicKey {
	if r.isSpare(id) && r.isRecordedOn(r.of.store) {
		return r.admission.spare.PublicKey()
	}
	return r.of.roster.KeyOf(id)
}

// Introduce returns the details with which a device is introduced to a peer, and whether the roster knows it. The spare laptop's include
// its provisional certificate.
func (r admissionRoster) Introduce(id record.DeviceID) (session.Device, bool) {
	introduced, known := r.of.roster.Introduce(id)
	if r.isSpare(id) {
		introduced.Certificate = r.admission.certificate
	}
	return introduced, known
}

// Admit adds a device that a peer introduces to the simulated device's roster. For the spare laptop it first verifies the provisional
// certificate.
func (r admissionRoster) Admit(ctx context.Context, introduced session.Device) error {
	id := record.DeviceOf(introduced.Key)
	if !r.isSpare(id) {
		return r.of.roster.Admit(ctx, introduced)
	}
	if _, err := r.admission.trust.Verify(introduced.Certificate); err != nil {
		return err
	}
	member, _ := r.admission.spare.roster.Introduce(id)
	return r.of.roster.Admit(ctx, member)
}

// admissionDecider adds the rules for a spare laptop to a node's decider.
type admissionDecider struct {
	decider
	world *world
}

// Ready reports whether the simulated leader can decide an edit yet. Beyond the usual conditions, the spare laptop's edits wait until its
// record is committed.
func (d admissionDecider) Ready(committed record.Reader, edit *record.Edit) bool {
	return d.decider.Ready(committed, edit) && (!d.world.isSpare(edit.ID.Device) || d.world.isRecordedOn(committed))
}

// Decide decides an edit as the simulated leader. A second admission of the spare laptop is committed without effect, and one that
// enrol.CheckAdmission refuses creates it as revoked. Other edits go to the usual decider.
func (d admissionDecider) Decide(
	ctx context.Context, committed record.Reader, edit *record.Edit, received clock.Stamp,
) (*record.Outcome, map[record.ID]*record.State, error) {
	a := d.world
	if edit.Action != actionAdmit {
		return d.decider.Decide(ctx, committed, edit, received)
	}
	if a.isRecordedOn(committed) {
		a.tally["spare: duplicate admission"]++
		return record.NoOpOutcome(edit, received), nil, nil
	}
	certificate, err := base64.StdEncoding.DecodeString(edit.Mutations[1].Value.AsText())
	if err != nil {
		return nil, nil, err
	}
	spare, err := a.admission.trust.Verify(certificate)
	if err != nil {
		return nil, nil, err
	}
	facts := enrol.AdmissionFacts{
		AdmitterActive: true, AdmitterAuthorised: !a.admission.withdrawn, AdmitterSites: []string{site.Site()}, PersonActive: true,
	}
	// The true time is used, because real devices do not connect to a leader whose clock is years wrong.
	refused := enrol.CheckAdmission(spare, facts, a.now) != nil
	return record.Evaluate(committed, admissionRules{refused: refused}, d.kinds, edit, received)
}

// admissionRules are the rules for the edit that creates the spare laptop's record.
type admissionRules struct {
	rules
	refused bool
}

// Consequences returns the mutation that revokes the spare laptop if its admission is refused, and otherwise nil.
func (r admissionRules) Consequences(_ record.Reader, e *record.Edit, _ map[record.ID]*record.State) []record.Mutation {
	if !r.refused {
		return nil
	}
	return []record.Mutation{{Op: record.OpSet, Record: e.Mutations[0].Record, Field: revokedField, Value: record.Text(reasonLeft)}}
}

// refusalIn returns the reason for which the commit of an admission revokes its device, or "".
func refusalIn(c *store.Commit) (string, error) {
	var o record.Outcome
	err := record.Decode(c.Outcome, &o)
	at := slices.IndexFunc(o.Writes, func(w record.Write) bool { return w.Field == revokedField })
	if err != nil || at < 0 {
		return "", err
	}
	return o.Writes[at].State.Values[0].Value.AsText(), nil
}

// checkAdmissionPlan fails if a leader has decided an edit of the spare laptop before its admission.
func (w *world) checkAdmissionPlan(before *plannedState, plan *node.Plan) error {
	if w.admission.spare == nil || w.isRecordedOn(before) {
		return nil
	}
	for _, sealed := range plan.Entry.Edits {
		e, err := record.Open(sealed)
		if err != nil || e.Action == actionAdmit {
			return err
		}
		if w.isSpare(e.ID.Device) {
			return fmt.Errorf("edit %s of the spare laptop is decided before its admission", shortID(e.ID))
		}
	}
	return nil
}

// checkAdmissionHistory checks on the final leader that exactly one commit created the spare laptop's record, as revoked if its
// authorisation was withdrawn, and that its edits are committed under its person. checkParkedIfRevoked covers the edits of a revoked one.
func (w *world) checkAdmissionHistory(n *device) error {
	spare := w.admission.spare
	if spare == nil {
		return nil
	}
	creations := 0
	for _, space := range n.spaces {
		for _, c := range w.finalHistory(space) {
			var o record.Outcome
			e, err := record.Open(c.Sealed)
			if err = errors.Join(err, record.Decode(c.Outcome, &o)); err != nil {
				return err
			}
			if w.isSpare(e.ID.Device) {
				if e.Author != spare.person {
					return fmt.Errorf("edit %s of the spare laptop is committed for %s", shortID(e.ID), e.Author)
				}
				w.tally["spare: edit applied"] += btoi(o.Result == record.Applied)
			}
			if e.Action != actionAdmit || len(o.Writes) == 0 {
				continue
			}
			creations++
			refusal, err := refusalIn(&c)
			if err != nil || refusal == "" && w.admission.withdrawn && w.revocation.device == spare {
				return errors.Join(errors.New("the spare laptop was admitted after the authorisation was withdrawn"), err)
			}
			w.tally["spare: recorded as revoked"] += btoi(refusal != "")
		}
	}
	if creations != 1 {
		return fmt.Errorf("%d commits create the spare laptop's record", creations)
	}
	return nil
}
