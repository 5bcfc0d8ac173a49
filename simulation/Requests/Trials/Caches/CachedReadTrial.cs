using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Trials.Caches;

/// <summary>
/// A query fills its cache, a partner changes the data, and the query is sent again. That answer is compared with the answer of a new
/// host, whose caches are empty. The derived kinds differ in when and where the partner runs, and in what fails.
/// </summary>
internal abstract class CachedReadTrial : TrialKind
{
    public sealed override string Title => "cached read";

    public sealed override bool StartsHost => true;

    /// <summary>Which of the <see cref="CallOwners"/> gets the fault.</summary>
    public virtual int FaultedOwner => CallOwners.Request;

    /// <summary>These trials need a partner that changes the cached rows, so only the other overload selects any.</summary>
    public sealed override IEnumerable<RequestTrial> Select(TrialSelection selection) => [];

    public abstract IEnumerable<RequestTrial> Select(CachedLoad cached);
}
