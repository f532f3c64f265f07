package channelstest

import (
	"bytes"
	"cmp"
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"testing"

	"holdfast/backend/itsm/paging/channel"
)

// The browser's keys in the example of RFC 8291.
const (
	PushPublicKey  = "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4"
	PushAuthSecret = "BTBZMqHH6r4Tts7J_aSIgg"
	pushPrivateKey = "q1dXpw3UpT5VOmu_cf_v6ih07Aems3njxI-JWgLcM94"
)

// PushService is a push service on loopback. Every path is a subscription with the keys above.
type PushService struct {
	Host, Certificate string

	mu       sync.Mutex
	statuses map[string]int
	received map[string][]Push
}

// Push is a request to a PushService.
type Push struct {
	Header http.Header
	Body   []byte
}

// StartPushService starts a push service that runs until the test ends.
func StartPushService(t testing.TB) *PushService {
	s := &PushService{statuses: map[string]int{}, received: map[string][]Push{}}
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // an incomplete body cannot be decrypted
		s.mu.Lock()
		defer s.mu.Unlock()
		name := r.URL.Path[1:]
		s.received[name] = append(s.received[name], Push{r.Header, body})
		w.Header().Set("Location", "/message")
		w.WriteHeader(cmp.Or(s.statuses[name], http.StatusCreated))
	}))
	t.Cleanup(server.Close)
	s.Host = server.Listener.Addr().String()
	s.Certificate = string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))
	return s
}

// Respond sets the status of the further responses for a subscription.
func (s *PushService) Respond(name string, status int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.statuses[name] = status
}

// Received returns the requests for a subscription, including the refused ones.
func (s *PushService) Received(name string) []Push {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.received[name])
}

// Message returns the decrypted and decoded payload.
func (p Push) Message(t testing.TB) (m channel.PushMessage) {
	t.Helper()
	if err := json.Unmarshal([]byte(p.Decrypt()), &m); err != nil {
		t.Fatal(err)
	}
	return m
}

// Decrypt returns the payload as a browser does by RFC 8291. It panics if the body is not valid.
func (p Push) Decrypt() string {
	decode := base64.RawURLEncoding.DecodeString
	salt, sender, ciphertext := p.Body[:16], p.Body[21:86], p.Body[86:]
	own := orPanic(ecdh.P256().NewPrivateKey(orPanic(decode(pushPrivateKey))))
	shared := orPanic(own.ECDH(orPanic(ecdh.P256().NewPublicKey(sender))))
	info := "WebPush: info\x00" + string(own.PublicKey().Bytes()) + string(sender)
	material := orPanic(hkdf.Key(sha256.New, shared, orPanic(decode(PushAuthSecret)), info, 32))
	key := orPanic(hkdf.Key(sha256.New, material, salt, "Content-Encoding: aes128gcm\x00", 16))
	nonce := orPanic(hkdf.Key(sha256.New, material, salt, "Content-Encoding: nonce\x00", 12))
	padded := orPanic(orPanic(cipher.NewGCM(orPanic(aes.NewCipher(key)))).Open(nil, nonce, ciphertext, nil))
	return string(padded[:bytes.LastIndexByte(padded, 2)])
}

func orPanic[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
