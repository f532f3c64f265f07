package graphtest

import (
	"crypto/rand"
	"net/mail"
	"slices"
	"strings"
	"time"
)

// Mailbox is a user mailbox or a shared mailbox, which an application cannot tell apart.
type Mailbox struct {
	server   *Server
	address  string
	folders  []*folder
	messages []*Message          // in the order in which they entered their folders
	byID     map[string]*Message // by both forms of id
	clock    int                 // counts the changes
}

type folder struct {
	id, name, wellKnownName string
	parent                  *folder
	removals                []removal
}

// removal records that a message has left a folder.
type removal struct {
	at      int
	message Message
}

// Message is a message to deliver.
type Message struct {
	Raw      string
	Folder   string // a path of display names, which is created if necessary; empty for the inbox
	IsRead   bool
	Received time.Time // zero for now

	immutableID, id  string // id changes when the message is moved
	header           mail.Header
	in               *folder
	entered, changed int // by the mailbox's clock
	attachments      []attachment
}

// AddMailbox creates a mailbox. It is a German one, so that a client cannot rely on the English names of its folders.
func (s *Server) AddMailbox(address string) *Mailbox {
	s.mu.Lock()
	defer s.mu.Unlock()
	root := &folder{id: newID(), wellKnownName: "msgfolderroot"}
	m := &Mailbox{server: s, address: address, byID: map[string]*Message{}, folders: []*folder{
		root,
		{id: newID(), name: "Entwürfe", wellKnownName: "drafts", parent: root},
		{id: newID(), name: "Posteingang", wellKnownName: "inbox", parent: root},
	}}
	s.mailboxes[strings.ToLower(address)] = m
	return m
}

// newID returns an id with the punctuation that Exchange's have.
func newID() string { return "AAMk" + rand.Text() + "-_AAA=" }

// Fields returns the fields of a Holdfast mailbox that reads and sends through this one.
func (m *Mailbox) Fields() map[string]any {
	return map[string]any{
		"email": m.address, "sign_in": "microsoft_graph", "tenant": Tenant, "client_id": ClientID,
		"sign_in_url": m.server.URL, "graph_url": m.server.URL,
	}
}

// Deliver puts a message into the mailbox, and returns its immutable id.
func (m *Mailbox) Deliver(message Message) string {
	m.server.mu.Lock()
	defer m.server.mu.Unlock()
	m.add(&message, m.folderByPath(message.Folder))
	return message.immutableID
}

// Move moves a message to a folder, as in Message.Folder.
func (m *Mailbox) Move(id, path string) {
	m.server.mu.Lock()
	defer m.server.mu.Unlock()
	if message := m.byID[id]; message != nil {
		m.remove(message)
		m.place(message, m.folderByPath(path))
	}
}

// Delete deletes a message permanently.
func (m *Mailbox) Delete(id string) {
	m.server.mu.Lock()
	defer m.server.mu.Unlock()
	if message := m.byID[id]; message != nil {
		m.remove(message)
	}
}

// SetRead marks a message as read or unread, as a person would in Outlook.
func (m *Mailbox) SetRead(id string, isRead bool) {
	m.server.mu.Lock()
	defer m.server.mu.Unlock()
	if message := m.byID[id]; message != nil {
		m.setRead(message, isRead)
	}
}

// Unread counts the unread messages in all folders.
func (m *Mailbox) Unread() int {
	return m.count(func(message *Message) bool { return !message.IsRead })
}

// Drafts counts the drafts.
func (m *Mailbox) Drafts() int { return m.count((*Message).isDraft) }

func (m *Mailbox) count(matches func(*Message) bool) (count int) {
	m.server.mu.Lock()
	defer m.server.mu.Unlock()
	for _, message := range m.messages {
		if matches(message) {
			count++
		}
	}
	return count
}

func (message *Message) isDraft() bool { return message.in.wellKnownName == "drafts" }

func (m *Mailbox) add(message *Message, to *folder) {
	if parsed, err := mail.ReadMessage(strings.NewReader(message.Raw)); err == nil {
		message.header = parsed.Header
	}
	if message.Received.IsZero() {
		message.Received = time.Now()
	}
	message.immutableID = newID()
	m.place(message, to)
}

func (m *Mailbox) place(message *Message, to *folder) {
	m.clock++
	message.id, message.in, message.entered = newID(), to, m.clock
	m.messages, m.byID[message.id], m.byID[message.immutableID] = append(m.messages, message), message, message
}

func (m *Mailbox) remove(message *Message) {
	m.clock++
	message.in.removals = append(message.in.removals, removal{m.clock, Message{id: message.id, immutableID: message.immutableID}})
	m.messages = slices.DeleteFunc(m.messages, func(other *Message) bool { return other == message })
	delete(m.byID, message.id)
	delete(m.byID, message.immutableID)
}

func (m *Mailbox) setRead(message *Message, isRead bool) {
	m.clock++
	message.IsRead, message.changed = isRead, m.clock
}

func (m *Mailbox) messageByID(id string) *Message { return m.byID[id] }

// folderByID returns the folder with an id or a well-known name, or nil.
func (m *Mailbox) folderByID(id string) *folder {
	for _, f := range m.folders {
		if id != "" && (f.id == id || strings.EqualFold(f.wellKnownName, id)) {
			return f
		}
	}
	return nil
}

// folderByPath returns the folder for Message.Folder.
func (m *Mailbox) folderByPath(path string) *folder {
	if path == "" {
		return m.folderByID("inbox")
	}
	current := m.folders[0]
	for name := range strings.SplitSeq(path, "/") {
		at := slices.IndexFunc(m.folders, func(f *folder) bool { return f.parent == current && f.name == name })
		if at < 0 {
			at, m.folders = len(m.folders), append(m.folders, &folder{id: newID(), name: name, parent: current})
		}
		current = m.folders[at]
	}
	return current
}
