import type { CallOptions, Transport, WriteOptions } from "./transport.js";
import type {
  ConsentAnswer,
  NewUpdate,
  Redaction,
  TextChange,
  Update,
  UpdateChange,
  Version,
  Versioned,
} from "./types.js";
import { path } from "./urls.js";

type Result = Promise<Versioned<Update>>;

/** News and consent. Calls that take an update as you read it throw a `ConflictError` if it has changed since. */
export class Updates {
  constructor(private readonly transport: Transport) {}

  /** Creates a draft, or publishes at once with `publish`. */
  create(update: NewUpdate, options?: WriteOptions): Result {
    return this.transport.versioned("POST", "/v1/updates", { ...options, body: update });
  }

  get(id: string, options?: CallOptions): Result {
    return this.transport.versioned("GET", path`/v1/updates/${id}`, options);
  }

  /** Changes the fields that you name. Lists are replaced. */
  change({ id, etag }: Version, change: UpdateChange, options?: WriteOptions): Result {
    return this.transport.versioned("PATCH", path`/v1/updates/${id}`, { ...options, ifMatch: etag, body: change });
  }

  /** Writes one language, and keeps the others. */
  putText({ id, etag }: Version, language: string, text: TextChange, options?: WriteOptions): Result {
    const body = { title: text.title, body: text.body, newContent: text.newContent };
    return this.transport.versioned("PUT", path`/v1/updates/${id}/texts/${language}`, {
      ...options,
      ifMatch: etag,
      body,
    });
  }

  publish({ id, etag }: Version, options?: WriteOptions): Result {
    return this.transport.versioned("POST", path`/v1/updates/${id}/publish`, { ...options, ifMatch: etag });
  }

  /** Withdraws a published update permanently. */
  withdraw({ id, etag }: Version, reason: string, options?: WriteOptions): Result {
    return this.transport.versioned("POST", path`/v1/updates/${id}/withdraw`, {
      ...options,
      ifMatch: etag,
      body: { reason },
    });
  }

  /** Erases the texts of a revision permanently, with the pictures and files that only it has. */
  redact(id: string, redaction: Redaction, options?: WriteOptions): Result {
    return this.transport.versioned("POST", path`/v1/updates/${id}/redactions`, { ...options, body: redaction });
  }

  /** Deletes an update that was never published. */
  async deleteDraft({ id, etag }: Version, options?: WriteOptions): Promise<void> {
    await this.transport.request("DELETE", path`/v1/updates/${id}`, { ...options, ifMatch: etag });
  }

  /** Answers for an invited centre, about the version that it has read. */
  answer({ id, etag }: Version, centre: string, answer: ConsentAnswer, options?: WriteOptions): Result {
    return this.transport.versioned("POST", path`/v1/updates/${id}/consents/${centre}`, {
      ...options,
      ifMatch: etag,
      body: answer,
    });
  }
}
