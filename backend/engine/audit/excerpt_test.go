package audit_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/audit"
	"holdfast/backend/engine/record"
)

// excerpt returns the wanted ones of eight commits by one laptop, which signs every second edit.
func excerpt(t *testing.T, wanted ...uint64) []byte {
	t.Helper()
	var out bytes.Buffer
	check := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	w, err := audit.NewExcerptWriter(&out, audit.Head{Cluster: "c1"})
	check(err)
	l := newLaptop("a")
	check(w.WriteDevice(audit.Device{ID: record.DeviceOf(l.public()).String(), Key: l.public()}))
	var chain record.Hash
	for n := uint64(1); n <= 8; n++ {
		sealed, id := l.write(t, lyon, fmt.Sprint("note ", n))
		outcome, err := record.Encode(&record.Outcome{Edit: id, Hash: sealed.Hash(), Commit: n, Result: record.Applied})
		check(err)
		chain = record.ChainHash(chain, outcome)
		c := audit.Commit{
			Space: lyon, Number: n, Outcome: outcome, Header: sealed.Header, Payload: sealed.Payload, Signature: sealed.Signature,
		}
		check(w.Offer(&c, record.Hash{}, id.Incarnation, slices.Contains(wanted, n)))
	}
	check(w.WriteEnd(record.Frontier{Space: lyon, Commit: 8, Chain: chain}))
	return out.Bytes()
}

func TestAnExcerptProvesItsEntriesWithoutTheOthers(t *testing.T) {
	file := excerpt(t, 3, 6) // the signature of 3 is on 4
	report, err := audit.Verify(bytes.NewReader(file))
	if err != nil || report.Spaces[0].Commits != 2 || report.Spaces[0].Last != 6 || report.Spaces[0].Unsigned != 0 {
		t.Fatalf("%+v, %v", report, err)
	}
	if payloads, headers := bytes.Count(file, []byte(`"payload"`)), bytes.Count(file, []byte(`"header"`)); payloads != 2 || headers != 3 {
		t.Errorf("%d payloads and %d headers", payloads, headers)
	}
	flip := func(raw []byte) { raw[len(raw)/2] ^= 1 }
	for name, altered := range map[string][]byte{
		"content":               edited(t, file, 3, func(c *audit.Commit) { flip(c.Payload) }),
		"decision":              edited(t, file, 3, func(c *audit.Commit) { flip(c.Outcome) }),
		"position":              edited(t, file, 6, func(c *audit.Commit) { c.Before = strings.Repeat("0", 64) }),
		"withheld signature":    edited(t, file, 4, func(c *audit.Commit) { flip(c.Signature) }),
		"passed off as a whole": bytes.Replace(file, []byte(`"holdfastAudit":2`), []byte(`"holdfastAudit":1`), 1),
	} {
		if _, err := audit.Verify(bytes.NewReader(altered)); !fault.Is(err, audit.Altered) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
