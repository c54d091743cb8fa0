// The bodies of the typed calls. The server's /docs describes every field, and a test compares each interface here
// with its OpenAPI document. Times are ISO 8601 texts. Fields that are not named here are passed through.

/** The values of today. A later server may add others. */
export type Open<T extends string> = T | (string & {});

/** A resource with the `ETag` of its response, which later writes send as `If-Match`. */
export type Versioned<T> = T & { etag: string };

/** A resource as you read it. `etag: "*"` stands for any version. */
export type Version = Versioned<{ id: string }>;

export interface Problem {
  code: string;
  detail: string;
  traceId?: string;
  /** The permission that the key lacks. */
  permission?: string;
  errors?: Record<string, string[]>;
}

/** An item has to match every field, and any of its values. */
export interface Selection {
  centre?: string[];
  member?: string[];
  network?: string[];
  region?: string[];
  topic?: string[];
  tag?: string[];
  kind?: string[];
  /** In the agenda, where it happens; otherwise where its centres are. */
  county?: string[];
  /** Offerings and materials for these people. */
  forWhom?: Open<"users" | "relatives" | "young-people" | "staff">[];
  /** Only in the agenda: how people take part. */
  join?: Open<"walk-in" | "call" | "contact-first" | "sign-up" | "referral">[];
  /** Only in the agenda: true for what people can join from home, false for what has a venue. */
  online?: boolean;
  /** Only in feeds of news: false leaves out the announcements of activities. */
  withActivities?: boolean;
  /** Only for `feeds.url` of the agenda's feed files: also offerings without times. */
  anyTime?: boolean;
  /** Only for `feeds.url` of feed files: one item instead of none. */
  placeholder?: boolean;
  /** Within 60 km of this town or postcode, or of several municipalities with commas between them. */
  place?: string;
  /** Kilometres around `place`, instead of 60. */
  radius?: number;
  /** Only in the agenda, instead of `to`: so many days. Feeds then list every date. */
  days?: number;
  /** Words to search for. */
  q?: string;
  /** A date, which is included, or a time. */
  from?: string | Date;
  to?: string | Date;
  /** The language of the texts, where they have it. */
  lang?: string;
  /** The size of each page. To get fewer items, leave the loop. */
  limit?: number;
}

export type OwnerKind = Open<"centre" | "member">;

export type Picture = { url: string; alt: string; width: number; height: number };

export interface FeedEntry {
  id: string;
  /** The id for `updates.get`. */
  update: string;
  revision: number;
  title: string;
  summary: string;
  language: string | null;
  published: string;
  revised: string | null;
  owner: string;
  centres: string[];
  topics: string[];
  tags: string[];
  ownerKind?: OwnerKind;
  /** The listed activity that it announces. */
  activity?: string;
  /** The consultation whose joint text it announces. */
  consultation?: string;
  /** The member organisations that stand behind it. */
  members?: string[];
  picture?: Picture;
  /** All its pictures, if it has several, or a caption or credit. */
  pictures?: (Picture & { id: string; caption: string | null; credit: string | null })[];
  /** The URL for people. */
  page?: string;
}

export interface Occurrence {
  id: string;
  title: string;
  language: string;
  starts: string;
  ends: string;
  wholeDays: boolean;
  /** Show only `on` as taking place: somebody may travel to a locked door. */
  state: Open<"on" | "ring-first" | "cancelled">;
  cause: string | null;
  /** The cause in words for people. */
  reason: string | null;
  join: Open<"not-open" | "walk-in" | "call" | "contact-first" | "sign-up" | "waiting-list" | "referral">;
  centres: string[];
  /** The member organisations that organise it. */
  members?: string[];
  place: { town: string | null; venue: string | null; address: string | null; online: boolean };
  page: string;
  offering: string | null;
  activity: string | null;
  /** What it costs, as staff wrote it. */
  price?: string | null;
  /** Whom it is for, e.g. `relatives`; empty for everybody. */
  forWhom?: string[];
}

export interface SubmittedResponse {
  consultation: string;
  title: string;
  issuer: string;
  summary: string;
  submitted: string;
  kind?: Open<"response" | "op-ed" | "oral-hearing">;
  network?: string | null;
  topics?: string[];
  centres: string[];
  page: string;
}

