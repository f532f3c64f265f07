package importtests_test

import (
	"fmt"
	"slices"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/exchange/imports"
)

func TestTheFirstRowsAreOfferedAsTheHeaderWithoutTheirSecrets(t *testing.T) {
	planned := apptest.New(t).PlanImport(t, "Printers,,,\nName,Password,Zq,Zr\nAlpha,sesame,Lyon,East\nBeta,letmein,Oslo,West\n")
	questions := planned.Table.Questions
	question := questions[slices.IndexFunc(questions, func(q imports.ImportQuestion) bool { return q.About == "headings" })]
	got := question.About + "=" + question.Answer
	for _, choice := range question.Choices[:len(question.Choices)-1] {
		got += fmt.Sprintf("|%s %s", choice.Key, choice.Sample.String())
	}
	const want = "headings=present|1 Line 1: Printers|present Line 2: Name, Password, Zq, Zr|" +
		"3 Line 3: Alpha, ••••••, Lyon, East|4 Line 4: Beta, ••••••, Oslo, West"
	if got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
