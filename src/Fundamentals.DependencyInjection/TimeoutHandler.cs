namespace Fundamentals.Integrations;

/// <summary>Does what <see cref="HttpClient.Timeout"/> does, in virtual time.</summary>
/// <param name="clock">The service's clock.</param>
/// <param name="timeout">Returns the client's timeout, which the factory sets only after it has built the handlers.</param>
internal sealed class TimeoutHandler(TimeProvider clock, Func<TimeSpan> timeout) : DelegatingHandler
{
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(timeout(), clock);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            return await base.SendAsync(request, either.Token);
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            var message = $"The request took longer than the HttpClient.Timeout of {timeout().TotalSeconds} s.";
            throw new TaskCanceledException(message, new TimeoutException(message), deadline.Token);
        }
    }
}
