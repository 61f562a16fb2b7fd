// Checks the shape of JSON that comes from storage, a file or a link. A parser returns only the fields that it knows.

export type Parser<Value> = (value: unknown, path: string) => Value;

/** The data is damaged. The message says where. */
export class ShapeError extends Error {}

/** The data was written by a newer edition of the book. */
export class NewerVersionError extends Error {}

export function check<Value>(description: string, isValid: (value: unknown) => boolean): Parser<Value> {
  return (value, path) => {
    if (!isValid(value)) throw new ShapeError(`${path || "the content"} should be ${description}`);
    return value as Value;
  };
}

export const text = check<string>("text", (value) => typeof value === "string");
export const number = check<number>("a number", Number.isFinite);
export const boolean = check<boolean>("true or false", (value) => typeof value === "boolean");
const anyArray = check<unknown[]>("a list", Array.isArray);
const anyObject = check<Record<string, unknown>>("an object",
  (value) => typeof value === "object" && value !== null && !Array.isArray(value));

export function oneOf<const Value extends string>(...values: Value[]): Parser<Value> {
  return check(`one of ${values.join(", ")}`, (value) => values.includes(value as Value));
}

export function optional<Value>(parser: Parser<Value>): Parser<Value | undefined> {
  return (value, path) => value === undefined ? undefined : parser(value, path);
}

export function list<Value>(item: Parser<Value>): Parser<Value[]> {
  return (value, path) => anyArray(value, path).map((entry, index) => item(entry, `${path}[${index}]`));
}

export function entries<Value>(item: Parser<Value>): Parser<[string, Value][]> {
  return (value, path) => Object.entries(anyObject(value, path)).map(([key, entry]) => [key, item(entry, key)]);
}

export function object<Value>(fields: { [Name in keyof Value]-?: Parser<Value[Name]> }): Parser<Value> {
  return (value, path) => {
    const source = anyObject(value, path);
    const parsed = Object.entries<Parser<unknown>>(fields)
      .map(([name, parser]) => [name, parser(source[name], path ? `${path}.${name}` : name)]);
    return Object.fromEntries(parsed.filter(([, field]) => field !== undefined)) as Value;
  };
}

/** Checks the `version` field first, because a newer version may have any shape. */
export function versioned<Value>(current: number, parser: Parser<Value>): Parser<Value> {
  return (value, path) => {
    const version = number(anyObject(value, path).version, "version");
    if (version > current) throw new NewerVersionError();
    if (version !== current) throw new ShapeError(`version should be ${current}`);
    return parser(value, path);
  };
}

export function parseJson<Value>(json: string, parser: Parser<Value>): Value {
  let value: unknown;
  try {
    value = JSON.parse(json);
  } catch {
    throw new ShapeError("it isn't valid JSON");
  }
  return parser(value, "");
}
