// Package graphtest is a local stand-in for Microsoft's sign-in service and for mail, users, groups and managed devices in Microsoft Graph
// v1.0. It follows the API reference and the concept pages in the repository microsoftgraph/microsoft-graph-docs-contrib, and refuses what
// they rule out. It has not been compared with a real tenant.
package graphtest

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
)

// The app registration that the server knows.
const (
	Tenant   = "0b5f3a52-7c1e-4d5a-9a64-2f6d1c8e7b10"
	ClientID = "7d9e4c21-3b8a-4f06-b5d2-91c0a6e8f344"
	Secret   = "correct-horse-battery" // the same as the password of the other test servers
)

// The application permissions that the server checks.
const (
	MailReadWrite = "Mail.ReadWrite"
	MailSend      = "Mail.Send"
	UserRead      = "User.Read.All"
	GroupRead     = "GroupMember.Read.All"
	DeviceRead    = "DeviceManagementManagedDevices.Read.All"
)

const (
	requestBytesMax = 4 << 20
	batchSizeMax    = 20
)

// Settings are what a test may change with Configure.
type Settings struct {
	Permissions   []string // granted to the tokens that are issued from now on
	SecretExpired bool
	TokenLifetime time.Duration
	PageSizeMax   int    // the service may return fewer items than the client asks for
	MailBytesMax  int    // the mailboxes' limit for sending
	LinkBase      string // replaces the server's URL in next links and delta links
	// Intercept may answer a request to Graph in the server's place, and then returns true. It also sees the requests inside a batch.
	// It must not call the server's methods.
	Intercept func(http.ResponseWriter, *http.Request) bool
}

// grant is what an access token allows.
type grant struct {
	until       time.Time
	permissions []string
}

// Server serves both the sign-in service and Graph at URL. It handles one request at a time.
type Server struct {
	URL string

	mu        sync.Mutex
	settings  Settings
	routes    *http.ServeMux
	tokens    map[string]grant
	issued    int
	mailboxes map[string]*Mailbox
	// generations holds the number of the newest delta link of each delta query.
	generations map[string]int
	uploads     map[string]*upload
	sent        []Sent
	directory   directory
}

// New returns a server without mailboxes, which the caller serves at url.
func New(url string) *Server {
	s := &Server{
		URL: url, routes: http.NewServeMux(), tokens: map[string]grant{}, mailboxes: map[string]*Mailbox{}, generations: map[string]int{},
		uploads: map[string]*upload{},
		settings: Settings{
			Permissions: []string{MailReadWrite, MailSend}, TokenLifetime: time.Hour, PageSizeMax: 200, MailBytesMax: 35 << 20,
		},
	}
	s.routes.HandleFunc("POST /{tenant}/oauth2/v2.0/token", s.issueToken)
	s.routes.HandleFunc("POST /v1.0/$batch", s.serveBatch)
	s.routes.HandleFunc("PUT /api/v2.0/AttachmentSessions/{session}", s.uploadRange)
	s.routes.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) {
		Refuse(w, http.StatusBadRequest, "BadRequest", "Resource not found for the segment.")
	})
	s.handle("GET /mailFolders/{folder}", MailReadWrite, (*Mailbox).getFolder)
	s.handle("GET /mailFolders/{folder}/childFolders", MailReadWrite, (*Mailbox).listChildFolders)
	s.handle("GET /mailFolders/{folder}/messages", MailReadWrite, (*Mailbox).listMessages)
	s.handle("GET /mailFolders/{folder}/messages/delta", MailReadWrite, (*Mailbox).delta)
	s.handle("GET /messages/{message}", MailReadWrite, (*Mailbox).getMessage)
	s.handle("GET /messages/{message}/$value", MailReadWrite, (*Mailbox).getMIME)
	s.handle("PATCH /messages/{message}", MailReadWrite, (*Mailbox).updateMessage)
	s.handle("DELETE /messages/{message}", MailReadWrite, (*Mailbox).deleteMessage)
	s.handle("POST /messages", MailReadWrite, (*Mailbox).createDraft)
	s.handle("POST /messages/{message}/attachments", MailReadWrite, (*Mailbox).addAttachment)
	s.handle("POST /messages/{message}/attachments/createUploadSession", MailReadWrite, (*Mailbox).createUploadSession)
	s.handle("POST /messages/{message}/send", MailSend, (*Mailbox).sendDraft)
	s.handle("POST /sendMail", MailSend, (*Mailbox).sendMail)
	s.registerDirectory()
	return s
}

