using System.Text.RegularExpressions;
using SimGraph.Runtime.Tasks;
using SimGraph.Tests.Stops;
using Xunit;
using static System.FormattableString;

// Not below Stops, because `simgraph-tools mutants` runs the tests of that namespace outside a checkout.
namespace SimGraph.Tests.Documentation;

/// <summary>Generates the bounds of the stops in the architecture from their subjects. See <see cref="GeneratedRegion"/>.</summary>
public sealed partial class GeneratedPagesTests
{
    private static IEnumerable<DatabaseSubject> Subjects => QuickStopProperties.Subjects.Cast<DatabaseSubject>();

    [Fact]
    public void The_table_of_bounds_matches_the_subjects()
    {
        IEnumerable<string> rows =
            from subject in Subjects
            group TypeName().Replace(subject.Name, "`$0`") by (subject.PromisedBound, subject.BoundNote) into names
            orderby names.Key.PromisedBound ?? TimeSpan.MaxValue
            select RowOf(string.Join(", ", names), names.Key.PromisedBound, names.Key.BoundNote);
        string scope = RowOf("`TaskScope`", TaskScope.DefaultStopLimit, "unless its caller passes another limit");

        GeneratedRegion.Check("architecture.md", "bounds of stops", ["| component | bound | details |", "|---|---|---|", scope, .. rows]);
    }

    [Fact]
    public void No_property_allows_a_stop_more_time_than_the_table() =>
        Assert.DoesNotContain(Subjects, static subject => subject.Bound > subject.PromisedBound);

    private static string RowOf(string components, TimeSpan? bound, string note) =>
        $"| {components} | {(bound is { } time ? Invariant($"{time.TotalSeconds} s") : "not fixed")} | {note} |";

    [GeneratedRegex(@"\b[A-Z]\w+")]
    private static partial Regex TypeName();
}
