using SimGraph.Rules.Requests;

namespace SimGraph.Regression;

/// <summary>The options of <see cref="Trials.RunAsync"/>.</summary>
public sealed record TrialOptions
{
    /// <summary>
    /// Declares that all databases of the application, including those of its workers, exist only for tests. The trials change their rows,
    /// so without this, only databases in memory are accepted.
    /// </summary>
    public bool DisposableDatabase { get; init; }

    /// <summary>
    /// Declares that the content root and the web root of the host exist only for tests. Without this, a request that changes a file there
    /// is not repeated, because its copies might overwrite other files.
    /// </summary>
    public bool DisposableContentRoot { get; init; }

    /// <summary>
    /// The route of a second request that the test sends, earlier or later. It may be the same route, as for another user. A request always
    /// overlaps with its own copy too.
    /// </summary>
    public string? OverlapsWith { get; init; }

    /// <summary>The rules whose warnings fail the test too, such as <c>partial-write</c>. Minor warnings never do.</summary>
    /// <exception cref="ArgumentException">A rule is unknown.</exception>
    public IReadOnlyList<string> FailOn { get; init => field = Validate(value); } = [];

    /// <summary>The rules whose findings are only reported.</summary>
    /// <exception cref="ArgumentException">A rule is unknown.</exception>
    public IReadOnlyList<string> Accept { get; init => field = Validate(value); } = [];

    /// <summary>Receives the report of a test that passes. By default, it goes to the console.</summary>
    public Action<string>? Output { get; init; }

    /// <summary>Lets the window of a rate limiter pass before a trial.</summary>
    internal Action<TimeSpan> Wait { get; init; } = Thread.Sleep;

    private static string[] Validate(IReadOnlyList<string> value)
    {
        string[] known = [.. RequestRules.All.Select(static rule => rule.Name).Order(StringComparer.Ordinal)];
        return value.Except(known).ToArray() is [var unknown, ..]
            ? throw new ArgumentException($"There is no rule '{unknown}'. The rules are: {string.Join(", ", known)}.", nameof(value))
            : [.. value];
    }
}