// Start serves a new server on loopback, with plain HTTP, until the test ends.
func Start(t testing.TB) *Server {
	listener := httptest.NewUnstartedServer(nil)
	s := New("http://" + listener.Listener.Addr().String())
	listener.Config.Handler = s
	listener.Start()
	t.Cleanup(listener.Close)
	return s
}

// Configure changes the settings.
func (s *Server) Configure(change func(*Settings)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change(&s.settings)
}

// ExpireTokens makes all access tokens that have been issued invalid.
func (s *Server) ExpireTokens() {
	s.mu.Lock()
	defer s.mu.Unlock()
	clear(s.tokens)
}

// TokensIssued counts the access tokens that have been issued.
func (s *Server) TokensIssued() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.issued
}

// ServeHTTP answers a request to the sign-in service or to Graph.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return
	}
	if len(body) > requestBytesMax {
		Refuse(w, http.StatusRequestEntityTooLarge, "RequestBodyTooLarge", "The maximum request length supported is 4MB.")
		return
	}
	r.Body = io.NopCloser(bytes.NewReader(body))
	s.mu.Lock()
	defer s.mu.Unlock()
	s.route(w, r)
}

// route passes a request to Settings.Intercept, and then to its handler.
func (s *Server) route(w http.ResponseWriter, r *http.Request) {
	if s.settings.Intercept == nil || strings.HasSuffix(r.URL.Path, "/token") || !s.settings.Intercept(w, r) {
		s.routes.ServeHTTP(w, r)
	}
}

// issueToken implements the client credentials grant.
func (s *Server) issueToken(w http.ResponseWriter, r *http.Request) {
	refuse := func(status int, kind string, code int, text string) {
		respond(w, status, map[string]any{
			"error": kind, "error_description": fmt.Sprintf("AADSTS%d: %s", code, text), "error_codes": []int{code},
		})
	}
	switch {
	case r.PathValue("tenant") != Tenant:
		refuse(http.StatusBadRequest, "invalid_request", 90002, "Tenant '"+r.PathValue("tenant")+"' not found.")
	case r.PostFormValue("grant_type") != "client_credentials":
		refuse(http.StatusBadRequest, "unsupported_grant_type", 70003, "The app requested an unsupported grant type.")
	case r.PostFormValue("client_id") != ClientID:
		refuse(http.StatusBadRequest, "unauthorized_client", 700016, "Application with this identifier was not found in the directory.")
	case r.PostFormValue("client_secret") != Secret:
		refuse(http.StatusUnauthorized, "invalid_client", 7000215, "Invalid client secret provided.")
	case s.settings.SecretExpired:
		refuse(http.StatusUnauthorized, "invalid_client", 7000222, "The provided client secret keys for app '"+ClientID+"' are expired.")
	case r.PostFormValue("scope") != s.URL+"/.default":
		refuse(http.StatusBadRequest, "invalid_scope", 70011, "The provided value for the input parameter 'scope' is not valid.")
	default:
		token := rand.Text()
		s.tokens[token] = grant{time.Now().Add(s.settings.TokenLifetime), s.settings.Permissions}
		s.issued++
		respond(w, http.StatusOK, map[string]any{
			"token_type": "Bearer", "expires_in": int(s.settings.TokenLifetime.Seconds()), "access_token": token,
		})
	}
}

