// SQLite for the cells of a page: the other side of BrowserConnection in Fundamentals.Integrations. A value goes both ways as
// text whose first letter is its kind, since the numbers of JavaScript do not hold those of SQLite.
import load from "./sqlite3.js";

const BEFORE_A_STATEMENT = /^(?:[\s;]|--.*|\/\*[^]*?\*\/)*/;

/** Starts SQLite, given the bytes of sqlite3.wasm, and gives the functions that .NET calls. */
export const startSqlite = async (wasmBinary) => {
  // Nothing is to outlive the worker.
  globalThis.sqlite3ApiConfig = { warn() {}, disable: { vfs: { kvvfs: true, opfs: true, "opfs-sahpool": true, "opfs-wl": true } } };
  const { capi, oo1, SQLite3Error } = await load({ wasmBinary });

  const bind = (statement, values) => values.forEach((value, i) => {
    const place = statement.getParamIndex(`$value${i}`);
    if (!place) return;
    const text = value.slice(1);
    if (value[0] === "i") capi.sqlite3_bind_int64(statement, place, BigInt(text));
    else if (value[0] === "r") capi.sqlite3_bind_double(statement, place, Number(text));
    else statement.bind(place, value[0] === "t" ? text : null);
  });

  const kinds = { [capi.SQLITE_INTEGER]: "i", [capi.SQLITE_FLOAT]: "r", [capi.SQLITE_TEXT]: "t", [capi.SQLITE_BLOB]: "b", [capi.SQLITE_NULL]: "n" };
  const firstValue = (statement) => (statement.step() ? kinds[capi.sqlite3_column_type(statement, 0)] + statement.get(0) : "n");

  const runAll = (connection, sql, values) => {
    let changed, first;
    while ((sql = sql.replace(BEFORE_A_STATEMENT, ""))) {
      const statement = connection.prepare(sql);
      try {
        sql = sql.slice(capi.sqlite3_sql(statement).length);
        bind(statement, values);
        const value = firstValue(statement);
        statement.reset();
        if (statement.columnCount > 0) first ??= value;
        if (!capi.sqlite3_stmt_readonly(statement)) changed = (changed ?? 0) + connection.changes();
      } finally {
        statement.finalize();
      }
    }
    return ["done", String(changed ?? -1), first ?? "n"];
  };

  return {
    // Foreign keys are checked on a desktop.
    open: (name) => new oo1.DB({ filename: `/${name}`, vfs: "memdb" }).exec("PRAGMA foreign_keys = ON"),
    close: (connection) => connection.close(),
    run: (connection, sql, values) => {
      try {
        return runAll(connection, sql, values);
      } catch (error) {
        if (!(error instanceof SQLite3Error)) throw error;
        return ["refused", String(capi.sqlite3_extended_errcode(connection)), capi.sqlite3_errmsg(connection)];
      }
    },
  };
};
