package recovery

import (
	"context"
	"errors"
	"io/fs"

	"holdfast/app/device/datafolder"
	"holdfast/app/node/cluster"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/enrol"
	"holdfast/sync/generation"
	"holdfast/sync/node"
	"holdfast/sync/syncer"
)

// Recovered is the result of Recover or Restore.
type Recovered struct {
	Cluster    string           `json:"cluster"`
	Generation string           `json:"generation"`
	Spaces     []RecoveredSpace `json:"spaces"`
	Pending    int              `json:"pending"`  // tentative edits on this device, which will be decided again
	Salvaged   int              `json:"salvaged"` // entries applied from the lost cluster's Raft log
	Former     int              `json:"former"`   // nodes that are left behind
	// Recovery is the recovery code of a folder that a restore encrypted; it is shown once.
	Recovery string `json:"recovery,omitempty"`
}

// RecoveredSpace is the commit from which a space continues.
type RecoveredSpace struct {
	Space  string `json:"space"`
	Commit uint64 `json:"commit"`
	Digest string `json:"digest"`
	Team   string `json:"-"` // the name of a restricted space's team, if it is known
}

// recovery holds the state of one call of Recover or Restore.
type recovery struct {
	config        Config
	folder        *datafolder.Folder
	store         *store.Store
	membership    *enrol.Membership
	trust         *enrol.Credentials
	authority     *enrol.Authority
	result        Recovered
	beforeSalvage map[record.Space]record.Frontier // where the store stood before the Raft log was salvaged
}

// newRecovery returns the working state for one call of Recover or Restore. It opens nothing yet.
func newRecovery(c Config) *recovery {
	return &recovery{config: c, folder: &c.Folder}
}

// RecoverOptions are the options of Recover.
type RecoverOptions struct {
	// Key is the cluster's recovery key. Only a node of a cluster that never had one can do without.
	Key string
	// Incomplete accepts a folder whose damaged database was rebuilt, or a desktop without some team's restricted records.
	Incomplete bool
	// Anyway recovers even though other nodes answer.
	Anyway bool
	// NumberGap is how many numbers of each kind and site are skipped; cluster.DefaultNumberGap if nil.
	NumberGap *uint32
}

// DataIncomplete is the error code of a recovery that was refused because other devices may hold more: the folder's database was
// rebuilt, or it lacks restricted records.
const DataIncomplete fault.Code = "data_incomplete"

// Recover makes the device of a data folder the first node of a new generation of its cluster, with all the data that it holds. No
// program may be running on the folder. It can be repeated after a failure. Faults: fault.InUse, fault.NotFound (no cluster here, or no
// way to open its authority), DataIncomplete, NodesAnswer, enrol.NotARecoveryKey, enrol.RecoveryKeyWrong.
func Recover(ctx context.Context, c Config, options RecoverOptions) (Recovered, error) {
	if err := c.complete("program.Recover"); err != nil {
		return Recovered{}, err
	}
	return newRecovery(c).recover(ctx, options)
}

// recover opens the folder, checks that its data is complete and that no other node answers, begins the new generation and closes the
// store.
func (r *recovery) recover(ctx context.Context, options RecoverOptions) (Recovered, error) {
	if err := r.openFolder(ctx); err != nil {
		return Recovered{}, err
	}
	err := r.checkComplete(options)
	if err == nil {
		err = r.checkHoldsRestricted(ctx, options)
	}
	if err == nil {
		err = r.checkNoNodeAnswers(ctx, syncer.NodeAddresses(r.store), options.Anyway)
	}
	if err == nil {
		err = r.refound(ctx, options.Key, options.NumberGap)
	}
	if err == nil {
		err = r.store.MarkComplete(ctx) // the cluster continues from this data, so it is complete by definition
	}
	return r.result, errors.Join(err, r.store.Close())
}

// checkComplete refuses a replica that may lack data, unless the options accept that.
func (r *recovery) checkComplete(options RecoverOptions) error {
	aside, err := r.store.Incomplete()
	if err != nil || aside == "" || options.Incomplete {
		return err
	}
	return fault.New(
		DataIncomplete,
		"program.Recover",
		i18n.T(
			"recovery.incomplete",
			"This folder's database was damaged and was moved to {{.folder}}. The current data was rebuilt from what could be read and from this device's own edits, so it may be missing data that other devices have. If another node or desktop is left, recover on that device. Nothing was changed. To use this device regardless, add --incomplete.",
			"folder", aside,
		),
	)
}

