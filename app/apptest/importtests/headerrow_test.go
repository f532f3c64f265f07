package importtests_test

import (
	"fmt"
	"testing"

	"holdfast/app/apptest"
)

func TestTheFirstRowsAreOfferedAsTheHeaderWithoutTheirSecrets(t *testing.T) {
	planned := apptest.New(t).PlanImport(t, "Printers,,,\nName,Password,Zq,Zr\nAlpha,sesame,Lyon,East\nBeta,letmein,Oslo,West\n")
	question := planned.Table.Questions[0]
	got := question.About + "=" + question.Answer
	for _, choice := range question.Choices[1:] {
		got += fmt.Sprintf("|%s %s", choice.Key, choice.Sample.String())
	}
	const want = "headings=present|1 Line 1: Printers|present Line 2: Name, Password, Zq, Zr|" +
		"3 Line 3: Alpha, ••••••, Lyon, East|4 Line 4: Beta, ••••••, Oslo, West"
	if got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
