// The tour in tests/system/Tour/tour.md, step by step, through a client that knows nothing but the API's description. Prints what the page says.
//   node tour.js http://127.0.0.1:8080 "$(cat data/operator.key)"
import { createHash } from "node:crypto";
import createClient from "openapi-fetch";
import type { components, paths } from "./api.js";

const [api, operatorKey] = process.argv.slice(2) as [string, string];

/** A client with a key, or as the public. Lists in queries have commas between, as the description says. */
const as = (key?: string) => createClient<paths>({
  baseUrl: api,
  headers: key === undefined ? {} : { Authorization: `Bearer ${key}` },
  querySerializer: { array: { style: "form", explode: false } },
});

const say = (it: unknown) => console.log(String(it));

/** Members as they stand in JSON. */
const part = (it: object) => JSON.stringify(it).slice(1, -1);

interface Answer<T> { data?: T; response: Response }

const header = (response: Response, name: string) => {
  const value = response.headers.get(name);
  if (value === null) throw new Error(`${response.url}, ${response.status}: there is no ${name}`);
  return value;
};

/** What was answered to something that succeeds. */
async function answer<T>(asked: Promise<Answer<T> & { error?: unknown }>) {
  const { data, error, response } = await asked;
  if (data === undefined) throw new Error(`${response.url}, ${response.status}: ${JSON.stringify(error)}`);
  return { it: data, response };
}

/** The same, with its status printed, and the version that a change of it is based on. */
async function done<T>(asked: Promise<Answer<T> & { error?: unknown }>) {
  const { it, response } = await answer(asked);
  say(response.status);
  return { it, response, get tag() { return header(response, "ETag"); } };
}

/** The problem that it comes to. */
async function refused(asked: Promise<{ error?: components["schemas"]["Problem"]; response: Response }>) {
  const { error, response } = await asked;
  say(response.status);
  if (error === undefined) throw new Error(`${response.url} was not refused`);
  return error;
}

const everybody = as();
const operator = as(operatorKey);

async function newsroom(organisation: string, role: components["schemas"]["KeyRole"] = "editor", person?: string) {
  const { it } = await done(operator.POST("/v1/keys", { body: { label: "Newsroom", organisation, role, ...(person && { person }) } }));
  return as(it.key);
}

const kbt = await newsroom("kbt");
const sagatun = await newsroom("sagatun");

// KBT writes a story and asks others to stand behind it, twice.
const story = (how: string): components["schemas"]["UpdateRequest"] => ({
  owner: "kbt",
  topics: ["empowerment"],
  inviteCentres: ["sagatun", "varres", "rom-agder", "bikuben"],
  texts: [{ language: "nb", title: "Felles høringssvar", body: `Sentrene svarer **${how}**.` }],
});
const once = { header: { "Idempotency-Key": "story-1" } };
const draft = await done(kbt.POST("/v1/updates", { params: once, body: story("sammen") }));
const again = await done(kbt.POST("/v1/updates", { params: once, body: story("sammen") }));
say(header(again.response, "Idempotency-Replayed"));
await refused(kbt.POST("/v1/updates", { params: once, body: story("hver for seg") }));

// It publishes; the types do not let it leave out the version that this is based on.
const id = draft.it.id;
const path = { id };
// @ts-expect-error If-Match is needed
await refused(kbt.POST("/v1/updates/{id}/publish", { params: { path } }));
const publish = () => kbt.POST("/v1/updates/{id}/publish", { params: { path, header: { "If-Match": draft.tag } } });
await done(publish());
await refused(publish());

const count = (feed: components["schemas"]["FeedPageResponse"]) => feed.items.filter(it => it.update === id).length;
const inFeed = async (feed: string) => say(count((await answer(everybody.GET("/v1/feeds/{feed}", { params: { path: { feed } } }))).it));
const inFeedOf = async (key: string) => say(count((await answer(everybody.GET("/v1/feeds/{kind}/{key}", { params: { path: { kind: "centres", key } } }))).it));
await inFeed("joint");
await inFeed("all");
await inFeedOf("kbt");
await inFeedOf("sagatun");