// openFolder unlocks the folder and opens its credentials and its store.
func (r *recovery) openFolder(ctx context.Context) error {
	p := r.folder
	var err error
	if r.membership, err = enrol.LoadMembership(p.Path("device", "membership.json")); err != nil {
		return err
	}
	if err := p.Unlock(p.Keys); err != nil {
		return err
	}
	if err := p.LoadDevice(); err != nil {
		return err
	}
	if r.trust, err = enrol.NewCredentials(p.Device, r.membership, nil); err != nil {
		return err
	}
	r.store, err = store.Open(ctx, p.StoreConfig(r.config.Kinds))
	if fault.Is(err, fault.InUse) {
		return fault.Wrap(
			err, fault.InUse, "program.Recover",
			i18n.T("recovery.recoverInUse", "Holdfast is running on this data folder. Close it, then recover the cluster."),
		)
	}
	return datafolder.ExplainWrongKey(err)
}

// refound carries out the recovery on the open store, with the recovery key as typed: it salvages the Raft log, begins a new generation,
// makes this device a node and sets the old log aside. The next start founds the new Raft cluster.
func (r *recovery) refound(ctx context.Context, key string, numberGap *uint32) error {
	if err := r.openAuthority(key); err != nil {
		return err
	}
	if err := r.store.AbandonImports(ctx); err != nil {
		return err
	}
	if err := r.salvageRaftLog(ctx); err != nil {
		return err
	}
	r.config.AfterStep("salvaged")
	number, err := r.beginGeneration(ctx, numberGap)
	if err != nil {
		return err
	}
	r.config.AfterStep("statement kept")
	if err := r.becomeNode(); err != nil {
		return err
	}
	if err := r.folder.SetRaftLogAside(); err != nil {
		return err
	}
	r.config.AfterStep("log put aside")
	return r.markAsFounder(number)
}

// openAuthority sets r.authority to the key that signs for the cluster, unsealing it with the recovery key, or loading it from this node's
// folder if the cluster never had one. It fails if the recovery key is missing or wrong, if the signing key belongs to another cluster, or
// on a desktop whose cluster has no recovery key.
func (r *recovery) openAuthority(key string) error {
	const op = "program.Recover"
	p := r.folder
	sealed, err := membership.SealedAuthority(r.store)
	if err != nil {
		return err
	}
	if sealed == nil {
		r.authority, err = enrol.LoadAuthority(p.Path("device", "authority"), p.Device, p.Random)
		if fault.Is(err, fault.NotFound) {
			return fault.Wrap(
				err,
				fault.NotFound,
				op,
				i18n.T(
					"recovery.noRecoveryKey",
					"No recovery key was ever created for this cluster, so only a node can recover it. Recover on a node, or restore a node from a backup.",
				),
			)
		}
		return err
	}
	if key == "" {
		return fault.New(
			enrol.NotARecoveryKey, op,
			i18n.T(
				"recovery.keyRequired",
				"The cluster's recovery key is required. Pass the key, or a file that contains it, with --recovery-key.",
			),
		)
	}
	parsed, err := enrol.ParseRecoveryKey(key)
	if err != nil {
		return err
	}
	if r.authority, err = parsed.OpenAuthority(sealed, p.Random); err != nil {
		return err
	}
	if r.authority.Fingerprint() != fingerprintOf(r.membership) {
		return fault.New(
			enrol.OtherCluster, op,
			i18n.T("recovery.otherCluster", "The recovery data on this device belongs to another cluster. Nothing was changed."),
		)
	}
	return nil
}

// fingerprintOf returns the fingerprint of a membership's certificate authority, or the zero value if it cannot be parsed.
func fingerprintOf(m *enrol.Membership) enrol.Fingerprint {
	trust, err := enrol.NewTrust(m.Authority)
	if err != nil {
		return enrol.Fingerprint{}
	}
	return trust.Fingerprint()
}

