// The name service of a simulated network. Every machine's name resolves to that machine. A scenario can add and remove other names, and
// make lookups slow, failing, stale or unanswered. A machine that is off still resolves, but does not respond. This class makes no random
// choices: a scenario that wants randomness draws it itself.

using System.Net;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Network;

/// <summary>Maps names to hosts. Used on the run's thread only.</summary>
public sealed class SimulatedNames
{
    // The longest delay that a timer supports.
    private static readonly TimeSpan Forever = TimeSpan.FromDays(49);

    private static readonly TimeSpan UsualLatency = TimeSpan.FromMilliseconds(1);

    private readonly World _world;
    private readonly SortedDictionary<string, Entry> _entries = new(StringComparer.Ordinal);

    internal SimulatedNames(World world) => _world = world;

    /// <summary>How long an answer takes. Default 1 ms; <see cref="Timeout.InfiniteTimeSpan"/> for a service that never answers.</summary>
    public TimeSpan Latency { get; set; } = UsualLatency;

    /// <summary>Whether every lookup fails, as when the name server returns an error.</summary>
    public bool IsFailing { get; set; }

    /// <summary>
    /// How long caches keep an answer: for this long after <see cref="Set"/>, a name still resolves to its previous hosts. Default zero.
    /// </summary>
    public TimeSpan StaleTime { get; set; }

    internal bool IsHealthy => !IsFailing && Latency != Timeout.InfiniteTimeSpan;

    /// <summary>Returns the hosts of a service for a client, unless <see cref="Set"/> has the name; none for any other name.</summary>
    internal Func<Machine, string, string[]>? Services { get; set; }

    /// <summary>Maps a name to hosts. An empty list removes the name.</summary>
    public void Set(string name, params IEnumerable<string> hosts)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        string[] sorted = [.. new SortedSet<string>(hosts, StringComparer.Ordinal)];
        string[] before = _entries.TryGetValue(name, out Entry entry) ? entry.Now : [];
        _entries[name] = new Entry(sorted, before, _world.Scheduler.NowTicks);
    }

    /// <summary>Makes lookups succeed again. A finite <see cref="Latency"/> is kept.</summary>
    public void Heal()
    {
        IsFailing = false;
        EndStall();
    }

    internal void EndStall()
    {
        if (Latency == Timeout.InfiniteTimeSpan)
        {
            Latency = UsualLatency;
        }
    }

    internal INameResolver Open(Incarnation process) => new ProcessNames(this, process);

    private string[] Find(Machine client, string name)
    {
        if (!IsFailing && _entries.TryGetValue(name, out Entry entry) && HostsOf(entry) is { Length: > 0 } hosts)
        {
            return hosts;
        }

        if (!IsFailing && Services?.Invoke(client, name) is [_, ..] replicas)
        {
            return replicas;
        }

        if (!IsFailing && _world.FindMachine(name) is { } machine && machine != _world.Harness)
        {
            return [name];
        }

        return name == "localhost"
            ? ["127.0.0.1"]
            : throw new NetworkException(NetworkError.Unreachable, $"name '{name}' does not resolve");
    }

    private string[] HostsOf(Entry entry)
    {
        if (StaleTime <= TimeSpan.Zero || _world.Scheduler.NowTicks - entry.ChangedAt >= StaleTime.Ticks)
        {
            return entry.Now;
        }

        _world.CountFault("names.stale");
        return entry.Before;
    }

    private readonly record struct Entry(string[] Now, string[] Before, long ChangedAt);

    private sealed class ProcessNames(SimulatedNames names, Incarnation process) : INameResolver
    {
        public async ValueTask<IReadOnlyList<string>> ResolveAsync(string name, CancellationToken cancellationToken)
        {
            ArgumentException.ThrowIfNullOrEmpty(name);
            cancellationToken.ThrowIfCancellationRequested();
            if (IPAddress.TryParse(name, out _))
            {
                return [name];
            }

            process.Machine.CheckStopToken("resolve", name, cancellationToken);
            TimeSpan latency = names.Latency;
            if (latency == Timeout.InfiniteTimeSpan || names.IsFailing)
            {
                names._world.CountFault(latency == Timeout.InfiniteTimeSpan ? "names.silence" : "names.failure");
            }

            CallSeries? series = process.Rules?.CallBegins();
            Task answer = process.Clock.DelayAsync(latency == Timeout.InfiniteTimeSpan ? Forever : latency, cancellationToken);
            bool isLate = latency == Timeout.InfiniteTimeSpan || latency > names._world.ToleratedDelay;
            await (isLate ? process.Disturbances.NoteWhileAsync(answer) : answer);
            if (names.IsFailing || names.StaleTime > TimeSpan.Zero)
            {
                process.Disturbances.Note(Disturbance.OfProcess);
            }

            process.Rules?.LookupEnds(series, hasUsedTimer: latency > TimeSpan.Zero);
            return names.Find(process.Machine, name);
        }
    }
}
