//holdfast:serial

package mail

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/core/testinput"
)

// The expected files are model-labelled, from the status codes that they report.
func TestOnlyBadAddressBouncesMarkAnAddressAsBad(t *testing.T) {
	files, err := filepath.Glob(testinput.Shared(t, "corpora/bounces/*.eml"))
	if err != nil || len(files) == 0 {
		t.Fatalf("the corpus is missing: %v", err)
	}
	var condemning []string
	for _, file := range files {
		raw, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if slices.ContainsFunc(Read(raw).Bounces, Bounce.IsBadAddress) {
			condemning = append(condemning, strings.TrimSuffix(filepath.Base(file), ".eml"))
		}
	}
	want := []string{
		"lhost-amazonses-10", "lhost-amazonworkmail-01", "lhost-courier-01", "lhost-dragonfly-24", "lhost-exim-59", "lhost-gmail-01",
		"lhost-mailru-04", "lhost-messagingserver-01", "lhost-postfix-01", "lhost-postfix-14", "lhost-qmail-13", "lhost-qmail-25",
		"lhost-sendmail-01", "lhost-sendmail-26", "lhost-sendmail-32", "lhost-yahoo-03", "lhost-yandex-01", "rhost-apple-05",
	}
	if !slices.Equal(condemning, want) {
		t.Errorf("these condemn an address:\n%v\nwant\n%v", condemning, want)
	}
}

func TestBounceStatuses(t *testing.T) {
	for bounce, want := range map[Bounce]bool{
		{Status: "5.1.10"}: true, {Status: "5.1.6 (moved)"}: true, {Status: "5.0.0", Diagnosis: "smtp; 550-5.1.2 No such domain"}: true,
		{Status: "5.4.5"}: false, {Status: "5.2.0"}: false, {Status: "5.1.8"}: false, {Status: "5.2.121"}: false, {Status: "5.1.11"}: false,
		{Status: "4.1.1"}: false, {Status: "5.0.0", Diagnosis: "550 Host 5.1.1.7 is blocked"}: false, {}: false,
		{Status: "5.1.1", Diagnosis: "552 5.2.2 Over quota"}: false, {Status: "5.1.1", Diagnosis: "550 Sender address rejected"}: false,
	} {
		if bounce.IsBadAddress() != want {
			t.Errorf("%+v: want %v", bounce, want)
		}
	}
}

func FuzzStatusIn(f *testing.F) {
	f.Add("smtp; 550-5.1.1 unknown")
	f.Add("host 5.1.1.7 said 5.7.1.")
	f.Fuzz(func(t *testing.T, response string) {
		if status := StatusIn(response); !strings.Contains(response, status) || StatusIn(status) != status {
			t.Errorf("%q gives %q", response, status)
		}
	})
}
