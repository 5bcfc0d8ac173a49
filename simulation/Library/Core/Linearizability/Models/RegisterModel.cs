using System.Globalization;

namespace SimGraph.Simulation.Linearizability.Models;

/// <summary>Registers with read, write and compare-and-set. Each is a partition.</summary>
/// <param name="values">The text of each value, if the numbers in the history only stand for values.</param>
internal sealed class RegisterModel(IReadOnlyList<string>? values = null) : ISequentialModel<RegisterState, RegisterAction>
{
    // If no operation that can follow a write needs its value, any valid order stays valid without it. A refused compare-and-set may
    // need any value, so its register keeps all writes.
    public IReadOnlyList<Operation<RegisterAction>> WithoutUnobserved(IReadOnlyList<Operation<RegisterAction>> history)
    {
        HashSet<string?> keysWithRefusal = [.. from one in history where one.Action.Outcome == Outcome.Refused select one.Action.Key];
        var neededUntil = new Dictionary<(string? Key, long? Value), long>();
        foreach ((_, RegisterAction action, _, long end) in history)
        {
            if (action is { Kind: RegisterActionKind.CompareAndSet } or { Kind: RegisterActionKind.Read, Outcome: Outcome.Done })
            {
                (string?, long?) needed = (action.Key, action.Kind == RegisterActionKind.Read ? action.Value : action.Expected);
                neededUntil[needed] = Math.Max(end, neededUntil.GetValueOrDefault(needed));
            }
        }

        bool MayBeNeeded(Operation<RegisterAction> write) => keysWithRefusal.Contains(write.Action.Key)
            || (neededUntil.TryGetValue((write.Action.Key, write.Action.Value), out long until) && until >= write.CalledAt);
        return [.. history.Where(operation => !operation.IsPending || (!IsRead(operation.Action) && MayBeNeeded(operation)))];
    }

    public IReadOnlyList<Partition<RegisterState, RegisterAction>> Split(IReadOnlyList<Operation<RegisterAction>> history) =>
    [
        .. history.GroupBy(static operation => operation.Action.Key, StringComparer.Ordinal)
            .Select(
                static group => new Partition<RegisterState, RegisterAction>(
                    group.Key is null ? "the register" : $"register {group.Key}", default, [.. group])),
    ];

    public bool TryStep(RegisterState state, RegisterAction action, out RegisterState next)
    {
        next = state;
        switch (action.Kind)
        {
            case RegisterActionKind.Read:
                return action.Outcome == Outcome.Unknown || state.Value == action.Value;
            case RegisterActionKind.Write:
                next = new RegisterState(action.Value);
                return true;
            default:
                bool matches = state.Value == action.Expected;
                next = matches && action.Outcome != Outcome.Refused ? new RegisterState(action.Value) : state;
                return action.Outcome == Outcome.Unknown || matches == (action.Outcome == Outcome.Done);
        }
    }

    public ulong Hash(RegisterState state) => state.Value is { } value ? StateHash.Mix((ulong)value) : 0;

    public int SizeOf(RegisterState state) => 2 * sizeof(long);

    public bool IsRead(RegisterAction action) => action.Kind == RegisterActionKind.Read || action.Outcome == Outcome.Refused;

    public RegisterAction Forget(RegisterAction action) => action with { Outcome = Outcome.Unknown };

    public bool Observes(RegisterAction later, RegisterAction earlier) => later switch
    {
        { Outcome: Outcome.Refused } => true,
        { Kind: RegisterActionKind.Read } => later.Value == earlier.Value,
        { Kind: RegisterActionKind.CompareAndSet } => later.Expected == earlier.Value,
        _ => false,
    };

    public string Describe(RegisterAction action)
    {
        string asked = action.Kind switch
        {
            RegisterActionKind.Read => "read",
            RegisterActionKind.Write => $"write {Text(action.Value)}",
            _ => $"cas {Text(action.Expected)} to {Text(action.Value)}",
        };
        return action switch
        {
            { Outcome: Outcome.Unknown } => asked,
            { Outcome: Outcome.Refused } => $"{asked}: refused",
            { Kind: RegisterActionKind.Read } => $"{asked}: {Text(action.Value)}",
            _ => asked,
        };
    }

    public string DescribeState(RegisterState state) => Text(state.Value);

    private string Text(long? value) => values is null ? value?.ToString(CultureInfo.InvariantCulture) ?? "nil"
        : value is null ? "null" : values[(int)value];
}
