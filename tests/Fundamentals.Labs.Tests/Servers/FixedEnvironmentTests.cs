namespace Fundamentals.Labs.Tests.Servers;

/// <summary>Changes this process's environment, so it runs alone.</summary>
[CollectionDefinition(nameof(FixedEnvironmentTests), DisableParallelization = true)]
[Collection(nameof(FixedEnvironmentTests))]
[Trait("Runs", "InCi")]
public sealed class FixedEnvironmentTests : IAsyncDisposable
{
    private readonly Lab _lab = new();
    private readonly Dictionary<string, string?> _originals = [];

    [Fact]
    public async Task Start_BuiltInServer_GetsNeitherTheReadersLocaleNorTheirSettings()
    {
        SetVariable("LC_ALL", "en_DE.UTF-8");
        SetVariable("READERS_SETTING", "on");
        ServerProgram[] programs =
        [
            EmbeddedGarnet.Host, EtcdCluster.Program, MemcachedClient.Program, NatsQueue.Program,
            PostgresPair.Program, RedisServer.Program, ZooKeeperCluster.Program,
        ];

        foreach (var program in programs)
            Assert.Matches(@"Its log: C(\.UTF-8)?$", await EchoAsync(program, "$LC_ALL $READERS_SETTING"));
    }

    [Fact]
    public async Task Start_UsersOwnProgram_GetsOnlyTheSettingsThatItNames()
    {
        SetVariable("READERS_SETTING", "on");
        var mine = new ServerProgram("mine", Apt: "mine", Brew: "mine")
        {
            Variables = new Dictionary<string, string> { ["DB_MODE"] = "test" },
        };

        Assert.EndsWith("Its log: test", await EchoAsync(mine, "$DB_MODE $READERS_SETTING"));
    }

    [Fact]
    public async Task Postgres_WithSettingsForAnotherDatabase_StartsAndAcceptsWrites()
    {
        Assert.SkipUnless(PostgresPair.Program.IsInstalled, "No PostgreSQL. On Debian: apt-get install postgresql");
        SetVariable("PGSSLMODE", "require");
        SetVariable("PGSSLNEGOTIATION", "direct");
        SetVariable("PGGSSENCMODE", "require");
        SetVariable("PGREQUIREAUTH", "ScramSHA256");
        SetVariable("PGTARGETSESSIONATTRS", "standby");
        SetVariable("PGOPTIONS", "-c default_transaction_read_only=on");
        SetVariable("PGCLIENTENCODING", "LATIN1");
        SetVariable("PGTZ", "No/Where");

        var pair = await PostgresPair.StartAsync(_lab);

        await using var database = pair.Connect("ann", pair.Primary.Name);
        await using var command = database.CreateCommand("CREATE TABLE names (name text); SELECT length('Zoë')");
        Assert.Equal(3, await command.ExecuteScalarAsync(TestContext.Current.CancellationToken));
    }

    public ValueTask DisposeAsync()
    {
        foreach (var (name, value) in _originals)
            Environment.SetEnvironmentVariable(name, value);
        return _lab.DisposeAsync();
    }

    private void SetVariable(string name, string value)
    {
        _originals.Add(name, Environment.GetEnvironmentVariable(name));
        Environment.SetEnvironmentVariable(name, value);
    }

    // A shell takes the server's place and exits, so the error quotes what it printed.
    private async Task<string> EchoAsync(ServerProgram program, string text)
    {
        LabServers.Require();
        var shell = program with { Name = "sh", MinimumVersion = null };
        var failure = await Assert.ThrowsAsync<LabException>(
            () => _lab.StartAsync(program.Name, shell, Lab.FreePort(), _ => ["-c", $"echo {text}"]));
        return failure.Message;
    }
}
