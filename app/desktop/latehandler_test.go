package desktop

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
)

func TestRequestsWaitForALateHandler(t *testing.T) {
	teapot := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusTeapot) })
	for want, end := range map[int]func(*LateHandler){
		http.StatusTeapot:             func(h *LateHandler) { h.Set(teapot) },
		http.StatusServiceUnavailable: (*LateHandler).Abandon,
	} {
		synctest.Test(t, func(t *testing.T) {
			late := NewLateHandler()
			status := make(chan int, 1)
			go func() {
				response := httptest.NewRecorder()
				late.ServeHTTP(response, httptest.NewRequest(http.MethodGet, "/api/v1/me", nil))
				status <- response.Code
			}()
			synctest.Wait()
			if len(status) > 0 {
				t.Fatalf("the request was answered with %d before there was a handler", <-status)
			}
			end(late)
			if got := <-status; got != want {
				t.Errorf("status = %d, want %d", got, want)
			}
		})
	}
}
