using System.Net;

namespace Fundamentals.Serving;

/// <summary>
/// An open-loop load generator: users arrive at random, whether or not earlier users have been served. Each sends one
/// request, may retry it once, and then gives up.
/// </summary>
/// <param name="server">The name of the node that receives the requests.</param>
/// <param name="perSecond">The mean arrival rate, in users per second. Must be positive.</param>
public sealed class Users(string server, double perSecond) : Protocol(Peers.None), IDurable
{
    private readonly Latency _interarrivalTime = Latency.Exponential(TimeSpan.FromSeconds(1 / (perSecond > 0
        ? perSecond
        : throw new ArgumentOutOfRangeException(nameof(perSecond), perSecond, "The arrival rate (users per second) must be positive."))));

    private readonly List<SecondStats> _seconds = [];
    private DateTimeOffset? _start;

    /// <summary>Gets the timeout of each attempt. Must be positive. Default: 1 s.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Gets the callback that decides whether to retry after a failed first attempt. Default: never retry.
    /// </summary>
    public Func<bool> ShouldRetry { get; init; } = () => false;

    /// <summary>Gets the callback that runs each time a user is served. Default: does nothing.</summary>
    public Action OnSuccess { get; init; } = () => { };

    /// <summary>
    /// Gets a value indicating whether each attempt is sent as a <see cref="RequestWithDeadline"/>, which
    /// <see cref="Server.SkipExpired"/> needs. Default: false.
    /// </summary>
    public bool SendDeadline { get; init; }

    /// <summary>Counts the requests sent during one second, including retries.</summary>
    /// <param name="second">The second of the run, starting at 0.</param>
    public int Attempts(int second) => At(second).Attempts;

    /// <summary>Counts the users who arrived during one second and were served, on either attempt.</summary>
    /// <param name="second">The second of the run, starting at 0.</param>
    public int Served(int second) => At(second).Served;

    /// <summary>Counts the users who arrived during one second and gave up without being served.</summary>
    /// <param name="second">The second of the run, starting at 0.</param>
    public int Lost(int second) => At(second).Lost;

    /// <summary>Gets the number of users so far who gave up without being served.</summary>
    public int TotalLost => _seconds.Sum(second => second.Lost);

    private SecondStats CurrentSecond
    {
        get
        {
            var second = (int)(Node.Now - _start!.Value).TotalSeconds;
            while (_seconds.Count <= second)
                _seconds.Add(new SecondStats());
            return _seconds[second];
        }
    }

    /// <inheritdoc/>
    protected override void Start()
    {
        _start ??= Node.Now;
        ScheduleNextArrival();
    }

    /// <summary>Ignores a response that arrives after its attempt has timed out.</summary>
    /// <param name="message">The late response.</param>
    protected override void Receive(Message message)
    {
    }

    private void ScheduleNextArrival() => After(_interarrivalTime.Sample(Node.Random), "next user", () =>
    {
        SendAttempt(arrivedIn: CurrentSecond, mayRetry: true);
        ScheduleNextArrival();
    });

    private void SendAttempt(SecondStats arrivedIn, bool mayRetry)
    {
        CurrentSecond.Attempts++;
        object request = SendDeadline ? new RequestWithDeadline(Node.Now + Timeout) : "buy";
        CollectReplies<object>(
            [server], request, quorum: 1, retryInterval: null, timeout: Timeout,
            then: replies => Complete(replies[0] is HttpStatusCode.OK), otherwise: _ => Complete(isServed: false));

        void Complete(bool isServed)
        {
            if (isServed)
            {
                arrivedIn.Served++;
                OnSuccess();
            }
            else if (mayRetry && ShouldRetry())
            {
                SendAttempt(arrivedIn, mayRetry: false);
            }
            else
            {
                arrivedIn.Lost++;
            }
        }
    }

    private SecondStats At(int second)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(second);
        return second < _seconds.Count ? _seconds[second] : new SecondStats();
    }

    private sealed class SecondStats
    {
        public int Served { get; set; }

        public int Lost { get; set; }

        public int Attempts { get; set; }
    }
}
