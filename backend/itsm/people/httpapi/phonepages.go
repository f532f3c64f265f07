package httpapi

import (
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/web"
)

// registerPhonePages adds the phone app's routes for pages and on-call schedules.
func registerPhonePages(router *web.Router) {
	web.HandlePhoneData(router, "pages", "List your open on-call pages", peopleservice.ListPhonePages)
	web.HandlePhoneData(router, "on-call", "List the on-call shifts with phone numbers", peopleservice.GetPhoneOnCall)
	web.HandlePhoneAction(router, "acknowledge", "Acknowledge an on-call page", peopleservice.AcknowledgeFromPhone)
}
