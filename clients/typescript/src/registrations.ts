import type { CallOptions, Transport, WriteOptions } from "./transport.js";
import type { Registration, RegistrationChange, RegistrationRequest, RegistrationResult } from "./types.js";
import { path } from "./urls.js";

const all = (activity: string) => path`/v1/activities/${activity}/registrations`;
const one = (activity: string, id: string) => path`/v1/activities/${activity}/registrations/${id}`;

/** The participants of activities. That somebody takes part is health information: keep it out of logs. */
export class Registrations {
  constructor(private readonly transport: Transport) {}

  /** Gives a person a seat, or a place on the waiting list. */
  create(activity: string, person: RegistrationRequest, options?: WriteOptions): Promise<Registration> {
    return this.transport.json("POST", all(activity), { ...options, body: person });
  }

  /** Registers up to 100 people. A row that is refused throws nothing: check the `status` of each result. */
  async createMany(
    activity: string,
    registrations: RegistrationRequest[],
    options?: WriteOptions,
  ): Promise<RegistrationResult[]> {
    const request = { ...options, body: { registrations } };
    return (await this.transport.json<{ items: RegistrationResult[] }>("POST", `${all(activity)}/list`, request)).items;
  }

  list(activity: string, options?: CallOptions): AsyncIterable<Registration> {
    return this.transport.list(all(activity), { limit: 100 }, options);
  }

  get(activity: string, id: string, options?: CallOptions): Promise<Registration> {
    return this.transport.json("GET", one(activity, id), options);
  }

  change(activity: string, id: string, change: RegistrationChange, options?: WriteOptions): Promise<Registration> {
    return this.transport.json("PATCH", one(activity, id), { ...options, body: change });
  }

  /** Takes the seats of a registration whose state is `offered`, before `offerExpires`. */
  acceptOffer(activity: string, id: string, options?: WriteOptions): Promise<Registration> {
    return this.transport.json("POST", `${one(activity, id)}/accept`, options);
  }

  cancel(activity: string, id: string, options?: WriteOptions): Promise<Registration> {
    return this.transport.json("POST", `${one(activity, id)}/cancel`, options);
  }

  /** Erases the person's details, and frees the seat if the activity has not begun. */
  async erase(activity: string, id: string, options?: WriteOptions): Promise<void> {
    await this.transport.request("DELETE", one(activity, id), options);
  }
}
