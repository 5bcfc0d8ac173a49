using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Stops;

namespace SimGraph.Simulation.Testing;

/// <summary>The options of a <see cref="StopTest"/>. Plans run on several threads, so the functions must not share state.</summary>
/// <typeparam name="T">The type of the component.</typeparam>
public sealed record StopTestOptions<T>
    where T : notnull
{
    internal const string ClientPrefix = "client-";

    private static readonly TimeSpan TimeMax = TimeSpan.FromDays(1);

    /// <summary>Starts the component, and returns. Default: its method <c>StartAsync</c> or <c>Start</c>, if it has one.</summary>
    public Func<T, CancellationToken, Task>? Start { get; init; }

    /// <summary>Runs the component until the token is cancelled. Default: its method <c>RunAsync</c>, if it has one.</summary>
    public Func<T, CancellationToken, Task>? Run { get; init; }

    /// <summary>
    /// Stops the component. Default: its method <c>Stop</c>, <c>Shutdown</c> or <c>Close</c>, with or without <c>Async</c>; or else its
    /// disposal. A disposable component is disposed after its stop, and may keep timers, connections and files until then.
    /// </summary>
    public Func<T, CancellationToken, Task>? Stop { get; init; }

    /// <summary>
    /// Makes one call in the component's process. Up to three tasks repeat it until the stop returns. The token is never cancelled, so the
    /// stop must end the call. It may report a failed call such as a timeout, a refusal of the component, or what the fault or the stop
    /// has caused.
    /// </summary>
    public Func<T, CancellationToken, Task>? Call { get; init; }

    /// <summary>Makes one request from another machine. Up to three clients repeat it. It may throw what <see cref="Call"/> may.</summary>
    public Func<IPlatform, CancellationToken, Task>? Client { get; init; }

    /// <summary>The other machines that the component needs. Faults affect them too, but their stops are not checked.</summary>
    public IReadOnlyList<StopPeer> Peers { get; init; } = [];

    /// <summary>
    /// Prepares the world of each plan before the peers and the component start, as in
    /// <c>world => world.AddAsync(HostedService.PostgreSql("db"))</c>. The machines that it adds are peers too.
    /// </summary>
    public Func<World, Task>? Setup { get; init; }

    /// <summary>The host name of the component's machine. Default "server".</summary>
    public string Machine { get; init; } = "server";

    /// <summary>The number of plans. They are the same in every run of the test. Default 500.</summary>
    public int Plans { get; init; } = 500;

    /// <summary>
    /// The longest virtual time for which a plan calls the component before the stop. Default 10 seconds. Some plans first leave it alone
    /// for up to a day, but for at most 1000 events of timers, the network and the disk.
    /// </summary>
    public TimeSpan RunTime { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The virtual time that a stop may take. After a fault, the token of <see cref="Stop"/> is cancelled then, as a host would. Two
    /// seconds later the stop counts as hanging. Default 30 seconds.
    /// </summary>
    public TimeSpan StopLimit { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Whether up to three callers stop the component. Each of them must wait for the end of its work. Default false.</summary>
    public bool ConcurrentStops { get; init; }

    /// <summary>Whether the stop may be called before the start has returned. Default false.</summary>
    public bool StopsDuringStart { get; init; }

    /// <summary>
    /// Whether the stop may return while a loop that it has cancelled still has to end, if that takes no virtual time. Default false: a
    /// stop must await its tasks. Work that takes time, or that waits for good, is a violation either way.
    /// </summary>
    public bool AllowsCancelledLoops { get; init; }

    /// <summary>
    /// The names of known findings that do not fail the test, as its message shows them. A <c>*</c> stands for any text. Default: none.
    /// </summary>
    public IReadOnlyList<string> Accept { get; init; } = [];

    /// <exception cref="ArgumentException">A value is out of its range.</exception>
    internal void Validate()
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(Machine);
        ArgumentNullException.ThrowIfNull(Peers);
        RunFindings.Validate(Accept);
        ArgumentOutOfRangeException.ThrowIfLessThan(Plans, 1);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(RunTime, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(RunTime, TimeMax);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(StopLimit, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(StopLimit, TimeMax);
        HashSet<string> taken = ["world", StopLab.SilentClient];
        IEnumerable<string> names = Peers.Select(static peer => peer?.Machine ?? throw new ArgumentException("a peer is null"));
        foreach (string name in names.Prepend(Machine))
        {
            if (!taken.Add(name) || (Client is not null && name.StartsWith(ClientPrefix, StringComparison.Ordinal)))
            {
                throw new ArgumentException($"the machine name '{name}' is taken: give the component and each peer a name of its own");
            }
        }
    }
}
