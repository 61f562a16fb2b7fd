using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations.Tests.Http;

public sealed class HttpMessagesTests
{
    [Fact]
    public void Equals_Payloads_CompareContent()
    {
        Assert.Equal(HttpReply.OfText("a"), HttpReply.OfText("a"));
        Assert.NotEqual(HttpReply.OfText("a"), HttpReply.OfText("b"));
        Assert.NotEqual(new HttpPayload([1], []), new HttpPayload([1], [new("x", "y")]));
        Assert.Equal(HttpPayload.Empty, new HttpPayload(default, default));
    }

    [Fact]
    public void Bytes_OfRequestAndResponse_AreThoseOfHttp11()
    {
        var payload = new HttpPayload([.. "h\u00e9!"u8], [new("Content-Type", "text/plain"), new("A", "b")]);

        Assert.Equal("POST /p/7 HTTP/1.1\r\nContent-Type: text/plain\r\nA: b\r\n\r\n".Length + 4, new HttpCall("POST", "/p/7", payload).Bytes);
        Assert.Equal("HTTP/1.1 404 \r\nContent-Type: text/plain\r\nA: b\r\n\r\n".Length + 4, new HttpReply(404, payload).Bytes);
    }

    [Fact]
    public void Send_OnALinkWithABandwidth_TakesAsLongAsItsBytes()
    {
        var simulation = new Simulation(1);
        simulation.AddService("n", app => app.MapGet("/", _ => HttpReply.OfText(new string('x', 100_000))));
        simulation.AddClient("c", async client =>
        {
            using var http = client.Http();
            await http.GetAsync("http://n/");
        });
        simulation.Network.Link("n", "c").Options = new LinkOptions { BytesPerSecond = 1_000_000 };

        simulation.Run();

        var bytes = MessageSize.Overhead + HttpReply.OfText(new string('x', 100_000)).Bytes;
        Assert.Equal(TimeSpan.FromMilliseconds(2) + TimeSpan.FromMicroseconds(bytes), simulation.Now);
    }
}
