using System.Text.Json.Nodes;

namespace Chapters.Tests.Editor;

/// <summary>The parts of the Jupyter extension that compete with ours: its renderers, its keymap and a kernel.</summary>
internal static class JupyterStandIn
{
    /// <summary>The kernel's label, and the message that it shows instead of running a cell.</summary>
    public const string Kernel = "Stand-in kernel", RunMessage = "The stand-in ran.";

    /// <summary>Writes the extensions into a profile that has never been used.</summary>
    public static void AddTo(TemporaryFolder profile)
    {
        AddRenderer(profile);
        AddKeymap(profile);
        AddKernel(profile);
    }

    // It draws nothing, under the ID that VS Code ranks first.
    private static void AddRenderer(TemporaryFolder profile)
    {
        var folder = Add(profile, "jupyter-renderers", """
            "contributes": { "notebookRenderer": [{
              "id": "stand-in", "displayName": "Stand-in", "entrypoint": "./renderer.js",
              "mimeTypes": ["application/vnd.plotly.v1+json", "image/png"]
            }] }
            """);
        profile.Write($"{folder}/renderer.js", "export const activate = () => ({ renderOutputItem() {} });");
    }

    // VS Code ranks a binding by its place in the list, so these two have the places that they have in the real keymap.
    private static void AddKeymap(TemporaryFolder profile)
    {
        const int EarlierBindings = 15;
        var earlier = Enumerable.Range(1, EarlierBindings).Select(n => Binding($"ctrl+alt+shift+f{n}", "noop", "false"));
        JsonArray bindings =
        [
            .. earlier,
            Binding("ctrl+enter", "notebook.cell.executeAndFocusContainer", "notebookCellListFocused"),
            Binding("shift+enter", "notebook.cell.executeAndSelectBelow", "notebookCellListFocused && notebookCellType == code"),
        ];
        Add(profile, "jupyter-keymap", $$"""
            "contributes": { "keybindings": {{bindings}} }
            """);

        static JsonNode Binding(string key, string command, string when) =>
            new JsonObject { ["key"] = key, ["command"] = command, ["when"] = when };
    }

    private static void AddKernel(TemporaryFolder profile)
    {
        var folder = Add(profile, "jupyter", """
            "main": "extension.js", "activationEvents": ["onNotebook:jupyter-notebook"]
            """);
        profile.Write($"{folder}/extension.js", $$"""
            const { notebooks, window } = require("vscode");
            exports.activate = () => {
              const run = () => void window.showInformationMessage("{{RunMessage}}");
              notebooks.createNotebookController("stand-in", "jupyter-notebook", "{{Kernel}}", run);
            };
            """);
    }

    private static string Add(TemporaryFolder profile, string name, string members)
    {
        var folder = $"extensions/ms-toolsai.{name}-1.0.0";
        profile.Write($"{folder}/package.json", $$"""
            {
              "publisher": "ms-toolsai", "name": "{{name}}", "version": "1.0.0", "engines": { "vscode": "^1.95.0" },
              {{members}}
            }
            """);
        return folder;
    }
}