export type Language = Open<"nb" | "nn" | "se" | "en" | "nb-x-lettlest">;

/** `body` is plain text or Markdown. */
export type UpdateText = { language: Language; title: string; body: string };

export interface Update {
  id: string;
  state: Open<"draft" | "inviting" | "published" | "withdrawn" | "merged">;
  revision: number;
  owner: string;
  /** Empty after a redaction. `html` is safe to embed. */
  texts: (UpdateText & { html: string })[];
  topics: string[];
  tags: string[];
  networks: string[];
  audience: Open<"public" | "members">;
  centres: {
    id: string;
    consent: Open<"owner" | "invited" | "accepted" | "declined" | "withdrawn">;
    comment?: string;
  }[];
  members?: Update["centres"];
  ownerKind?: OwnerKind;
  /** The listed activity that it announces. */
  activity?: string;
  /** The consultation whose joint text it announces. */
  consultation?: string;
  /** The networks whose coordinators have removed it. */
  removedFrom?: { network: string; reason: string | null }[];
  pictures?: { id: string; caption?: string | null; credit?: string | null }[];
  byline?: string;
  originalUrl?: string;
  originalDate?: string;
  picture?: string;
  files?: { id: string; name: string; mediaType: string; bytes: number; url: string }[];
  created: string;
  /** This and the next two come only from `externalUpdates`. */
  externalId?: string;
  /** True while staff have taken it over, withdrawn or erased it. */
  locked?: boolean;
  /** False if the centre has taken over a post of its website. Only for its owner. */
  followsOriginal?: boolean;
  result?: Open<"created" | "changed" | "unchanged" | "ignored">;
  publishAt?: string;
  published: string | null;
  revised: string | null;
  page?: string;
}

type UpdateFields = {
  topics?: string[];
  tags?: string[];
  networks?: string[];
  /** Centres to ask to co-publish it. Earlier invitations stay. */
  inviteCentres?: string[];
  inviteMembers?: string[];
  /** Up to 30. The first is the main picture. */
  pictures?: { id: string; caption?: string | null; credit?: string | null }[];
  byline?: string;
  /** Where it was first published. */
  originalUrl?: string;
  /** When it was first published. It sorts the update, and is fixed at publication. */
  originalDate?: string | Date;
  audience?: Open<"public" | "members">;
  picture?: string;
  files?: string[];
  media?: { kind: Open<"film" | "sound">; url: string; seconds?: number; captions?: boolean }[];
  material?: { kind: string; forWhom?: string[] };
};

export interface NewUpdate extends UpdateFields {
  owner: string;
  texts: UpdateText[];
  publish?: boolean;
  publishAt?: string | Date;
}

export interface UpdateChange extends UpdateFields {
  /** All languages: those that you leave out are removed. */
  texts?: UpdateText[];
  /** Organisations that said no to an earlier text, to invite once more. */
  askAgain?: string[];
  newContent?: boolean;
  /** Erases permanently what only earlier revisions have. */
  eraseEarlier?: boolean;
}

export interface Redaction {
  revision: number;
  /** Readers see it, so it must not repeat what is erased. */
  reason: string;
  /** Default: all. */
  languages?: Language[];
}

/** A whole post of your website. Content that you leave out is removed. */
export interface ExternalPost extends UpdateFields {
  texts: UpdateText[];
  /** False leaves a new update as a draft for staff. */
  publish?: boolean;
  newContent?: boolean;
  eraseEarlier?: boolean;
}

export interface ExternalUpdateSummary {
  externalId: string;
  id: string;
  state: Update["state"];
  locked: boolean;
}

/** A weekly offering of your system. An omitted field changes nothing, and an empty one is removed. */
export interface ExternalOffering {
  texts: UpdateText[];
  kind?: "self-help-group" | "drop-in" | "open-group" | "peer-support" | "recovery-contact" | "course";
  times?: WeeklyTime[];
  from?: string;
  until?: string;
  /** All the coming dates that you have moved, or cancelled with empty `times`. */
  exceptions?: {
    date: string;
    until?: string;
    times: { starts: string; ends: string }[];
    reason?: string;
    /** True to publish the reason. Otherwise people read a general sentence. */
    reasonIsPublic?: boolean;
  }[];
  holidays?: "closed" | "open";
  town?: string;
  venue?: string;
  address?: string;
  /** True to publish the place although the offering has withheld its address. */
  revealAddress?: boolean;
  location?: ItemLocation;
  facilities?: ("step-free" | "toilet" | "hearing-loop" | "quiet-room")[];
  price?: string;
  access?: WayToCome;
  forWhom?: ("users" | "relatives" | "young-people" | "staff")[];
  languages?: string[];
  firstTime?: string;
  topics?: string[];
  tags?: string[];
  shownIn?: string[];
  audience?: "public" | "members";
  networks?: string[];
  /** False leaves a new offering as a draft for staff. */
  publish?: boolean;
  /** The id of an existing offering, which gets yours. */
  adopt?: string;
}

