import { Changes } from "./changes.js";
import { ExternalItems } from "./external-items.js";
import { ExternalUpdates } from "./external-updates.js";
import { Feeds } from "./feeds.js";
import { Keys } from "./keys.js";
import { Networks } from "./networks.js";
import { Registrations } from "./registrations.js";
import { Responses } from "./responses.js";
import { type ApiResponse, type CallOptions, type ClientOptions, type RequestOptions, Transport } from "./transport.js";
import type { ExternalActivity, ExternalOffering } from "./types.js";
import { Updates } from "./updates.js";
import { Uploads } from "./uploads.js";
import type { Query } from "./urls.js";
import { Webhooks } from "./webhooks.js";

/** A client of one server. Share it: it can make many calls at once. */
export class NetworkClient {
  readonly feeds: Feeds;
  readonly updates: Updates;
  readonly registrations: Registrations;
  readonly externalUpdates: ExternalUpdates;
  readonly externalOfferings: ExternalItems<ExternalOffering>;
  readonly externalActivities: ExternalItems<ExternalActivity>;
  readonly uploads: Uploads;
  readonly responses: Responses;
  readonly networks: Networks;
  readonly keys: Keys;
  readonly changes: Changes;
  readonly webhooks: Webhooks;
  readonly #transport: Transport;

  /** @param url The server, such as `https://nettverk.example.org`. */
  constructor(url: string | URL, options: ClientOptions = {}) {
    this.#transport = new Transport(url, options);
    this.feeds = new Feeds(this.#transport);
    this.updates = new Updates(this.#transport);
    this.registrations = new Registrations(this.#transport);
    this.externalUpdates = new ExternalUpdates(this.#transport);
    this.externalOfferings = new ExternalItems(this.#transport, "external-offerings");
    this.externalActivities = new ExternalItems(this.#transport, "external-activities");
    this.uploads = new Uploads(this.#transport);
    this.responses = new Responses(this.#transport);
    this.networks = new Networks(this.#transport);
    this.keys = new Keys(this.#transport);
    this.webhooks = new Webhooks(this.#transport);
    // Without the key, so that nothing which only staff may see gets into a copy.
    this.changes = new Changes(new Transport(url, { ...options, key: undefined }));
  }

  /** Calls any operation, with the same retries and errors as the typed calls. */
  request<T = unknown>(method: string, path: string, options?: RequestOptions): Promise<ApiResponse<T>> {
    return this.#transport.request(method, path, options);
  }

  /** The items of any list. Each page is requested when it is needed. */
  list<T = unknown>(path: string, query?: Query, options?: CallOptions): AsyncIterable<T> {
    return this.#transport.list(path, query, options);
  }
}
