// What needs no module of Node.
export { NetworkClient } from "./client.js";
export type { CopyStore } from "./copy.js";
export { ApiError, ConflictError, ConnectionError } from "./errors.js";
export type { ApiResponse, CallOptions, ClientOptions, RequestOptions, WriteOptions } from "./transport.js";
export type * from "./types.js";
export type { NewFile, NewPicture } from "./uploads.js";
export type { Query } from "./urls.js";
