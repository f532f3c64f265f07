package module_test

import (
	"testing"
	"time"

	"holdfast/app/apptest"
)

func TestAFileThatArrivesLateSharesTheFateOfItsDraft(t *testing.T) {
	node := apptest.New(t, apptest.Joinable())
	laptop := node.AddDesktop(t, "Ben")
	node.Promote(t, laptop)
	for action, check := range map[string]func(testing.TB, string, ...string){
		"discard": apptest.AssertContains, "publish": apptest.AssertOmits,
	} {
		id := node.Create(t, "article", apptest.Fields{"title": "Projector", "body": "Steps"}, "published")
		node.Set(t, id, "draft_title", "Projectors")
		node.Settle(t)
		laptop.CatchUpWith(t, node)
		laptop.GoOffline(t)
		laptop.AttachItem(t, id, "prices.txt", "text/plain", []byte("New prices"))
		node.Clock.Advance(time.Second)
		apptest.Post[any](t, node, "/articles/"+id+"/draft", apptest.Fields{"action": action})
		node.Settle(t)
		laptop.GoOnline(t)
		laptop.Settle(t)
		node.Settle(t)
		check(t, node.Body(t, "/records/"+id+"/attachments"), `"withheld":true`)
	}
}
