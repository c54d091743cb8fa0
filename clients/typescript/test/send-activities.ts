// The nightly job of docs/api/programme.md.
import type { ExternalActivity, NetworkClient } from "../src/index.js";

export async function sendActivities(client: NetworkClient, owner: string, items: Map<string, ExternalActivity>) {
  // An empty list is more often a fault in your system than an empty programme.
  if (items.size === 0) throw new Error("There is nothing to send, so nothing was deleted.");

  const failures: string[] = [];
  const report = (id: string) => (error: unknown) => {
    failures.push(`${id}: ${error}`);
  };
  for (const [id, item] of items) {
    const sent = await client.externalActivities.put(owner, id, item).catch(report(id));
    if (sent?.off) console.warn(`${id} is called off: see ${sent.id}.`);
    else if (sent?.waiting.length) failures.push(`${id}: not applied: ${sent.waiting}`);
  }
  for await (const { externalId } of client.externalActivities.list(owner)) {
    if (items.has(externalId)) continue;
    await client.externalActivities.delete(owner, externalId).catch(report(externalId));
  }
  if (failures.length > 0) throw new Error(failures.join("\n"));
}
