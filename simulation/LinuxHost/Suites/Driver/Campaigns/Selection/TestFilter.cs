using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Selection;

/// <summary>A part of a test's name, or else an expression. Names in F# can look like expressions, also like malformed ones.</summary>
internal sealed class TestFilter
{
    private readonly string _text;
    private readonly Predicate<ILookup<string, string>> _expression = static _ => false;

    public TestFilter(string text)
    {
        _text = text;
        try
        {
            _expression = FilterExpression.Parse(text);
        }
        catch (UsageException exception)
        {
            Problem = exception.Message;
        }
    }

    /// <summary>Why the text is no expression; null if it is one.</summary>
    public string? Problem { get; }

    /// <summary>Returns the tests that any of the filters selects, in their order. Without filters, it returns all.</summary>
    public static IReadOnlyList<TestMethod> Apply(IReadOnlyList<string> filters, IReadOnlyList<TestMethod> tests) =>
        filters is [] ? tests : [.. tests.Intersect(filters.SelectMany(text => new TestFilter(text).Select(tests)))];

    /// <summary>Explains that filters have selected nothing.</summary>
    public static string DescribeNoMatch(IReadOnlyList<string> filters) => $"no test matches '{string.Join("' or '", filters)}'; "
        + (filters.Select(static text => new TestFilter(text).Problem).OfType<string>().FirstOrDefault() is { } problem
            ? $"as an expression, {problem}" : "pass a part of a name that --list-tests shows, or an expression such as Category!=Slow");

    /// <summary>An expression selects a method if it holds for one of its rows.</summary>
    public TestMethod[] Select(IReadOnlyList<TestMethod> tests) =>
        tests.Where(test => test.Name.Contains(_text, StringComparison.OrdinalIgnoreCase)).ToArray() is [_, ..] named ? named
            : [.. tests.Where(test => TestTraits.Read(test.Traits).Any(row => _expression(PropertiesOf(test, row))))];

    private static ILookup<string, string> PropertiesOf(TestMethod test, IEnumerable<(string Name, string Value)> row) => row
        .Concat<(string Name, string Value)>([(FilterExpression.FullName, test.Name), ("Name", test.Method), ("ClassName", test.Class)])
        .ToLookup(static one => FilterExpression.Canonical(one.Name), static one => one.Value, StringComparer.OrdinalIgnoreCase);
}
