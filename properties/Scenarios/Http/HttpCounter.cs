using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Http;

/// <summary>A number that one client alone increments, by one each time: what it was told bounds what anybody may see.</summary>
internal sealed class HttpCounter(World world, string name)
{
    public const string Key = "count";

    /// <summary>Property that says which increment was the last: it tells them apart in the audit logs.</summary>
    public const string RequestKey = "request";

    private readonly List<long> _acknowledged = [];

    /// <summary>The client that increments it.</summary>
    public string Name => name;

    /// <summary>The node that holds it; null before it exists.</summary>
    public string? Node { get; set; }

    /// <summary>Other nodes that the client created.</summary>
    public IReadOnlyList<string> Companions { get; set; } = [];

    /// <summary>All that is known to be there.</summary>
    public IEnumerable<string> Known => Node is { } node ? Companions.Prepend(node) : Companions;

    /// <summary>Increments that were acknowledged.</summary>
    public long Acknowledged => _acknowledged.Count;

    /// <summary>Their numbers.</summary>
    public IReadOnlyList<long> AcknowledgedRequests => _acknowledged;

    /// <summary>Increments that were asked for.</summary>
    public long Asked { get; private set; }

    /// <summary>Increments that may have been applied, the acknowledged ones among them.</summary>
    public long Possible { get; private set; }

    /// <summary>The highest value that anybody saw: so many increments were applied at least.</summary>
    public long Highest { get; private set; }

    /// <summary>Another increment is asked for; returns its number.</summary>
    public long Sent()
    {
        Possible++;
        return ++Asked;
    }

    public void NotApplied() => Possible--;

    public void Incremented(long request, long value)
    {
        _acknowledged.Add(request);
        Saw("an increment", Acknowledged, value);
    }

    /// <summary>Somebody saw a value.</summary>
    /// <param name="where">Who.</param>
    /// <param name="least">What had been acknowledged before it asked; 0 for a state that may be old.</param>
    /// <param name="value">The value.</param>
    public void Saw(string where, long least, long value)
    {
        Highest = Math.Max(Highest, value);
        if (value < least)
        {
            world.Fail(
                ViolationClass.Safety, "http.acknowledged-write-lost",
                $"{name}: {where} says {value}, and {least} increments had been acknowledged");
        }

        if (value > Possible)
        {
            world.Fail(ViolationClass.Safety, "http.applied-too-often", $"{name}: {where} says {value}, and of all increments at most "
                + $"{Possible} can have been applied, by what was said of the others");
        }
    }
}
