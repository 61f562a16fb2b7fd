using System.Diagnostics;
using System.Net;
using Cassandra;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Labs.Tests.Example;

/// <summary>Runs one client per Cassandra node, and partitions the third node from the other two.</summary>
internal static class CassandraLab
{
    public static async Task<LabRecording> RecordAsync(ConsistencyLevel level)
    {
        await using var lab = new Lab();
        using var first = BuildCluster(1);
        using var second = BuildCluster(2);
        using var third = BuildCluster(3);
        var title = $"{Guid.NewGuid()}"; // The checker needs a row that starts empty.
        Cluster[] clusters = [first, second, third];
        var clients = await Task.WhenAll(clusters.Select((cluster, i) => ConnectAsync(cluster, i + 1, title, level)));
        return await LabRecording.RecordAsync(lab, 55.Seconds, clients, async () =>
        {
            await Task.Delay(5.Seconds);
            await RunDockerAsync("network disconnect lab-peers cassandra3");
            // Docker creates the partition. The lab only records its start and end, for the chart.
            using (lab.Network.RecordExternalFault(Fault.Isolate("cassandra3")))
                await Task.Delay(40.Seconds);
            await RunDockerAsync("network connect --ip 172.30.7.13 lab-peers cassandra3");
        });
    }

    private static Cluster BuildCluster(int node) =>
        Cluster.Builder().AddContactPoint("127.0.0.1").WithPort(9040 + node).Build();

    private static async Task<LabUser> ConnectAsync(Cluster cluster, int node, string title, ConsistencyLevel level)
    {
        var session = await cluster.ConnectAsync();
        // Pin requests to this node, or the driver would fail over when it doesn't respond.
        var host = cluster.AllHosts().Single(host => IPAddress.IsLoopback(host.Address.Address));
        Task<RowSet> ExecuteAsync(string cql, params object[] values) =>
            session.ExecuteAsync(new SimpleStatement(cql, values).SetHost(host).SetConsistencyLevel(level));

        return new LabUser(
            $"cassandra{node} client",
            async () => (await ExecuteAsync("SELECT stock FROM lab.books WHERE title = ?", title))
                .FirstOrDefault()?.GetValue<string>("stock"),
            node == 3
                ? null
                : stock => ExecuteAsync("INSERT INTO lab.books (title, stock) VALUES (?, ?)", title, stock));
    }

    private static async Task RunDockerAsync(string command)
    {
        using var docker = Process.Start("docker", command);
        await docker.WaitForExitAsync();
        if (docker.ExitCode != 0)
            throw new LabException($"docker {command} failed.");
    }
}
