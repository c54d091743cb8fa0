import type { CallOptions, Transport, WriteOptions } from "./transport.js";
import type { CurrentKey } from "./types.js";
import { path } from "./urls.js";

export class Keys {
  constructor(private readonly transport: Transport) {}

  /** The organisation and the permissions of this client's key. */
  current(options?: CallOptions): Promise<CurrentKey> {
    return this.transport.json("GET", "/v1/keys/current", options);
  }

  /** Returns a new key for a new client. The old one works for another 24 hours. Needs `keys.rotate`. */
  async rotate(id: string, options?: WriteOptions): Promise<string> {
    return (await this.transport.json<{ key: string }>("POST", path`/v1/keys/${id}/rotate`, options)).key;
  }
}
