using System.Diagnostics;
using Fundamentals.Integrations;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Customers who come whether or not those before them are served, each with a trace of their own.</summary>
internal static class Customers
{
    /// <summary>Lets customers come for a minute.</summary>
    /// <param name="telemetry">Whom they tell.</param>
    /// <param name="perSecond">How many come in a second, on average.</param>
    /// <param name="timeout">How long each waits for an answer.</param>
    /// <param name="tries">How often each asks.</param>
    /// <param name="ask">Chooses whom to ask for what.</param>
    public static Func<Client, Task> Come(Telemetry telemetry, double perSecond, TimeSpan timeout, int tries, Func<Client, (string Node, string Request)> ask)
    {
        var (came, served) = (telemetry.Meter.CreateCounter<long>("requested"), telemetry.Meter.CreateCounter<long>("served"));
        var times = telemetry.Meter.CreateHistogram<double>("wait");
        return async browser =>
        {
            var gap = Latency.Exponential(TimeSpan.FromSeconds(1 / perSecond));
            while (browser.Now < TimeSpan.FromMinutes(1))
            {
                await browser.Delay(gap.Sample(browser.Random));
                _ = Visit(browser);
            }
        };

        async Task Visit(Client browser)
        {
            came.Add(1);
            var (start, (node, request)) = (browser.Now, ask(browser));
            using var span = telemetry.Spans.Start(browser, "page");
            for (var i = 0; i < tries; i++)
            {
                if (await Try(browser, span, node, request, timeout))
                {
                    served.Add(1);
                    times.Record((browser.Now - start).TotalMilliseconds);
                    return;
                }
            }

            times.Record((browser.Now - start).TotalMilliseconds);
            span.SetStatus(ActivityStatusCode.Error, "not served");
        }
    }

    private static async Task<bool> Try(Client browser, Activity page, string node, string request, TimeSpan timeout)
    {
        try
        {
            return await browser.Call<string>(node, page.Inject(request), timeout) != Station.TurnedAway;
        }
        catch (TimeoutException)
        {
            return false;
        }
    }
}
