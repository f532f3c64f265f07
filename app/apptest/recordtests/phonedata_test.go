package recordtests_test

import (
	"bytes"
	"image"
	"image/png"
	"net/http"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
	"holdfast/backend/web"
)

func TestAPhoneDownloadsOnlyChangedData(t *testing.T) {
	s := newPhoneSite(t)
	session := apptest.Get[api.PhoneSession](t, s.phone.App, "/phone/session")
	if session.Person != (site.NamedID{ID: s.tom, Name: "Tom"}) || !session.Now.Equal(s.Clock.Now()) || session.Language != "en" {
		t.Errorf("the session is %+v", session)
	}
	path := "/phone/data/incidents?known=" + apptest.Get[web.PhoneData[any]](t, s.phone.App, "/phone/data/incidents").Version
	apptest.AssertOmits(t, s.phone.Body(t, path), `"data"`)
	s.phone.Do(t, "report", uuid.NewString(), sampleInput{Text: "Printer jams"})
	apptest.AssertContains(t, s.phone.Body(t, path), "Printer jams")
}

func TestAPhonesUploadResumesAndIsAttachedOnce(t *testing.T) {
	s := newPhoneSite(t)
	file := apptest.PhoneFile("log.txt", "text/plain", []byte("abcdef"))
	action := s.phone.NewAction("photo", s.incident, sampleInput{File: &file})
	for _, step := range []struct {
		from         *apptest.Phone
		size, offset int
		data, want   string
	}{
		{s.phone, 65 << 20, 0, "", "up to 64 MiB"},
		{s.phone, 6, 0, "abc", `"received":3`},
		{s.phone, 6, 0, "", `"received":3`},
		{s.phone, 6, 0, "abc", `"received":3`},
		{s.OnPhone(s.Actor().Person.String()), 6, 3, "xyz", `"received":0`},
		{s.phone, 6, 3, "defg", "stated size"},
		{s.phone, 6, 3, "def", `"received":6`},
	} {
		s.phone.AssertRefused(t, action.Path(), action, `"upload_incomplete"`)
		body := apptest.Fields{"size": step.size, "offset": step.offset, "data": []byte(step.data)}
		apptest.AssertContains(t, step.from.Request(t, http.MethodPut, "/phone/uploads/"+action.ID, body).Body.String(), step.want)
	}
	s.phone.Send(t, action)
	s.phone.Send(t, action)
	damaged := s.phone.NewAction("photo", s.incident, sampleInput{File: &file})
	s.phone.Upload(t, damaged, []byte("abcxyz"))
	s.phone.AssertRefused(t, damaged.Path(), damaged, "damaged during the upload")
	content := s.Body(t, "/records/"+s.incident+"/attachments/"+action.ID+"/content")
	if files := attachment.Of(s.CommittedRecord(t, s.incident)); len(files) != 1 || content != "abcdef" {
		t.Errorf("attached are %+v with %q", files, content)
	}
}

func TestAPhoneGetsOnlyPicturesAndLargeOnesScaled(t *testing.T) {
	s := newPhoneSite(t)
	download := func(media string, content []byte) string {
		return s.phone.Body(t, "/phone/pictures/"+s.incident+"/"+s.AttachItem(t, s.incident, "file", media, content))
	}
	var large bytes.Buffer
	if err := (&png.Encoder{CompressionLevel: png.NoCompression}).Encode(&large, image.NewGray(image.Rect(0, 0, 2800, 100))); err != nil {
		t.Fatal(err)
	}
	if size, _, err := image.DecodeConfig(strings.NewReader(download("image/png", large.Bytes()))); err != nil || size.Width != 1400 {
		t.Errorf("a large picture is %d pixels wide: %v", size.Width, err)
	}
	if download("image/png", apptest.PNG(t)) != string(apptest.PNG(t)) {
		t.Error("a small picture was changed")
	}
	if got := download("image/svg+xml", []byte("<svg/>")); got != "<svg/>" {
		t.Errorf("an SVG file arrives as %q", got)
	}
	for _, media := range []string{"text/html", "image/png"} {
		apptest.AssertContains(t, download(media, []byte("<html>")), "not available in the phone app")
	}
}

func TestAPhoneSeesRestrictedRecordsOnlyByPolicy(t *testing.T) {
	s := newReadersSite(t)
	id, handset := s.member.CreateIncident(t, apptest.Fields{"title": plantedText}), phoneAt(s.App, s.hanna)
	picture := "/phone/pictures/" + id + "/" + s.member.AttachItem(t, id, "shot.png", "image/png", apptest.PNG(t))
	earlier := handset.Do(t, "note", id, sampleInput{Text: "Before"})
	apptest.AssertContains(t, handset.Body(t, "/phone/data/incidents"), marker)
	s.member.Set(t, id, record.FieldRestrictedTo, s.team)
	apptest.AssertOmits(t, handset.Body(t, "/phone/data/incidents")+handset.Body(t, picture), marker, "PNG")
	apptest.AssertContains(t, handset.Send(t, earlier).State, phone.Committed)
	later := handset.NewAction("note", id, sampleInput{Text: "After"})
	handset.AssertRefused(t, later.Path(), later, `"restricted"`)
	for person, isMember := range map[string]bool{s.hanna: true, s.olga: false} {
		allowed := s.OnPhoneAs(site.Principal{Person: uuid.MustParse(person), Scope: &site.Scope{Restricted: true}})
		if status, _ := allowed.Fetch(t, picture); (status == http.StatusOK) != isMember {
			t.Errorf("as a member: %t: status %d", isMember, status)
		}
	}
}
