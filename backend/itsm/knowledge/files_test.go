package knowledge_test

import (
	"testing"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/knowledge"
)

// Version 0.4 marked no file of a text that was edited directly, and a picture is attached before its text is saved.
func TestUnmarkedFilesArePublishedOnlyIfTheyNeverBelongedToAText(t *testing.T) {
	article := &record.State{ID: record.ID{9}, Kind: knowledge.Article}
	var items []record.Item
	for i, file := range []attachment.File{{Name: "deleted.png"}, {Name: "unsaved.png", Inline: true}, {Name: "chosen.png"}} {
		items = append(items, record.Item{ID: record.ID{byte(i + 1)}, Value: file.Value()})
	}
	article.Fields = map[string]record.Field{attachment.Field: {Rule: record.RuleList, Items: items}}
	history := []record.Change{{Field: knowledge.FieldBody, To: record.Text("![](" + attachment.Path(article.ID, items[0].ID) + ")")}}
	if files := knowledge.PublishedFiles(article, history); len(files) != 1 || files[0].Name != "chosen.png" {
		t.Errorf("requesters get %+v", files)
	}
}
