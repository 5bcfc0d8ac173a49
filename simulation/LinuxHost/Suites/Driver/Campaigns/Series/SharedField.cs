using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

/// <summary>A static field that one test writes, and another reads or writes.</summary>
/// <param name="Name">The name of the field.</param>
/// <param name="Writers">The tests that write it.</param>
/// <param name="Users">The tests that read or write it.</param>
internal sealed record SharedField(string Name, TestMethod[] Writers, TestMethod[] Users)
{
    /// <summary>A field that each of its users writes is usually a cache that is filled on first use, which is harmless.</summary>
    public double Weight => Writers.Length < Users.Length ? 4 : 1;

    /// <summary>Returns the most suspicious fields first, and only one of those that the same tests use in the same way.</summary>
    public static SharedField[] Of(IReadOnlyList<SoloSeries> tests)
    {
        ILookup<string, int> Index(Func<TestRunResult, IEnumerable<string>> fields) => tests
            .SelectMany((test, index) => fields(test.Quiet!).Distinct().Select(field => (field, index)))
            .ToLookup(static use => use.field, static use => use.index, StringComparer.Ordinal);
        ILookup<string, int> users = Index(static quiet => quiet.ReadFields.Concat(quiet.WrittenFields));
        return
        [
            .. Index(static quiet => quiet.WrittenFields)
                .Where(writers => users[writers.Key].Count() > 1)
                .OrderBy(static writers => writers.Key, StringComparer.Ordinal)
                .DistinctBy(writers => $"{string.Join(' ', writers)}/{string.Join(' ', users[writers.Key])}")
                .Select(writers => new SharedField(
                    writers.Key,
                    [.. writers.Select(index => tests[index].Test)],
                    [.. users[writers.Key].Select(index => tests[index].Test)]))
                .OrderByDescending(static field => field.Weight).ThenBy(static field => field.Users.Length),
        ];
    }
}
