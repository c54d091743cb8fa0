import { type ApiError, ConnectionError, errorOf } from "./errors.js";
import { retryDelay, sleep } from "./retries.js";
import type { Versioned } from "./types.js";
import { originOf, type Query, resolve } from "./urls.js";

export interface ClientOptions {
  /** An API key or an access token. Without one, the client reads public data. */
  key?: string | undefined;
  /** How often a request is repeated. The default, 10, bridges an outage of about a minute. */
  maxRetries?: number;
  /** The milliseconds for each attempt, including the response's body. Default: 60,000. */
  timeout?: number;
  fetch?: typeof fetch;
}

export interface CallOptions {
  /** Ends the call, also while it waits for a retry. */
  signal?: AbortSignal | undefined;
}

export interface WriteOptions extends CallOptions {
  /** Default: a random one for each call. Pass your own if your program may repeat the call after a crash. */
  idempotencyKey?: string;
}

export interface RequestOptions extends WriteOptions {
  query?: Query;
  /** A `Blob` is sent as it is, with its type; everything else as JSON. */
  body?: unknown;
  /** The `etag` of the version that you change. */
  ifMatch?: string | undefined;
  headers?: Record<string, string>;
}

export interface ApiResponse<T> {
  status: number;
  headers: Headers;
  etag: string | undefined;
  /** Parsed JSON, a `Blob` for any other media type, or undefined without a body. */
  data: T;
}

/** Sends requests to one server, and repeats them where that can help. */
export class Transport {
  readonly origin: string;
  // Private fields, so that logging a client does not show its key.
  readonly #key: string | undefined;
  readonly #options: ClientOptions;

  constructor(url: string | URL, options: ClientOptions) {
    this.origin = originOf(url);
    this.#key = options.key?.trim();
    this.#options = options;
    if (this.#key === undefined) return;

    // The error of fetch for an invalid header would quote the key.
    if (!/^[!-~]+$/.test(this.#key)) throw new TypeError("The key is empty or has invalid characters. Copy it again.");
    if ("document" in globalThis) throw new TypeError("Every visitor could read a key in a browser. Leave it out.");
  }

  async request<T>(method: string, path: string, options: RequestOptions = {}): Promise<ApiResponse<T>> {
    const url = resolve(this.origin, path, options.query);
    const init = this.#prepare(method.toUpperCase(), options);
    for (let retries = 0; ; retries++) {
      const result = await this.#attempt<T>(url, init, options.signal);
      if (!(result instanceof Error)) return result;

      const delay = retries < (this.#options.maxRetries ?? 10) ? retryDelay(result, retries) : undefined;
      if (delay === undefined) throw result;
      await sleep(delay, options.signal);
    }
  }

  /** The body of a response that has to be JSON. */
  async json<T>(method: string, path: string, options?: RequestOptions): Promise<T> {
    return requireJson(await this.request<T>(method, path, options));
  }

  /** The same with its `ETag`. */
  async versioned<T>(method: string, path: string, options?: RequestOptions): Promise<Versioned<T>> {
    const response = await this.request<T>(method, path, options);
    return { ...requireJson(response), etag: response.etag ?? "" };
  }

  /** The pages of a list. The change log has no last page: at its end, `next` leads to the same page again. */
  async *pages<P extends { next?: string | null }>(path: string, query?: Query, options?: CallOptions) {
    for (let url = resolve(this.origin, path, query).href; ;) {
      const page = await this.json<P>("GET", url, options);
      yield page;
      const next = page.next ? resolve(this.origin, page.next).href : url;
      if (next === url) return;
      url = next;
    }
  }

  async *list<T>(path: string, query?: Query, options?: CallOptions): AsyncGenerator<T, void> {
    for await (const page of this.pages<{ items: T[]; next: string | null }>(path, query, options)) yield* page.items;
  }

  /** Made once for a call, so that every attempt has the same idempotency key and body. */
  #prepare(method: string, { body, ifMatch, idempotencyKey, ...options }: RequestOptions): RequestInit {
    const isRead = method === "GET" || method === "HEAD";
    if (isRead && body !== undefined) throw new TypeError(`${method} takes a query, and no body.`);

    const headers = new Headers(options.headers);
    if (this.#key) headers.set("Authorization", `Bearer ${this.#key}`);
    if (ifMatch) headers.set("If-Match", ifMatch);
    if (!isRead && !headers.has("Idempotency-Key"))
      headers.set("Idempotency-Key", idempotencyKey ?? crypto.randomUUID());
    if (body === undefined || body instanceof Blob) return { method, headers, body };

    headers.set("Content-Type", "application/json");
    // The body may be an edited copy of what a typed call returned. The API has no field of that name.
    return { method, headers, body: JSON.stringify(body, (name, value) => (name === "etag" ? undefined : value)) };
  }

  async #attempt<T>(
    url: URL,
    init: RequestInit,
    caller?: AbortSignal,
  ): Promise<ApiResponse<T> | ApiError | ConnectionError> {
    caller?.throwIfAborted();
    const controller = new AbortController();
    const abort = () => controller.abort(new DOMException("The request timed out.", "TimeoutError"));
    const timer = setTimeout(abort, this.#options.timeout ?? 60_000);
    caller?.addEventListener("abort", abort);
    try {
      // A redirect could take the body to another server, or turn a write into a read.
      const response = await (this.#options.fetch ?? fetch)(url, {
        ...init,
        redirect: "manual",
        signal: controller.signal,
      });
      if (!response.ok && response.status !== 304) return errorOf(response, this.#redact(await response.text()));

      const { status, headers } = response;
      return { status, headers, etag: headers.get("ETag") ?? undefined, data: (await readBody(response)) as T };
    } catch (error) {
      caller?.throwIfAborted();
      // Only the words of the cause: its object can hold the request, with the key.
      const reason = this.#redact(String((error instanceof Error && error.cause) || error));
      // Repeating cannot help, and would hide the mistake for a minute.
      if (reason.includes("wrong version number")) throw new ConnectionError(`${this.origin} does not speak HTTPS.`);
      return new ConnectionError(`No response from ${this.origin}: ${reason}`);
    } finally {
      clearTimeout(timer);
      caller?.removeEventListener("abort", abort);
    }
  }

  #redact(text: string): string {
    return this.#key ? text.replaceAll(this.#key, "[key]") : text;
  }
}

async function readBody(response: Response): Promise<unknown> {
  if (response.body === null) return undefined;
  return /[/+]json(;|$)/.test(response.headers.get("Content-Type") ?? "") ? response.json() : response.blob();
}

function requireJson<T>({ data }: ApiResponse<T>): T {
  if (!data || data instanceof Blob) throw new TypeError("The response is not JSON. Check the server's URL.");
  return data;
}
