// The client as the pages see it: tsc checks each path, request and reply against the OpenAPI document.
// tests/web/type_errors.js shows what it rejects.
import type { Gavel, Watch } from '../../../js/src/gavel.js';
import type { GetRoutes, PostRoutes, UploadRoutes } from '../../../js/types/routes.js';

export type SalePath = `/api/sales/${string}`;

/** A segment whose text is not known until run time is a path parameter. Only such a key makes the record optional. */
type Segment<Text extends string> = {} extends Record<Text, true> ? '{}' : Text;

/** A path's key in the tables. It compares segments, because `/api/sales/${string}` would match every longer path too. */
type Pattern<Path extends string> = Path extends `${infer First}/${infer Rest}`
  ? `${Segment<First>}/${Pattern<Rest>}`
  : Segment<Path>;

/** The path itself if it has one of the patterns. Otherwise, a text for tsc's error message. */
type Known<Path extends string, Patterns> = Path extends unknown
  ? Pattern<Path extends `${infer Route}?${string}` ? Route : Path> extends Patterns
    ? Path
    : 'a matching route in client/js/types/routes.d.ts'
  : never;

type Lookup<Routes, Key, Part extends string> = Key extends keyof Routes
  ? Routes[Key] extends Record<Part, infer Found>
    ? Found
    : never
  : never;

/** Requests share their records with replies, but the server uses a default for each missing or null field. */
export type Input<Value> = Value extends (infer Item)[]
  ? Input<Item>[]
  : Value extends object
    ? { [Key in keyof Value]?: Input<Value[Key]> | null }
    : Value;
type Request<Fields> = { [Key in keyof Fields]: Input<Fields[Key]> | null };

export type GetPath<Path extends string> = Known<Path, keyof GetRoutes>;
export type Query<Path extends string> = Request<Lookup<GetRoutes, Pattern<Path>, 'request'>>;
export type GetReply<Path extends string> = Lookup<GetRoutes, Pattern<Path>, 'reply'>;

export type PostPath<Path extends string> = Known<Path, keyof PostRoutes>;
export type Body<Path extends string> = Request<Lookup<PostRoutes, Pattern<Path>, 'request'>>;
export type PostReply<Path extends string> = Lookup<PostRoutes, Pattern<Path>, 'reply'>;

/** The routes that accept an idempotency key. */
export type BookingPath = keyof {
  [Path in keyof PostRoutes as 'idempotency_key' extends keyof PostRoutes[Path]['request'] ? Path : never]: true;
};

/** The client does not send a field whose value is `undefined`. */
type Omitted<Value> = unknown extends Value ? never : Extract<Value, undefined>;

type OnlyKnownFields<Given, Shape> = Given extends (infer Item)[]
  ? OnlyKnownFields<Item, Shape extends (infer Wanted)[] ? Wanted : never>[]
  : Given extends object
    ? Shape extends object
      ? {
          [Key in keyof Given]: Key extends keyof Shape ? OnlyKnownFields<Given[Key], Shape[Key]> : Omitted<Given[Key]>;
        }
      : never
    : Given;

/**
 * Gives each unknown field the type `never`. On its own, tsc finds unknown fields only in an object literal, but most
 * forms pass their values in a variable or a spread.
 */
export type Exact<Given, Shape> = [Given] extends [OnlyKnownFields<Given, Shape>]
  ? Given
  : NoInfer<OnlyKnownFields<Given, Shape>>;

/** Options for a request that can raise doubts. */
export interface Asking {
  /** Collects the user's answers. Requests that share this list do not ask the same doubt twice. */
  answers?: string[];
  /** Runs before the request is sent again, because the user may have taken a while. It throws to stop the request. */
  recheck?: () => Promise<void>;
}

/** The client after askAboutDoubts() in doubts.js. */
export interface AskingGavel extends Gavel {
  command(path: string, fields?: object, asking?: Asking): ReturnType<Gavel['command']>;
  post(path: string, fields: object, timeout?: number, asking?: Asking): ReturnType<Gavel['post']>;
}

/** A function that sends a POST request. */
export type Post = <Path extends string, Given extends Body<Path>>(
  path: PostPath<Path>,
  fields?: Exact<Given, Body<Path>>,
  asking?: Asking,
) => Promise<PostReply<Path>>;

export interface Client extends Omit<Gavel, 'get' | 'command' | 'post' | 'upload' | 'watch'> {
  get<Path extends string, Given extends Query<Path>>(
    path: GetPath<Path>,
    query?: Exact<Given, Query<Path>>,
  ): Promise<GetReply<Path>>;
  command: Post;
  /** `fields` is required, because the client sends a GET request without it. */
  post<Path extends string, Given extends Body<Path>>(
    path: PostPath<Path>,
    fields: Exact<Given, Body<Path>>,
    timeout?: number,
    asking?: Asking,
  ): Promise<PostReply<Path>>;
  upload<Path extends string>(path: Known<Path, keyof UploadRoutes>, file: Blob): ReturnType<Gavel['upload']>;
  watch<Path extends string>(
    path: Known<Path, '/api/sales/{}' | '/api/house'>,
    options?: Parameters<Gavel['watch']>[1],
  ): Promise<Watch<Extract<GetReply<Path>, { place: string; now: number }>>>;
}
