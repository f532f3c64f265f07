//holdfast:serial

package command

import (
	"strings"
	"testing"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/update"
	updateservice "holdfast/backend/itsm/update/service"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

func TestAnImportClaimsToHaveEverythingOnlyIfNothingWasSkipped(t *testing.T) {
	for _, reasons := range [][]site.SyncError{nil, {{Code: "bundle_too_new"}}} {
		var out strings.Builder
		printImported(printer{Writer: &out}, &operations.BundleInfo{Taken: []operations.BundleSpaceResult{{Why: reasons}}}, i18n.Verbatim)
		if strings.Contains(out.String(), "already has everything") != (reasons == nil) {
			t.Errorf("with the reasons %v:\n%s", reasons, &out)
		}
	}
}

func TestInstallingIsAdvisedOnlyOnceThePackageHasArrived(t *testing.T) {
	for status, want := range map[update.Status]string{
		updateservice.Ready: "To install the update", updateservice.Downloading: "", update.Available: "To download the package",
	} {
		var out strings.Builder
		writeUpdates(printer{Writer: &out}, updateservice.SoftwareUpdates{Updates: []updateservice.SoftwareUpdate{{Status: status}}})
		if !strings.Contains(out.String(), want) || want == "" && strings.Contains(out.String(), "update install") {
			t.Errorf("%s:\n%s", status, &out)
		}
	}
}
