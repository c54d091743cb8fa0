import type { CallOptions, Transport } from "./transport.js";
import type { Submission } from "./types.js";
import { path } from "./urls.js";

/** Submitted responses to consultations, which `feeds.responses` lists. */
export class Responses {
  constructor(private readonly transport: Transport) {}

  get(consultation: string, options?: CallOptions): Promise<Submission> {
    return this.transport.json("GET", path`/v1/consultations/${consultation}/submission`, options);
  }

  /** The document that was sent, with its name and media type. */
  async letter(consultation: string, options?: CallOptions): Promise<File> {
    const target = path`/v1/consultations/${consultation}/submission/file`;
    const { data, headers } = await this.transport.request<Blob>("GET", target, options);
    const name = /filename="?([^";]+)/.exec(headers.get("Content-Disposition") ?? "")?.[1];
    return new File([data], name ?? consultation, { type: data.type });
  }
}