type WayToCome = "walk-in" | "contact-first" | "sign-up" | "referral";
type ItemLocation = { kind: "house" | "elsewhere"; centre?: string };

/** In Norwegian local time, such as `18:00`. */
type WeeklyTime = {
  days: ("mon" | "tue" | "wed" | "thu" | "fri" | "sat" | "sun")[];
  starts: string;
  ends: string;
  /** 2 for every second week. */
  every?: number;
  ofMonth?: "first" | "second" | "third" | "fourth" | "last";
  from?: string;
  until?: string;
};

/** An activity of your system. An omitted field changes nothing, and an empty one is removed. */
export interface ExternalActivity {
  title: string;
  starts?: string;
  ends?: string;
  /** The days, if the hours are unknown. */
  period?: string;
  /** All sessions, such as the evenings of a course. */
  programme?: { title: string; starts: string; ends: string }[];
  summary?: string;
  language?: string;
  kind?: "gathering" | "conference" | "course" | "seminar" | "dialogue" | "debate";
  format?: "physical" | "digital" | "hybrid";
  place?: string;
  location?: ItemLocation;
  price?: string;
  access?: WayToCome;
  /** The seats for people who sign up on the server; 0 for no limit. */
  capacity?: number;
  signUpUrl?: string;
  /** True if your own sign-up has no seats left. */
  full?: boolean;
  url?: string;
  meetingUrl?: string;
  topics?: string[];
  tags?: string[];
  network?: string;
  listed?: boolean;
  /** False leaves a new activity as a draft for staff. */
  publish?: boolean;
  /** True to announce it in the news when it is published. */
  announce?: boolean;
  /** The reason for a move. */
  reason?: string;
  /** True to publish the reason. Otherwise people read a general sentence. */
  reasonIsPublic?: boolean;
  /** The id of an existing activity, which gets yours. */
  adopt?: string;
}

export interface SentItemSummary {
  externalId: string;
  id: string;
  /** True if it has ended, or is paused, postponed or cancelled. */
  off: boolean;
}

export interface SentItem extends SentItemSummary {
  result: "created" | "changed" | "unchanged";
  changed: string[];
  /** The parts that you have changed, and that cannot change on the server. */
  waiting: string[];
  /** The sentence that replaces each reason of yours that is not public. */
  generalReason: string | null;
}

export interface UploadedPicture {
  id: string;
  alt: string;
  url: string;
  width: number;
  height: number;
}

export interface UploadedFile {
  id: string;
  name: string;
  mediaType: string;
  bytes: number;
  url: string;
}

export interface Submission {
  consultation: string;
  at: string;
  sha256: string;
  publishedUrl: string | null;
  /** The ids of those who stand behind the text. */
  supporters?: string[];
  dissenters?: string[];
  /** Those who did not sign, and gave no reasons. That can be a no. */
  abstainers?: string[];
  /** Those who speak at an oral hearing. */
  speakers?: string[];
  /** True while the lead has yet to send the letter, which may not be public until then. */
  unsent?: boolean;
  /** All that answered. Only `sign` and `sign-except` stand behind the text. */
  signatories: {
    centre: string;
    name: string;
    verdict: Open<"sign" | "sign-except" | "dissent" | "abstain" | "no-comment">;
    except: number[];
    /** The reservation or the reasons that the letter prints, in Markdown, until they are erased. */
    text?: string;
  }[];
}

export interface NetworkProfile {
  id: string;
  kind: Open<"national" | "regional" | "learning">;
  name: string;
  purpose?: string;
  contact?: string;
  /** The id of a picture. */
  logo?: string;
  goals: string[];
  from: string | null;
  to: string | null;
  state: Open<"active" | "closed">;
  membersPublish?: boolean;
}

