using Fundamentals.Notebooks.Tests.Session;

namespace Fundamentals.Notebooks.Tests.Rewriting;

public sealed class ReplacedMethodsTests : IDisposable
{
    private const string Type = "record Order(int Price);";
    private const string Method = "int Apply(Func<Order, int> rule) => rule(new Order(2));";
    private const string Call = "Apply(order => order.Price)";

    private readonly SessionUnderTest _session = new();

    [Fact]
    public async Task Method_RerunAfterItsParameterType_ReplacesTheOldOne()
    {
        await RunAsync(Type, Method, Type, Method, Type, Method.Replace("(2)", "(3)"));

        Assert.Equal("3", await _session.ValueAsync(Call));
    }

    [Fact]
    public async Task Method_WithOtherParameters_StaysAnOverload()
    {
        await RunAsync(Type, Method, "int Apply(Order order) => 5;", Method);

        Assert.Equal("7", await _session.ValueAsync($"{Call} + Apply(new Order(0))"));
    }

    [Fact]
    public async Task Method_RerunWithAnError_LeavesTheOldOne()
    {
        await RunAsync(Type, Method);

        await _session.ErrorAsync(Method.Replace("(2)", "(missing)"));

        Assert.Equal("2", await _session.ValueAsync(Call));
    }

    public void Dispose() => _session.Dispose();

    private async Task RunAsync(params string[] cells)
    {
        foreach (var cell in cells)
            Assert.Empty(await _session.RunAsync(cell));
    }
}
