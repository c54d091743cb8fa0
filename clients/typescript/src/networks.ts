import type { CallOptions, Transport, WriteOptions } from "./transport.js";
import type {
  MemberRole,
  Membership,
  NetworkChange,
  NetworkProfile,
  NewMembership,
  NewNetwork,
  SyncedMember,
  Version,
  Versioned,
} from "./types.js";
import { path } from "./urls.js";

type ItemKind = "updates" | "activities" | "offerings" | "consultations";
type Result = Promise<Versioned<NetworkProfile>>;

/** Networks and their memberships. Changes need a leader's key. */
export class Networks {
  constructor(private readonly transport: Transport) {}

  list(options?: CallOptions): AsyncIterable<NetworkProfile> {
    return this.transport.list("/v1/networks", { limit: 100 }, options);
  }

  get(id: string, options?: CallOptions): Result {
    return this.transport.versioned("GET", path`/v1/networks/${id}`, options);
  }

  /** Starts a network, which your organisation then coordinates. */
  create(id: string, network: NewNetwork, options?: WriteOptions): Result {
    const headers = { "If-None-Match": "*" };
    return this.transport.versioned("PUT", path`/v1/networks/${id}`, { ...options, headers, body: network });
  }

  change({ id, etag }: Version, change: NetworkChange, options?: WriteOptions): Result {
    return this.transport.versioned("PATCH", path`/v1/networks/${id}`, { ...options, ifMatch: etag, body: change });
  }

  members(id: string, options?: CallOptions): AsyncIterable<Membership> {
    return this.transport.list(path`/v1/networks/${id}/members`, { limit: 100 }, options);
  }

  invite(id: string, membership: NewMembership, options?: WriteOptions): Promise<Membership> {
    return this.transport.json("POST", path`/v1/networks/${id}/invitations`, { ...options, body: membership });
  }

  apply(id: string, membership: NewMembership, options?: WriteOptions): Promise<Membership> {
    return this.transport.json("POST", path`/v1/networks/${id}/applications`, { ...options, body: membership });
  }

  /** Accepts an invitation or an application. */
  accept(id: string, member: string, options?: WriteOptions): Promise<Membership> {
    return this.transport.json("POST", path`/v1/networks/${id}/members/${member}/accept`, options);
  }

  /** Ends a membership, an invitation or an application. */
  leave(id: string, member: string, options?: WriteOptions): Promise<Membership> {
    return this.transport.json("POST", path`/v1/networks/${id}/members/${member}/leave`, options);
  }

  /** Invites several organisations, or changes their roles. Those that you leave out stay. Check each `result`. */
  async syncMembers(id: string, members: MemberRole[], options?: WriteOptions): Promise<SyncedMember[]> {
    const target = path`/v1/networks/${id}/members:sync`;
    const request = { ...options, body: { members } };
    return (await this.transport.json<{ members: SyncedMember[] }>("PUT", target, request)).members;
  }

  /** Removes the network from a published item for good. The item's owner reads the reason. */
  async removeItem(id: string, kind: ItemKind, item: string, reason: string, options?: WriteOptions): Promise<void> {
    const target = path`/v1/networks/${id}/${kind}/${item}/remove`;
    await this.transport.request("POST", target, { ...options, body: { reason } });
  }
}
