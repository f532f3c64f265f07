package exchange

import (
	"maps"
	"testing"
)

func TestNamingOneColumnKeepsTheProposalForTheOthers(t *testing.T) {
	m := TableMapping{Fields: map[string]string{"Name": "title", "Status": "status", "Owner": "owner"}}
	m.applyCorrections(map[string]string{"What": "title", "Owner": ""}, func(string) bool { return false })
	if !maps.Equal(m.Fields, map[string]string{"What": "title", "Status": "status"}) {
		t.Error(m.Fields)
	}
}
