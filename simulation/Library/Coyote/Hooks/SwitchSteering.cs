// A schedule is written as its switches: the decisions in which it leaves a plain order. In that order, an operation runs until it waits,
// and then the oldest one follows, or else the newest. A switch is tied to its operation and to the number of that operation's decision,
// and not to a position in the schedule. So it keeps its meaning when other switches are removed.

namespace SimGraph.Coyote.Hooks;

/// <summary>Records the switches of a schedule, or puts them in place of Coyote's choices (CoyoteRewriter/ChoiceHooks.cs).</summary>
internal sealed class SwitchSteering
{
    // An operation that polls must let the others run.
    private const int TurnMax = 500;

    private readonly Dictionary<ulong, int> _decisions = [];
    private readonly Dictionary<(ulong Operation, int Decision), Switch>? _wanted;
    private readonly bool _prefersNewest;
    private readonly List<int> _values;
    private int _valuesUsed;
    private int _turn;

    /// <summary>Prepares to record.</summary>
    internal SwitchSteering(bool prefersNewest) => (_prefersNewest, _values) = (prefersNewest, []);

    /// <summary>Prepares to repeat a recording with only some of its switches.</summary>
    internal SwitchSteering(SwitchSteering recording, IEnumerable<Switch> switches) =>
        (_prefersNewest, _values, _wanted) = (recording._prefersNewest, recording._values, switches.ToDictionary(static one => one.Key));

    /// <summary>Static, because Coyote has no other way to it. Null during a search. Tests run one at a time.</summary>
    internal static SwitchSteering? Current { get; set; }

    /// <summary>The operations that can run at the present decision.</summary>
    internal IEnumerable<object> Enabled { get; set; } = [];

    /// <summary>The switches that the schedule has made.</summary>
    internal List<Switch> Taken { get; } = [];

    /// <summary>Receives the operation that Coyote has chosen, and returns the one that runs.</summary>
    public static object? ChooseOperation(object? chosen, object current, bool isYielding) =>
        Current is { } steering && chosen is not null ? steering.Choose(chosen, current, isYielding) : chosen;

    /// <summary>Does the same for a random number of Coyote below a bound.</summary>
    public static int ChooseValue(int chosen, int bound)
    {
        if (Current is not { } steering)
        {
            return chosen;
        }

        if (steering._wanted is null)
        {
            steering._values.Add(chosen);
            return chosen;
        }

        return steering._values.ElementAtOrDefault(steering._valuesUsed++) % Math.Max(1, bound);
    }

    private object Choose(object chosen, object current, bool isYielding)
    {
        ulong name = CoyoteInternals.SequenceOf(current);
        (ulong, int) key = (name, _decisions[name] = _decisions.GetValueOrDefault(name) + 1);
        object plain = PlainChoice(current, isYielding);
        if (_wanted is not null)
        {
            chosen = (_wanted.TryGetValue(key, out Switch? wanted)
                ? Enabled.FirstOrDefault(one => CoyoteInternals.SequenceOf(one) == wanted.Target) : null) ?? plain;
        }

        if (chosen != plain)
        {
            var mark = new SwitchMark(StepLog.Length, CoyoteInternals.IdOf(plain), CoyoteInternals.IdOf(chosen), plain == current);
            Taken.Add(new Switch(key, CoyoteInternals.SequenceOf(chosen), mark));
        }

        _turn = chosen == current ? _turn + 1 : 0;
        return chosen;
    }

    private object PlainChoice(object current, bool isYielding)
    {
        if (!Enabled.Contains(current))
        {
            return (_prefersNewest ? Enabled.MaxBy(CoyoteInternals.IdOf) : Enabled.MinBy(CoyoteInternals.IdOf))!;
        }

        // The difference wraps around, so the operations take turns.
        ulong next = CoyoteInternals.IdOf(current) + 1;
        return isYielding || _turn >= TurnMax ? Enabled.MinBy(one => unchecked(CoyoteInternals.IdOf(one) - next))! : current;
    }

    /// <param name="Key">The operation that decides, by its ancestry, and the number of its decision.</param>
    /// <param name="Target">The operation that runs next, by its ancestry.</param>
    /// <param name="Mark">The switch as a report shows it.</param>
    internal sealed record Switch((ulong Operation, int Decision) Key, ulong Target, SwitchMark Mark);
}
