namespace SimGraph.Hosting.Suites.Driver.Campaigns;

// Five routes that lose updates of stock.count are one problem for a reader. But a baseline, a soak session and a route's row in JUnit must
// tell them apart, or an accepted route would hide a new one. So each cause stays a finding with its own signature and recording, and only
// reports join them, after the baseline has been applied.
/// <summary>Joins the errors that are about one column.</summary>
internal static class ColumnGroups
{
    /// <summary>Returns the first finding of each group, with the rest as its <see cref="TestFinding.SameColumn"/>.</summary>
    public static IEnumerable<TestFinding> Join(IEnumerable<TestFinding> findings) =>
        Of(findings).Select(static group => group[0] with { SameColumn = group[1..] });

    /// <summary>An error about several columns goes to the one with the most errors. Any other finding is a group by itself.</summary>
    public static TestFinding[][] Of(IEnumerable<TestFinding> findings)
    {
        TestFinding[] all = [.. findings.OrderBy(static finding => finding.Order)];
        var errors = all.SelectMany(KeysOf).CountBy(static key => key).ToDictionary();
        return
        [
            .. from one in all.Index()
               let key = KeysOf(one.Item).Order(StringComparer.Ordinal).MaxBy(key => errors[key])
               group one.Item by (key, key is null ? one.Index : -1) into same
               select same.ToArray(),
        ];
    }

    // An overlap and a repeated call need different repairs, even in one column.
    private static IEnumerable<string> KeysOf(TestFinding finding) =>
        finding is { IsInPackage: false, Request.Verdict: { IsError: true } verdict }
            ? verdict.Columns.Select(column => $"{finding.Assembly} {finding.IsAccepted} {verdict.Name} {column}")
            : [];
}
