package enrol_test

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/sync/enrol"
)

// The two files that make up a device's identity are damaged, and each is restored from its spare copy.
func TestDamagedIdentityIsRepaired(t *testing.T) {
	folder := t.TempDir()
	key, membership := filepath.Join(folder, "key"), filepath.Join(folder, "membership.json")
	secret := make([]byte, 32)
	device, err := enrol.LoadOrCreateDevice(key, nil, rand.Reader)
	if err == nil {
		device, err = enrol.LoadOrCreateDevice(key, secret, rand.Reader) // the folder is encrypted now
	}
	if err != nil {
		t.Fatal(err)
	}
	_, joined, err := enrol.CreateCluster(device, enrol.ClusterSpec{ClusterName: "Works", Founder: enrol.Identity{
		Role: enrol.Desktop, Name: "Laptop", Person: uuid.Must(uuid.NewV7()), Sites: []string{"LYO"},
	}}, time.Now, rand.Reader)
	if err == nil {
		err = enrol.SaveMembership(membership, joined)
	}
	if err != nil {
		t.Fatal(err)
	}
	whole := func(when string) {
		t.Helper()
		again, err := enrol.LoadOrCreateDevice(key, secret, rand.Reader)
		if err != nil || again.ID() != device.ID() {
			t.Errorf("%s: the device is %v, %v", when, again, err)
		}
		if m, err := enrol.LoadMembership(membership); err != nil || m.Cluster != joined.Cluster {
			t.Errorf("%s: the membership is %v, %v", when, m, err)
		}
	}
	for _, file := range []string{key, membership} {
		before, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for name, damaged := range map[string][]byte{"emptied": {}, "cut": before[:len(before)/2], "zeroed": make([]byte, len(before))} {
			if err := os.WriteFile(file, damaged, 0o600); err != nil {
				t.Fatal(err)
			}
			whole(filepath.Base(file) + " " + name)
		}
	}
	if err := os.Remove(key); err != nil {
		t.Fatal(err)
	}
	whole("key gone")
	for _, file := range []string{key, key + ".copy"} {
		if err := os.WriteFile(file, nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := enrol.LoadOrCreateDevice(key, secret, rand.Reader); !fault.Is(err, fault.Corrupt) {
		t.Errorf("with both damaged it says %v", err)
	}
}
