using Microsoft.Coyote.Random;
using Microsoft.Coyote.Runtime;
using Microsoft.Coyote.Specifications;

namespace SimGraph.Coyote.Hooks;

/// <summary>
/// Pauses a thread just before an access to memory, and lets the others run. If one of them reaches the same memory, and either access is
/// a write, nothing orders the two: that is a data race, whatever synchronization the code uses.
/// </summary>
internal sealed class AccessWatch
{
    private const int PauseStepsMax = 24;
    private const int RarityMax = 4;

    // Static, because rewritten code has no other way to it. Tests run one at a time, and so do the threads of a schedule.
    private static AccessWatch? _current;

    private readonly HashSet<string> _used = new(StringComparer.Ordinal);
    private readonly Generator _random = Generator.Create();
    private readonly string[] _prefixes;
    private readonly int _rarity;
    private Access? _paused;

    private AccessWatch(Type[] watched)
    {
        _prefixes = [.. watched.Select(static type => type.Name + ".")];
        _rarity = 1 + _random.NextInteger(RarityMax);
    }

    internal static bool IsOn => _current is not null;

    /// <summary>Reports an access. The build inserts the calls (simulation/Library/CoyoteRewriter/AccessHooks.cs).</summary>
    public static void Before(object target, string member, bool isWrite, string method) =>
        _current?.Reach(new Access(target, member, isWrite, method));

    /// <summary>Starts to pause in the methods of the given classes. Call it at the beginning of each schedule.</summary>
    internal static void Start(Type[] watched) => _current = new AccessWatch(watched);

    internal static void Stop() => _current = null;

    private void Reach(Access access)
    {
        if (_paused is { } paused)
        {
            if (ReferenceEquals(paused.Target, access.Target) && paused.Member == access.Member && (paused.IsWrite || access.IsWrite))
            {
                Specification.Assert(false, "Data race: {0} while {1}.", access, paused);
            }
        }
        else if (IsWatched(access.Method) && !_used.Contains(access.ToString()) && _random.NextInteger(_rarity) == 0)
        {
            Pause(access);
        }
    }

    private bool IsWatched(string method) => Array.Exists(_prefixes, prefix => method.StartsWith(prefix, StringComparison.Ordinal));

    // Each place pauses once in a schedule, so that loops stay cheap.
    private void Pause(Access access)
    {
        _used.Add(access.ToString());
        _paused = access;
        for (int steps = _random.NextInteger(PauseStepsMax); steps >= 0; steps--)
        {
            SchedulingPoint.Yield();
        }

        _paused = null;
    }

    private readonly record struct Access(object Target, string Member, bool IsWrite, string Method)
    {
        public override string ToString() => $"{Method} {(IsWrite ? "writes" : "reads")} {Member}";
    }
}
