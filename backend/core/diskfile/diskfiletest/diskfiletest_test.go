package diskfiletest

import "testing"

func TestContainsFold(t *testing.T) {
	for content, want := range map[string]bool{
		"wombat": true, "WOMBAT": true, "\xff\x00wwWoMbAt": true, "Wo wombat\xff": true, "w Wombat": true,
		"": false, "womba": false, "ombat w": false, "wom\x00bat": false,
	} {
		if got := containsFold([]byte(content), []byte("Wombat")); got != want {
			t.Errorf("containsFold(%q) = %v, want %v", content, got, want)
		}
	}
}
