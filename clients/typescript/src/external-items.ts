import type { CallOptions, Transport } from "./transport.js";
import type { SentItem, SentItemSummary } from "./types.js";
import { path } from "./urls.js";

/** Offerings or activities of your own system, under your own ids. Every call is safe to repeat. */
export class ExternalItems<Item> {
  constructor(
    private readonly transport: Transport,
    private readonly collection: "external-offerings" | "external-activities",
  ) {}

  /** Creates the item, or applies the fields that you have changed since your last call. */
  put(owner: string, externalId: string, item: Item, options?: CallOptions): Promise<SentItem> {
    return this.transport.json("PUT", path`/v1/${this.collection}/${owner}/${externalId}`, { ...options, body: item });
  }

  /** Those that have not ended, been cancelled or begun. You can delete while you iterate. */
  list(owner: string, options?: CallOptions): AsyncIterable<SentItemSummary> {
    return this.transport.list(path`/v1/${this.collection}/${owner}`, { limit: 100 }, options);
  }

  /** Ends an offering, or cancels an activity that has not begun, until you send it again. */
  async delete(owner: string, externalId: string, options?: CallOptions): Promise<void> {
    await this.transport.request("DELETE", path`/v1/${this.collection}/${owner}/${externalId}`, options);
  }
}
