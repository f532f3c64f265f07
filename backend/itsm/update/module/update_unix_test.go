//go:build unix

//holdfast:serial

package module_test

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"aead.dev/minisign"
	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/device/datafolder"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/update"
	"holdfast/backend/itsm/update/httpapi"
	"holdfast/backend/itsm/update/selfupdate"
	"holdfast/backend/itsm/update/service"
	"holdfast/backend/site"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// script stands in for the program of a version.
func script(version string) string {
	return "#!/bin/sh\necho '{\"version\":\"" + version + "+1a2b3c4\"}'\n"
}

// installOld makes a device believe that it runs 1.0.0 from the returned path.
func installOld(t *testing.T, a *apptest.App, kind selfupdate.Type) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "holdfast")
	must(t, os.WriteFile(path, []byte(script("1.0.0")), 0o700))
	a.Installer().Installation, a.Installer().Version = selfupdate.InstalledAt(path, kind), "1.0.0"
	return path
}

func assertProgram(t *testing.T, path, version string) {
	t.Helper()
	if content, err := os.ReadFile(path); string(content) != script(version) {
		t.Errorf("%s holds %q (%v), want version %s", path, content, err, version)
	}
}

// publisher is an administrator's device with a key that it trusts.
type publisher struct {
	*apptest.App
	public minisign.PublicKey
	secret minisign.PrivateKey
	path   string
}

func newPublisher(t *testing.T, kind selfupdate.Type, with ...apptest.Option) publisher {
	t.Helper()
	a := apptest.New(t, with...)
	public, secret, err := minisign.GenerateKey(rand.Reader)
	must(t, err)
	must(t, selfupdate.SetTrust(a.Folder, public, true))
	return publisher{a, public, secret, installOld(t, a, kind)}
}

// upload signs a manifest for one content, and uploads another or the same.
func (p publisher) upload(t *testing.T, version, signed, uploaded string) service.UpdateRequest {
	t.Helper()
	target, id := p.Installer().Target(), uuid.NewString()
	manifest, err := json.Marshal(update.Manifest{
		Format: update.ManifestFormat, Version: version, Notes: "Faster search", Packages: []update.Package{
			{Target: target, File: "holdfast", Size: int64(len(signed)), SHA256: fmt.Sprintf("%x", sha256.Sum256([]byte(signed)))},
		},
	})
	must(t, err)
	apptest.Call[site.Upload](t, p.App, http.MethodPut, "/updates/uploads/"+id, httpapi.UpdateChunk{Data: []byte(uploaded)})
	return service.UpdateRequest{Manifest: manifest, Signature: minisign.Sign(p.secret, manifest), Uploads: map[string]string{target: id}}
}

// add adds an update and returns its path in the API.
func (p publisher) add(t *testing.T, version, content string) string {
	t.Helper()
	return "/updates/" + apptest.Post[service.VerifiedUpdate](t, p.App, "/updates", p.upload(t, version, content, content)).ID
}

