package service

import (
	"context"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/monitoring/alert"
	"holdfast/backend/site"
)

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{
		Delays: listDelays,
		Kinds: map[string]site.Presenter{
			// An alert storm would bury everything else. Searches find the incidents that the alerts opened.
			alert.Kind: {MachineWritten: true, HiddenFromActivity: true, HiddenFromSearch: true},
		},
	}
}

// listDelays returns one fixed entry for the list of work that waits for a leader: alerts and their incidents. It has no count, because
// this device cannot know how many alerts have not arrived.
func listDelays(context.Context, *site.ReadContext, time.Time) ([]site.Delay, error) {
	return []site.Delay{{
		Key: "alerts", Label: i18n.T("monitoring.delayAlerts", "Monitoring alerts and the incidents that they create"),
	}}, nil
}
