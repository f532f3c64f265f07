package access

import (
	"testing"

	"holdfast/backend/engine/record"
)

func TestOnlyAllowedPushServicesAreValid(t *testing.T) {
	s := PushSubscription{ // the keys of the example in RFC 8291
		PublicKey:  "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4",
		AuthSecret: "BTBZMqHH6r4Tts7J_aSIgg",
	}
	listed := []string{"Push.example", "*.relay.example", "own.example:8443"}
	for endpoint, want := range map[string]bool{
		"https://push.example/a": true, "https://PUSH.example:443/a": true, "https://eu.relay.example/a": true,
		"https://own.example:8443/a": true, "https://own.example/a": false, "https://push.example:8443/a": false,
		"http://push.example/a": false, "https://push.example.other.example/a": false, "https://otherrelay.example/a": false,
		"https://push.example@other.example/a": false, "https://other.example/.relay.example": false, "": false,
	} {
		if s.Endpoint = endpoint; (s.Validate(listed) == nil) != want {
			t.Errorf("%q: want valid = %t, got %v", endpoint, want, s.Validate(listed))
		}
	}
	if s.Endpoint, s.PublicKey = "https://push.example/a", s.PublicKey[:40]; s.Validate(listed) == nil {
		t.Error("a truncated key is accepted")
	}
}

func TestPushHostSettingIsAHostName(t *testing.T) {
	for host, want := range map[string]bool{
		"push.example": true, "*.push.example:8443": true, "*": false, "*.example": false, "https://push.example/": false,
	} {
		if ValidateBrowserSetting(FieldPushHosts, record.Text(host)).IsZero() != want {
			t.Errorf("%q: want valid = %t", host, want)
		}
	}
}
