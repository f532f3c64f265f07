package imports

import (
	"context"
	"testing"
	"time"

	"holdfast/app/api"
)

func TestCancelEndsAPlannedImportButNotAFinishedOne(t *testing.T) {
	for state, want := range map[string]string{"planned": "cancelled", "done": "done", "failed": "failed"} {
		jobs := map[string]*job{"j": {view: api.Import{State: "receiving"}}}
		im := &Imports{config: Config{Wall: time.Now}, jobTable: &jobTable{ctx: t.Context(), jobs: jobs}}
		err := im.start("j", "planning", []string{"receiving"}, func(_ context.Context, j *job) error {
			im.update(j, func(view *api.Import) { view.State = state })
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		im.running.Wait()
		if err := im.Cancel("j"); err != nil {
			t.Fatal(err)
		}
		if view, err := im.Import("j"); err != nil || view.State != want {
			t.Errorf("cancelling a %s import leaves it %s (%v), want %s", state, view.State, err, want)
		}
	}
}
