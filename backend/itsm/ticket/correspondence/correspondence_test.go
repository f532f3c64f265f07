package correspondence

import (
	"reflect"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
)

func people(names string) (all []mail.Address) {
	for name := range strings.FieldsSeq(names) {
		all = append(all, mail.Address{Email: name + "@k.example"})
	}
	return all
}

func FuzzHeaderSurvivesStorage(f *testing.F) {
	f.Add("Hello", "> earlier", "Doe, Jane <boss>", "Offer\nBcc: <spy@k.example>")
	f.Add("", "", "", "")
	f.Fuzz(func(t *testing.T, text, quoted, name, subject string) {
		clean := func(s string) string { return strings.TrimSpace(strings.ToValidUTF8(s, "")) }
		text, quoted = clean(text), clean(quoted)
		header := Header{Subject: clean(subject), To: []mail.Address{{Name: clean(name), Email: "j@k.example"}}, Bcc: people("audit")}
		header.Requesters = people("j")
		header.SetParty("j@k.example", uuid.New())
		got := MessageOf(record.Item{Value: record.Named(EntryValues(text, quoted, &header))}, false)
		header.Subject, header.To[0].Name = singleLine(header.Subject), singleLine(header.To[0].Name)
		if got.Text != text || got.Quoted != quoted || !reflect.DeepEqual(got.Header, header) {
			t.Errorf("%q, %q and %+v", got.Text, got.Quoted, got.Header)
		}
	})
}

func TestTheHeaderLineOfAPersonIsTheirData(t *testing.T) {
	values := EntryValues("Hello", "", &Header{To: people("eva"), Bcc: people("audit")})
	if got := TextConcerning(record.Named(values), func(line string) bool { return strings.Contains(line, "eva") }); got !=
		"Hello\n\nTo: <eva@k.example>" {
		t.Errorf("Eva's data is %q", got)
	}
}

func TestReplyAll(t *testing.T) {
	messages := []Message{
		{Header: Header{Cc: people("tom ida")}},
		{Outgoing: true, Header: Header{To: people("eva"), Cc: people("tom"), Bcc: people("audit"), Removed: people("ida")}},
		{Header: Header{From: people("tom"), To: people("EVA"), Cc: people("ida max")}},
		{Outgoing: true, Header: Header{To: people("eva"), Cc: people("tom max ida")}},
	}
	for i, want := range [][2]string{{"", "tom ida"}, {"eva", "tom"}, {"eva tom", "max"}, {"eva", "tom max ida"}} {
		got := ReplyAll(messages[:i+1])
		if !reflect.DeepEqual(append([]mail.Address(nil), got.To...), people(want[0])) || !reflect.DeepEqual(got.Cc, people(want[1])) {
			t.Errorf("after message %d: %+v", i+1, got)
		}
	}
}

func TestAReferenceIsFoundBesideTheSuppliersOwn(t *testing.T) {
	side := uuid.New()
	subject := "[CASE-1234567] RE: " + Reference("INC-LYO-00042", side) + " Toner"
	if found := ReferencesIn(subject); len(found) != 1 || found[0] != (FoundReference{"INC-LYO-00042", Code(side)}) {
		t.Errorf("%+v", found)
	}
	if got := WithoutReference(subject, side); got != "[CASE-1234567] RE: Toner" {
		t.Error(got)
	}
}
