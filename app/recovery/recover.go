package recovery

import (
	"context"
	"errors"
	"io/fs"

	"holdfast/app/cluster"
	"holdfast/app/datafolder"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/enrol"
	"holdfast/sync/generation"
	"holdfast/sync/node"
)

// Recovered says what a recovery has begun.
type Recovered struct {
	Cluster    string           `json:"cluster"`
	Generation string           `json:"generation"`
	Spaces     []RecoveredSpace `json:"spaces"`
	Pending    int              `json:"pending"`  // edits on this device that will be agreed anew
	Salvaged   int              `json:"salvaged"` // entries out of the log of the lost group
	Former     int              `json:"former"`   // nodes that are left behind
	// Recovery is the recovery code of a folder that a restore encrypted; it is shown once.
	Recovery string `json:"recovery,omitempty"`
}

// RecoveredSpace is where a space goes on.
type RecoveredSpace struct {
	Space  string `json:"space"`
	Commit uint64 `json:"commit"`
	Digest string `json:"digest"`
}

// recovery is one call of Recover.
type recovery struct {
	config     Config
	folder     *datafolder.Folder
	store      *store.Store
	membership *enrol.Membership
	trust      *enrol.Credentials
	authority  *enrol.Authority
	done       Recovered
	agreed     map[record.Space]record.Frontier // where the store stood before anything was taken from the log
}

func newRecovery(c Config) *recovery {
	return &recovery{config: c, folder: &c.Folder}
}

// Recovering says how a cluster is recovered.
type Recovering struct {
	// Key is the cluster's recovery key; only a node of a cluster that never had one does without.
	Key string
	// Incomplete lets a folder be taken whose damaged database was rebuilt and which may lack what others hold.
	Incomplete bool
	// Anyway begins the cluster anew although other nodes answer.
	Anyway bool
}

// DataIncomplete is the code of a recovery that was not begun because the folder's database was rebuilt, so that other devices may hold more.
const DataIncomplete fault.Code = "data_incomplete"

// Recover makes the device of a data folder on which no Holdfast runs the first node of the cluster in a new generation, with all that it holds. It can be
// repeated after a failure. Faults: fault.InUse, fault.NotFound (no cluster here, or nothing to open the authority in), DataIncomplete, NodesAnswer,
// enrol.NotARecoveryKey, enrol.RecoveryKeyWrong.
func Recover(ctx context.Context, c Config, how Recovering) (Recovered, error) {
	if err := c.complete("program.Recover"); err != nil {
		return Recovered{}, err
	}
	return newRecovery(c).recover(ctx, how)
}

func (r *recovery) recover(ctx context.Context, how Recovering) (Recovered, error) {
	if err := r.open(ctx); err != nil {
		return Recovered{}, err
	}
	err := r.checkComplete(how)
	if err == nil {
		err = r.checkLost(ctx, how.Anyway)
	}
	if err == nil {
		err = r.run(ctx, how.Key)
	}
	if err == nil {
		err = r.store.Completed(ctx) // it is what the cluster goes on from
	}
	return r.done, errors.Join(err, r.store.Close())
}

// checkComplete refuses a replica that may lack what others hold, unless the person knows.
func (r *recovery) checkComplete(how Recovering) error {
	aside, err := r.store.Incomplete()
	if err != nil || aside == "" || how.Incomplete {
		return err
	}
	return fault.Newf(
		DataIncomplete,
		"program.Recover",
		"The database of this folder was damaged and set aside in %s. What is here now was built anew from what could be read and from this device's own changes, "+
			"and it may lack what other devices hold. If another node or desktop is left, recover on that one. Nothing was changed; to go on with this one all the same, say so with --incomplete.",
		aside,
	)
}

func (r *recovery) open(ctx context.Context) error {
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
		return fault.Wrap(err, fault.InUse, "program.Recover", "Holdfast runs on this data folder. Close it, then recover.")
	}
	return datafolder.ExplainWrongKey(err)
}

