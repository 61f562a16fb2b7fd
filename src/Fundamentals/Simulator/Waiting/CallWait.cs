namespace Fundamentals.Simulator;

/// <summary>A call, which ends with a response or a timeout.</summary>
internal abstract class CallWait(Caller caller) : Wait(caller)
{
    public Message Request { get; private set; } = null!;

    /// <summary>Gets the ID of the trace event that sent the request.</summary>
    public long Sent { get; private set; }

    public override string What => $"{Request.To} to answer {Request.Body}";

    protected TimeSpan Limit { get; private set; }

    /// <summary>Gets the body of the response, or null if none has come.</summary>
    protected object? Body { get; private set; }

    public void Begin(string to, object body, TimeSpan? timeout, CancellationToken token)
    {
        Message.RequireBody(body);
        if (!Caller.Allows("Call"))
            return;
        Caller.Simulation.Guard.StepLimit.CountStart();
        Limit = timeout ?? Caller.Simulation.Options.CallTimeout;
        Require.Duration(Limit, nameof(timeout));
        (Request, Sent) = Caller.Transmit(to, body, Caller.Simulation.Network.NewRequest());
        Caller.Calls.Add(Request.Request, this);
        Begin(Limit, token);
    }

    public void Receive(object body)
    {
        Body = body;
        Ring();
    }

    public override long Record(Trace trace, TimeSpan now, string name) =>
        trace.Add(now, TraceKind.Timeout, name, Request, cause: Sent);

    public override void Close()
    {
        base.Close();
        Caller.Calls.Remove(Request.Request);
    }
}

/// <summary>A call that returns a response of the expected type, and throws for any other outcome.</summary>
internal sealed class TypedCall<T>(Caller caller) : CallWait(caller)
{
    private readonly TaskCompletionSource<T> _done = new();

    public Task<T> Response => _done.Task;

    public override Task Task => _done.Task;

    /// <summary>Reports a mistake in the model, such as an unknown node.</summary>
    public void Reject(Exception mistake)
    {
        var endsRun = Caller.TryReject(mistake);
        if (!endsRun)
            _done.SetException(mistake);
    }

    protected override void Complete()
    {
        if (Body is null)
            Fail(Responses.TimeoutOf(Caller, Request, Limit));
        else if (Body is Refusal refusal && !IsExpected(refusal))
            Fail(Responses.ErrorOf(Request, refusal));
        else if (Body == Responses.Nothing && default(T) is null or IUnion)
            _done.SetResult(default!);
        else if (Unions.Is<T>(Body, out var response))
            _done.SetResult(response);
        else
            Reject(Responses.WrongType(Request, Body, expected: typeof(T)));
    }

    protected override void Cancel(CancellationToken token) => _done.SetCanceled(token);

    private bool IsExpected(Refusal refusal) =>
        Unions.Is<T>(refusal, out _) && !Responses.IsAlwaysError(refusal, Caller, Request);

    private void Fail(Exception error)
    {
        _done.SetException(error);

        // A caller may abandon a call, for example once it has a quorum.
        AwaitChain.MarkAsObserved(_done.Task);
    }
}

/// <summary>A call that returns any response, or null after a timeout, for workloads where exceptions are too slow.</summary>
internal sealed class QuietCall(Caller caller) : CallWait(caller)
{
    private readonly TaskCompletionSource<object?> _done = new();

    public Task<object?> Response => _done.Task;

    public override Task Task => _done.Task;

    protected override void Complete() => _done.SetResult(Body);

    protected override void Cancel(CancellationToken token) => _done.SetCanceled(token);
}
