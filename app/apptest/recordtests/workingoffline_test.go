package recordtests_test

import (
	"testing"
	"time"

	"holdfast/app/apptest"
)

func TestWorkingOfflineKeepsItsStartAcrossARestart(t *testing.T) {
	a := apptest.New(t, apptest.Joinable()).AddDesktop(t, "Ben")
	a.GoOffline(t)
	began := a.Clock.Now()
	a.Stop(t)
	a.Clock.AdvanceDays(1)
	if since := a.OpenFolder(t, a.Folder).Cluster().Syncer().Status().Since; since.Sub(began).Abs() > time.Minute {
		t.Errorf("working offline since %v, want %v", since, began)
	}
}
