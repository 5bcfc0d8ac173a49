using System.Text.Json.Serialization;
using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Hosting.Model.Faults;

/// <summary>A moment at which a run stops an object in place of its test, or disturbs the stop of the test.</summary>
/// <param name="Owner">The number of the object, among those that have started work.</param>
/// <param name="Method">The method with which the test stops it.</param>
/// <param name="Wait">The number of a wait of its work. Null for the moment of the test, which then does not continue.</param>
internal sealed record StopMoment(int Owner, string Method, int? Wait)
{
    /// <summary>Whether a second call overlaps the first.</summary>
    public bool IsDoubled { get; init; }

    /// <summary>The arguments that the test has passed to the stop, without tokens.</summary>
    public IReadOnlyList<StopArgument?> Arguments { get; init; } = [];

    /// <summary>With a fault, the test calls the stop itself, and continues.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public PeerFault Peer { get; init; }

    /// <summary>Older recordings have their only argument here.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TimeSpan? TimeLimit
    {
        get => null;
        init => Arguments = value is { } limit ? [new(typeof(TimeSpan).AssemblyQualifiedName!) { Text = $"{limit:c}" }] : Arguments;
    }

    /// <summary>The number of the host that is stopped in place of the object, if any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Host { get; init; }
}