// Sagatun says yes for itself, and nobody else does.
const read = async (by: typeof kbt) => (await done(by.GET("/v1/updates/{id}", { params: { path } }))).tag;
const consent = async (by: typeof kbt, answer: components["schemas"]["ConsentAnswer"]) =>
  by.POST("/v1/updates/{id}/consents/{centre}", { params: { path: { id, centre: "sagatun" }, header: { "If-Match": await read(by) } }, body: { answer } });
say((await refused(consent(kbt, "accept"))).code);
await done(consent(sagatun, "accept"));
await inFeedOf("sagatun");
await inFeed("joint");

// KBT corrects it, at the same place.
const newest = async () => (await answer(everybody.GET("/v1/feeds/{feed}", { params: { path: { feed: "joint" }, query: { limit: 1 } } }))).it.items[0]!;
const first = await newest();
say(first.revision);
await done(kbt.PATCH("/v1/updates/{id}", {
  params: { path, header: { "If-Match": await read(kbt) } },
  body: { texts: [{ language: "nb", title: "Felles høringssvar sendt", body: "Det er **sendt**." }] },
}));
const second = await newest();
say(second.revision);
say(second.id === first.id ? "the same place" : "another place");
const joint = { path: { feed: "joint" } };
const page = await done(kbt.GET("/v1/feeds/{feed}", { params: joint }));
say((await kbt.GET("/v1/feeds/{feed}", { params: { ...joint, header: { "If-None-Match": page.tag } } })).response.status);

// It says something else, so Sagatun's name returns when it accepts again.
await done(kbt.PATCH("/v1/updates/{id}", {
  params: { path, header: { "If-Match": "*" } },
  body: { newContent: true, texts: [{ language: "nb", title: "Felles høringssvar er lest", body: "Vi får møte departementet." }] },
}));
await inFeedOf("sagatun");
await done(sagatun.POST("/v1/updates/{id}/consents/{centre}", { params: { path: { id, centre: "sagatun" } }, body: { answer: "accept" } }));
await inFeedOf("sagatun");

// The same feeds as files, with their hub, and as a stream of events.
const atom = await answer(everybody.GET("/feeds/{feed}.{format}", { params: { path: { feed: "joint", format: "atom" }, query: { lang: "nb" } }, parseAs: "text" }));
say(/<title>Felles saker<\/title>/.exec(atom.it as string)?.[0]);
const rss = await answer(everybody.GET("/feeds/{feed}.{format}", { params: { path: { feed: "all", format: "rss" }, query: { centre: "kbt" } }, parseAs: "text" }));
say(header(rss.response, "Content-Type"));
say(/rel="hub"/.exec(header(atom.response, "Link"))?.[0]);
const stream = await fetch(`${api}/v1/feeds/joint/stream`); // a client that answers with whole documents has no use for it
const events = stream.body!.pipeThrough(new TextDecoderStream()).getReader();
say((await events.read()).value?.split(":")[0]);
await events.cancel();

say((await answer(everybody.GET("/v1/search", { params: { query: { q: "høyringssvaret", kind: "update" } } }))).it.items.filter(it => it.id === id).length);
await done(kbt.POST("/v1/centres/{id}/sources", { params: { path: { id: "kbt" } }, body: { address: "https://example.org/feed.xml", label: "Our site" } }));

// Sagatun takes its name away, and KBT the story.
await done(consent(sagatun, "withdraw"));
await inFeedOf("sagatun");
await inFeed("all");
await done(kbt.POST("/v1/updates/{id}/withdraw", { params: { path, header: { "If-Match": await read(kbt) } }, body: { reason: "Sendt for tidlig" } }));
await inFeed("all");
await refused(everybody.GET("/v1/updates/{id}", { params: { path } }));
const changes = await answer(everybody.GET("/v1/changes", { params: { query: { types: ["update.withdrawn"] } } }));
say(part({ deleted: changes.it.items[0]!.deleted }));

