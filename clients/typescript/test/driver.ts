// What the system tests let this client do against a real server: node driver.js COMMAND URL KEY ARGUMENT…
import assert from "node:assert/strict";
import { openAsBlob } from "node:fs";
import { ConflictError, FolderStore, NetworkClient } from "../src/index.js";
import { mirror } from "./mirror.js";

const [command, url = "", key, ...rest] = process.argv.slice(2);
const [first = ""] = rest;
const client = new NetworkClient(url, { key, maxRetries: 30 });
const draft = (title: string) => ({ owner: "kbt", texts: [{ language: "nb", title, body: "Tekst." }] });

async function all<T>(list: AsyncIterable<T>): Promise<T[]> {
  const items: T[] = [];
  for await (const item of list) items.push(item);
  return items;
}

async function publish(title: string) {
  const update = await client.updates.create({ ...draft(title), publish: true });
  await client.updates.putText(update, "nb", { title, body: "Rettet." });
}

async function updates() {
  const created = await client.updates.create({ ...draft("Alle kall"), inviteCentres: ["sagatun"] });
  const changed = await client.updates.change(created, { texts: created.texts, tags: ["kafé"] });
  await assert.rejects(client.updates.publish(created), ConflictError);
  const published = await client.updates.publish(changed);
  assert.deepEqual([published.state, published.tags], ["published", ["kafé"]]);
  assert.equal((await client.updates.withdraw(await client.updates.get(created.id), "Feil.")).state, "withdrawn");
}

async function drafts() {
  await assert.rejects(client.updates.create(draft("")), /400 body\.invalid: .+\n {2}\$\.texts\[0\]\.title: must/);
  const created = await client.updates.create(draft("Slettes"));
  await client.updates.deleteDraft(created);
  assert.ok(
    (await all(client.list<{ id: string }>("/v1/updates", { state: "draft" }))).every((it) => it.id !== created.id),
  );
}

async function registrations(activity: string) {
  const { id } = await client.registrations.create(activity, { name: "Deltaker En" });
  const [second] = await client.registrations.createMany(activity, [{ name: "Deltaker To" }]);
  assert.equal(second?.registration?.state, "registered");
  assert.equal((await all(client.registrations.list(activity))).length, 2);
  await client.registrations.change(activity, id, { note: "Kommer sent." });
  assert.equal((await client.registrations.get(activity, id)).note, "Kommer sent.");
  assert.equal((await client.registrations.cancel(activity, id)).state, "cancelled");
  await client.registrations.erase(activity, id);
  assert.equal((await client.registrations.get(activity, id)).erased, true);
  assert.ok((await all(client.registrations.list(activity))).every((it) => it.name !== "Deltaker En"));
}

async function webhooks() {
  const selection = client.feeds.url("/feeds/joint.rss", { topic: ["hope", "empowerment"] });
  const { id, secret } = await client.webhooks.create({ url: `${url}receiver`, selection });
  assert.equal((await client.webhooks.test(id)).state, "delivered");
  const rotated = await client.webhooks.rotate(id);
  assert.ok(rotated.secret.startsWith("whsec_") && rotated.secret !== secret);
  assert.equal((await client.webhooks.change(await client.webhooks.get(id), { disabled: true })).state, "disabled");
  await client.webhooks.delete(id);
  assert.ok((await all(client.webhooks.list())).every((it) => it.id !== id));
}

async function lists() {
  const news = await all(client.feeds.news("all", { centre: ["kbt", "sagatun"], from: new Date(0), limit: 1 }));
  assert.ok(news.length > 1);
  assert.deepEqual(news, await all(client.feeds.news("all", { centre: ["kbt", "sagatun"], limit: 100 })));
  assert.ok(
    (await all(client.feeds.agenda({ from: "2099-05-06", to: "2099-05-06" }))).some((it) => it.activity === first),
  );
  assert.deepEqual(await all(client.feeds.responses({ from: "2099-05-06" })), []);
  assert.deepEqual((await all(client.changes.pages())).at(-1)?.items, []);
}

async function erasure() {
  const content = await openAsBlob("../../deploy/demo/files/forste-gang.pdf");
  const file = { owner: "kbt", name: "Første gang.pdf", externalId: "typescript" };
  await client.uploads.eraseFile((await client.uploads.file(content, file))?.id ?? "");
  assert.equal(await client.uploads.file(content, file), undefined);

  const { id } = await client.externalUpdates.put("kbt", "typescript", { texts: draft("Navn").texts, publish: false });
  assert.deepEqual((await client.updates.redact(id, { revision: 1, reason: "Etter ønske" })).texts, []);
  assert.ok((await client.externalUpdates.get("kbt", "typescript")).locked);
}

async function responses() {
  const consultation = (await all(client.feeds.responses()))[0]?.consultation ?? "";
  const letter = await client.responses.letter(consultation);
  const digest = Buffer.from(await crypto.subtle.digest("SHA-256", await letter.arrayBuffer()));
  assert.equal(digest.toString("hex"), (await client.responses.get(consultation)).sha256);
  assert.match(`${letter.name} ${letter.type}`, /\.\w+ \w+\//);
}

async function networks() {
  const { id } = await client.networks.create("typescript", { kind: "regional", name: "Nettverk i TypeScript" });
  await client.networks.change(await client.networks.get(id), { purpose: "Lære" });
  assert.equal((await all(client.networks.list())).find((it) => it.id === id)?.purpose, "Lære");
  assert.equal((await client.networks.invite(id, { member: "sagatun" })).state, "invited");
  assert.equal((await client.networks.leave(id, "sagatun")).state, "left");
  assert.equal((await client.networks.accept(id, "kbt")).state, "active");
  assert.ok((await all(client.networks.members(id))).some((it) => it.role === "coordinator"));
  const [synced] = await client.networks.syncMembers(id, [{ member: "varres", role: "observer" }]);
  assert.deepEqual([synced?.result, synced?.role], ["invited", "observer"]);

  const update = await client.updates.create({ ...draft("I nettverket"), networks: [id], publish: true });
  await client.networks.removeItem(id, "updates", update.id, "Utenfor");
  assert.deepEqual((await client.updates.get(update.id)).removedFrom, [{ network: id, reason: "Utenfor" }]);
}

async function offers(activity: string) {
  const seated = await client.registrations.create(activity, { mode: "physical", name: "Deltaker En" });
  const waiting = await client.registrations.create(activity, { mode: "physical", name: "Deltaker To" });
  await client.registrations.cancel(activity, seated.id);
  assert.equal((await client.registrations.acceptOffer(activity, waiting.id)).state, "registered");
}

const withBlobs = (name: string, value: string) =>
  name === "content" ? new Blob([Buffer.from(value, "base64")]) : value;

switch (command) {
  case "mirror":
    await mirror(client, first, JSON.parse(rest[1] ?? "", withBlobs), Number(rest[2]));
    break;
  case "call-as-leader":
    await Promise.all([erasure(), responses(), networks(), offers(first)]);
    assert.match(await client.keys.rotate((await client.keys.current()).id ?? ""), /^rbs_/);
    await assert.rejects(new NetworkClient(url.replace("http", "https")).networks.get("any"), /does not speak HTTPS/);
    break;
  case "publish":
    await Promise.all(rest.map(publish));
    break;
  case "sync":
    await client.changes.sync(new FolderStore(first));
    break;
  case "call-everything":
    await Promise.all([updates(), drafts(), registrations(first), webhooks()]);
    await lists();
    break;
  default:
    throw new Error(`Unknown command: ${command}`);
}
