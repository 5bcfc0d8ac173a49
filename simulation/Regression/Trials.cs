using SimGraph.Regression.Calls;
using SimGraph.Regression.Hosts;
using SimGraph.Regression.Sessions;

namespace SimGraph.Regression;

/// <summary>Overlaps the requests of an ordinary test, and fails their database calls, on the real runtime and database.</summary>
public static class Trials
{
    // Diagnostic events belong to the process, and so do their observers.
    private static readonly Lazy<(TestHosts Hosts, DatabaseEvents Events)> Observers = new(static () =>
    {
        var events = DatabaseEvents.Subscribe();
        return (TestHosts.Subscribe(events), events);
    });

    // Two sessions on one database would hold each other's calls.
    private static readonly SemaphoreSlim Turn = new(1);

    // The simulator makes its own trials.
    internal static bool IsSimulated => AppContext.GetData("SimGraph.Checks.Report") is not null;

    /// <summary>
    /// Starts to observe test hosts and EF Core. In a C# project, the package calls this by itself. In another language, call it before the
    /// first host is built.
    /// </summary>
    public static void Attach()
    {
        if (!IsSimulated)
        {
            _ = Observers.Value;
        }
    }

    /// <summary>Runs a test once. After each distinct successful request of a route, it tries overlaps and failures on copies.</summary>
    /// <param name="route">Such as <c>POST /shows/{id}/tickets</c>. A star stands for any text.</param>
    /// <param name="test">Sends its requests to a <c>WebApplicationFactory</c>.</param>
    /// <param name="options">Null for the defaults.</param>
    /// <returns>A report of what was checked, and what was not.</returns>
    /// <exception cref="FindingException">A trial has shown a defect.</exception>
    /// <exception cref="InconclusiveException">The trials could not run, or could not be judged.</exception>
    public static async Task<string> RunAsync(string route, Func<Task> test, TrialOptions? options = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(route);
        ArgumentNullException.ThrowIfNull(test);
        if (IsSimulated)
        {
            await test();
            return "The test runs in the simulator, which makes its own trials.";
        }

        (TestHosts hosts, DatabaseEvents events) = Observers.Value;
        if (hosts.Handler.Value is not null)
        {
            throw new InvalidOperationException("The test of Trials.RunAsync cannot call Trials.RunAsync itself.");
        }

        await Turn.WaitAsync();
        try
        {
            return await new TrialSession(route.Trim(), options ?? new TrialOptions(), hosts, events).RunAsync(test);
        }
        finally
        {
            Turn.Release();
        }
    }
}