func TestUpdateIsInstalledOnlyWhereItsKeyIsTrusted(t *testing.T) {
	ana := newPublisher(t, selfupdate.Static, apptest.Joinable())
	ben := ana.AddDesktop(t, "Ben")
	program, added := installOld(t, ben, selfupdate.Static), ana.add(t, "1.1.0", script("1.1.0"))
	ben.WaitForText(t, "/updates", `"status":"untrusted"`)
	apptest.AssertOmits(t, ben.Body(t, "/updates"), "Faster search")
	ben.AssertRefused(t, added+"/install", nil, "does not trust")
	apptest.AssertContains(t, ben.Body(t, "/updates"), "holdfast update keys --trust")
	assertProgram(t, program, "1.0.0")

	must(t, selfupdate.SetTrust(ben.Folder, ana.public, true))
	ben.WaitForText(t, "/updates", `"status":"ready"`)
	ben.AssertRefused(t, added+"/withdraw", nil, "forbidden")
	ben.AssertRefused(t, "/updates", ana.upload(t, "1.2.0", "x", "x"), "forbidden")
	apptest.Post[service.UpdateResult](t, ben, added+"/install", nil)
	assertProgram(t, program, "1.1.0")
	apptest.AssertContains(t, ben.Body(t, "/updates"), `"status":"installed"`, "once you restart")
	ben.AssertRefused(t, added+"/install", nil, "Restart Holdfast first")
	apptest.Post[service.UpdateResult](t, ben, "/updates/revert", nil)
	apptest.AssertContains(t, ben.Body(t, "/updates"), `"status":"ready"`)
	ben.AssertRefused(t, "/updates/revert", nil, "No previous program")

	apptest.Post[site.RecordView](t, ana.App, added+"/withdraw", nil)
	ben.WaitForText(t, "/updates", `"status":"withdrawn"`)
	ben.AssertRefused(t, added+"/install", nil, "withdrawn")
	assertProgram(t, program, "1.0.0")

	must(t, service.ReportVersion(t.Context(), ben.Desk(), ben.Services().Device, "1.0.7"))
	ana.WaitForText(t, "/sync/devices", `"version":"1.0.7"`)
	ana.add(t, "1.0.7", script("1.0.7"))
	ana.WaitForText(t, "/updates", `"version":"1.0.7"`)
	for version, want := range map[string]bool{"1.0.7": true, "1.1.0": false, "not an update": false} {
		if got := service.IsPackageObsoleteOn(ana.Desk(), ben.Services().Device, sha256.Sum256([]byte(script(version)))); got != want {
			t.Errorf("the package %s is obsolete on 1.0.7: got %v, want %v", version, got, want)
		}
	}
	_, err := ben.Desk().Edit(t.Context(), ben.Actor(), desk.Intent{
		Record:    identity.DeviceRecord(ana.Services().Device),
		Mutations: []record.Mutation{{Op: record.OpSet, Field: identity.FieldVersion, Value: record.Text("0.2.0")}},
	})
	if !fault.Is(err, fault.Forbidden) {
		t.Errorf("reporting the version of somebody else's device: %v", err)
	}
}

func TestLaptopWaitsForTheNodesUnlessToldOtherwise(t *testing.T) {
	node := newPublisher(t, selfupdate.Static, apptest.Joinable())
	ben := node.AddDesktop(t, "Ben")
	must(t, selfupdate.SetTrust(ben.Folder, node.public, true))
	program, added := installOld(t, ben, selfupdate.Static), node.add(t, "1.1.0", script("1.1.0"))
	ben.WaitForText(t, "/updates", `"status":"ready"`)
	for _, step := range [][2]string{{"1.0.0", "waiting"}, {"1.1.0", "ready"}, {"1.0.0", "waiting"}} {
		must(t, service.ReportVersion(t.Context(), node.Desk(), node.Services().Device, step[0]))
		ben.WaitForText(t, "/updates", `"status":"`+step[1]+`"`)
	}
	apptest.AssertContains(t, node.Body(t, "/updates"), `"status":"ready"`)
	ben.GoOffline(t)
	ben.AssertRefused(t, added+"/install", nil, "--anyway")
	assertProgram(t, program, "1.0.0")
	apptest.Post[service.UpdateResult](t, ben, added+"/install?anyway=true", nil)
	assertProgram(t, program, "1.1.0")
}

func TestCancelledUploadIsDeleted(t *testing.T) {
	p := newPublisher(t, selfupdate.Static)
	id := p.upload(t, "1.1.0", "whole", "who").Uploads[p.Installer().Target()]
	path := filepath.Join(p.Folder, "store", "blobs", "partial", "up-"+id)
	_, err := os.Stat(path)
	must(t, err)
	apptest.Post[site.Upload](t, p.App, "/updates/uploads/"+id+"/cancel", nil)
	if _, err := os.Stat(path); !os.IsNotExist(err) {
		t.Errorf("the upload is still there: %v", err)
	}
}

func TestInterruptedUploadIsDeletedOnExit(t *testing.T) {
	p := newPublisher(t, selfupdate.Static)
	id := p.upload(t, "1.1.0", "whole", "who").Uploads[p.Installer().Target()]
	path := filepath.Join(p.Folder, "store", "blobs", "partial", "up-"+id)
	_, err := os.Stat(path)
	must(t, err)
	p.Stop(t)
	if _, err := os.Stat(path); !os.IsNotExist(err) {
		t.Errorf("the upload is still there: %v", err)
	}
}

