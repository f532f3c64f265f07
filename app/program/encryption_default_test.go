package program

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"holdfast/app/device/datafolder"
	"holdfast/app/device/vault"
	"holdfast/app/node/recovery"
	"holdfast/backend/core/waittest"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

func TestNewDesktopsAreEncryptedWhereTheKeyringWorks(t *testing.T) {
	config := silentConfig(t.TempDir())
	config.Role = Node
	host, err := openWith(t, config)
	if err == nil {
		_, err = host.CreateSite(t.Context(), site.SiteOptions{Name: "Lyon office", Code: "LYO", Person: "Ana"})
	}
	if err != nil {
		t.Fatal(err)
	}
	const creating = `"name":"Paris","code":"PAR","person":"Ben"`
	joining := func(role string) string { return `"invite":"` + inviteFor(t, host, role) + `"` }
	for _, c := range []struct {
		name, route, fields string
		keyringFailure      error
		isEncrypted         bool
	}{
		{"a new site", "site", creating, nil, true},
		{"a joining desktop", "join", joining("desktop") + `,"person":"Cem"`, nil, true},
		{"declined", "site", creating + `,"encrypt":false`, nil, false},
		{"no keyring", "site", creating, errors.New("no bus"), false},
		{"a passphrase", "site", creating + `,"passphrase":"` + passphrase + `"`, errors.New("no bus"), true},
		{"a joining node", "join", joining("node"), nil, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			folder := t.TempDir()
			p, err := tryOpen(t, folder, datafolder.Keys{Keyring: &memoryKeyring{secrets: map[string]string{}, down: c.keyringFailure}})
			if err != nil {
				t.Fatal(err)
			}
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			request := httptest.NewRequestWithContext(ctx, http.MethodPost, web.Base+"/setup/"+c.route, strings.NewReader("{"+c.fields+"}"))
			request.Header.Set("Content-Type", "application/json")
			response := httptest.NewRecorder()
			var serving sync.WaitGroup
			serving.Go(func() { p.Handler().ServeHTTP(response, request) })
			if c.route == "join" { // A node gets no records until it is started as one, so nobody waits for the first sync.
				waittest.True(t, "the device to join", func() bool {
					_, err := os.Stat(filepath.Join(folder, "device", "membership.json"))
					return err == nil
				})
				cancel()
			}
			serving.Wait()
			if isEncrypted, err := vault.Exists(folder); response.Code != http.StatusOK || err != nil || isEncrypted != c.isEncrypted {
				t.Fatalf("encrypted is %t after %s: %v", isEncrypted, response.Body, err)
			}
			if strings.Contains(response.Body.String(), `"unencrypted":true`) == c.isEncrypted {
				t.Errorf("the user is told %s", response.Body)
			}
			// A caller that did not ask for encryption may drop the code, so the window must still show it.
			if kept, err := p.UnconfirmedSecrets(); err != nil || (kept.RecoveryCode != "") != c.isEncrypted {
				t.Errorf("the secrets to write down are %+v: %v", kept, err)
			}
		})
	}
}

func TestADesktopsBackupIsRestoredEncryptedWhereTheKeyringWorks(t *testing.T) {
	p, file, key, id := siteWithBackup(t)
	closeProgram(t, p)
	config := silentConfig(filepath.Join(t.TempDir(), "new"))
	config.Keys = datafolder.Keys{Keyring: &memoryKeyring{secrets: map[string]string{}}}
	done, err := recovery.Restore(t.Context(), ForRecovery(config), recovery.RestoreOptions{File: file, Key: key})
	if err != nil || done.Recovery == "" {
		t.Fatalf("%+v, %v", done, err)
	}
	checkRefused(t, config.Data, datafolder.Keys{Keyring: &memoryKeyring{}}, vault.KeyringChanged, "holdfast restore")
	checkOpens(t, config.Data, config.Keys, id)
}
