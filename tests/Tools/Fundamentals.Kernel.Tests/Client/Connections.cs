using System.Text.Json.Nodes;
using Fundamentals.Kernel.Startup;

namespace Fundamentals.Kernel.Tests.Client;

/// <summary>Connections to free ports of this machine.</summary>
internal static class Connections
{
    public static ConnectionFile New() =>
        new("127.0.0.1", Ports.Free(), Ports.Free(), Ports.Free(), Ports.Free(), Ports.Free(), "a-secret");

    public static string ToJson(this ConnectionFile connection) => new JsonObject
    {
        ["transport"] = "tcp",
        ["ip"] = connection.Ip,
        ["shell_port"] = connection.ShellPort,
        ["iopub_port"] = connection.IOPubPort,
        ["stdin_port"] = connection.StdinPort,
        ["control_port"] = connection.ControlPort,
        ["hb_port"] = connection.HeartbeatPort,
        ["signature_scheme"] = "hmac-sha256",
        ["key"] = connection.Key,
        ["kernel_name"] = "fundamentals-csharp",
    }.ToJsonString();
}
