package command

import (
	"testing"

	"github.com/spf13/pflag"

	"holdfast/backend/site"
)

func TestSchemaViolationsNameTheFlag(t *testing.T) {
	t.Parallel()
	flags := pflag.NewFlagSet("invite", pflag.ContinueOnError)
	flags.String("role", "", "")
	if err := flags.Set("role", "zz"); err != nil {
		t.Fatal(err)
	}
	got := describeViolations([]site.FailureDetail{
		{Location: "body.role", Message: `expected value to be one of "desktop, node"`},
		{Location: "body.hours", Message: "expected number <= 720"},
	}, flags).String()
	if want := "--role must be desktop or node. The value of “hours” must be at most 720."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
