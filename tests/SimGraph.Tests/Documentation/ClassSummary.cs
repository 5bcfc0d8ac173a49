using System.Xml.Linq;

namespace SimGraph.Tests.Documentation;

/// <summary>
/// Reads the documentation summary of a rule or a doubt as Markdown. It reads the source file, because a quick build writes no
/// documentation file. Notes that are only for contributors belong in the remarks, which are not published.
/// </summary>
internal static class ClassSummary
{
    /// <param name="instance">An object of the class.</param>
    /// <param name="folder">The folder of its file, below simulation/Requests.</param>
    public static string Of(object instance, string folder)
    {
        string path = RepositoryFiles.Find("simulation", "Requests", folder, $"{instance.GetType().Name}.cs");

        // Only the comment of the class is not indented.
        IEnumerable<string> lines = File.ReadLines(path)
            .Where(static line => line.StartsWith("///", StringComparison.Ordinal))
            .Select(static line => line[3..].Trim());
        XElement comment = XElement.Parse($"<comment>{string.Join(' ', lines)}</comment>", LoadOptions.PreserveWhitespace);
        return string.Concat(comment.Elements("summary").Single().Nodes().Select(MarkdownOf)).Trim();
    }

    private static string MarkdownOf(XNode node) => node switch
    {
        XText text => text.Value,
        XElement { Name.LocalName: "c" } code => $"`{code.Value}`",
        _ => throw new NotSupportedException($"The manual cannot show {node}. Move that sentence from the summary to the remarks."),
    };
}
