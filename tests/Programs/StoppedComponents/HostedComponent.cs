using SimGraph.Runtime.Network;

namespace SimGraph.StoppedComponents;

/// <summary>A component that is started, used and stopped, and its counterpart on the peer.</summary>
internal abstract class HostedComponent
{
    /// <summary>The time within which a stop must return.</summary>
    public abstract TimeSpan Bound { get; }

    /// <summary>The calls that the stop must end.</summary>
    public List<Task> Calls { get; } = [];

    public abstract Task StartAsync();

    /// <summary>Calls the component's own stop, and nothing that could clean up after it.</summary>
    public abstract Task StopAsync();

    /// <summary>Runs on a working peer.</summary>
    public abstract Task RunPeerAsync();

    /// <summary>Shows that the component and its peer have exchanged data. A property in which they never do proves nothing.</summary>
    protected static void ReportTraffic() => Console.WriteLine("traffic");

    /// <summary>Repeats a call until the stopped component refuses it.</summary>
    protected void Repeat(Func<Task> call) => Calls.Add(RepeatAsync(call));

    private static async Task RepeatAsync(Func<Task> call)
    {
        try
        {
            while (true)
            {
                await call();
            }
        }
        catch (Exception exception) when (exception is ObjectDisposedException or NetworkException { Error: NetworkError.Aborted })
        {
            // The component has stopped.
        }
    }
}