func TestBadUpdatesChangeNothing(t *testing.T) {
	p, good := newPublisher(t, selfupdate.Static), script("1.1.0")
	p.AssertRefused(t, "/updates", p.upload(t, "1.1.0", good, script("1.1.1")), "does not match the signed manifest")
	p.AssertRefused(t, "/updates", p.upload(t, "1.1.0", good, good[:9]), "does not match the signed manifest")
	edited := p.upload(t, "1.1.0", good, good)
	edited.Manifest = append(edited.Manifest, ' ')
	p.AssertRefused(t, "/updates", edited, "signature does not match")
	apptest.AssertContains(t, p.Body(t, "/updates"), `"updates":[]`)

	p.AssertRefused(t, p.add(t, "0.9.0", script("0.9.0"))+"/install", nil, "newer version")
	p.AssertRefused(t, p.add(t, "1.2.0", script("0.9.0"))+"/install", nil, "does not contain Holdfast 1.2.0")
	p.AssertRefused(t, p.add(t, "1.3.0", "not a program")+"/install", nil, "does not start")
	assertProgram(t, p.path, "1.0.0")
	if entries, _ := os.ReadDir(filepath.Dir(p.path)); len(entries) != 1 {
		t.Errorf("the program's folder holds %v", entries)
	}
}

func TestWithdrawnUpdateCannotReturn(t *testing.T) {
	p, content := newPublisher(t, selfupdate.Static), script("1.1.0")
	id := apptest.Post[site.RecordView](t, p.App, p.add(t, "1.1.0", content)+"/withdraw", nil).ID
	p.AssertRefused(t, "/updates", p.upload(t, "1.1.0", content, content), "cannot be offered again")
	state := p.Record(t, id)
	reversal := desk.Intent{Record: state.ID, Mutations: []record.Mutation{state.SetMutation(update.FieldWithdrawn, nil)}}
	_, err := p.Desk().Edit(t.Context(), p.Actor(), reversal)
	apptest.AssertContains(t, fmt.Sprint(err), "cannot be offered again")
	duplicate, err := p.Desk().Create(t.Context(), p.Actor(), desk.Creation{
		Kind: update.Kind, Fields: map[string]record.Value{update.FieldManifest: state.Shown(update.FieldManifest)},
	})
	must(t, err)
	if _, valid := update.Read(duplicate); valid {
		t.Error("the manifest is valid in another record")
	}
}

func TestPackageIsHandedOver(t *testing.T) {
	p := newPublisher(t, selfupdate.Debian)
	result := apptest.Post[service.UpdateResult](t, p.App, p.add(t, "1.1.0", script("1.1.0"))+"/install", nil)
	if result.Replaced || result.Command != "sudo apt install '"+result.File+"'" {
		t.Errorf("the result is %+v", result)
	}
	assertProgram(t, result.File, "1.1.0")
	assertProgram(t, p.path, "1.0.0")
	if !datafolder.IsPart(selfupdate.PackagesFolder) || !datafolder.IsPart(selfupdate.KeysFile) {
		t.Error("remove-data would leave the packages or the keys behind")
	}
}

func TestServiceManagerCannotBlockAnUpdate(t *testing.T) {
	ana := newPublisher(t, selfupdate.Static, apptest.Joinable())
	ben := ana.AddDesktop(t, "Ben")
	ana.Edit(t, ben.Actor().Person.String(), apptest.Fields{"op": "add", "field": "roles", "value": "service-manager"})
	added := ana.add(t, "1.1.0", script("1.1.0"))
	ana.WaitCommitted(t)
	ben.CatchUpWith(t, ana.App)
	ben.AssertRefused(t, added+"/withdraw", nil, "forbidden")
	state := ben.Record(t, filepath.Base(added))
	for _, m := range []record.Mutation{{Op: record.OpArchive, Record: state.ID}, state.SetMutation(update.FieldManifest, nil)} {
		_, err := ben.Desk().Edit(t.Context(), ben.Actor(), desk.Intent{Record: state.ID, Mutations: []record.Mutation{m}})
		if !fault.Is(err, fault.Forbidden) {
			t.Errorf("%s: got %v, want a refusal", m.Op, err)
		}
	}
}
