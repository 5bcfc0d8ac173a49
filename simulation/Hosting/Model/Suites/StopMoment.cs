using System.Text.Json.Serialization;

namespace SimGraph.Hosting.Model.Suites;

/// <summary>A moment at which a run stops an object in place of its test.</summary>
/// <param name="Owner">The number of the object, among those that have started work.</param>
/// <param name="Method">The method with which the test stops it.</param>
/// <param name="Wait">The number of a wait of its work. Null for the moment of the test, which then does not continue.</param>
internal sealed record StopMoment(int Owner, string Method, int? Wait)
{
    /// <summary>Whether a second call overlaps the first.</summary>
    public bool IsDoubled { get; init; }

    /// <summary>The time that the test has passed to the stop, if any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TimeSpan? TimeLimit { get; init; }

    /// <summary>The number of the host that is stopped in place of the object, if any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Host { get; init; }
}
