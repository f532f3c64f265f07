package finding_test

import (
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/finding"
	"holdfast/backend/core/i18n"
)

func TestErrorListsAllFindings(t *testing.T) {
	if err := finding.Error(nil, "x.New", i18n.Verbatim("The thing is not valid.")); err != nil {
		t.Fatalf("an error out of nothing: %v", err)
	}
	err := finding.Error(
		[]finding.Finding{{Path: "a", What: i18n.Verbatim("One is wrong.")}, {Path: "b", What: i18n.Verbatim("Two is wrong.")}}, "x.New",
		i18n.Verbatim("The thing is not valid."),
	)
	if got := fault.SentenceOf(err); got != "The thing is not valid. One is wrong. Two is wrong." || !fault.Is(err, fault.Invalid) {
		t.Errorf("got %v", err)
	}
}
