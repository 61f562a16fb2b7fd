using Fundamentals.Simulator;
using Polly.Retry;
using Polly.Telemetry;

namespace Fundamentals.Integrations;

/// <summary>A service's clock, which also keeps Polly in the simulation when a request is canceled between retries.</summary>
/// <remarks>
/// Polly backs off with <c>Task.Delay</c>, and .NET resumes a canceled one on the thread pool. So when the token is
/// canceled, this clock ends the delay normally first. Polly then sees the token, and sends nothing more.
/// </remarks>
internal sealed class BackoffClock(Service app) : TimeProvider
{
    // Polly announces each retry just before it creates the timer.
    private CancellationToken _retryToken;
    private TimeSpan _retryDelay;

    public override long TimestampFrequency => app.Time.TimestampFrequency;

    public override TimeZoneInfo LocalTimeZone => app.Time.LocalTimeZone;

    public override DateTimeOffset GetUtcNow() => app.Time.GetUtcNow();

    public override long GetTimestamp() => app.Time.GetTimestamp();

    public TelemetryListener CreateListener() => new RetryListener(this);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        // Task.Delay rounds down to whole milliseconds.
        var isBackoff = (long)_retryDelay.TotalMilliseconds == (long)dueTime.TotalMilliseconds;
        if (isBackoff && _retryToken.CanBeCanceled)
        {
            // A token calls its newest callback first, so this has to register after Task.Delay has.
            var token = _retryToken;
            _retryToken = CancellationToken.None;
            app.AfterStep(() => token.Register(() => callback(state)));
        }

        return app.Time.CreateTimer(callback, state, dueTime, period);
    }

    private sealed class RetryListener(BackoffClock clock) : TelemetryListener
    {
        public override void Write<TResult, TArgs>(in TelemetryEventArguments<TResult, TArgs> args)
        {
            if (args.Arguments is not OnRetryArguments<TResult> retry)
                return;
            clock._retryToken = retry.Context.CancellationToken;
            clock._retryDelay = retry.RetryDelay;
        }
    }
}
