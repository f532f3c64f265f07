package exchange

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
)

// hasSeveralSources reports whether lists of several tools may tell of one record. Each has its own words for a model or a room, so the record keeps what each
// said last, and takes from it only what is news.
func (t *Table) hasSeveralSources() bool { return len(t.identifying) > 0 && t.kind.Has(trait.Brought) }

// factSaid names the fact that keeps what this source said last. Lists of no known tool are told apart by their headings.
func (t *Table) factSaid() string {
	if t.around.Agent {
		return "said:agent"
	}
	return "said:" + cmp.Or(t.Tool, checksum([]byte(plainRow(t.Headings))))
}

// checksum stands for a value in little room; "" for none.
func checksum(value []byte) string {
	if len(value) == 0 {
		return ""
	}
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE(value))
}

// saidBefore gives the checksums of what this source said of a record last, by field; nil: it never told of it.
func (t *Table) saidBefore(here *record.State) map[string]string {
	fact, told := here.Shown(trait.FieldSource).AsNamed()[t.factSaid()]
	if !told {
		return nil
	}
	said := map[string]string{}
	for pair := range strings.FieldsSeq(fact.AsText()) {
		field, sum, _ := strings.Cut(pair, "=")
		said[field] = sum
	}
	return said
}

// factByHand marks a record that a person made before any source told of it.
const factByHand = "by_hand"

// madeByHand reports whether the values that a record began with are a person's.
func (r *renewal) madeByHand() bool {
	facts := r.here.Shown(trait.FieldSource)
	return r.hasSeveralSources() && (len(facts) == 0 || facts.AsNamed()[factByHand].AsFlag())
}

// remember adds what the row says to the facts of all sources.
func (b *rowBuilder) remember() {
	t := b.table
	facts := map[string]record.Value{"system": record.Text(cmp.Or(t.Tool, "table"))}
	said := map[string]string{}
	if b.renewal != nil {
		maps.Copy(facts, b.renewal.here.Shown(trait.FieldSource).AsNamed())
		if b.renewal.madeByHand() {
			facts[factByHand] = record.Flag(true)
		}
		maps.Copy(said, b.renewal.said)
		maps.DeleteFunc(said, func(field, _ string) bool { return !t.Mapping.Partial && slices.Contains(t.targets, field) })
	}
	for _, m := range b.item.Mutations {
		if m.Op == record.OpSet || m.Op == record.OpText {
			said[m.Field] = checksum(m.Value)
		}
	}
	if b.status != "" {
		said[t.stateField()] = checksum(record.Text(b.status))
	}
	var pairs []string
	for _, field := range slices.Sorted(maps.Keys(said)) {
		pairs = append(pairs, field+"="+said[field])
	}
	facts[t.factSaid()] = record.Text(strings.Join(pairs, " "))
	b.add(record.Mutation{Op: record.OpSet, Field: trait.FieldSource, Value: record.Named(facts)})
}

// seenAgain notes, once, that a device tells of itself after it was retired.
func (r *renewal) seenAgain() []record.Mutation {
	status := r.here.Fields[asset.FieldStatus].Values
	if !r.around.Agent || len(status) == 0 || r.around.Phase(r.kind.Name, status[0].Value.AsText()) != string(workflow.Closed) {
		return nil
	}
	if r.here.Shown(asset.FieldReportedAt).AsInstant() > status[0].When() {
		return nil
	}
	at := record.Instant(max(r.on, status[0].When()+1))
	return []record.Mutation{{Op: record.OpSet, Record: r.here.ID, Field: asset.FieldReportedAt, Value: at, Seen: r.here.SeenIn(asset.FieldReportedAt)}}
}
