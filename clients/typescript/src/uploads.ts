import { ApiError } from "./errors.js";
import type { Transport, WriteOptions } from "./transport.js";
import type { UploadedFile, UploadedPicture } from "./types.js";
import { path, type Query } from "./urls.js";

/** With an `externalId`, such as the original's URL, a repeat adds nothing. `alt` is empty for a decorative picture. */
export type NewPicture = { owner: string; alt: string; externalId?: string; focusX?: number; focusY?: number };

/** The ending of `name` says the type. `replaces` is the id of an earlier version. */
export type NewFile = { owner: string; name: string; externalId?: string; replaces?: string };

/** Pictures and files. An upload gives undefined if the one with its `externalId` was erased: go on without it. */
export class Uploads {
  constructor(private readonly transport: Transport) {}

  picture(content: Blob, picture: NewPicture, options?: WriteOptions): Promise<UploadedPicture | undefined> {
    return this.#upload("/v1/pictures", content, picture, options);
  }

  file(content: Blob, file: NewFile, options?: WriteOptions): Promise<UploadedFile | undefined> {
    return this.#upload("/v1/files", content, file, options);
  }

  /**
   * Erases a picture and the owner's other copies of it permanently, also where they are shown. With `everywhere`
   * false, it erases only this picture. An unused picture whose copy is in use needs true or false, and otherwise gets
   * `picture.copy_in_use`.
   */
  async erasePicture(id: string, options: WriteOptions & { everywhere?: boolean } = {}): Promise<void> {
    const query = { everywhere: options.everywhere };
    await this.transport.request("DELETE", path`/v1/pictures/${id}`, { ...options, query });
  }

  /** Erases a version of a file that nothing shows. */
  async eraseFile(id: string, options?: WriteOptions): Promise<void> {
    await this.transport.request("DELETE", path`/v1/files/${id}`, options);
  }

  async #upload<T>(target: string, content: Blob, query: Query, options?: WriteOptions): Promise<T | undefined> {
    // The server tells the type from the bytes, and a blob's own is often missing.
    const body = new Blob([content], { type: "application/octet-stream" });
    try {
      return await this.transport.json<T>("POST", target, { ...options, query, body });
    } catch (error) {
      if (error instanceof ApiError && (error.code === "picture.erased" || error.code === "file.erased")) return;
      throw error;
    }
  }
}
