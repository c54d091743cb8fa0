import type { CallOptions, Transport } from "./transport.js";
import type { ExternalPost, ExternalUpdateSummary, Update, Versioned } from "./types.js";
import { path } from "./urls.js";

/** Posts of your own website, under your own ids. Every call is safe to repeat. */
export class ExternalUpdates {
  constructor(private readonly transport: Transport) {}

  /** Creates or corrects the update. `result` is `ignored` once it is taken over, withdrawn or erased. */
  put(owner: string, externalId: string, post: ExternalPost, options?: CallOptions): Promise<Versioned<Update>> {
    return this.transport.versioned("PUT", pathOf(owner, externalId), { ...options, body: post });
  }

  get(owner: string, externalId: string, options?: CallOptions): Promise<Versioned<Update>> {
    return this.transport.versioned("GET", pathOf(owner, externalId), options);
  }

  /** All with an id that is not erased, also withdrawn ones. You can delete while you iterate. */
  list(owner: string, options?: CallOptions): AsyncIterable<ExternalUpdateSummary> {
    return this.transport.list(path`/v1/external-updates/${owner}`, { limit: 100 }, options);
  }

  /** Those whose id is erased. `externalId` is a stand-in for `delete`, and `id` is the one that `put` returns. */
  listErased(owner: string, options?: CallOptions): AsyncIterable<ExternalUpdateSummary> {
    return this.transport.list(path`/v1/external-updates/${owner}`, { erased: "true", limit: 100 }, options);
  }

  /** Withdraws the update until you send the post again. */
  async delete(owner: string, externalId: string, options?: CallOptions): Promise<void> {
    await this.transport.request("DELETE", pathOf(owner, externalId), options);
  }
}

function pathOf(owner: string, externalId: string): string {
  return path`/v1/external-updates/${owner}/${externalId}`;
}
