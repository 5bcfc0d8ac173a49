using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Simulation.Viewer.Suites;
using static SimGraph.Simulation.Viewer.Suites.SourceExcerpt;

namespace SimGraph.Soak.TestSuites.Pages;

/// <summary>Reads the user's code around the places of a finding.</summary>
internal static partial class SourceReader
{
    private const int FilesMax = 8, LinesBefore = 6, LinesAfter = 4, LinesBetween = 40;

    // In `token = await Find()`, the right side is no secret. Secrets are hidden in each part by itself.
    [GeneratedRegex(@"( (?:==?|=>) (?![@$]*[""'0-9]))", RegexOptions.CultureInvariant)]
    private static partial Regex BeforeExpression { get; }

    /// <param name="places">The most relevant first, each with the number of its step in the diagram, or 0.</param>
    /// <param name="secretFiles">Files of settings, whose secrets the code may repeat.</param>
    public static IEnumerable<SourceExcerpt> ExcerptsOf(
        IEnumerable<(SourceLocation Location, int Step)> places, params IEnumerable<string> secretFiles) =>
        from file in places.GroupBy(static place => place.Location.Path).Take(FilesMax)
        let steps = file.ToLookup(static place => place.Location.Line, static place => place.Step)
        let lines = file.First().Location.IsOutdated ? [] : Read(file.Key, steps, SecretValues.None.WithFiles(secretFiles))
        select new SourceExcerpt(Path.GetRelativePath(".", file.Key), [.. lines]);

    // The mistake is often between two calls.
    private static IEnumerable<Line> Read(string path, ILookup<int, int> steps, SecretValues secrets) =>
        from line in SourceSecrets.Hide(secrets.Hide(File.ReadAllText(path)).ReplaceLineEndings("\n")).TrimEnd().Split('\n').Index()
        let number = line.Index + 1
        let previous = steps.Where(place => place.Key <= number).Max(static place => (int?)place.Key)
        let next = steps.Where(place => place.Key >= number).Min(static place => (int?)place.Key)
        where next - number <= LinesBefore || number - previous <= LinesAfter || next - previous <= LinesBetween
        select new Line(number, BeforeExpression.Split(line.Item), steps.Contains(number) ? [.. steps[number].Except([0])] : null);
}
