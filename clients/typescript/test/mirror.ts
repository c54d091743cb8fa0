// The mirror of docs/api/mirror.md.
import type { NetworkClient } from "../src/index.js";

type Image = { url: string; alt: string; content: Blob };
export type Post = { id: string; title: string; body: string; url: string; date: string; image?: Image };

export async function mirror(client: NetworkClient, owner: string, posts: Post[], total: number) {
  // An empty list is more often a fault in your website than a website without posts.
  if (posts.length === 0) throw new Error("There is nothing to send, so nothing was withdrawn.");

  // A post that a partial list lacks has not been deleted.
  const count = new Set(posts.map((post) => post.id)).size;
  const isComplete = count === total;
  const failures = isComplete ? [] : [`The list has ${count} of ${total} posts, so nothing was withdrawn.`];
  const sentUpdates = new Set<string>();
  const report = (id: string) => (error: unknown) => failures.push(`Post ${id}: ${error}`);

  // Deletions come first, because somebody may have asked for them.
  if (isComplete) await deleteMissing({ locked: false });
  for (const post of posts) {
    await send(post).catch(report(post.id));
  }
  // What staff have edited cannot return, so it waits in case it has only got a new id.
  if (isComplete) await deleteMissing({ locked: true });
  if (failures.length > 0) throw new Error(failures.join("\n"));

  // A post whose id is erased is known only by its update, so every post must have been sent first.
  for await (const { externalId, id } of client.externalUpdates.listErased(owner)) {
    if (!sentUpdates.has(id)) await client.externalUpdates.delete(owner, externalId);
  }

  async function deleteMissing(only: { locked: boolean }) {
    for await (const { externalId, locked } of client.externalUpdates.list(owner)) {
      if (locked !== only.locked || posts.some((post) => post.id === externalId)) continue;
      await client.externalUpdates.delete(owner, externalId).catch(report(externalId));
    }
  }

  async function send({ id, title, body, url, date, image }: Post) {
    const picture =
      image && (await client.uploads.picture(image.content, { owner, alt: image.alt, externalId: image.url }));
    const texts = [{ language: "nb", title, body }];
    const content = { texts, picture: picture?.id, originalUrl: url, originalDate: date };
    const update = await client.externalUpdates.put(owner, id, content);
    sentUpdates.add(update.id);
    if (update.result === "ignored") console.warn(`Post ${id} was ignored: see ${update.id}.`);
  }
}
