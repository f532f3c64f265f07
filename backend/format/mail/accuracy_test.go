package mail

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
)

// TestAccuracyOnTheCorpora measures how well real mail is read. With -v it prints the figures of the performance page.
func TestAccuracyOnTheCorpora(t *testing.T) {
	reactions, addresses := measureBounces(t)
	for _, row := range []struct {
		name    string
		correct map[string]bool // by file
		percent int
	}{
		{"quotes and signatures collapsed correctly", measureReplies(t), 95},
		{"forwards give the original sender", measureForwards(t), 95},
		{"bounces and reports open no ticket and get no receipt", reactions, 99},
		{"bounces name the failed address", addresses, 90},
		{"winmail.dat is complete", measureWinmail(t), 100},
	} {
		var wrong []string
		for name, correct := range row.correct {
			if !correct {
				wrong = append(wrong, name)
			}
		}
		slices.Sort(wrong)
		right, all := len(row.correct)-len(wrong), len(row.correct)
		if t.Logf("%s: %d of %d, wrong: %v", row.name, right, all, wrong); all == 0 || 100*right < row.percent*all {
			t.Errorf("%s: below %d %%", row.name, row.percent)
		}
	}
}

// answerEndings has the last words of each answer in the corpus "reply-bodies" that is not its usual Latin paragraph. They follow the
// source's tests where those state the visible text, and are otherwise model-labelled.
var answerEndings = map[string]string{
	"correct_sig": "-- signature.", "2": `individually."`, "21": "id est laborum.", "2_1": "with a reply", "4": "problem with it.",
	"6": "torch of pixels", "blackberry": "another email", "custom_quote_header": "Thank you!", "customer_quote_header_3": "merci d'avance",
	"emoji": "@pandaland", "multi_word_sent_from_my_mobile_device": "another email", "not_a_signature": "Name Manager",
	"one_is_not_on": "when I run...", "sent_from_my_not_signature": "mobile phone.", "tricky_16_unicode_signatures": "the update!",
	"tricky_18_inline_reply": "our use case.", "tricky_1_on_false_positive": "is great.", "tricky_2_url_with_wrote": "John",
	"tricky_4_from_in_body": "message content.", "tricky_6_regards_in_sentence": "be visible.", "unquoted_reply": "my reply.",
	"tricky_8_sent_from_in_content": "main server.", "with_from_headers": "<foo@example.com>", "zoho": "running a test?",
}

// measureReplies reports for each reply whether exactly its answer is visible. Hiding any of an answer fails the test.
func measureReplies(t *testing.T) map[string]bool {
	correct := map[string]bool{}
	check := func(name string, m *Mail, ending string) {
		written, _ := m.SplitReply(true)
		if correct[name] = strings.HasSuffix(displayed(written), ending); !strings.Contains(displayed(written), ending) {
			t.Errorf("%s hides %q: %q", name, ending, written)
		}
	}
	for name, raw := range corpus(t, "client-replies/*.eml") {
		check(name, Read([]byte(raw)), "Hello")
	}
	for name, page := range corpus(t, "client-replies/*.html") {
		check(name, mailWith("Re: x", "text/html", page), "Alex")
	}
	for name, body := range corpus(t, "reply-bodies/*.txt") {
		ending := answerEndings[strings.TrimSuffix(strings.TrimPrefix(name, "email_"), ".txt")]
		check(name, mailWith("Re: x", "text/plain", body), cmp.Or(ending, "nec nec nibh."))
	}
	return correct
}

func measureForwards(t *testing.T) map[string]bool {
	correct := map[string]bool{}
	for name, body := range corpus(t, "forwards/*.txt") {
		forward := mailWith("Fwd: x", "text/plain", body).Forwarded()
		correct[name] = forward != nil && forward.From == Address{"John Doe", "john.doe@acme.com"}
	}
	return correct
}

// measureBounces reports which files are reactions, and which failures name only expected addresses. A failure that is found in any
// other report fails the test.
func measureBounces(t *testing.T) (reactions, addresses map[string]bool) {
	table, err := os.ReadFile("testdata/failed-recipients.txt")
	if err != nil {
		t.Fatal(err)
	}
	expected := map[string][]string{}
	for line := range strings.Lines(string(table)) {
		expected[strings.Fields(line)[0]] = strings.Fields(line)[1:]
	}
	reactions, addresses = map[string]bool{}, map[string]bool{}
	for name, raw := range corpus(t, "bounces/*.eml") {
		m := Read([]byte(raw))
		reactions[name] = m.Reaction && m.Automatic && m.NoReceipt
		switch want, labelled := expected[name]; {
		case !labelled, slices.Contains(want, "?"):
		case len(want) > 0:
			addresses[name] = len(m.Bounces) > 0 &&
				!slices.ContainsFunc(m.Bounces, func(b Bounce) bool { return !slices.Contains(want, b.Email) })
		case len(m.Bounces) > 0:
			t.Errorf("%s is no failure, but gives %v", name, m.Bounces)
		}
	}
	return reactions, addresses
}

// measureWinmail compares each file with what Debian's tnef extracts from it. The words of the bodies are model-labelled, and so are the
// names of nameless files and embedded messages. A winmail.dat that holds nothing remains attached.
func measureWinmail(t *testing.T) map[string]bool {
	expected := map[string]struct{ files, text string }{
		"IPM-DistList.tnef":        {"Untitled Attachment.dat:19965", "This is the first half of the list"},
		"data-before-name.tnef":    {"AUTOEXEC.BAT:0 CONFIG.SYS:0 boot.ini:289", "asdf"},
		"minimal_attachment.tnef":  {"attachment.dat:16", ""},
		"multi-name-property.tnef": {"winmail.dat:3039", ""},
		"one-file.tnef":            {"AUTHORS:244", ""},
		"triples.tnef":             {"", "Sample description"},
		"umlaut.tnef":              {"TBZ PARIV GmbH.jpg:44764 image003.jpg:1001 UmlautAnhang-äüö.txt:14", "TEST äöü +-*/~"},
		"unicode-mapi-attr.tnef":   {"example.dat:1024", "hello world"},
	}
	correct := map[string]bool{}
	for name, content := range corpus(t, "tnef/*.tnef") {
		m := mailWithWinmail("", []byte(content))
		var files []string
		for _, file := range m.Files {
			files = append(files, fmt.Sprint(file.Name, ":", len(file.Content)))
		}
		correct[name] = !m.Partial && strings.Join(files, " ") == expected[name].files &&
			strings.Contains(displayed(m.Text), expected[name].text)
	}
	return correct
}
