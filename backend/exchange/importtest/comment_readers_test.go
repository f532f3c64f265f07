package importtest

import (
	"fmt"
	"testing"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange"
)

// expectField imports a file, whose comment "Oiled" must go into a field.
func expectField(t *testing.T, s *tableFixture, file, field string) {
	t.Helper()
	other := map[string]string{"notes": "replies", "replies": "notes"}[field]
	got := s.describe(t, file, exchange.TableMapping{Kind: "incident"})
	wantOnly(t, file+"\n"+got, fmt.Sprintf(`%s: "Oiled"|!%s: "Oiled"|!warns public_comments`, field, other))
}

func TestACommentIsAReplyOnlyIfItsFileSaysSo(t *testing.T) {
	s := newTableFixture(t, nil)
	for field, marks := range map[string][][2]string{
		"replies": {
			{"Internal", "No"}, {"Private", "false"}, {"is_internal", "0"}, {"Intern", "Nein"}, {"Privat", "FALSCH"}, {"Public", "Yes"},
			{"isPublic", "TRUE"}, {"Öffentlich", "ja"}, {"Visible to customer", "1"}, {"Visibility", "Public"}, {"Sichtbarkeit", "extern"},
		},
		"notes": {
			{"Internal", "Yes"}, {"Private", "true"}, {"Internal?", "1"}, {"Intern", "Ja"}, {"Privat", "x"}, {"Public", "No"},
			{"Öffentlich", "nein"}, {"Public", "0"}, {"Visibility", "Agents"}, {"Sichtbarkeit", "intern"}, {"Internal", "maybe"},
			{"Public", "later"}, {"Comment is private", "yes"}, {"Non-public", "yes"},
		},
	} {
		for _, mark := range marks {
			for _, heading := range []string{"Comment", "Replies"} {
				expectField(t, s, fmt.Sprintf("Title,Status,%s,%s\nJam,Open,Oiled,%s", heading, mark[0], mark[1]), field)
				const object = `[{"title":"Jam","status":"open",%q:[{"body":"Oiled",%q:%q}]}]`
				expectField(t, s, fmt.Sprintf(object, heading, mark[0], mark[1]), field)
			}
		}
	}
	const journal = "\"2026-01-05 08:00:00 - Bo Holt (Arbeitsnotizen)\nOiled\""
	for file, field := range map[string]string{
		"Title,Status,Comments\nJam,Open,Oiled":                                                                "notes",
		"Titel,Status,Kommentar\nJam,Open,Oiled":                                                               "notes",
		"Title,Status,Comment,Internal\nJam,Open,Oiled,\nHum,Open,Dried,No":                                    "notes",
		"Title,Status,Comment,Internal\nHum,Open,Dried,Yes\nJam,Open,Oiled,No":                                 "replies",
		"Title,Status,Comment,Internal,Public\nJam,Open,Oiled,No,No":                                           "notes",
		"Title,Status,Comment,Internal note\nJam,Open,Oiled,Yes":                                               "notes",
		"Title,Status,Comments,Internal notes\nJam,Open,Oiled,User error":                                      "replies",
		"Title,Status,Replies\nJam,Open,Oiled":                                                                 "replies",
		"Title,Status,Additional comments\nJam,Open," + journal:                                                "notes",
		`[{"title":"Jam","status":"open","comments":[{"body":"Oiled"}]}]`:                                      "notes",
		`[{"title":"Jam","status":"open","comment":"Oiled","internal":true}]`:                                  "notes",
		`[{"title":"Jam","status":"open","comments":[{"body":"Oiled","public":null}]}]`:                        "notes",
		`[{"title":"Jam","status":"open","comments":[{"body":"Oiled"},{"body":"Rude","internal":true}]}]`:      "notes",
		`[{"title":"Jam","status":"open","comments":[{"body":"Oiled"},{"body":"Hello","internal":false}]}]`:    "notes",
		`[{"title":"Jam","status":"open","replies":[{"body":"Oiled","public":true,"visibility":{"id":"7"}}]}]`: "notes",
	} {
		expectField(t, s, file, field)
	}
}

func TestMappingAColumnToTheRepliesPublishesNoMarkedComment(t *testing.T) {
	s := newTableFixture(t, nil)
	s.around.Chosen = map[string]string{"Comment": "replies"}
	expectField(t, s, "Title,Status,Comment\nJam,Open,Oiled", "replies")
	expectField(t, s, "Title,Status,Comment,Internal\nJam,Open,Oiled,Yes", "notes")
}

func TestOneInternalCommentMakesThoseOfAMergedBlockInternal(t *testing.T) {
	s := newTableFixture(t, nil)
	for _, marks := range [][2]string{{"No", "Yes"}, {"", "No"}, {"No", ""}} {
		book := mergedWorkbook(t, "A2", "A3", "Subject,Status,Comment,Internal", "Jam,Open,Oiled,"+marks[0], ",,Dried,"+marks[1])
		s.want(t, book, exchange.TableMapping{}, `notes: "Oiled\n\nDried"|!replies:`)
	}
}

func TestCommentsOfTheSameMinuteKeepTheirOrder(t *testing.T) {
	const table = "Summary,Issue key,Status,Comment,Comment,Comment\n" +
		"Jam,IT-1,Open,2026-02-03 09:15;bo;First,2026-02-03 09:15;bo;Second,2026-02-03 09:15;bo;Third\n"
	items, _ := newTableFixture(t, nil).read(t, table, exchange.TableMapping{Kind: "incident"})
	var stamps []clock.Stamp
	for _, m := range items[len(items)-1].Mutations {
		if m.Field == trait.FieldReplies || m.Field == trait.FieldNotes {
			stamps = append(stamps, m.On)
		}
	}
	if len(stamps) != 3 || stamps[0] >= stamps[1] || stamps[1] >= stamps[2] || !stamps[0].Time().Equal(stamps[2].Time()) {
		t.Errorf("the comments have the stamps %v", stamps)
	}
}

func TestCommentsWithUnknownReadersBecomeNotes(t *testing.T) {
	s := newTableFixture(t, nil)
	got := s.describe(t, "ticket_id,jira_key,Subject,Status,Comments\n4,NET-7,Jam,Open,User error", exchange.TableMapping{})
	wantOnly(t, got, `notes: "User error"|become internal notes|!replies:`)
	s.want(t, "Subject,Status,Replies\nJam,Open,Fixed", exchange.TableMapping{}, `replies: "Fixed"`)
}
