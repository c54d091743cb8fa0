// The mirror of docs/api/mirror.md.
import type { NetworkClient } from "../src/index.js";

type Image = { url: string; alt: string; content: Blob };
export type Post = { id: string; title: string; body: string; url: string; date: string; image?: Image };

export async function mirror(client: NetworkClient, owner: string, posts: Post[]) {
  for (const { id, title, body, url, date, image } of posts) {
    const picture =
      image && (await client.uploads.picture(image.content, { owner, alt: image.alt, externalId: image.url }));
    const texts = [{ language: "nb", title, body }];
    await client.externalUpdates.put(owner, id, { texts, picture: picture?.id, originalUrl: url, originalDate: date });
  }
  for await (const { externalId } of client.externalUpdates.list(owner)) {
    if (!posts.some((post) => post.id === externalId)) await client.externalUpdates.delete(owner, externalId);
  }
}