// Who keeps a copy begins with an export: a part of it is what its hash says.
const centres = (await answer(everybody.GET("/v1/export"))).it.items.find(it => it.type === "centre")!;
const cursor = new URL(centres.address, api).searchParams.get("cursor")!;
const lines = await answer(everybody.GET("/v1/export/{type}", { params: { path: { type: "centre" }, query: { cursor } }, parseAs: "arrayBuffer" }));
say(createHash("sha256").update(new Uint8Array(lines.it)).digest("hex") === centres.sha256 ? 1 : 0);

// A centre writes its opening hours and confirms them.
const house = { path: { id: "kbt" } };
await done(kbt.PUT("/v1/centres/{id}/hours", {
  params: { ...house, header: { "If-None-Match": "*" } },
  body: { times: [{ days: ["mon", "tue", "wed", "thu", "fri"], starts: "08:00", ends: "15:30" }], visits: "walk-in" },
}));
await done(kbt.POST("/v1/centres/{id}/hours/check", { params: house }));
const doors = await answer(everybody.GET("/v1/doors", { params: { query: { place: "Trondheim" } } }));
say(part({ centre: doors.it.items.find(it => it.centre === "kbt")?.centre }));

// A network, and what is for its members alone.
const network = { id: "hverdagsnettet" };
await done(operator.PUT("/v1/networks/{id}", { params: { path: network, header: { "If-None-Match": "*" } }, body: { kind: "regional", name: "Hverdagsnettet" } }));
await done(operator.POST("/v1/networks/{id}/invitations", { params: { path: network }, body: { member: "kbt", role: "coordinator" } }));
const join = (by: typeof kbt) => by.POST("/v1/networks/{id}/members/{member}/accept", { params: { path: { ...network, member: "kbt" } } });
await refused(join(kbt));
const leader = await newsroom("kbt", "leader");
await done(join(leader));
const agreed = await done(operator.PUT("/v1/networks/{id}/members:sync", { params: { path: network }, body: { members: [{ member: "sagatun", role: "member" }] } }));
say(part({ added: agreed.it.counts.added }));

const texts: components["schemas"]["TextRecord"][] = [{ language: "nb", title: "Bare for oss", body: "Vi møtes **torsdag**." }];
const inside = await done(kbt.POST("/v1/updates", { body: { owner: "kbt", networks: ["hverdagsnettet"], audience: "members", texts } }));
await done(kbt.POST("/v1/updates/{id}/publish", { params: { path: { id: inside.it.id }, header: { "If-Match": inside.tag } } }));
await done(sagatun.GET("/v1/updates/{id}", { params: { path: { id: inside.it.id } } }));
await done(sagatun.GET("/v1/feeds/networks/{id}/members", { params: { path: network } }));
await refused(everybody.GET("/v1/updates/{id}", { params: { path: { id: inside.it.id } } }));
await refused(everybody.GET("/v1/feeds/networks/{id}/members", { params: { path: network } }));

const planned = await done(kbt.POST("/v1/updates", { body: { owner: "kbt", publishAt: "2099-01-01T09:00", texts } }));
say(part({ publishAt: planned.it.publishAt }));

// A consultation, and a section that two change at once.
const hearing = await done(kbt.POST("/v1/consultations", { body: { owner: "kbt", title: "Ny lov", issuer: "Helse- og omsorgsdepartementet", deadline: "2099-03-01T23:59" } }));
const on = { path: { id: hearing.it.id } };
await done(kbt.POST("/v1/consultations/{id}/response", {
  params: on,
  body: { lead: "kbt", centres: ["sagatun"], quorum: { atLeast: 2, ifMissed: "do-not-submit" } },
}));
const introduction = { id: hearing.it.id, number: 1 };
await done(kbt.PUT("/v1/consultations/{id}/response/sections/{number}", {
  params: { path: introduction, header: { "If-None-Match": "*" } },
  body: { title: "Innledning", text: "Vi støtter forslaget." },
}));
const section = () => done(kbt.GET("/v1/consultations/{id}/response/sections/{number}", { params: { path: introduction } }));
const old = (await section()).tag;
const write = (by: typeof kbt, text: string) =>
  by.PUT("/v1/consultations/{id}/response/sections/{number}", { params: { path: introduction, header: { "If-Match": old } }, body: { title: "Innledning", text } });
