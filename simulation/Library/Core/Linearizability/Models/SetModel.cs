using System.Globalization;

namespace SimGraph.Simulation.Linearizability.Models;

/// <summary>Sets with add, remove and membership tests. Each element is a partition, whose state is whether the set contains it.</summary>
internal sealed class SetModel : ISequentialModel<bool, SetAction>
{
    public IReadOnlyList<Partition<bool, SetAction>> Split(IReadOnlyList<Operation<SetAction>> history) =>
    [
        .. history.GroupBy(static operation => (operation.Action.Key, operation.Action.Element)).Select(
            static group => new Partition<bool, SetAction>(
                $"element {group.Key.Element} of {(group.Key.Key is { } key ? $"set {key}" : "the set")}", false, [.. group])),
    ];

    public bool TryStep(bool state, SetAction action, out bool next)
    {
        next = IsRead(action) ? state : action.Kind == SetActionKind.Add;
        return action.Count is not { } count || count == (state ? 1 : 0);
    }

    public ulong Hash(bool state) => state ? 1UL : 0;

    public int SizeOf(bool state) => sizeof(bool);

    public bool IsRead(SetAction action) => action.Kind is SetActionKind.Contains or SetActionKind.Read;

    public SetAction Forget(SetAction action) => action with { Count = null };

    public bool Observes(SetAction later, SetAction earlier) =>
        later.Count is { } count && count > 0 == (earlier.Kind == SetActionKind.Add);

    public string Describe(SetAction action) => action switch
    {
        { Kind: SetActionKind.Add } => $"add {action.Element}",
        { Kind: SetActionKind.Remove } => $"remove {action.Element}",
        { Kind: SetActionKind.Contains } => $"contains {action.Element}: {(action.Count == 0 ? "false" : "true")}",
        { Count: 0 } => $"read: lacks {action.Element}",
        { Count: 1 } => $"read: has {action.Element}",
        _ => string.Create(CultureInfo.InvariantCulture, $"read: has {action.Element} {action.Count} times"),
    };

    public string DescribeState(bool state) => state ? "present" : "absent";
}
