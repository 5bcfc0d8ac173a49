using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>
/// The machines that hang, leak or have thrown. The rest of the system continues meanwhile, and its events would fill the story. A wrong
/// result, in contrast, may come from any machine.
/// </summary>
internal sealed class FailedPart
{
    private const double OthersFactor = 0.25;
    private const int LastActionsMax = 2;

    private readonly string[] _machines;
    private readonly bool _isWaiting;

    public FailedPart(Violation? violation, IEnumerable<TraceRecord> events)
    {
        _isWaiting = violation?.Class is ViolationClass.Liveness or ViolationClass.Leak;
        IEnumerable<string> all = events.Where(static one => one.Kind == TraceKind.Boot).Select(static one => one.Machine).Distinct();
        _machines = _isWaiting || violation?.Class is ViolationClass.Unhandled ? [.. all.Where(violation!.IsOf)] : [];
    }

    /// <summary>Whether an item concerns one of these machines. All do if the violation names none.</summary>
    public bool Includes(StoryItem item) => _machines is [] || Array.Exists(_machines, machine => Concerns(item.Root, machine));

    public void LowerOthers(IEnumerable<StoryItem> items)
    {
        foreach (StoryItem other in items.Where(item => !Includes(item)))
        {
            other.Score *= OthersFactor;
        }
    }

    /// <summary>Returns the last thing that each hanging or leaking machine did itself.</summary>
    public IEnumerable<StoryItem> LastActions(List<StoryItem> items) => _machines.Take(_isWaiting ? LastActionsMax : 0)
        .Select(machine => items.FindLast(item => item is StoryCall exchange
            ? exchange.Request.From == machine && !exchange.IsOpaque : !item.IsFault && item.Source.Machine == machine))
        .OfType<StoryItem>();

    // The fault of a link belongs to one machine, and names the other.
    private static bool Concerns(StoryItem item, string machine) => item is StoryCall exchange
        ? exchange.Descendants.OfType<StoryCall>().Prepend(exchange).Any(one => one.Request.From == machine || one.Request.To == machine)
        : item.Source.Machine == machine || item.Text.Split(' ', ':', ',').Contains(machine);
}
