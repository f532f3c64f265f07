package remote

import (
	"context"
	"time"
)

// shutdownGrace is how long a message on its way may take when the program stops. An interrupted one might be sent again.
const shutdownGrace = 3 * time.Second

// WithShutdownGrace returns a context for sending one message, which ends shutdownGrace after ctx does.
func WithShutdownGrace(ctx context.Context) (context.Context, context.CancelFunc) {
	graceCtx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	release := context.AfterFunc(ctx, func() { time.AfterFunc(shutdownGrace, cancel) })
	return graceCtx, func() {
		release()
		cancel()
	}
}