func (r *recovery) run(ctx context.Context, key string) error {
	if err := r.openAuthority(key); err != nil {
		return err
	}
	if err := r.store.AbandonImports(ctx); err != nil {
		return err
	}
	if err := r.salvage(ctx); err != nil {
		return err
	}
	r.config.AfterStep("salvaged")
	number, err := r.begin(ctx)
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
	return r.takePlace(number)
}

// openAuthority gets the key that signs for the cluster.
func (r *recovery) openAuthority(key string) error {
	const op = "program.Recover"
	p := r.folder
	sealed, err := desk.SealedAuthority(r.store)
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
				"No recovery key was ever made for this cluster, so only a node can recover it. Recover on a node, or restore a node from a backup.",
			)
		}
		return err
	}
	if key == "" {
		return fault.New(enrol.NotARecoveryKey, op, "The cluster's recovery key is needed. Name it, or the file that holds it, with --recovery-key.")
	}
	parsed, err := enrol.ParseRecoveryKey(key)
	if err != nil {
		return err
	}
	if r.authority, err = parsed.OpenAuthority(sealed, p.Random); err != nil {
		return err
	}
	if r.authority.Fingerprint() != fingerprintOf(r.membership) {
		return fault.New(enrol.OtherCluster, op, "What this device keeps for the recovery belongs to another cluster. Nothing was changed.")
	}
	return nil
}

func fingerprintOf(m *enrol.Membership) enrol.Fingerprint {
	trust, err := enrol.NewTrust(m.Authority)
	if err != nil {
		return enrol.Fingerprint{}
	}
	return trust.Fingerprint()
}

// salvage takes what is on its way in the log of a node. A log that cannot be read has nothing to give.
func (r *recovery) salvage(ctx context.Context) error {
	r.agreed = map[record.Space]record.Frontier{}
	for _, f := range r.store.Frontiers() {
		r.agreed[f.Space] = f
	}
	applied, err := node.Salvage(ctx, r.folder.Path("raft"), r.folder.Key, r.store)
	r.done.Salvaged = applied
	if fault.Is(err, fault.NotFound) {
		return nil
	}
	if fault.Is(err, fault.Corrupt) {
		r.folder.Log.Warn("the log of this node could not be read to its end", "error", err)
		return nil
	}
	return err
}

// begin signs and keeps the statement of the new generation.
func (r *recovery) begin(ctx context.Context) (uint64, error) {
	book, err := r.book()
	if err != nil {
		return 0, err
	}
	next := cluster.NewGeneration{
		Folder: r.folder, Store: r.store, Cluster: r.membership.Cluster.String(), Authority: r.authority,
		Salvaged: r.done.Salvaged > 0, Before: r.agreed,
	}
	signed, err := next.Sign(ctx, book, nil)
	if err != nil {
		return 0, err
	}
	for _, f := range signed.Frontiers {
		r.done.Spaces = append(r.done.Spaces, RecoveredSpace{string(f.Space), f.Commit, f.Digest.String()})
	}
	r.done.Cluster, r.done.Generation, r.done.Former = r.membership.ClusterName, generation.Name(signed.Number), signed.LeftBehind
	r.done.Pending = r.store.PendingCount()
	r.membership.Recovery = signed.Statement
	return signed.Number, book.Learn(ctx, [][]byte{signed.Statement})
}

func (r *recovery) book() (*generation.Book, error) {
	return generation.OpenBook(r.store, r.membership.Cluster.String(), r.trust.VerifyStatement, nil)
}

// learn keeps what a backup knows of earlier recoveries.
func (r *recovery) learn(ctx context.Context, statements [][]byte) error {
	book, err := r.book()
	if err != nil {
		return err
	}
	return book.Learn(ctx, statements)
}

// becomeNode gives this device the certificate of a node, and the authority.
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

// takePlace makes the next start found the new group.
func (r *recovery) takePlace(number uint64) error {
	at, err := r.folder.LoadPlace()
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		r.folder.Log.Warn("where this device listened is not known any more", "error", err)
	}
	at.Embedded, at.Generation, at.Refounds = false, number, true
	return r.folder.SavePlace(at)
}