// authenticate returns what the request's token allows, or refuses the request.
func (s *Server) authenticate(w http.ResponseWriter, r *http.Request) (permissions []string, valid bool) {
	token := s.tokens[strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")]
	if valid = time.Now().Before(token.until); !valid {
		Refuse(w, http.StatusUnauthorized, "InvalidAuthenticationToken", "Lifetime validation failed, the token is expired.")
	}
	return token.permissions, valid
}

// call is a request about a mailbox, with the folder and the message that its path names.
type call struct {
	http.ResponseWriter
	request *http.Request
	folder  *folder
	message *Message
}

// handle registers a route below /users/{user}, and checks the token, the permission and that everything in the path exists.
func (s *Server) handle(pattern, permission string, handler func(*Mailbox, call)) {
	s.routes.HandleFunc(strings.Replace(pattern, " ", " /v1.0/users/{user}", 1), func(w http.ResponseWriter, r *http.Request) {
		permissions, valid := s.authenticate(w, r)
		mailbox := s.mailboxes[strings.ToLower(r.PathValue("user"))]
		switch {
		case !valid:
		case mailbox == nil:
			Refuse(w, http.StatusNotFound, "ErrorInvalidUser", "The requested user '"+r.PathValue("user")+"' is invalid.")
		case !slices.Contains(permissions, permission):
			Refuse(w, http.StatusForbidden, "ErrorAccessDenied", "Access is denied. Check credentials and try again.")
		default:
			c := call{w, r, mailbox.folderByID(r.PathValue("folder")), mailbox.messageByID(r.PathValue("message"))}
			if c.folder == nil && r.PathValue("folder") != "" || c.message == nil && r.PathValue("message") != "" {
				Refuse(w, http.StatusNotFound, "ErrorItemNotFound", "The specified object was not found in the store.")
				return
			}
			handler(mailbox, c)
		}
	})
}

// serveBatch implements JSON batching. It answers in reverse order, because a client must not rely on the order.
func (s *Server) serveBatch(w http.ResponseWriter, r *http.Request) {
	if _, valid := s.authenticate(w, r); !valid {
		return
	}
	var batch struct {
		Requests []struct {
			ID, Method, URL string
			Headers         map[string]string
			Body            json.RawMessage
		}
	}
	if !decode(w, r, &batch) {
		return
	}
	if len(batch.Requests) == 0 || len(batch.Requests) > batchSizeMax {
		Refuse(w, http.StatusBadRequest, "BadRequest", "Number of batch request steps exceeds the maximum of 20, or is zero.")
		return
	}
	var responses []map[string]any
	for _, step := range slices.Backward(batch.Requests) {
		inner, err := http.NewRequest(step.Method, s.URL+"/v1.0"+step.URL, bytes.NewReader(step.Body))
		if err != nil || step.ID == "" {
			Refuse(w, http.StatusBadRequest, "BadRequest", "Invalid batch payload format.")
			return
		}
		for name, value := range step.Headers {
			inner.Header.Set(name, value)
		}
		inner.Header.Set("Authorization", r.Header.Get("Authorization"))
		answer, headers := httptest.NewRecorder(), map[string]string{}
		s.route(answer, inner)
		for name := range answer.Header() {
			headers[name] = answer.Header().Get(name)
		}
		var body any
		_ = json.Unmarshal(answer.Body.Bytes(), &body) // an empty body becomes null
		responses = append(responses, map[string]any{"id": step.ID, "status": answer.Code, "headers": headers, "body": body})
	}
	respond(w, http.StatusOK, map[string]any{"responses": responses})
}

// decode reads a JSON request body, or refuses the request.
func decode(w http.ResponseWriter, r *http.Request, into any) bool {
	decoder := json.NewDecoder(r.Body)
	decoder.DisallowUnknownFields()
	if r.Header.Get("Content-Type") != "application/json" || decoder.Decode(into) != nil {
		Refuse(w, http.StatusBadRequest, "BadRequest", "Unable to read JSON request payload.")
		return false
	}
	return true
}

func respond(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // the client may have been killed
}

// Refuse answers with Graph's error body.
func Refuse(w http.ResponseWriter, status int, code, message string) {
	respond(w, status, map[string]any{"error": map[string]any{"code": code, "message": message}})
}

// Throttle answers with status 429 or 503, and asks the client to wait.
func Throttle(w http.ResponseWriter, status int, retryAfter time.Duration) {
	w.Header().Set("Retry-After", strconv.FormatFloat(retryAfter.Seconds(), 'f', -1, 64))
	Refuse(w, status, strings.ReplaceAll(http.StatusText(status), " ", ""), "Please retry again later.")
}