await done(write(sagatun, "Vi støtter forslaget. Ring oss på 22 33 44 55."));
const overtaken = await refused(write(kbt, "Vi støtter forslaget fullt ut."));
say(part({ kind: overtaken.difference!.find(it => it.kind === "theirs")?.kind }));

// A person looks at the telephone number.
await refused(kbt.POST("/v1/consultations/{id}/response/signing", { params: on }));
const findings = await done(kbt.GET("/v1/consultations/{id}/response/findings", { params: { ...on, query: { confirmed: false } } }));
const person = (await done(operator.POST("/v1/persons", { body: { name: "Kari Nordmann" } }))).it.id;
await done(operator.PUT("/v1/centres/{id}/staff/{person}", { params: { path: { id: "kbt", person } }, body: { role: "editor" } }));
const kari = await newsroom("kbt", "editor", person);
await done(kari.POST("/v1/consultations/{id}/response/findings/{finding}/confirm", { params: { path: { id: hearing.it.id, finding: findings.it.items[0]!.id } } }));

// Each signs what it has read.
await done(kbt.POST("/v1/consultations/{id}/response/signing", { params: on }));
const { hash } = (await section()).it;
const sign = (by: typeof kbt, centre: string, hash: string) =>
  by.PUT("/v1/consultations/{id}/response/verdicts/{centre}", { params: { path: { id: hearing.it.id, centre } }, body: { verdict: "sign", read: [{ section: 1, hash }] } });
await refused(sign(leader, "kbt", "0".repeat(64)));
await done(sign(leader, "kbt", hash));
await done(sign(await newsroom("sagatun", "leader"), "sagatun", hash));

// What was sent is known by its hash.
await done(kbt.POST("/v1/consultations/{id}/response/submit", { params: on, body: { channel: "regjeringen.no", format: "docx" } }));
await done(kbt.PATCH("/v1/consultations/{id}/submission", { params: { ...on, header: { "If-Match": "*" } }, body: { sent: true } }));
const file = await done(everybody.GET("/v1/consultations/{id}/submission/file", { params: on, parseAs: "arrayBuffer" }));
const sha256 = createHash("sha256").update(new Uint8Array(file.it)).digest("hex");
say((await answer(everybody.GET("/v1/submissions/{sha256}", { params: { path: { sha256 } } }))).it.signatories.length);
const top = async () => (await answer(everybody.GET("/v1/feeds/{kind}/{key}", { params: { path: { kind: "centres", key: "sagatun" }, query: { limit: 1 } } }))).it.items[0]!;
say((await top()).title);

// A day that centres arrange together.
const open = await answer(everybody.GET("/v1/activities", { params: { query: { state: "open" } } }));
say(part({ capacity: open.it.items[0]!.pools.physical!.capacity }));
const day = await done(kbt.POST("/v1/activities", {
  body: {
    owner: "kbt", kind: "seminar", title: "Fagdag", format: "physical", organisers: ["sagatun"],
    starts: "2099-09-15T09:00", ends: "2099-09-15T16:00", place: "Trondheim", pools: { physical: { capacity: 1 } },
  },
}));
const there = { id: day.it.id };
const asItIs = { header: { "If-Match": "*" } };
await done(sagatun.POST("/v1/activities/{id}/organisers/{centre}/accept", { params: { path: { ...there, centre: "sagatun" } } }));
await done(kbt.POST("/v1/activities/{id}/confirm", { params: { path: there, ...asItIs } }));
await done(kbt.POST("/v1/activities/{id}/open", { params: { path: there, ...asItIs } }));
const calendar = await answer(everybody.GET("/calendars/centres/{id}.ics", { params: { path: { id: "sagatun" } }, parseAs: "text" }));
say(/LOCATION.*:Trondheim/.exec(calendar.it)?.[0]);
say(part({ title: (await top()).title }));

