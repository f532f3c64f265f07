package program

import (
	"fmt"
	"testing"

	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
)

// However often the configuration is published, each record holds few publications, and a device that joins late gets all of them.
func TestPublicationsFillOneVolumeAfterAnother(t *testing.T) {
	testtier.Slow(t)
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	const most = desk.VolumePublications + 3
	for n := range most {
		appendToDraftFile(t, p, "categories.yaml", fmt.Sprintf("# %d\n", n))
		if got := publish(t, p); got.State != "published" {
			t.Fatalf("publication %d: %+v", n, got)
		}
	}
	var held []int
	err := desk.EachVolume(p.site.store, func(volume *record.State) error {
		held = append(held, len(volume.Fields[desk.FieldPacks].Items))
		return nil
	})
	if err != nil || len(held) != 2 {
		t.Fatalf("the volumes hold %v: %v", held, err)
	}
	total := 0
	for _, n := range held {
		if total += n; n > desk.VolumePublications {
			t.Errorf("a volume holds %d publications", n)
		}
	}
	if total < most {
		t.Errorf("%d publications are left of %d", total, most)
	}
	late := joinDesktop(t, p, t.TempDir())
	defer closeProgram(t, late)
	published := func(p *Program) config.Hash {
		table, err := p.site.store.Committed(desk.RepositoryID)
		if err != nil || table == nil {
			return ""
		}
		return config.Hash(table.Shown(desk.FieldMain).AsText())
	}
	waittest.For(t, "the late device to have the last publication", func() (any, bool) {
		head, err := late.site.config.Repository().Head(config.Main)
		return head, err == nil && head != "" && head == published(p) && published(late) == head
	})
}
