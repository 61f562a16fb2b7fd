using System.Reflection;
using System.Runtime.Loader;
using Microsoft.Extensions.Configuration;

namespace Incidents.Harness;

/// <summary>The shop under test, and the database that it runs on.</summary>
/// <param name="Copies">One copy of its assembly per server, so that servers don't share static fields.</param>
/// <param name="Database">The value of the setting Database.</param>
internal sealed record ShopBuild(IReadOnlyList<Assembly> Copies, string? Database)
{
    public static ShopBuild Current { get; set; } = Load(
        context => context.LoadFromAssemblyPath(typeof(Shop.Telemetry).Assembly.Location),
        new ConfigurationBuilder().AddJsonFile("appsettings.json").AddEnvironmentVariables().Build()["Database"]);

    public static ShopBuild Load(Func<AssemblyLoadContext, Assembly> load, string? database) =>
        new([load(new("server A")), load(new("server B"))], database);

    public ITestDatabase CreateDatabase(bool hasSeparateReplica) => Database switch
    {
        "Sqlite" => new SqliteDatabase(hasSeparateReplica),
        "Postgres" => new PostgresDatabase(hasSeparateReplica),
        _ => throw new InvalidOperationException($"The setting Database is '{Database}'. Set it to Sqlite or Postgres."),
    };
}
