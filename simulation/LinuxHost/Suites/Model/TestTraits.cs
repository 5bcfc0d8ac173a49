namespace SimGraph.Hosting.Suites.Model;

/// <summary>Encodes the names, categories and other traits of a method's rows as one text, so that tests compare by value.</summary>
internal static class TestTraits
{
    private const char RowSeparator = '\u001E';
    private const char FieldSeparator = '\u001F';

    public static string OfRow(IEnumerable<(string Name, string Value)> traits) =>
        string.Join(FieldSeparator, traits.Select(static trait => $"{Clean(trait.Name)}{FieldSeparator}{Clean(trait.Value)}"));

    public static string Join(IEnumerable<string?> rows) => string.Join(RowSeparator, rows.Distinct());

    /// <summary>Returns at least one row.</summary>
    public static IEnumerable<IEnumerable<(string Name, string Value)>> Read(string? text) => $"{text}".Split(RowSeparator).Select(
        static row => row.Split(FieldSeparator).Chunk(2).Where(static pair => pair.Length == 2).Select(static pair => (pair[0], pair[1])));

    private static string Clean(string? text) => $"{text}".Replace(RowSeparator, ' ').Replace(FieldSeparator, ' ');
}
