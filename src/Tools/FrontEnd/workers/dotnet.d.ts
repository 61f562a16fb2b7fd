// The parts of the .NET runtime and of SQLite that the worker uses. Both are published next to it.

declare module "*/_framework/dotnet.js" {
  interface Runtime {
    setModuleImports(module: string, functions: object): void;
    getAssemblyExports(assembly: string): Promise<unknown>;
    getConfig(): {
      mainAssemblyName: string;
      resources: { coreAssembly?: { name: string }[]; assembly: { name: string }[] };
    };
  }

  interface Builder {
    withModuleConfig(config: {
      onAbort(reason: unknown): void;
      onExit(code: number): void;
      onConfigLoaded?(config: ReturnType<Runtime["getConfig"]>): void;
    }): Builder;
    withRuntimeOptions(options: string[]): Builder;
    withResourceLoader(load: (type: string, name: string) => Promise<Response> | null): Builder;
    create(): Promise<Runtime>;
  }

  export const dotnet: Builder;
}

declare module "*/Sqlite/connections.js" {
  export function startSqlite(wasm: Uint8Array): Promise<object>;
}
