using System.Net;

namespace Fundamentals.Exercises.Tests.ConsistencyModels;

public sealed class ProfileServiceTests : IDisposable
{
    private readonly HttpClient _http = new(new ProfileService()) { BaseAddress = new Uri("http://profiles/") };

    public void Dispose() => _http.Dispose();

    [Fact]
    public async Task Get_NeverWritten_IsNotFound() => Assert.Equal(HttpStatusCode.NotFound, (await _http.GetAsync("ann", TestContext.Current.CancellationToken)).StatusCode);

    [Fact]
    public async Task Get_ThirdTime_IsOneWriteBehind()
    {
        await Put("1");
        await Put("2");

        Assert.Equal(["2", "2", "1", "2"], [await Get(), await Get(), await Get(), await Get()]);
    }

    [Fact]
    public async Task Post_IsRefused() => Assert.Equal(HttpStatusCode.MethodNotAllowed, (await _http.PostAsync("ann", null, TestContext.Current.CancellationToken)).StatusCode);

    private async Task Put(string value)
    {
        using var content = new StringContent(value);
        (await _http.PutAsync("ann", content, TestContext.Current.CancellationToken)).EnsureSuccessStatusCode();
    }

    private Task<string> Get() => _http.GetStringAsync("ann", TestContext.Current.CancellationToken);
}
