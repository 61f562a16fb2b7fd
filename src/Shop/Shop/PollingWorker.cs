namespace Shop;

/// <summary>A background job that looks for work at an interval, on every server.</summary>
public abstract class PollingWorker(IServiceProvider root, TimeSpan interval) : BackgroundService
{
    private CancellationToken _stoppingToken;

    protected TimeProvider Clock { get; } = root.GetRequiredService<TimeProvider>();

    protected ILogger Logger => root.GetRequiredService<ILoggerFactory>().CreateLogger(GetType());

    /// <summary>True during a shutdown, when a long poll should return early.</summary>
    protected bool IsStopping => _stoppingToken.IsCancellationRequested;

    /// <summary>Does some work in a new scope. Returns true to run again without waiting.</summary>
    protected abstract Task<bool> PollAsync(IServiceProvider services);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        _stoppingToken = stoppingToken;
        while (!IsStopping)
        {
            if (!await TryPollAsync())
                await Task.Delay(interval, Clock, stoppingToken);
        }
    }

    private async Task<bool> TryPollAsync()
    {
        try
        {
            await using var scope = root.CreateAsyncScope();
            return await PollAsync(scope.ServiceProvider);
        }
        catch (Exception error)
        {
            Logger.LogError(error, "Polling failed");
            return false;
        }
    }
}
