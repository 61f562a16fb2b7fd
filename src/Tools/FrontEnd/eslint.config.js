import js from "@eslint/js";
import { createNodeResolver, importX } from "eslint-plugin-import-x";
import { defineConfig } from "eslint/config";
import typescript from "typescript-eslint";

export default defineConfig({
  files: ["**/*.ts"],
  extends: [js.configs.recommended, typescript.configs.recommendedTypeChecked],
  languageOptions: { parserOptions: { projectService: true } },
  plugins: { "import-x": importX },
  // Both default to JavaScript files, and no-cycle silently skips an import that it can't follow.
  settings: {
    "import-x/extensions": [".ts"],
    "import-x/resolver-next": [createNodeResolver({ extensions: [".ts"] })],
  },
  rules: {
    "@typescript-eslint/no-floating-promises": ["error", {
      allowForKnownSafeCalls: [{ from: "package", package: "node:test", name: "test" }],
    }],
    "import-x/no-cycle": ["error", { includeTypes: true, ignoreExternal: true }],
    "no-restricted-syntax": ["error", {
      selector: "TSImportType",
      message: "Use `import type`, because the check for import cycles can't see this import.",
    }],
  },
});
