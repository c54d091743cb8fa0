import type { CallOptions, Transport } from "./transport.js";
import type { FeedEntry, Occurrence, Selection, SubmittedResponse } from "./types.js";
import { path, resolve } from "./urls.js";

/** The public lists that take a selection. */
export class Feeds {
  constructor(private readonly transport: Transport) {}

  /** News, newest first. `feed` is `all`, `joint`, `centres/{id}`, `members/{id}`, `networks/{id}` or `topics/{key}`. */
  news(feed: string, selection?: Selection, options?: CallOptions): AsyncIterable<FeedEntry> {
    const segments = feed.split("/").map((it) => path`/${it}`);
    return this.transport.list(`/v1/feeds${segments.join("")}`, { ...selection }, options);
  }

  /** What is on, soonest first. The default is a week from today. */
  agenda(selection?: Selection, options?: CallOptions): AsyncIterable<Occurrence> {
    return this.transport.list("/v1/agenda", { ...selection }, options);
  }

  /** Submitted responses to consultations, newest first. */
  responses(selection?: Selection, options?: CallOptions): AsyncIterable<SubmittedResponse> {
    return this.transport.list("/v1/responses", { ...selection }, options);
  }

  /** The URL of a selection, for a feed reader, a calendar or a webhook: `url("/feeds/all.rss", { tag: ["rus"] })`. */
  url(list: string, selection: Selection): string {
    return resolve(this.transport.origin, list, { ...selection }).href;
  }
}
