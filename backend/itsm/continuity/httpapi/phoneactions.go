package httpapi

import (
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/web"
)

// registerPhone adds the phone app's routes.
func registerPhone(router *web.Router) {
	web.HandlePhoneData(router, "plans", "Get the continuity plans with their instructions and contacts", continuityservice.BuildPhonePlans)
	web.HandlePhoneData(router, "events", "Get the continuity events in progress", continuityservice.BuildPhoneEvents)
	web.HandlePhoneAction(router, "plan-start", "Activate a plan or start an exercise", continuityservice.ActivateFromPhone)
	web.HandlePhoneAction(router, "plan-step", "Start, complete, skip, reopen or comment on a step", continuityservice.UpdateStepFromPhone)
}
