using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http;
using Npgsql;

namespace Shop.Tests;

/// <summary>The repaired shop without the harness: real sockets, timers and processes.</summary>
[Trait("Runs", "InFull")]
public sealed class RealServerTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    // The harness imitates HttpClient.Timeout, so this checks the real one.
    [Fact]
    public async Task Clients_ServerSendsHeadersAndStalls_AllGiveUp()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        _ = StallAsync(listener);
        var services = new ServiceCollection().AddLogging().AddSingleton(TimeProvider.System);
        services.AddPaymentClient();
        services.AddWarehouseClient();
        services.AddRecommendationsClient();
        services.PostConfigureAll<HttpClientFactoryOptions>(options =>
            options.HttpClientActions.Add(http => http.BaseAddress = new($"http://{listener.LocalEndpoint}/")));
        await using var shop = services.BuildServiceProvider();
        var order = new Order { Customer = "Ann", Address = "1 High Street", PlacedAt = DateTime.UtcNow };

        var charge = shop.GetRequiredService<PaymentClient>().ChargeAsync(order);
        var parcel = shop.GetRequiredService<WarehouseClient>().ShipAsync(OrderPaid.From(order));
        var titles = shop.GetRequiredService<RecommendationsClient>().GetAsync(1, Token);

        Assert.Empty(await titles.WaitAsync(Patience.Limit, Token));
        await Assert.ThrowsAsync<TaskCanceledException>(() => parcel.WaitAsync(Patience.Limit, Token));
        await Assert.ThrowsAsync<TaskCanceledException>(() => charge.WaitAsync(Patience.Limit, Token));
    }

    [Fact]
    public async Task ThreeServers_StartedTogetherOnANewDatabase_PublishEachOrderOnceAndStopCleanly()
    {
        LabServers.Require();
        const int orders = 60;
        var database = new NpgsqlConnectionStringBuilder(PostgresServers.ConnectionStrings.Primary) { Database = "three" };
        string[] urls = [.. Enumerable.Range(0, 3).Select(_ => $"http://127.0.0.1:{Ports.Free()}")];
        using ProgramRun a = Start(urls[0], database), b = Start(urls[1], database), c = Start(urls[2], database);
        await Task.WhenAll(a.SaysAsync("Application started"), b.SaysAsync("Application started"), c.SaysAsync("Application started"));
        using var http = new HttpClient();

        await Task.WhenAll(Enumerable.Range(0, orders).Select(async i =>
        {
            var purchase = new Purchase(Guid.NewGuid(), "Ann", "visa");
            using var response = await http.PostAsJsonAsync($"{urls[i % 3]}/orders", purchase, Token);
            Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        }));
        await using var sql = NpgsqlDataSource.Create(database);
        const string unfinished = """SELECT (SELECT count(*) FROM "Outbox") + (SELECT count(*) FROM "Queue")""";
        Assert.True(SpinWait.SpinUntil(() => Count(unfinished) == 0, Patience.Limit));

        Assert.Equal(orders, Count("""SELECT last_value FROM "Queue_Id_seq" """));
        Assert.Equal(orders * 20, Count("""SELECT sum("Points") FROM "Points" """));
        using var signal = new ProgramRun("sh", ["-c", $"kill -TERM {a.Id} {b.Id} {c.Id}"]);
        Assert.All(await Task.WhenAll(a.EndAsync(), b.EndAsync(), c.EndAsync()), end => Assert.Equal(0, end.ExitCode));

        long Count(string query)
        {
            using var command = sql.CreateCommand(query);
            return (long)command.ExecuteScalar()!;
        }
    }

    private static ProgramRun Start(string url, NpgsqlConnectionStringBuilder database) => new(
        "dotnet",
        ["Shop.Repaired.dll", "--urls", url, "--environment", "Development", "--Database", "Postgres"],
        Path.GetFullPath("../Shop.Repaired", AppContext.BaseDirectory),
        ("ConnectionStrings__Postgres", database.ToString()));

    // Ends when the listener is disposed.
    private static async Task StallAsync(TcpListener listener)
    {
        using var socket = await listener.AcceptSocketAsync(Token);
        var later = StallAsync(listener);
        await socket.ReceiveAsync(new byte[4096], Token);
        await socket.SendAsync("HTTP/1.1 201 Created\r\nContent-Length: 100\r\n\r\n["u8.ToArray(), Token);
        await later;
    }
}
