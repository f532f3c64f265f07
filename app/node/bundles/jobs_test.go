package bundles

import (
	"context"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/site/operations"
)

// Only a few jobs run at once, however many are requested. Files whose import was refused for that reason can be imported later.
func TestRunningJobsAreLimited(t *testing.T) {
	a, _ := twoDevices(t)
	endless := func(ctx context.Context, _ *job) error { <-ctx.Done(); return ctx.Err() }
	var ids []string
	for range runningMax {
		one, err := a.start(endless)
		if err != nil {
			t.Fatal(err)
		}
		ids = append(ids, one.ID)
	}
	file, err := a.RegisterUpload(t.Context(), operations.BundleFile{Name: "monday", Size: 3})
	if err != nil {
		t.Fatal(err)
	}
	for range 10 * jobsMax {
		if _, err := a.Write(t.Context(), operations.WriteBundleRequest{}); !fault.Is(err, fault.Unavailable) {
			t.Fatalf("one more is begun: %v", err)
		}
		if _, err := a.Read(t.Context(), operations.ReadBundleRequest{Files: []string{file.ID}}); !fault.Is(err, fault.Unavailable) {
			t.Fatalf("one more is begun: %v", err)
		}
	}
	if len(a.jobs) != runningMax {
		t.Errorf("%d are remembered", len(a.jobs))
	}
	for _, id := range ids {
		if err := a.Cancel(id); err != nil {
			t.Fatal(err)
		}
	}
	if one := a.waitForJob(a.Job(ids[0])); one.State != "cancelled" {
		t.Errorf("it is %s", one.State)
	}
	if _, err := a.Read(t.Context(), operations.ReadBundleRequest{Files: []string{file.ID}}); err != nil {
		t.Errorf("with all of them cancelled, the next is refused: %v", err)
	}
}

// A running export keeps its folder when somebody starts another one, which is refused with the reason.
func TestOneBundleIsWrittenAtATime(t *testing.T) {
	a, _ := twoDevices(t)
	a.write("one")
	begun, goOn := make(chan struct{}), make(chan struct{})
	a.config.BeforeExport = func(context.Context) { close(begun); <-goOn }
	first, err := a.Write(t.Context(), operations.WriteBundleRequest{})
	if err != nil {
		t.Fatal(err)
	}
	<-begun
	if err := a.replaceLastExport(&job{view: operations.BundleJob{ID: "another"}}); !fault.Is(err, fault.Unavailable) {
		t.Errorf("another one begins: %v", err)
	}
	close(goOn)
	if first = a.waitForJob(a.Job(first.ID)); first.State != "done" {
		t.Fatalf("the first one: %+v", first)
	}
	part, _, err := a.Part(first.ID, 1)
	if err != nil {
		t.Fatal(err)
	}
	if err := part.Close(); err != nil {
		t.Error(err)
	}
	a.config.BeforeExport = func(context.Context) {}
	if third := a.waitForJob(a.Write(t.Context(), operations.WriteBundleRequest{})); third.State != "done" {
		t.Errorf("the next one: %+v", third)
	}
}
