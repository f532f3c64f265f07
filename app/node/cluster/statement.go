package cluster

import (
	"cmp"
	"context"
	"encoding/binary"
	"io"

	"holdfast/app/device/datafolder"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/enrol"
	"holdfast/sync/generation"
)

// DefaultNumberGap is how many numbers of each kind and site a recovery skips. It exceeds what a busy site issues between two backups.
const DefaultNumberGap uint32 = 10_000

// NewGeneration describes a generation that this device begins from its own store.
type NewGeneration struct {
	Folder    *datafolder.Folder
	Store     *store.Store
	Cluster   string // the cluster's id
	Authority *enrol.Authority
	NumberGap *uint32 // DefaultNumberGap if nil

	// Salvaged says that entries of the lost Raft log were applied to the store. Before is where the store stood until then.
	Salvaged bool
	Before   map[record.Space]record.Frontier
}

// SignedGeneration is the result of NewGeneration.Sign.
type SignedGeneration struct {
	Number     uint64
	Statement  []byte            // signed by the cluster's authority
	Frontiers  []record.Frontier // from which the spaces continue
	LeftBehind int               // nodes, not counting those that were revoked already
}

// Sign returns, without saving it, the signed recovery statement of a generation that continues from the store's current state and
// excludes all other nodes. history holds the earlier recoveries, and abandoned the frontiers of the histories that are not continued.
func (g *NewGeneration) Sign(
	ctx context.Context, history *generation.History, abandoned []record.Frontier,
) (signed SignedGeneration, err error) {
	var salt [4]byte
	if _, err := io.ReadFull(g.Folder.Random, salt[:]); err != nil {
		return signed, fault.Wrap(
			err, fault.Internal, "program.Recover",
			i18n.T("cluster.noRandom", "The system's random number generator failed. Nothing was changed; try again."),
		)
	}
	statement := generation.Statement{
		Cluster: g.Cluster, Founder: g.Folder.Device.ID(), Begun: g.Folder.Wall().Unix(), Abandoned: abandoned,
		NumberGap: *cmp.Or(g.NumberGap, new(DefaultNumberGap)),
	}
	newest, remaining, all := max(history.Generation(), 1), generation.TailsMax, g.Store.Frontiers()
	for i, f := range all {
		newest = max(newest, f.Generation)
		tail, err := g.chainTail(ctx, f, remaining/(len(all)-i), remaining)
		if err != nil {
			return signed, err
		}
		remaining -= len(tail)
		statement.Bases = append(statement.Bases, generation.Base{
			Space: f.Space, Generation: f.Generation, Commit: f.Commit, Chain: f.Chain, Tail: tail,
		})
	}
	if statement.Former, signed.LeftBehind, err = g.otherNodes(ctx); err != nil {
		return signed, err
	}
	statement.Generation = generation.After(newest, binary.BigEndian.Uint32(salt[:]))
	signed.Number, signed.Frontiers = statement.Generation, all
	signed.Statement, err = statement.Sign(g.Authority.Sign)
	return signed, err
}

// chainTail returns the chain hashes of a space's newest commits up to the frontier now. They go into a recovery statement, so that a
// device can tell whether it holds different commits. It normally returns up to share hashes. If those do not cover the commits that
// were salvaged from the lost cluster's Raft log, it returns the hashes of the newest salvaged commits instead, up to maxHashes.
func (g *NewGeneration) chainTail(ctx context.Context, now record.Frontier, share, maxHashes int) ([]record.Hash, error) {
	before := g.Before[now.Space]
	proven, err := g.Store.Chains(ctx, now.Space, share)
	if err != nil || len(proven) > 0 && uint64(len(proven)) >= now.Commit-min(before.Commit, now.Commit) {
		return proven, err
	}
	if !g.Salvaged || before.Generation != now.Generation && before.Commit > 0 {
		return nil, nil
	}
	var tail []record.Hash
	for at, chain := before.Commit+1, before.Chain; at <= now.Commit; {
		commits, err := g.Store.Commits(now.Space, at, chainReadBytes)
		if err != nil || len(commits) == 0 {
			return nil, err
		}
		for i := range commits {
			chain = record.ChainHash(chain, commits[i].Outcome)
			tail = append(tail, chain)
		}
		at += uint64(len(commits))
	}
	return tail[max(0, len(tail)-maxHashes):], nil
}

// chainReadBytes is how much of the log is read at once to compute its chain.
const chainReadBytes = 1 << 20

// otherNodes returns all nodes except this device, and how many of them are not revoked.
func (g *NewGeneration) otherNodes(ctx context.Context) (others []record.DeviceID, active int, err error) {
	err = g.Store.EachView(ctx, func(state *record.State) error {
		device := record.DeviceID(state.ID)
		if state.Kind == identity.Device && state.Shown(identity.FieldRole).AsText() == identity.RoleNode &&
			device != g.Folder.Device.ID() {
			others = append(others, device)
			if len(state.Shown(identity.FieldRevoked)) == 0 { // revoked nodes take no part anyway
				active++
			}
		}
		return nil
	})
	return others, active, err
}