// salvageRaftLog applies the entries of a node's Raft log that have not reached the store, and keeps their count and the earlier frontiers
// in r. A missing or unreadable log is no error.
func (r *recovery) salvageRaftLog(ctx context.Context) error {
	r.beforeSalvage = map[record.Space]record.Frontier{}
	for _, f := range r.store.Frontiers() {
		r.beforeSalvage[f.Space] = f
	}
	applied, err := node.Salvage(ctx, r.folder.Path("raft"), r.folder.Key, r.store)
	r.result.Salvaged = applied
	if fault.Is(err, fault.NotFound) {
		return nil
	}
	if fault.Is(err, fault.Corrupt) {
		r.folder.Log.Warn("this node's Raft log could not be read completely", "error", err)
		return nil
	}
	return err
}

// beginGeneration signs and saves the statement of the new generation, adds it to r.membership, fills in r.result, and returns the
// generation's number.
func (r *recovery) beginGeneration(ctx context.Context, numberGap *uint32) (uint64, error) {
	history, err := r.openGenerationHistory()
	if err != nil {
		return 0, err
	}
	next := cluster.NewGeneration{
		Folder: r.folder, Store: r.store, Cluster: r.membership.Cluster.String(), Authority: r.authority,
		Salvaged: r.result.Salvaged > 0, Before: r.beforeSalvage, NumberGap: numberGap,
	}
	signed, err := next.Sign(ctx, history, nil)
	if err != nil {
		return 0, err
	}
	for _, f := range signed.Frontiers {
		r.result.Spaces = append(r.result.Spaces, RecoveredSpace{string(f.Space), f.Commit, f.Digest.String(), r.teamName(f.Space)})
	}
	r.result.Cluster, r.result.Generation, r.result.Former = r.membership.ClusterName, generation.Name(signed.Number), signed.LeftBehind
	r.result.Pending = r.store.PendingCount()
	r.membership.Recovery = signed.Statement
	return signed.Number, history.Learn(ctx, [][]byte{signed.Statement})
}

// teamName returns the name of a restricted space's team, or "". The name is only shown, so a failure must not stop the recovery.
func (r *recovery) teamName(space record.Space) string {
	if !space.IsRestricted() {
		return ""
	}
	team, err := r.store.View(space.Team())
	if err != nil || team == nil {
		return ""
	}
	return team.Text(identity.FieldTitle)
}

// openGenerationHistory loads the history of the cluster's recoveries from the store.
func (r *recovery) openGenerationHistory() (*generation.History, error) {
	return generation.OpenHistory(r.store, r.membership.Cluster.String(), r.trust.VerifyStatement, nil)
}

// learnRecoveries saves the statements of earlier recoveries that a backup contains.
func (r *recovery) learnRecoveries(ctx context.Context, statements [][]byte) error {
	history, err := r.openGenerationHistory()
	if err != nil {
		return err
	}
	return history.Learn(ctx, statements)
}

// becomeNode issues this device a node certificate, and saves it together with the cluster's certificate authority and its private key.
func (r *recovery) becomeNode() error {
	p := r.folder
	identity := r.trust.Identity()
	identity.Role = enrol.Node
	certificate, err := r.authority.Issue(identity, p.Device.PublicKey(), []string{"localhost", "127.0.0.1"}, p.Wall())
	if err != nil {
		return err
	}
	r.membership.Certificate = certificate
	if err := enrol.SaveAuthority(p.Path("device", "authority"), p.Device, r.authority); err != nil {
		return err
	}
	r.config.AfterStep("authority kept")
	if err := enrol.SaveMembership(p.Path("device", "membership.json"), r.membership); err != nil {
		return err
	}
	r.config.AfterStep("membership kept")
	return nil
}

// markAsFounder makes the next start found the Raft cluster of the given generation.
func (r *recovery) markAsFounder(number uint64) error {
	at, err := r.folder.LoadPlace()
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		r.folder.Log.Warn("this device's previous listen address cannot be read", "error", err)
	}
	at.Embedded, at.Generation, at.Refounds = false, number, true
	return r.folder.SavePlace(at)
}