// One seat, and two who want it.
const hers = await done(kari.POST("/v1/activities/{id}/registrations", { params: { path: there }, body: { mode: "physical" } }));
const per = (await done(operator.POST("/v1/persons", { body: { name: "Per Hansen" } }))).it.id;
const his = await done(kbt.POST("/v1/activities/{id}/registrations", { params: { path: there }, body: { mode: "physical", person: per } }));
say(part({ state: his.it.state }));
await done(sagatun.GET("/v1/activities/{id}/registrations", { params: { path: there } }));
const registration = { ...there, registration: hers.it.id };
await refused(everybody.GET("/v1/activities/{id}/registrations/{registration}", { params: { path: registration } }));
const pools = async () => (await answer(everybody.GET("/v1/activities/{id}", { params: { path: there } }))).it.pools;
const { taken, offered, waiting } = (await pools()).physical!;
say(part({ taken, offered, waiting }));

// It becomes digital, and nobody is lost.
const reshape = (query: { dryRun?: boolean }) =>
  kbt.POST("/v1/activities/{id}/shape", { params: { path: there, query, ...asItIs }, body: { to: "digital", reason: "Finansieringen kom ikke på plass" } });
const what = await done(reshape({ dryRun: true }));
say(part({ asked: what.it.asked }));
await done(reshape({}));
say(/Det er nå digitalt/.exec((await top()).summary)?.[0]);
await done(kari.POST("/v1/activities/{id}/registrations/{registration}/choose", { params: { path: registration }, body: { mode: "digital" } }));
say(part({ taken: (await pools()).digital!.taken }));

// What came of another one.
const held = await done(kbt.POST("/v1/activities", {
  body: { owner: "kbt", kind: "gathering", title: "Brukerstyring i praksis", format: "physical", period: "2025-09", pools: { physical: {} } },
}));
const past = { id: held.it.id };
const isNew = { header: { "If-None-Match": "*" as const } };
await done(kbt.POST("/v1/activities/{id}/confirm", { params: { path: past, ...asItIs } }));
await done(kbt.POST("/v1/activities/{id}/hold", { params: { path: past, ...asItIs } }));
await done(kbt.PUT("/v1/activities/{id}/groupwork/{question}", { params: { path: { ...past, question: 1 }, ...isNew }, body: { question: "Hva er mulig hos oss?" } }));
await done(kbt.PUT("/v1/activities/{id}/groupwork/{question}/tables/{table}", {
  params: { path: { ...past, question: 1, table: 3 }, ...isNew },
  body: { name: "Bord 3", notes: "Husmøter der alle bestemmer." },
}));
await done(kbt.PUT("/v1/activities/{id}/evaluation", { params: { path: past, ...isNew }, body: { questions: [{ key: "overall" }], until: "2099-12-31T23:59", hiddenBelow: 3 } }));
const { codes } = (await done(kbt.POST("/v1/activities/{id}/evaluation/codes", { params: { path: past }, body: { count: 3 } }))).it;
const statuses = new Set<number>();
for (const code of codes) {
  const { response } = await answer(everybody.POST("/v1/activities/{id}/evaluation/answers", { params: { path: past }, body: { code, answers: [{ key: "overall", value: 4 }] } }));
  statuses.add(response.status);
}
say([...statuses].join("\n"));
await done(kbt.POST("/v1/activities/{id}/evaluation/close", { params: { path: past } }));
await done(kbt.POST("/v1/activities/{id}/report", { params: { path: past, ...asItIs } }));
const report = await answer(everybody.GET("/v1/activities/{id}/report.md", { params: { path: past }, parseAs: "text" }));
say(report.it.split("\n").filter(it => /Husmøter der alle bestemmer|3 svarte/.test(it)).length);
const taken2 = await done(kbt.POST("/v1/updates", { body: { owner: "kbt", source: { activity: past.id, part: "groupwork/1/tables/3" } } }));
say(part({ part: taken2.it.source!.part, version: taken2.it.source!.version }));
const attendance = await answer(everybody.GET("/v1/evidence/attendance.csv", { params: { query: { centre: "kbt", year: 2025 } }, parseAs: "text" }));
say(/2025,"gathering",1/.exec(attendance.it)?.[0]);

// What is refused says so with a code.
await refused(everybody.POST("/v1/updates", { body: story("sammen") }));
say(part({ code: (await refused(sagatun.POST("/v1/updates", { body: story("sammen") }))).code }));
