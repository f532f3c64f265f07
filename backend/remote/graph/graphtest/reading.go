package graphtest

import (
	"cmp"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/mail"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	defaultPageSize = 10
	topMax          = 1000
	// generationsKept is the number of delta links of one query that stay valid.
	generationsKept = 3
)

var preferredPageSize = regexp.MustCompile(`odata\.maxpagesize=(\d+)`)

// item is an entity as JSON.
type item = map[string]any

// ExpireDeltaLinks makes all delta links that have been issued invalid.
func (s *Server) ExpireDeltaLinks() {
	s.mu.Lock()
	defer s.mu.Unlock()
	clear(s.generations)
}

// idOf returns the form of a message's id that the request prefers.
func (c call) idOf(message *Message) string {
	if strings.Contains(strings.Join(c.request.Header.Values("Prefer"), ","), `IdType="ImmutableId"`) {
		return message.immutableID
	}
	return message.id
}

// describe returns a message's properties.
func (c call) describe(message *Message) item {
	from, err := mail.ParseAddress(message.header.Get("From"))
	if err != nil {
		from = &mail.Address{}
	}
	return item{
		"id": c.idOf(message), "isRead": message.IsRead, "isDraft": message.isDraft(), "parentFolderId": message.in.id,
		"receivedDateTime": message.Received.UTC().Format(time.RFC3339), "internetMessageId": message.header.Get("Message-ID"),
		"subject": message.header.Get("Subject"), "from": item{"emailAddress": item{"name": from.Name, "address": from.Address}},
	}
}

// selectProperties reduces items to their id and the properties of a $select option, or refuses an unknown property.
func (c call) selectProperties(option string, items ...item) bool {
	if option == "" {
		return true
	}
	names := strings.Split(option, ",")
	for _, one := range items {
		if at := slices.IndexFunc(names, func(name string) bool { return one[name] == nil }); at >= 0 {
			Refuse(c, http.StatusBadRequest, "RequestBroker--ParseUri", "Could not find a property named '"+names[at]+"'.")
			return false
		}
		maps.DeleteFunc(one, func(name string, _ any) bool { return name != "id" && !slices.Contains(names, name) })
	}
	return true
}

func (c call) respondWithItem(one item) {
	if c.selectProperties(c.request.FormValue("$select"), one) {
		respond(c, http.StatusOK, one)
	}
}

// link returns the URL of the request with another query.
func (m *Mailbox) link(c call, query string) string {
	return cmp.Or(m.server.settings.LinkBase, m.server.URL) + c.request.URL.EscapedPath() + "?" + query
}

// respondWithPage answers with the part of a collection that $skip and $top ask for.
func (m *Mailbox) respondWithPage(c call, all []item) {
	skip, _ := strconv.ParseUint(c.request.FormValue("$skip"), 10, 31) // zero if it is missing
	top, err := strconv.Atoi(cmp.Or(c.request.FormValue("$top"), strconv.Itoa(defaultPageSize)))
	if err != nil || top < 1 || top > topMax {
		Refuse(c, http.StatusBadRequest, "BadRequest", "Invalid value for the $top query option.")
		return
	}
	start := min(int(skip), len(all))
	end := min(start+min(top, m.server.settings.PageSizeMax), len(all))
	page := item{"value": append([]item{}, all[start:end]...)}
	if query := c.request.URL.Query(); end < len(all) {
		query.Set("$skip", strconv.Itoa(end))
		page["@odata.nextLink"] = m.link(c, query.Encode())
	}
	if c.selectProperties(c.request.FormValue("$select"), all[start:end]...) {
		respond(c, http.StatusOK, page)
	}
}

func (m *Mailbox) getFolder(c call) {
	c.respondWithItem(item{"id": c.folder.id, "displayName": c.folder.name})
}

func (m *Mailbox) listChildFolders(c call) {
	var children []item
	for _, f := range m.folders {
		if f.parent == c.folder {
			children = append(children, item{"id": f.id, "displayName": f.name})
		}
	}
	m.respondWithPage(c, children)
}

// listMessages lists a folder, newest first. It supports only the filter for unread messages.
func (m *Mailbox) listMessages(c call) {
	filter := c.request.FormValue("$filter")
	if filter != "" && filter != "isRead eq false" || c.request.FormValue("$orderby") != "" {
		Refuse(c, http.StatusBadRequest, "InefficientFilter", "The restriction or sort order is too complex for this operation.")
		return
	}
	var found []item
	for _, message := range slices.Backward(m.messages) {
		if message.in == c.folder && (filter == "" || !message.IsRead) {
			found = append(found, c.describe(message))
		}
	}
	m.respondWithPage(c, found)
}

