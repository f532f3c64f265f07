/** Returns the token of a pairing link for the server at `origin`. A token for another server must not be sent to this one. */
export function tokenInLink(text: string, origin: string): string | undefined {
  const [, server, token] = /(https?:\/\/[^\s/]+)\/phone\/[^\s#]*#\/pair\/([\w-]+)/.exec(text) ?? [];
  return server === origin ? token : undefined;
}
