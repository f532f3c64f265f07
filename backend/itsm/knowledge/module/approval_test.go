//holdfast:serial

package module_test

import (
	"testing"

	"holdfast/app/apptest"
)

func TestArticleIsPublishedAfterApproval(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	ana.PublishFile(t, "workflows/kinds/article.yaml", `kind: article
states: [{key: draft, label: Draft, phase: open, initial: true}, {key: review, label: Review, phase: open}, {key: published, label: Published, phase: open},
  {key: retired, label: Retired, phase: closed}]
transitions:
  - {from: draft, to: review, label: Ask}
  - {from: review, to: published, label: Publish, roles: [administrator]}
  - {from: published, to: retired, label: Retire}
`)
	ana.PublishFile(t, "approvals/article.yaml", "groups: [{label: Editors, people: [Ben]}]\n")
	ana.Publish(t)
	id := ana.Create(t, "article", map[string]any{"title": "VPN", "body": "Start it anew"})
	ana.Transition(t, id, "review")
	ben.ApprovePending(t)
	ana.WaitForStatus(t, id, "published")
}
