using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>
/// A counter that a single client increments by one at a time. The responses that it received bound the values that any reader may see.
/// </summary>
internal sealed class HttpCounter(World world, string name)
{
    public const string Key = "count";

    /// <summary>The property that holds the number of the last increment, which identifies increments in the audit logs.</summary>
    public const string RequestKey = "request";

    private readonly List<long> _acknowledged = [];
    private readonly HashSet<long> _refused = [];
    private readonly List<long> _applied = [];

    /// <summary>The client that increments it.</summary>
    public string Name => name;

    /// <summary>The node that holds it; null before it exists.</summary>
    public string? Node { get; set; }

    /// <summary>Other nodes that the client created.</summary>
    public IReadOnlyList<string> Companions { get; set; } = [];

    /// <summary>All nodes that are known to exist.</summary>
    public IEnumerable<string> Known => Node is { } node ? Companions.Prepend(node) : Companions;

    public long Acknowledged => _acknowledged.Count;

    /// <summary>The numbers of the acknowledged increments.</summary>
    public IReadOnlyList<long> AcknowledgedRequests => _acknowledged;

    /// <summary>The numbers of the increments in the committed log; known after <see cref="CheckLog"/>.</summary>
    public IReadOnlyList<long> AppliedRequests => _applied;

    /// <summary>The number of increments requested.</summary>
    public long Asked { get; private set; }

    /// <summary>The number of increments that may have been applied, including the acknowledged ones.</summary>
    public long Possible { get; private set; }

    /// <summary>The highest value observed; at least this many increments were applied.</summary>
    public long Highest { get; private set; }

    /// <summary>Records that an increment is sent, and returns its number.</summary>
    public long Sent()
    {
        Possible++;
        return ++Asked;
    }

    public void NotApplied(long request)
    {
        Possible--;
        _refused.Add(request);
    }

    /// <summary>
    /// Checks that no refused increment is committed. The value alone cannot show that once the outcome of another increment is unknown.
    /// </summary>
    public void CheckLog(ClusterUnderTest cluster)
    {
        for (ulong index = 1; index <= cluster.Commits.Newest; index++)
        {
            if (cluster.Model.ChangeAt(index)?.Command.Operations is not [IncrementNodeProperty, SetNodeProperty { Key: RequestKey } mark]
                || mark.Node.Resolve(index).ToString() != Node)
            {
                continue;
            }

            _applied.Add(mark.Value.AsInt64());
            if (_refused.Contains(mark.Value.AsInt64()))
            {
                world.Fail(
                    ViolationClass.Safety, "http.refused-write-applied",
                    $"{name}: increment {mark.Value.AsInt64()} was reported as not applied, but entry {index} has applied it");
            }
        }
    }

    public void Incremented(long request, long value)
    {
        _acknowledged.Add(request);
        Saw("an increment", Acknowledged, value);
    }

    /// <summary>Checks an observed value.</summary>
    /// <param name="where">Where the value was observed.</param>
    /// <param name="least">The increments acknowledged before the read began; 0 for a read that may be stale.</param>
    /// <param name="value">The observed value.</param>
    public void Saw(string where, long least, long value)
    {
        Highest = Math.Max(Highest, value);
        if (value < least)
        {
            world.Fail(
                ViolationClass.Safety, "http.acknowledged-write-lost",
                $"{name}: {where} shows {value}, but {least} increments had been acknowledged");
        }

        if (value > Possible)
        {
            world.Fail(ViolationClass.Safety, "http.applied-too-often", $"{name}: {where} shows {value}, but at most "
                + $"{Possible} increments can have been applied");
        }
    }
}
