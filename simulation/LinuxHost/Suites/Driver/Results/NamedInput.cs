using SimGraph.Hosting.Model.Cache;

namespace SimGraph.Hosting.Suites.Driver.Results;

/// <summary>Something that a run depends on.</summary>
/// <param name="Name">What the summary calls it, such as <c>the variable CI_JOB_ID</c>. Several inputs may share a name.</param>
/// <param name="Value">Its content, or a hash of that. It may be secret, so it is never stored or printed.</param>
internal sealed record NamedInput(string Name, string Value)
{
    public static string HashOf(IEnumerable<NamedInput> inputs) =>
        ContentCache.KeyOf([], inputs.Select(static input => $"{input.Name} {input.Value.Length} {input.Value}"));
}
