package discovery

import (
	"fmt"
	"strings"
	"testing"
)

func TestExpand(t *testing.T) {
	for _, c := range [][3]string{
		{"192.0.2.0/30", "", "[192.0.2.1 192.0.2.2]"},
		{"192.0.2.9; 192.0.2.8/31", "", "[192.0.2.8 192.0.2.9]"},
		{"192.0.2.3 - 8", "192.0.2.4/30", "[192.0.2.3 192.0.2.8]"},
		{"2001:db8::1-2001:db8::2", "192.0.2.0/24", "[2001:db8::1 2001:db8::2]"},
		{"2001:db8::/64", "", "at most 4,096"},
		{"192.0.2.9-3", "", "“192.0.2.9-3” is not"},
		{"192.0.2.1", "printer", "“printer” is not"},
		{"233.252.0.1", "", "multicast"},
		{"192.0.2.1", "192.0.2.0/24", "is empty"},
	} {
		if got := fmt.Sprint(Expand(c[0], c[1])); !strings.Contains(got, c[2]) {
			t.Errorf("%q: got %s", c, got)
		}
	}
}

func FuzzExpand(f *testing.F) {
	f.Add("192.0.2.0/28, 2001:db8::1", "192.0.2.3-9")
	f.Fuzz(func(t *testing.T, included, excluded string) {
		addresses, err := Expand(included, excluded)
		if len(addresses) > AddressesMax || (err == nil) == (len(addresses) == 0) {
			t.Fatalf("%d addresses, error %v", len(addresses), err)
		}
		unwanted, _ := Expand(excluded, "")
		for _, address := range unwanted {
			if Contains(addresses, address) {
				t.Fatalf("%s is excluded", address)
			}
		}
	})
}
