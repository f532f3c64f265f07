package cluster

import (
	"time"

	"holdfast/app/api"
)

// checkPutBack is the name of the check that says so.
const checkPutBack = "put_back"

// putBackTold is how long a device says that its data is an earlier copy.
const putBackTold = 7 * 24 * time.Hour

// putBack tells the person of this device that its data was put back to an earlier copy, where others knew of later work of it.
func (s *Replica) putBack() []api.Check {
	found, err := s.Store.PutBack()
	if err != nil || found.Noticed == 0 || s.wall().Sub(found.Noticed.Time()) > putBackTold {
		return nil
	}
	return []api.Check{{
		Name: checkPutBack,
		Sentence: "This device's data was put back to how it was on " + found.Stood.Time().
			Local().
			Format("2006-01-02, 15:04") +
			". What you had shared since then comes back " +
			"from other devices, each change once. What you had not shared is only in the data that was replaced: if you still have it, start Holdfast on it once with --data, " +
			"wait until it is up to date, then go on here.",
	}}
}
