package configsync

import (
	"testing"

	"holdfast/backend/engine/query"
)

func TestAPreviewLooksAtTheNewestOrAtAll(t *testing.T) {
	rows := make([]query.Row, 5_001)
	rows[5_000].Created = 1
	if first := PreviewRows(rows, false); len(first) != 5_000 || first[0].Created != 1 {
		t.Errorf("the first look is at %d, beginning with one of %d", len(first), first[0].Created)
	}
	if all := PreviewRows(rows, true); len(all) != 5_001 {
		t.Errorf("all are %d", len(all))
	}
}
