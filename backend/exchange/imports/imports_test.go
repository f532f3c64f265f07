package imports

import (
	"context"
	"io"
	"testing"
	"time"
)

// unerasedStore answers the only question that the state of a job depends on.
type unerasedStore struct{ Store }

func (unerasedStore) Redactions() int { return 0 }

func TestCancelEndsAPlannedImportButNotAFinishedOne(t *testing.T) {
	for state, want := range map[string]string{"planned": "cancelled", "done": "done", "failed": "failed"} {
		jobs := map[string]*job{"j": {view: Import{State: "receiving"}}}
		im := &Imports{config: Config{Wall: time.Now, Store: unerasedStore{}}, jobTable: &jobTable{ctx: t.Context(), jobs: jobs}}
		err := im.start("j", "planning", []string{"receiving"}, func(_ context.Context, j *job) error {
			im.update(j, func(view *Import) { view.State = state })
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

func TestOnlyTheOutcomeOfTheWorkEndsAJob(t *testing.T) {
	for _, c := range []struct {
		state string
		err   error
		want  string
	}{
		{"planning", nil, "planned"},
		{"running", nil, "done"},
		{"planning", io.ErrUnexpectedEOF, "failed"},
		{"running", io.ErrUnexpectedEOF, "failed"},
		{"running", context.Canceled, "cancelled"},
	} {
		jobs := map[string]*job{"j": {view: Import{State: "receiving"}}}
		im := &Imports{config: Config{Wall: time.Now, Store: unerasedStore{}}, jobTable: &jobTable{ctx: t.Context(), jobs: jobs}}
		if err := im.start("j", c.state, []string{"receiving"}, func(context.Context, *job) error { return c.err }); err != nil {
			t.Fatal(err)
		}
		im.running.Wait()
		if view, err := im.Import("j"); err != nil || view.State != c.want {
			t.Errorf("a %s job that returns %v ends as %s (%v), want %s", c.state, c.err, view.State, err, c.want)
		}
	}
}
