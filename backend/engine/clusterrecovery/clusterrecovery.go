// Package clusterrecovery defines the record that holds what is needed to rebuild a Raft cluster after most of its nodes are lost: its
// encrypted authority, the backup recipient and how far backups reach.
package clusterrecovery

import (
	"cmp"
	"encoding/json"

	"github.com/google/uuid"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// Cluster is the kind of the single recovery record.
const Cluster = "cluster"

// Names of the fields.
const (
	FieldTitle     = "title"
	FieldAuthority = "authority" // the cluster's authority, encrypted to the recovery key, in base64
	// how far verified backups reach, each a Coverage as JSON; a set, because two nodes may back up at once
	FieldCovered   = "covered"
	FieldRecipient = "recipient" // the public key that backups are encrypted to, in base64; the recovery key decrypts them
	// the SHA-256 of the token that reads the nodes' metrics, in hexadecimal
	FieldMetricsToken = "metrics_token"
)

// ClusterID is the id of that record, the same in every cluster.
var ClusterID = uuid.NewSHA1(uuid.NameSpaceURL, []byte("holdfast:cluster"))

// Coverage is the last commit of a space that a verified backup contains.
type Coverage struct {
	Space      record.Space `json:"space"`
	Generation uint64       `json:"generation,string"`
	Commit     uint64       `json:"commit,string"`
}

// Covered returns, for each space, the newest commit that a verified backup contains according to the cluster's recovery record, which
// may be nil. Unreadable entries are ignored.
func Covered(cluster *record.State) map[record.Space]Coverage {
	covered := map[record.Space]Coverage{}
	if cluster == nil {
		return covered
	}
	for _, element := range cluster.Fields[FieldCovered].Elements {
		if coverage, err := ReadCoverage(element.Value); err == nil && coverage.After(covered[coverage.Space]) {
			covered[coverage.Space] = coverage
		}
	}
	return covered
}

// ReadCoverage decodes an element of FieldCovered, as Coverage.Value encodes it.
func ReadCoverage(v record.Value) (c Coverage, err error) {
	return c, json.Unmarshal([]byte(v.AsText()), &c)
}

// Value encodes the coverage as an element of FieldCovered.
func (c Coverage) Value() (record.Value, error) {
	raw, err := json.Marshal(c)
	return record.Text(string(raw)), err
}

// After reports whether c has a later generation than another coverage of the same space, or a later commit in the same generation.
func (c Coverage) After(than Coverage) bool {
	return cmp.Or(cmp.Compare(c.Generation, than.Generation), cmp.Compare(c.Commit, than.Commit)) > 0
}

// Kinds returns the kind definition of the recovery record.
func Kinds() []record.Kind {
	return []record.Kind{{
		Name: Cluster, Label: "Cluster", Shared: true, Title: FieldTitle,
		Fields: []record.Definition{
			{Name: FieldTitle, Label: "Name", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldAuthority, Label: "Encrypted authority key", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldRecipient, Label: "Backup encryption key", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldCovered, Label: "Covered by backups", Rule: record.RuleSet, Type: record.TypeText},
			{Name: FieldMetricsToken, Label: "Metrics token", Rule: record.RuleRegister, Type: record.TypeText},
			identity.UseTrackedField(),
		},
	}}
}