func (m *Mailbox) getMessage(c call) { c.respondWithItem(c.describe(c.message)) }

func (m *Mailbox) getMIME(c call) {
	c.Header().Set("Content-Type", "text/plain")
	_, _ = io.WriteString(c, c.message.Raw) // the client may have been killed
}

func (m *Mailbox) updateMessage(c call) {
	var update struct{ IsRead bool }
	if decode(c, c.request, &update) {
		m.setRead(c.message, update.IsRead)
		respond(c, http.StatusOK, c.describe(c.message))
	}
}

func (m *Mailbox) deleteMessage(c call) {
	m.remove(c.message)
	c.WriteHeader(http.StatusNoContent)
}

// deltaState is the content of a skip token or delta token. Its times are those of the mailbox's clock.
type deltaState struct {
	Query, Folder, Select, ChangeType string
	Generation                        int
	IsInitial                         bool
	After, Until                      int // the round covers the changes in between
	Before                            int // in a skip token: the page continues with messages that entered the folder before
}

func (state deltaState) token() string {
	raw, _ := json.Marshal(state) // it has only strings and numbers
	return base64.RawURLEncoding.EncodeToString(raw)
}

// deltaStateOf starts a delta query, or continues the one in the request's token, or refuses the request.
func (m *Mailbox) deltaStateOf(c call) (state deltaState, valid bool) {
	token := cmp.Or(c.request.FormValue("$deltatoken"), c.request.FormValue("$skiptoken"))
	if token == "" {
		state = deltaState{
			Query: rand.Text(), Folder: c.folder.id, Generation: 1, IsInitial: true,
			Select: c.request.FormValue("$select"), ChangeType: c.request.FormValue("changeType"),
		}
		if c.request.FormValue("$filter")+c.request.FormValue("$search") != "" ||
			state.ChangeType != "" && state.ChangeType != "created" {
			Refuse(c, http.StatusBadRequest, "ErrorInvalidUrlQuery", "The query option is not supported with change tracking.")
			return state, false
		}
		m.server.generations[state.Query] = 1
		return state, true
	}
	raw, err := base64.RawURLEncoding.DecodeString(token)
	if err != nil || json.Unmarshal(raw, &state) != nil || state.Folder != c.folder.id {
		Refuse(c, http.StatusBadRequest, "BadRequest", "Badly formed token.")
		return state, false
	}
	if newest := m.server.generations[state.Query]; newest == 0 || newest-state.Generation >= generationsKept {
		Refuse(c, http.StatusGone, "SyncStateNotFound", "The sync state generation is not found.")
		return state, false
	}
	return state, true
}

// delta implements the delta query of a folder, newest first. It reports removals and changes of the read state whatever the change type.
func (m *Mailbox) delta(c call) {
	state, valid := m.deltaStateOf(c)
	if !valid {
		return
	}
	if state.Before == 0 {
		state.Until, state.Before = m.clock, m.clock+1
	}
	size := defaultPageSize
	if found := preferredPageSize.FindStringSubmatch(strings.Join(c.request.Header.Values("Prefer"), ",")); found != nil {
		size, _ = strconv.Atoi(found[1])
	}
	changes := []item{}
	if !state.IsInitial && c.request.FormValue("$skiptoken") == "" {
		for _, gone := range c.folder.removals {
			if gone.at > state.After {
				changes = append(changes, item{"id": c.idOf(&gone.message), "@removed": item{"reason": "deleted"}})
			}
		}
	}
	for _, message := range slices.Backward(m.messages) {
		if message.in != c.folder || message.entered >= state.Before || max(message.entered, message.changed) <= state.After {
			continue
		}
		if len(changes) >= max(min(size, m.server.settings.PageSizeMax), 1) {
			state.Before = message.entered + 1
			respond(c, http.StatusOK, item{"value": changes, "@odata.nextLink": m.link(c, "$skiptoken="+state.token())})
			return
		}
		change := item{"id": c.idOf(message), "isRead": message.IsRead}
		if message.entered > state.After || state.ChangeType == "" {
			if change = c.describe(message); !c.selectProperties(state.Select, change) {
				return
			}
		}
		changes = append(changes, change)
	}
	m.server.generations[state.Query]++
	state.Generation, state.IsInitial, state.After, state.Before = m.server.generations[state.Query], false, state.Until, 0
	respond(c, http.StatusOK, item{"value": changes, "@odata.deltaLink": m.link(c, "$deltatoken="+state.token())})
}