export interface NetworkChange {
  name?: string;
  purpose?: string;
  contact?: string;
  /** The id of a picture of your organisation. An empty string removes the logo. */
  logo?: string;
  goals?: string[];
  from?: string;
  to?: string;
  membersPublish?: boolean;
}

export interface NewNetwork extends NetworkChange {
  kind: NetworkProfile["kind"];
  name: string;
}

export interface NewMembership {
  member: string;
  role?: Membership["role"];
}

export interface Membership {
  network: string;
  member: string;
  role: Open<"member" | "coordinator" | "observer" | "supporter">;
  state: Open<"invited" | "applied" | "active" | "left">;
  since: string | null;
  until: string | null;
}

export interface MemberRole {
  member: string;
  role: Membership["role"];
}

export interface SyncedMember {
  member: string;
  result: Open<"invited" | "accepted" | "added" | "role-changed" | "unchanged" | "refused">;
  state: Membership["state"] | null;
  role: Membership["role"] | null;
  /** Why it was refused. */
  code?: string;
}

export interface CurrentKey {
  id: string | null;
  organisation: string | null;
  permissions: string[];
  expires: string | null;
  /** When it stops working after a rotation. */
  retires: string | null;
}

export interface TextChange {
  title: string;
  body: string;
  /** True if it says something else than before, so that the other centres have to accept it again. */
  newContent?: boolean;
}

export interface ConsentAnswer {
  answer: "accept" | "decline" | "withdraw" | "comment";
  /** For the owner only. */
  comment?: string;
}

export interface RegistrationChange {
  name?: string;
  email?: string;
  phone?: string;
  note?: string;
  food?: string;
  overnight?: boolean;
  transport?: string;
}

export interface NewRegistration extends RegistrationChange {
  mode: Open<"physical" | "digital">;
  /** Your own id for the person, so that nobody is registered twice. */
  externalId?: string;
  /** The number of people. */
  party?: number;
  organisation?: string;
  /** Registers somebody anew who has cancelled. */
  again?: boolean;
  /** Says that this is another person with the same name and contact. */
  namesake?: boolean;
}

/** A new registration whose `mode` is optional. Only a hybrid activity needs one. */
export type RegistrationRequest = Omit<NewRegistration, "mode"> & Partial<Pick<NewRegistration, "mode">>;

export interface Registration extends RegistrationChange {
  id: string;
  state: Open<"registered" | "waitlisted" | "offered" | "cancelled" | "attended">;
  mode: Open<"physical" | "digital">;
  party: number;
  /** The place on the waiting list. */
  place: number | null;
  /** Check this too: a registration keeps its `state` when the activity is cancelled or postponed. */
  activityState?: string;
  /** True if the participant is erased. Delete your copy of the row. */
  erased?: boolean;
  offerExpires: string | null;
  externalId?: string;
  privateLink?: string;
}

export interface RegistrationResult {
  status: number;
  externalId: string | null;
  registration: Registration | null;
  code: string | null;
  detail: string | null;
}

export interface Change {
  seq: number;
  /** Such as `update.published`. */
  type: string;
  resource: string;
  id: string;
  revision: number;
  at: string;
  deleted: boolean;
  url: string;
  related?: string[];
}

export interface ChangePage {
  items: Change[];
  next: string;
}

export type ExportPart = { address: string; url: string; related?: string[] };

export interface ExportPage {
  items: ExportPart[];
  changes: string;
  next: string | null;
}

export interface NewWebhook {
  url: string;
  /** Types of changes. Default: all. */
  types?: string[];
  /** Only changes of this list: see `feeds.url`. */
  selection?: string;
}

export interface WebhookChange extends Partial<NewWebhook> {
  disabled?: boolean;
}

export interface Webhook {
  id: string;
  url: string;
  types: string[];
  selection?: string;
  state: Open<"active" | "disabled">;
  reason: string | null;
  secret?: string;
}

export interface Delivery {
  id: string;
  state: Open<"pending" | "delivered" | "failed">;
  status: number | null;
  error: string | null;
}

export interface WebhookEvent {
  /** The same for every attempt. */
  id: string;
  time: string;
  data: Change;
}
