// MSBuild compiles this task against .NET Standard 2.0, without the repository's implicit usings.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Microsoft.Build.Framework;

/// <summary>Writes a package's third-party notices from the restored packages, so that they can't go stale.</summary>
public sealed class WriteThirdPartyNotices : Microsoft.Build.Utilities.Task
{
    private static readonly Regex PackagePath = new Regex("\"path\": \"(?<path>[^\"]+)\"");
    private static readonly Regex LegalFile =
        new Regex("^(licen[cs]e|copying|notice|third-?party-?notices)(\\.txt|\\.md|\\.lesser)?$", RegexOptions.IgnoreCase);

    /// <summary>Gets or sets the name and version of the package.</summary>
    [Required]
    public string Title { get; set; }

    /// <summary>Gets or sets the deps.json files that list the packages in use.</summary>
    [Required]
    public string[] DependencyFiles { get; set; }

    /// <summary>Gets or sets the folders of further packages, such as a runtime pack.</summary>
    public string[] PackageFolders { get; set; } = new string[0];

    /// <summary>Gets or sets the folders that NuGet restores into.</summary>
    [Required]
    public string[] PackageRoots { get; set; }

    /// <summary>Gets or sets files to append unchanged.</summary>
    [Required]
    public string[] Texts { get; set; }

    /// <summary>Gets or sets the packages that declare no license, each with a <c>License</c> to print instead.</summary>
    public ITaskItem[] UndeclaredLicenses { get; set; } = new ITaskItem[0];

    /// <summary>Gets or sets the file to write.</summary>
    [Required]
    public string OutputFile { get; set; }

    /// <inheritdoc/>
    public override bool Execute()
    {
        var folders = DependencyFiles
            .SelectMany(file => PackagePath.Matches(File.ReadAllText(file)).Cast<Match>())
            .Select(match => match.Groups["path"].Value)
            .Distinct()
            .OrderBy(path => path, StringComparer.Ordinal)
            .Select(path => PackageRoots.Select(root => Path.Combine(root, path)).First(Directory.Exists));
        var packages = folders.Concat(PackageFolders).Select(folder => new Package(folder)).ToList();

        var introduction = $"Third-party notices for {Title}\n\nIt includes or depends on the following software.";
        var sections = new[] { string.Join("\n\n", packages.Select(Describe).Prepend(introduction)) }
            .Concat(Texts.Select(File.ReadAllText))
            .Concat(LegalTexts(packages));
        File.WriteAllText(OutputFile, string.Join($"\n\n{new string('=', 80)}\n\n", sections.Select(text => text.Trim())) + "\n");
        return !Log.HasLoggedErrors;
    }

    // Many packages ship the same files, which are printed once.
    private static IEnumerable<string> LegalTexts(IEnumerable<Package> packages) => packages
        .SelectMany(package => package.LegalFiles.Select(file => new { package.Name, Text = File.ReadAllText(file) }))
        .GroupBy(file => file.Text.Replace("\r\n", "\n").Trim(), file => file.Name)
        .Select(same => $"From {string.Join(", ", same.Distinct())}:\n\n{same.Key}");

    private string Describe(Package package)
    {
        var license = package.License
            ?? UndeclaredLicenses.FirstOrDefault(item => item.ItemSpec == package.Name)?.GetMetadata("License");
        if (license == null)
            Log.LogError($"{package.Name} declares no license. Check its terms, then add an UndeclaredLicense item for it.");
        var copyright = package.Field("copyright") ?? $"By {package.Field("authors")}";
        var lines = new[] { $"{package.Name} {package.Field("version")}", copyright, license, package.Source };
        return string.Join("\n  ", lines.Where(line => line != null));
    }

    private sealed class Package
    {
        private readonly string _folder;
        private readonly XElement _metadata;

        public Package(string folder)
        {
            _folder = folder;
            _metadata = XDocument.Load(Directory.GetFiles(folder, "*.nuspec").Single()).Root.Elements().First();
        }

        public string Name => Field("id");

        public string Source => Element("repository")?.Attribute("url")?.Value ?? Field("projectUrl");

        public string License =>
            LicenseFile != null ? "License: see below"
            : Field("license") is string expression ? $"License: {expression} (full text at https://spdx.org/licenses/)"
            : Field("licenseUrl") is string url ? $"License: {url}"
            : LegalFiles.Any() ? "License: see below"
            : null;

        public IEnumerable<string> LegalFiles => Directory.GetFiles(_folder)
            .Where(file => LegalFile.IsMatch(Path.GetFileName(file)))
            .Concat(LicenseFile == null ? new string[0] : new[] { Path.Combine(_folder, LicenseFile.Replace('\\', '/')) })
            .OrderBy(file => file, StringComparer.Ordinal);

        private string LicenseFile => Element("license")?.Attribute("type")?.Value == "file" ? Field("license") : null;

        public string Field(string name) => Element(name)?.Value.Trim() is string value && value.Length > 0 ? value : null;

        private XElement Element(string name) => _metadata.Element(_metadata.Name.Namespace + name);
    }
}
